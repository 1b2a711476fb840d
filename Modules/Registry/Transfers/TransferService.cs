using Microsoft.Extensions.Options;

namespace Modules.Registry;

/// <summary>
/// Transfers of relations. Each command is decided on what the database holds and committed against the version it was
/// decided on, so two who click at once are put in order and neither can be done half. The log gets ids and outcomes.
/// </summary>
public sealed class TransferService(
    CommandRunner commands,
    HubDatabase database,
    TransferQueries queries,
    IOrganisationStore organisation,
    OfficeService offices,
    FilingPost post,
    IOptions<TransferOptions> options,
    WorkingDays workingDays,
    HubCalendar calendar,
    TimeProvider clock,
    IOfficeGuard guard,
    ITransferDues dues
) : IFeature, IJob
{
    /// <summary>Cases woken at one turn of the clock; the others wait for the next.</summary>
    private const int WokenAtOnce = 200;
    private const int AlarmsAtOnce = 4;

    public JobInfo Info { get; } = new("transfers", "组织关系转接的催办和报备", "Follow up and file transfers");

    /// <summary>Opens a member's own case. Idempotent by id and by request.</summary>
    public Task<Refusal?> Begin(Actor actor, BeginTransfer request) => Begin(actor, actor, request);

    /// <summary>
    /// An officer prepares a member's case. The member is notified, and sends it off or withdraws it.
    /// </summary>
    public Task<Refusal?> Draft(Actor officer, Actor member, BeginTransfer request) =>
        Begin(officer, member, request with { Submit = false, Contact = null });

    /// <summary>
    /// An officer sends off the case of somebody who has left without doing so. The usual desks decide it, and the member can
    /// withdraw it.
    /// </summary>
    public async Task<Refusal?> BeginFor(Actor officer, string member, BeginTransfer request) =>
        await organisation.Actor(member, default) is { } person
        && DataRights.AuthorizeRolls(officer, person.Path) is null
            ? await Begin(officer, person, request with { Submit = true, Contact = null })
            : CommonRefusals.NotFound;

    /// <param name="actor">Whose case it is.</param>
    private Task<Refusal?> Begin(Actor opener, Actor actor, BeginTransfer request) =>
        commands.Run(opener.Member, request.RequestId, $"{request.Id}/{nameof(BeginTransfer)}", async now =>
        {
            if (
                !IsTransferId(request.Id)
                || request.Contact?.Contains(null) == true
                || (request.Target is not null && !RequestId.IsValid(request.Target))
                || request.Reason is not { } reason
            )
            {
                return CommonRefusals.Invalid;
            }

            if (await queries.Find(request.Id!) is { } held)
            {
                return held.Member != actor.Member ? CommonRefusals.NotFound
                    : held.Target == request.Target
                        ? Changes.MadeBefore(held.Reason != reason || held.Note != PlainText.Clean(request.Note))
                    : CommonRefusals.Conflict;
            }

            var (place, note) = (Texts.Optional(() => request.Place), Texts.Optional(() => request.Note));
            var contact = Array.FindAll(
                Array.ConvertAll(request.Contact ?? [], static line => line with { Text = PlainText.Clean(line.Text) }),
                static line => line.Text.Length > 0
            );
            if (
                place is null
                || note is null
                || !Enum.IsDefined(reason)
                || contact.DistinctBy(static line => line.Field).Count() < contact.Length
                || Array.Exists(contact, static line =>
                    Texts.Optional(() => line.Text) is null || !Enum.IsDefined(line.Field)
                )
            )
            {
                return TransferRefusals.Text;
            }

            if (
                await organisation.Standing(actor.Member, default) is not { } standing
                || !Rights.IsPartyMember(standing.Category)
            )
            {
                return TransferRefusals.Member;
            }

            if (await queries.RunningOf(actor.Member) is { } running)
            {
                // A second tap may have opened this very case meanwhile.
                return running == request.Id ? Changes.MadeBefore() : TransferRefusals.Running;
            }

            var here = standing.Relation == Relation.Registered;
            var branch = here ? (await organisation.Node(standing.Node, default))?.Branch().Id : null;
            var source = await queries.Line(branch);
            var target = await queries.Line(request.Target);
            if (
                request.Target is null
                    ? !here || place.Length == 0
                    : !TakesIn(target, request.Target)
                        || (here && request.Target == standing.Node)
                        || request.Target == branch
            )
            {
                return TransferRefusals.Target;
            }

            var it = new Transfer
            {
                Id = request.Id!,
                Kind =
                    request.Target is null ? TransferKind.Out
                    : here ? TransferKind.Inside
                    : TransferKind.In,
                Member = actor.Member,
                MemberName = actor.Name,
                Source = branch,
                SourceName = here ? source[0].Name : place,
                SourceOffice = OfficeOf(source),
                Target = request.Target,
                TargetName = request.Target is null ? place : TransferMap.NameOf(target),
                TargetOffice = OfficeOf(target),
                Reason = reason,
                Note = note,
                OpenedAt = now,
                Count = 1,
            };
            var changes = (await Rules(it, now)).Open(
                opener,
                [actor.Member],
                request.Submit == false ? [] : TransferPath.Yes(it.Kind, TransferState.Draft, paper: false)
            );
            if (opener.Member != actor.Member)
            {
                changes.May(Notification.Reply(actor.Member, it.Id, now));
            }

            foreach (var (field, text) in contact)
            {
                changes.Must($"insert into transfer_contact (transfer, field, text) values ({it.Id}, {field}, {text})");
            }

            return changes;
        });

    /// <summary>
    /// Opens the case of a whole unit: what comes before the target's acceptance is this one click of its committee.
    /// </summary>
    public Task<Refusal?> BeginUnit(Actor actor, BeginUnit request) =>
        commands.Run(actor.Member, request.RequestId, $"{request.Id}/{nameof(BeginUnit)}", async now =>
        {
            if (!IsTransferId(request.Id) || !RequestId.IsValid(request.Source) || !RequestId.IsValid(request.Target))
            {
                return CommonRefusals.Invalid;
            }

            if (await queries.Find(request.Id!) is { } held)
            {
                return held.Source == request.Source && held.Target == request.Target
                    ? Changes.MadeBefore(held.Note != PlainText.Clean(request.Note))
                    : CommonRefusals.Conflict;
            }

            var note = Texts.Optional(() => request.Note);
            var (source, target) = (await queries.Line(request.Source), await queries.Line(request.Target));
            if (source.Count == 0 || source[0].Id != request.Source || !TransferRights.Covers(actor, source[0].Path))
            {
                return CommonRefusals.NotFound;
            }

            var roster = await queries.Roster(request.Source!);
            var refusal =
                !TransferRights.SendsUnits(actor, source) ? TransferRefusals.Hands
                : note is null ? TransferRefusals.Text
                : !TakesIn(target, request.Target) || request.Target == request.Source ? TransferRefusals.Target
                : roster.Count is 0 or > TransferLimits.MaxUnit ? TransferRefusals.Unit
                : await queries.Held(request.Source!) > 0 ? TransferRefusals.Running
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            var it = new Transfer
            {
                Id = request.Id!,
                Kind = TransferKind.Unit,
                Source = request.Source,
                SourceName = TransferMap.NameOf(source),
                SourceOffice = OfficeOf(source),
                Target = request.Target,
                TargetName = TransferMap.NameOf(target),
                TargetOffice = OfficeOf(target),
                Reason = TransferReason.Other,
                Note = note!,
                OpenedAt = now,
                OpenedBy = actor.Member,
                Count = roster.Count,
            };
            return (await Rules(it, now)).Open(
                actor,
                roster.Select(static s => s.Member),
                TransferState.Submitted,
                TransferState.SourceBranchOk,
                TransferState.SourceCommitteeIssued,
                TransferState.InTransit,
                TransferState.TargetCommitteeReceived
            );
        });

    public Task<Refusal?> Do(Actor actor, string id, TransferCommand request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/{request.GetType().Name}", async now =>
        {
            if (await queries.Find(id) is not { } it)
            {
                return CommonRefusals.NotFound;
            }

            var changes = (await Rules(it, now)).Decide(actor, request);
            if (
                request is AdvanceTransfer { From: TransferState.InTransit }
                && it is { Kind: TransferKind.Out, State: TransferState.InTransit }
                && changes.Refusal is null
            )
            {
                changes.Then(dues.Keep(id, it.Member!));
            }

            return request is WithdrawTransfer
                && actor.Member == it.Member
                && TransferPath.IsRunning(it.State)
                && await queries.HasLeft(id)
                    ? TransferRefusals.LetterOut
                : request is ReachOut && changes.Refusal is null && await queries.WasSoughtLately(it.Member!, now)
                    ? TransferRefusals.PocketSoon
                // A move to another job would end a secretary's post, so it waits for the answer to a filed change of contract.
                : request is AdvanceTransfer && changes.Refusal is null && it.Reason == TransferReason.Work
                    ? changes.Then(await guard.BeforeEnd(it.Member, otherCause: false))
                : changes;
        });

    public async Task RecountDeadlines()
    {
        var (step, remind) = (options.Value.StepDays, options.Value.RemindDays);
        Sql escalated =
            $"(select max(s.at) from transfer_step s where s.transfer = transfer.id and s.action = 'escalated')";
        await Recount($"deadline", $"since", $"closed_at is null", step);
        await Recount($"alarm_at", $"since", $"above is null and reminded = 0", step - remind);
        await Recount($"alarm_at", $"since", $"above is null and reminded = 1", step);
        await Recount($"alarm_at", escalated, $"above is not null", step);

        Task Recount(Sql column, Sql from, Sql running, int count) =>
            new StoredDeadline($"transfer", column, from, running).Recount(database, workingDays, count);
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        foreach (var id in await queries.Due(now, WokenAtOnce, cancellation))
        {
            // An addressee that is slow to answer holds up its own case only.
            await JobTurn.RunInBackground(() => Tick(id), key: id);
        }
    }

    /// <summary>Looks at the clocks of the case and at its filings. Harmless when nothing is due.</summary>
    internal async Task Tick(string id)
    {
        var now = clock.Now();
        // Several alarms may be due after a long sleep; each is a step of its own.
        for (
            var alarm = 0;
            alarm < AlarmsAtOnce && await queries.Find(id) is { } it && (await Rules(it, now)).Tick() is { } due;
            alarm++
        )
        {
            await commands.Run(due);
        }

        foreach (var filing in (await queries.Filings(id)).Where(f => f.Receipt is null && f.NextAt <= now))
        {
            await File(id, filing, now);
        }
    }

    private async Task File(string id, Filing filing, DateTimeOffset now)
    {
        var (isReceipted, noted) = await post.Send(filing, now);
        if (await queries.Find(id) is not { State: TransferState.TargetBranchAccepted or TransferState.Withdrawn } it)
        {
            return;
        }

        var last =
            it.State == TransferState.TargetBranchAccepted
            && isReceipted
            && (await queries.Filings(id)).All(f => f.Id == filing.Id || f.Receipt is not null);
        await commands.Run((last ? (await Rules(it, now)).File() : new Changes()).Then(noted));
    }

    internal async Task<TransferRules> Rules(Transfer it, DateTimeOffset now)
    {
        var (source, target) = (await queries.Line(it.Source), await queries.Line(it.Target));
        var officers = await offices.Keepers(
            [.. source.Concat(target).Select(static n => n.Id).Distinct()],
            now,
            default
        );
        var agreed = await database.First<string>(
            $"select actor from transfer_step where transfer = {it.Id} and action = 'passed' and state = 'SourceBranchOk' order by seq limit 1"
        );
        var comer = it is { Kind: TransferKind.In, Member: { } member }
            ? await organisation.Actor(member, default)
            : null;
        var unit = it.Kind == TransferKind.Unit ? await queries.Roster(it.Source!) : [];
        var map = new TransferMap(source, target, officers)
        {
            Unit = unit,
            OwnGroup = comer is { IsInGroup: true } && comer.Branch.Id == it.Target ? comer.Node : null,
        }.AgreedBy(agreed);
        return new TransferRules(
            it,
            map,
            await queries.Papers(it.Id),
            await queries.Standings(it.Id),
            options.Value,
            workingDays,
            calendar,
            now
        );
    }

    internal static bool TakesIn(IReadOnlyList<NodeRow> line, string? target) =>
        line.Count > 0 && line[0].Id == target && TreeRules.TakesMembers(line[0].Kind);

    internal static string? OfficeOf(IReadOnlyList<NodeRow> line) =>
        line.ElementAtOrDefault(TransferMap.OfficeOf(line))?.Id;

    private static bool IsTransferId(string? id) =>
        id is { Length: 24 } && id.StartsWith("t-", StringComparison.Ordinal) && RequestId.IsValid(id);
}
