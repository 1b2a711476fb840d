namespace Grains.Gatherings;

/// <summary>Paper counts to confirm, and meetings that were entered late.</summary>
public sealed class VoteNoticeSource(VoteQueries votes, LateEntries lateEntries) : IFeature, INoticeSource
{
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
