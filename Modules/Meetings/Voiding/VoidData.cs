namespace Modules.Meetings;

internal sealed class VoidData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "voidedMeetings",
                "我作废的会议",
                ["meeting_void"],
                """
                select g.topic, v.reason, v.voided_at, v.restored_at
                from meeting_void v join gathering g on g.id = v.gathering
                where v.voided_by = @Member order by v.voided_at
                """
            ),
        ];
}
