namespace Modules.Registry;

internal sealed class DeclarationData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Declarations];

    private static MyDataPart Declarations =>
        MyDataPart.OpenToUnconfirmed(
            "declarations",
            "身份申报",
            ["declaration"],
            """
            select name, category, joined, region, place, employer, phone, note, at, state, answer, decided_at
            from declaration where member = @Member order by at
            """
        );
}
