using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// The consent to leave a member out of the base can be appealed against. Undone, no meeting can use it. Where one has, nothing
/// changes: the consent is spent, and votes are never recounted.
/// </summary>
internal sealed class ConsentedExclusions(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Exclusion;

    public async Task<IReadOnlyList<Decision>> Against(string member)
    {
        var decisions = await database.Query<Decision>(
            $"""
            select {Kind} as kind, e.id, e.node, e.decided_at as at, n.name as what, '' as reason,
                {Decision.LastActor(VoteActions.DecideExclusion, $"e.node", $"e.id || ' Consented'")} as decider
            from exclusion e join node n on n.id = e.node where e.member = {member}
                and e.state in ('Consented', 'Voted')
            """
        );
        var askers = (
            await database.Query<(string, string)>(
                $"select id, asked_by from exclusion where id in {decisions.Select(static it => it.Id).ToArray()}"
            )
        ).ToDictionary();
        return [.. decisions.Select(it => it with { TookPart = [askers[it.Id]] })];
    }

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            Notify(decision)
                .May($"update exclusion set state = 'Declined' where id = {decision.Id} and state = 'Consented'")
        );

    public Changes Redo(Decision decision, string member, DateTimeOffset now) =>
        Notify(decision)
            .May(
                $"""
                update exclusion set state = 'Consented' where id = {decision.Id} and state = 'Declined'
                    and not exists (select 1 from exclusion e where e.node = {decision.Node} and e.member = {member}
                        and e.state in ('Asked', 'Consented'))
                """
            );

    private static Changes Notify(Decision decision) =>
        new Changes().NotifyPage(decision.Node, NoticeKinds.Offices, decision.Node);
}
