namespace Modules.Registry;

/// <summary>Takes back the acceptance of a transfer.</summary>
internal sealed record UndoAcceptance(string? RequestId, [Text(200)] string? Reason);

/// <summary>
/// The side that accepted a transfer by mistake puts its people back where they were, with the posts that the move ended.
/// Later, the way back is a transfer.
/// </summary>
internal sealed class AcceptanceUndo(
    CommandRunner commands,
    HubDatabase database,
    TransferQueries queries,
    TransferService transfers,
    ReturningPosts posts,
    ITransferDues dues
) : IFeature
{
    private const int MaxDays = 30;

    public Task<Refusal?> Undo(Actor actor, string id, UndoAcceptance request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/{nameof(UndoAcceptance)}", async now =>
        {
            if (await queries.Open(actor, id, default) is not { } it)
            {
                return CommonRefusals.NotFound;
            }

            if (Validate(actor, it, now) is { } refusal)
            {
                return refusal;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            var moves = await Moves(id);
            return await Obstacle(actor, id, moves)
                ?? (await transfers.Rules(it, now))
                    .Retract(actor, reason)
                    .Then(await MoveBack(actor, it, moves, now))
                    .Then(
                        new DecisionRecord(RemedyKind.Acceptance, id)
                        {
                            Members = [.. moves.Select(static move => move.Member)],
                        }.Store(actor, reason, now)
                    );
        });

    /// <summary>The receipt for somebody who left the hub is entered by the committee that issued the letter.</summary>
    internal static Refusal? Validate(Actor actor, Transfer it, DateTimeOffset now) =>
        Approval.Bars(actor, it.Member) ? TransferRefusals.Self
        : !TransferRights.Holds(actor, it.Target ?? it.SourceOffice) ? TransferRefusals.Hands
        : it.AcceptedAt is not { } accepted ? TransferRefusals.State
        : accepted.AddDays(MaxDays) < now ? TransferRefusals.UndoLate
        : null;

    private Task<IReadOnlyList<Move>> Moves(string id) =>
        database.Query<Move>(
            $"""
            select m.id as member, m.version, m.node, m.category, c.from_node, c.from_relation,
                case when m.node = c.to_node and m.relation = c.to_relation and m.category = c.to_category and n.dissolved_at is null
                    and not exists (select 1 from transfer_member other where other.member = m.id and other.running = 1)
                    then 1 else 0 end as is_unchanged
            from transfer_member t join member m on m.id = t.member
                join organisation_change c on c.subject = m.id and c.cause = 'transfer' and c.source = t.transfer
                join node n on n.id = c.from_node
            where t.transfer = {id} order by m.id
            """
        );

    private async Task<Refusal?> Obstacle(Actor actor, string id, IReadOnlyList<Move> moves) =>
        Approval.Bars(actor, moves.Select(static it => it.Member)) ? TransferRefusals.Self
        : await database.First<string>($"select partner from signed_letter where transfer = {id}") is not null
            ? TransferRefusals.UndoSigned
        : moves.All(static it => it.IsUnchanged) ? null
        : TransferRefusals.UndoMoved;

    private async Task<Changes> MoveBack(Actor actor, Transfer it, IReadOnlyList<Move> moves, DateTimeOffset now)
    {
        var changes = new Changes();
        foreach (var move in moves)
        {
            changes
                .Write(
                    new StandingChange(
                        move.Member,
                        move.Version,
                        move.FromNode,
                        move.Category,
                        move.FromRelation,
                        now,
                        "transfer",
                        $"{it.Id}/undone",
                        actor.Member
                    ),
                    OfficeService.Leave(move.Member, move.Node, move.FromNode, now),
                    new CardsFollow(move.Member, move.FromNode, now)
                )
                .May(StandingChange.Resume(move.Member, now))
                .May($"delete from dues_route where member = {move.Member} and source = {it.Id}")
                .Then(dues.Restore(it.Id, move.Member, it.AcceptedAt!.Value));
        }

        Sql endedByIt = $"""
            o.member in (select member from transfer_member where transfer = {it.Id})
                and o.ended_why = 'transfer' and o.ended_at = {it.AcceptedAt}
                and exists (select 1 from node n where n.id = o.node and n.dissolved_at is null)
            """;
        return changes.Then(await posts.Resume(endedByIt, now));
    }

    /// <summary>A member as they stand now, and where the acceptance took them from.</summary>
    [method: ExplicitConstructor]
    private sealed record Move(
        string Member,
        long Version,
        string Node,
        Category Category,
        string FromNode,
        Relation FromRelation,
        bool IsUnchanged
    );
}
