namespace Modules.Registry;

/// <summary>Answers to the member's disputes and requests for correction.</summary>
internal sealed class CorrectionNoticeSource(CorrectionService corrections) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"correction where member = {request.Member} and decided_at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var answered = await corrections.Answered(request.Member, request.Since, cancellation);
        return answered.Select(static dispute => new NoticeView(
            string.IsNullOrEmpty(dispute.About) ? NoticeKind.CorrectionAnswered
                : dispute.Meeting is null ? NoticeKind.DisputeAnswered
                : NoticeKind.MarkAnswered,
            dispute.Meeting is null ? dispute.Id : $"{dispute.About}/{dispute.Id}",
            "",
            "",
            DateTimeOffset.FromUnixTimeMilliseconds(dispute.DecidedAt!.Value)
        )
        {
            Name = dispute.DecidedBy,
            Why = dispute.Answer,
            Title = dispute.Meeting,
            Variant = $"{dispute.Field}.{dispute.State}",
        });
    }
}
