using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Paper counts to confirm, and meetings that were entered late.</summary>
internal sealed class VoteNoticeSource(VoteQueries votes, LateEntries lateEntries) : IFeature, INoticeSource
{
    // The cross joins fix the order. Otherwise SQLite reads every meeting that the member has attended.
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            VoteQueries.OpenOnPaper(request.Member),
            $"""
            attendance_mark a cross join late_entry l cross join gathering g
            where a.member = {request.Member} and l.gathering = a.gathering and g.id = l.gathering
                and g.summoned_at > {request.Since}
            """
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var counts = await votes.ToConfirm(request.Member, cancellation);
        var late = await lateEntries.Listing(request.Member, request.Since, cancellation);
        return
        [
            .. counts.Select(static count => new NoticeView(NoticeKind.Count, count.Gathering, "", "", count.At)
            {
                Title = count.Vote.Title,
            }),
            .. late.Select(static meeting => new NoticeView(NoticeKind.EnteredLate, meeting.Id, "", "", meeting.At)
            {
                Title = meeting.Topic,
                OpensAt = meeting.HeldAt,
            }),
        ];
    }
}
