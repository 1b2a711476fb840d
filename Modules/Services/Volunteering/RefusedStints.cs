namespace Modules.Services;

/// <summary>
/// A stint that its host refused or took back can be appealed for. Undone, it waits for the host again.
/// </summary>
internal sealed class RefusedStints(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Stint;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, id, host as node, decided_at as at, work as what, answer as reason,
                decided_by as decider
            from stint where member = {member} and state = {StintState.Refused}
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(Hosts.ActsFor(officer, decision.Node));

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            new Changes()
                // Where it was reported again meanwhile, that one stands for it.
                .Must(
                    $"""
                    update stint set answer = '', decided_by = null, decided_at = null, state = case when exists (
                        select 1 from stint o where o.member = stint.member and o.host = stint.host
                            and o.day = stint.day and o.work = stint.work and o.state in ('Reported', 'Confirmed'))
                        then {StintState.Withdrawn} else {StintState.Reported} end
                    where id = {decision.Id} and state = {StintState.Refused}
                    """
                )
                .May($"delete from activity_notice where member = {member.Member} and subject = {decision.Id}")
                .Push(member.Member, ActivityNotices.Activity, decision.Id)
                .NotifyWorklist(decision.Node)
        );
}
