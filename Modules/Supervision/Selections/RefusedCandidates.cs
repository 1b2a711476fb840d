namespace Modules.Supervision;

/// <summary>
/// A candidate can appeal against the committee's no, and against an end without them. Undone, the committee has to decide again.
/// Whoever was installed meanwhile keeps the post. The enterprise's own no is not the Party's to annul.
/// </summary>
internal sealed class RefusedCandidates(HubDatabase database, SelectionStore store) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Selection;

    public async Task<IReadOnlyList<Decision>> Against(string member)
    {
        // The moment of a no is in the audit alone.
        Sql no =
            $"from audit u where u.subject = s.id and u.action = {SelectionActions.Decide} and u.detail = c.id and c.committee_yes = 0 order by u.id desc limit 1";
        var decisions = await database.Query<Decision>(
            $"""
            select {Kind} as kind, s.id, coalesce(n.parent, n.id) as node, coalesce((select u.at {no}), s.ended_at,
                c.at) as at, s.title as what, s.answer as reason,
                coalesce((select u.actor {no}),
                {Decision.LastActor(SelectionActions.End, $"s.id", $"coalesce(s.chosen, '')")}) as decider
            from selection_application c join selection s on s.id = c.selection join enterprise e on e.id = s.enterprise
                join node n on n.id = e.node
            where c.member = {member} and c.agreed_at is not null and c.withdrawn_at is null
                and c.id <> coalesce(s.chosen, '') and (c.committee_yes = 0 or s.state <> 'Open')
            """
        );
        var examiners = (
            decisions.Count == 0
                ? []
                : await database.Query<(string Selection, string Member)>(
                    $"""
                    select c.selection, g.given_by from selection_application c
                        join selection_score g on g.application = c.id where c.member = {member}
                    """
                )
        ).ToLookup(static it => it.Selection, static it => it.Member);
        return [.. decisions.Select(it => it with { TookPart = [.. examiners[it.Id]] })];
    }

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        var it = (await store.One(decision.Id))!;
        return
            it.State == SelectionState.Done
            || await store.Where(
                $"s.enterprise = {it.Enterprise} and s.id <> {it.Id} and s.state in ('Open', 'Chosen')",
                1
            )
                is not []
            ? CommonRefusals.AppealUndo
            : (await store.Step(it, member.Member, now))
                .Must(SelectionReopening.OpenAgain(it.Id))
                .May(
                    $"update selection_application set committee_yes = null where selection = {it.Id} and member = {member.Member} and committee_yes = 0"
                );
    }
}
