namespace Modules.Supervision;

internal sealed class ContractData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [ContractFilings];

    private static MyDataPart ContractFilings =>
        MyDataPart.OpenToUnconfirmed(
            "contractFilings",
            "劳动合同变动备案",
            ["contract_filing"],
            """
            select kind, effective_on, text, at, late, state, answer, answered_at from contract_filing
                where member = @Member order by at
            """
        );
}
