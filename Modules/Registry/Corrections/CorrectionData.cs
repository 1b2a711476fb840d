namespace Modules.Registry;

internal sealed class CorrectionData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Corrections, StruckAttendance];

    private static MyDataPart Corrections =>
        MyDataPart.OpenToUnconfirmed(
            "corrections",
            "更正申请",
            ["correction"],
            """
            select field, about, was, wanted, reason, filed_at, state, answer, decided_at from correction
                where member = @Member order by filed_at
            """
        );

    private static MyDataPart StruckAttendance =>
        MyDataPart.OpenToUnconfirmed(
            "struckAttendance",
            "更正前的出席记录",
            ["attendance_struck"],
            """
            select g.topic, s.entry, s.at, c.was, c.wanted, c.decided_at from attendance_struck s
                join gathering g on g.id = s.gathering left join correction c on c.id = s.correction
            where s.member = @Member order by c.decided_at, s.at, s.entry
            """
        );
}
