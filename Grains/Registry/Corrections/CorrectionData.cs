namespace Grains.Registry;

public sealed class CorrectionData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Corrections];

    private static MyDataPart Corrections =>
        new(
            "corrections",
            "更正申请",
            ["correction"],
            """
            select field, about, was, wanted, reason, filed_at, state, answer, decided_at from correction
                where member = @Member order by filed_at
            """
        );
}
