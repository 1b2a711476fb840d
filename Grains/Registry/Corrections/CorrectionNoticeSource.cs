namespace Grains.Registry;

/// <summary>Answers to the member's disputes.</summary>
public sealed class CorrectionNoticeSource(CorrectionService corrections) : IFeature, INoticeSource
{
    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var answered = await corrections.AnsweredDisputes(request.Member, request.Since, cancellation);
        return answered.Select(static dispute => new NoticeView(
            dispute.Meeting is null ? NoticeKind.DisputeAnswered : NoticeKind.MarkAnswered,
            dispute.Meeting is null ? dispute.Id : $"{dispute.About}/{dispute.Id}",
            "",
            "",
            DateTimeOffset.FromUnixTimeMilliseconds(dispute.DecidedAt!.Value)
        )
        {
            Name = dispute.DecidedBy,
            Why = dispute.Answer,
            Title = dispute.Meeting,
        });
    }
}
