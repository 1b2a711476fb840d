using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Paper counts to confirm, and meetings that were entered late.</summary>
internal sealed class VoteNoticeSource(VoteQueries votes, LateEntries lateEntries) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"roster_line r join late_entry l on l.gathering = r.gathering where r.member = {request.Member}",
            $"attendance_mark a join late_entry l on l.gathering = a.gathering where a.member = {request.Member}"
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
