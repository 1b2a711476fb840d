namespace Modules.Services;

/// <summary>
/// A member's proposal that was declined can be appealed for. Undone, it waits for its organisers again.
/// </summary>
internal sealed class DeclinedProposals(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Proposal;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, y.id, y.node, y.called_off_at as at, y.title as what, y.reason,
                {Decision.LastActor(ActivityActions.Cancel, $"y.node", $"y.id")} as decider
            from activity y where y.proposer = {member} and y.state = {ActivityState.Declined}
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(Hosts.ActsFor(officer, decision.Node));

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            new Changes()
                .Must(
                    $"update activity set state = {ActivityState.Proposed}, reason = '', called_off_at = null, version = version + 1 where id = {decision.Id} and state = {ActivityState.Declined}"
                )
                .May(
                    $"delete from activity_notice where subject = {decision.Id} and member = {member.Member} and news = {ActivityNews.Declined}"
                )
                .NotifyOpenPages(ActivityNotices.Activity, decision.Id)
                .NotifyWorklist(decision.Node)
        );
}
