namespace Modules.Registry;

/// <summary>
/// A committee's refusal to approve an admission or a conversion can be appealed against. Undone, the resolution waits
/// for approval again.
/// </summary>
internal sealed class RefusedApprovals(HubDatabase database, Admissions admissions, HubCalendar calendar)
    : IFeature,
        IAppealable
{
    public DecisionKind Kind => DecisionKind.Approval;

    public async Task<IReadOnlyList<Decision>> Against(string member)
    {
        var refusals = await database.Query<Decision>(
            $"""
            select {Kind} as kind, a.id, g.node, a.decided_at as at, a.step as what, '' as reason, g.summoner as decider
                from admission a join gathering g on g.id = a.decided_in
            where a.member = {member} and a.state = {AdmissionState.Rejected} and a.step in ({DevelopmentStep.Admitted},
                {DevelopmentStep.Converted})
            """
        );
        return await Task.WhenAll(
            refusals.Select(async it => it with { TookPart = await admissions.Deciders(member, it.At) })
        );
    }

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        var all = await admissions.GetAll(member.Member, calendar.DateOf(now));
        // A later resolution has taken its place.
        var state = all[^1].Id == decision.Id ? AdmissionState.Waiting : AdmissionState.Lapsed;
        return DevelopmentService
            .Notify(member)
            .Must(
                $"""
                update admission set state = {state},
                    due = {all.Single(it => it.Id == decision.Id).Day.AddMonths(
                    Admissions.MaxMonthsToApprove
                )}, decided_in = null,
                    decided_at = null
                where id = {decision.Id} and state = {AdmissionState.Rejected}
                """
            );
    }
}
