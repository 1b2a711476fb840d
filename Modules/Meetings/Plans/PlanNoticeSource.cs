using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Invitations, cancellations, and answers to proposals for an agenda.</summary>
internal sealed class PlanNoticeSource(PlanQueries plans, AgendaProposals proposals) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"""
            gathering g where g.state in ('Planned', 'Cancelled') and g.opens_at > {request.Now.AddDays(-1)}
                and {GatheringQueries.MayCover(request.Actor)}
            """,
            $"agenda_proposal where member = {request.Member} and decided_at > {request.Since}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var planned = await plans.Notices(request.Member, request.Now, cancellation);
        var answered = await proposals.Answered(request.Member, request.Since);
        return
        [
            .. planned.Select(static meeting => new NoticeView(
                meeting.CancelReason is null ? NoticeKind.Invited : NoticeKind.Cancelled,
                meeting.Id,
                "",
                "",
                meeting.At
            )
            {
                Title = meeting.Topic,
                OpensAt = meeting.OpensAt,
                Why = meeting.CancelReason,
            }),
            .. answered.Select(static proposal => new NoticeView(
                NoticeKind.ProposalAnswered,
                $"{proposal.Gathering}/{proposal.Id}",
                "",
                "",
                proposal.DecidedAt!.Value
            )
            {
                Title = proposal.Title,
            }),
        ];
    }
}
