namespace Modules.Registry;

/// <summary>
/// The return of a member's transfer can be appealed against. Undone, the transfer waits where it was returned.
/// </summary>
internal sealed class ReturnedTransfers(HubDatabase database, TransferQueries queries, TransferService transfers)
    : IFeature,
        IAppealable
{
    public DecisionKind Kind => DecisionKind.Transfer;

    /// <summary>The step names the body that returned it, which is one of the four that a transfer passes.</summary>
    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, t.id,
                coalesce((select min(n.id) from node n
                    where n.id in (t.source, t.source_office, t.target, t.target_office) and n.name = s.place),
                    t.source, t.target) as node,
                s.at, t.target_name as what, s.note as reason, s.actor as decider
            from transfer t join transfer_step s on s.transfer = t.id and s.action = 'returned' and s.at = t.closed_at
            where t.member = {member} and t.state = {TransferState.Returned}
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(TransferRights.Holds(officer, decision.Node));

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        var it = (await queries.Find(decision.Id))!;
        var state = await database.First<string>(
            $"select state from transfer_step where transfer = {it.Id} and state <> {TransferState.Returned} order by seq desc limit 1"
        );
        return
            (it.Source is { } source && source != member.Branch.Id && source != member.Node)
            || await database.First<long>(
                $"select count(*) from transfer_member where member = {member.Member} and running = 1"
            ) > 0
            ? CommonRefusals.AppealUndo
            : (await transfers.Rules(it, now)).Resume(reviewer, Enum.Parse<TransferState>(state!));
    }
}
