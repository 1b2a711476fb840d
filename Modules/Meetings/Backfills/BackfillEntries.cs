using System.Text.Json;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The level above's answer. Declining needs a reason.</summary>
internal sealed record DecideBackfill(string? RequestId, bool Agree, [Optional, Text(200)] string? Reason);

/// <summary>What became of a meeting that was entered.</summary>
/// <param name="Meeting">Absent while it waits for the level above.</param>
/// <param name="Batch">Absent for a meeting of the last 7 days, which is 事后录入 and not 补录.</param>
internal sealed record PastMeetingEntered(string? Meeting, string? Batch);

/// <summary>A meeting to enter, and the organisation or group that held it.</summary>
internal sealed record PastMeeting(NodeRow Host, EnterLate Entry);

/// <summary>
/// Enters meetings of this year and the last as 补录. Where the level above has to agree, they are kept as they were
/// typed and become meetings only then, so that no figure has to leave them out.
/// </summary>
internal sealed class BackfillEntries(
    CommandRunner commands,
    HubDatabase database,
    Summoning summoning,
    LateEntries entries,
    BackfillQueries batches,
    IOrganisationStore organisation,
    TimeProvider clock
) : IFeature
{
    private static readonly TimeSpan FirstDays = TimeSpan.FromDays(90);

    public async Task<(Refusal? Refusal, PastMeetingEntered? Entered)> Enter(
        Actor actor,
        string node,
        EnterLate request
    )
    {
        if (request.Ledger is null && LateEntries.IsRecent(request.HeldAt, clock.Now()))
        {
            var late = await entries.Enter(actor, node, request);
            return (late.Refusal, late.Refusal is null ? new PastMeetingEntered(late.Result, null) : null);
        }

        var (refusal, batch) = await commands.RunFor(actor.Member, request.RequestId, $"{node}/backfill", async now =>
        {
            if (await entries.Find(actor, node) is not { } host)
            {
                return CommonRefusals.NotFound;
            }

            return await Batch(actor, host, [new PastMeeting(host, request)], now);
        });
        return refusal is not null
            ? (refusal, null)
            : (
                null,
                new PastMeetingEntered(
                    await database.First<string>(
                        $"select g.id from backfill f join gathering g on g.id = f.gathering where f.batch = {batch}"
                    ),
                    batch
                )
            );
    }

    public Task<Refusal?> Decide(Actor actor, string id, DecideBackfill request) =>
        commands.Run(actor.Member, request.RequestId, $"decide {id}", async now =>
        {
            if (await batches.Find(actor, id) is not { } batch)
            {
                return CommonRefusals.NotFound;
            }

            var reason = Texts.Required(() => request.Reason);
            if (
                (
                    batch.Approval.Check(actor)
                    ?? (request.Agree || reason is not null ? null : BackfillRefusals.Reason)
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            var changes = End(batch, request.Agree ? BackfillState.Entered : BackfillState.Declined, actor, reason)
                .Audit(request.Agree ? BackfillActions.Agree : BackfillActions.Decline, batch.Node, id);
            if (request.Agree)
            {
                var agreed = new DecisionRecord(AmendmentKind.BackfillAgreed, id, batch.NodeName)
                {
                    RequestedBy = batch.EnteredBy,
                };
                var notice = new FlowNotice(Flow.Backfill, FlowEvent.Granted, batch.NodeName, $"/org/backfills/{id}");
                return changes
                    .Then(agreed.Store(actor, reason ?? "", now))
                    .Then(notice.Send([batch.EnteredBy], actor.Member, now))
                    .Then(await EnterWaiting(batch, now));
            }

            var note = new DecisionRecord(AmendmentKind.BackfillDeclined, id, batch.NodeName)
            {
                Members = [batch.EnteredBy],
            };
            return changes.Then(note.By(actor, reason, now));
        });

    /// <summary>Takes back a batch that still waits.</summary>
    internal Task<Refusal?> Withdraw(Actor actor, BatchRow batch, string? request, string reason) =>
        commands.Run(actor.Member, request, $"withdraw {batch.Id}", async now =>
            await batches.Find(actor, batch.Id) is { State: BackfillState.Waiting }
                ? End(batch, BackfillState.Withdrawn, actor, reason)
                    .Audit(BackfillActions.Withdraw, batch.Node, batch.Id)
                    .Then(
                        new DecisionRecord(AmendmentKind.BackfillWithdrawn, batch.Id, batch.NodeName).Store(
                            actor,
                            reason,
                            now
                        )
                    )
                : BackfillRefusals.Decided
        );

    /// <summary>Whether the level above has to agree to these meetings of a branch, or of its groups.</summary>
    internal async Task<bool> NeedsAbove(
        Actor actor,
        NodeRow place,
        IEnumerable<PastMeeting> meetings,
        DateTimeOffset now
    )
    {
        if (meetings.All(it => LateEntries.IsRecent(it.Entry.HeldAt, now)))
        {
            return false;
        }

        var (path, since) = await database.First<(string, DateTimeOffset)>(
            $"select path, created_at from node where id = {BranchOf(place)}"
        );
        string[] above = path.Split('/', StringSplitOptions.RemoveEmptyEntries)[..^1];
        return now - since > FirstDays
            && above.Length > 0
            && Rights.AuthorizeSuperior(actor, path) is not null
            && await database.First<long>(
                $"""
                select count(*) from office o where o.node in {above}
                    and o.role in ('Secretary', 'Deputy', 'Organisation') and {Rosters.IsOfficeHeldAt($"{now}")}
                """
            ) > 0;
    }

    /// <summary>Answers the batch's id.</summary>
    internal async Task<Changes> Batch(
        Actor actor,
        NodeRow place,
        IReadOnlyList<PastMeeting> meetings,
        DateTimeOffset now
    )
    {
        var (id, branch) = (Ids.New("bf-"), BranchOf(place));
        var waits = await NeedsAbove(actor, place, meetings, now);
        var changes = new Changes().Must(
            $"""
            insert into backfill_batch (id, node, state, entered_by, entered_name, at)
            values ({id}, {branch}, {(
                waits ? BackfillState.Waiting : BackfillState.Entered
            )}, {actor.Member}, {actor.Name}, {now})
            """
        );
        foreach (var (host, entry) in meetings)
        {
            var meeting = RoomId.New(RoomKind.Meeting);
            var stored = await entries.Decide(actor, host, entry, meeting, isBackfill: true, now);
            if (stored.Refusal is not null)
            {
                return stored;
            }

            var (from, to) = (entry.HeldAt.Moment(), entry.HeldAt.Moment().AddMinutes(entry.Minutes));
            Sql twin = $"""
                select b.entered_name from backfill_batch b join backfill f on f.batch = b.id
                where b.node = {branch} and b.state = 'Waiting' and f.node = {host.Id} and f.type = {entry.Type}
                    and f.opens_at < {to} and f.closes_at > {from}
                """;
            if (await database.First<string>(twin) is not null)
            {
                return BackfillRefusals.WaitsAlready;
            }

            var typed = waits ? JsonSerializer.Serialize(entry, BackfillJson.Compact.EnterLate) : null;
            changes
                .Must($"update node set name = name where id = {host.Id} and not exists ({twin})")
                .Must(
                    $"""
                    insert into backfill (gathering, batch, node, type, topic, opens_at, closes_at, entry)
                    values ({meeting}, {id}, {host.Id}, {entry.Type}, {PlainText.Clean(
                        entry.Topic
                    )}, {from}, {to}, {typed})
                    """
                )
                .Then(waits ? new Changes() : stored);
        }

        return changes.Audit(BackfillActions.Enter, branch, id).NotifyWorklist(branch).Answer(id);
    }

    internal static string BranchOf(NodeRow place) => place.Kind == NodeKind.Group ? place.Parent! : place.Id;

    private static Changes End(BatchRow batch, BackfillState state, Actor actor, string? reason) =>
        new Changes()
            .Must(
                $"""
                update backfill_batch set state = {state}, decided_by = {actor.Member}, reason = {reason}
                where id = {batch.Id} and state = 'Waiting'
                """
            )
            .May($"update backfill set entry = null where batch = {batch.Id}")
            .NotifyWorklist(batch.Node);

    /// <summary>Uses the name of the officer who typed them, and the rules that applied then.</summary>
    private async Task<Changes> EnterWaiting(BatchRow batch, DateTimeOffset now)
    {
        var (changes, author) = (new Changes(), await organisation.Actor(batch.EnteredBy, default));
        foreach (
            var (meeting, node, typed) in await database.Query<(string, string, string)>(
                $"select gathering, node, entry from backfill where batch = {batch.Id} and entry is not null order by opens_at"
            )
        )
        {
            if (author is null || await summoning.Find(author, node) is not { } host)
            {
                return BackfillRefusals.AuthorGone;
            }

            var entry = JsonSerializer.Deserialize(typed, BackfillJson.Compact.EnterLate)!;
            var stored = await entries.Decide(author, host, entry, meeting, isBackfill: true, now, typedAt: batch.At);
            if (stored.Refusal is not null)
            {
                return stored.Refusal == RightRefusals.OfficerOnly ? BackfillRefusals.AuthorGone : stored;
            }

            changes.Then(stored);
        }

        return changes;
    }
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class BackfillActions
{
    public const string Agree = "minutes.backfill-agree";
    public const string Decline = "minutes.backfill-decline";
    public const string Enter = "minutes.backfill";
    public const string Withdraw = "minutes.backfill-withdraw";
}
