namespace Modules.Meetings;

internal sealed class BackfillData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "backfills",
                "我补录或审批的会议",
                ["backfill_batch"],
                """
                select f.topic, b.state, b.reason, b.at from backfill_batch b join backfill f on f.batch = b.id
                where b.entered_by = @Member or b.decided_by = @Member order by b.at, f.opens_at
                """
            ),
        ];
}
