using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Modules.Registry;

/// <summary>
/// Decides about a case: who may, and what comes of it. Pure. No changes and no refusal: it has been done already.
/// </summary>
/// <param name="standings">Of those who move, as they are now.</param>
internal sealed partial class TransferRules(
    Transfer it,
    TransferMap map,
    IReadOnlyList<TransferPaper> papers,
    IReadOnlyList<Standing> standings,
    TransferOptions options,
    WorkingDays days,
    HubCalendar calendar,
    DateTimeOffset now
)
{
    private const string Notice = "transfer";
    private static readonly JsonSerializerOptions AbsentNulls = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private DateTimeOffset NewExpiry => calendar.LastMoment(now, TransferLimits.ExpiryDays);

    /// <summary>Also before the clock has had its turn.</summary>
    private bool HasExpired => TransferPath.IsRunning(it.State) && it.ExpiresAt <= now;

    public Changes Decide(Actor actor, TransferCommand command) =>
        command switch
        {
            SendTransfer when HasExpired && actor.Member == it.Member => TransferRefusals.Closed,
            SendTransfer => Send(actor),
            AdvanceTransfer { From: { } from } advance => Advance(
                actor,
                from,
                (advance.Letter ?? "").Trim(),
                advance.Days ?? TransferLimits.LetterDays
            ),
            ReturnTransfer back => Return(actor, Texts.Required(() => back.Why)),
            WithdrawTransfer => Withdraw(actor),
            PutPaper { Slot: { } slot, Media: { } media } put when Enum.IsDefined(slot) => Put(
                actor,
                new TransferPaper(slot, media, put.Sha256, now, actor.Member)
            ),
            CheckPaper { Slot: { } slot, Accepted: { } accepted } check => Check(
                actor,
                slot,
                accepted,
                PlainText.Clean(check.Why)
            ),
            ReachOut { Way: { } way } reach => Reach(actor, way, Texts.Optional(() => reach.Note), reach.RequestId!),
            _ => CommonRefusals.Invalid,
        };

    /// <summary>Opens the case and passes these states at once: none for a draft.</summary>
    public Changes Open(Actor actor, IEnumerable<string> members, params TransferState[] states)
    {
        var place =
            it.Kind == TransferKind.Unit
                ? map.Source.FirstOrDefault(node => TransferRights.Holds(actor, node.Id))?.Name
                : null;
        var changes = Pass(it with { ExpiresAt = NewExpiry }, actor, place ?? "", states);
        foreach (var member in members)
        {
            // A member whom another running case holds takes everything with it.
            changes.Must($"insert into transfer_member (transfer, member, running) values ({it.Id}, {member}, 1)");
        }

        return changes;
    }

    /// <summary>What the clock does: expiry, a reminder, or one level up. Null: nothing is due.</summary>
    public Changes? Tick()
    {
        if (!TransferPath.IsRunning(it.State))
        {
            return null;
        }

        if (it.ExpiresAt <= now)
        {
            return End(TransferState.Expired, "expired", null, "", "");
        }

        if (it.AlarmAt is not { } alarm || alarm > now || it.Desk is not { } desk)
        {
            return null;
        }

        if (!it.Reminded && it.Deadline > now)
        {
            return Save(
                it with
                {
                    Reminded = true,
                    AlarmAt = it.Deadline,
                },
                null,
                ("reminded", it.State, it.DeskName ?? "", "")
            );
        }

        var above = map.Above(it.Turn, it.Above ?? desk, it.Member);
        var next = above is null
            ? it with
            {
                AlarmAt = null,
            }
            : it with
            {
                Above = above.Id,
                AboveName = above.Name,
                AlarmAt = days.EndOf(now, options.StepDays),
            };
        return Save(next, null, ("escalated", it.State, above?.Name ?? it.DeskName ?? "", ""));
    }

    /// <summary>
    /// The case was given up here, but its letter has been accepted elsewhere. Nobody is registered twice, so the
    /// member leaves.
    /// </summary>
    public Changes AcceptLate(Actor actor) =>
        Approval.Bars(actor, it.Member) ? TransferRefusals.Self
        : map.DeskOf(TransferTurn.SourceCommittee, it.Member) is not { } desk || !TransferRights.Holds(actor, desk.Id)
            ? TransferRefusals.Hands
        : new Changes()
            .Must($"update transfer_member set running = 1 where transfer = {it.Id}")
            .Then(Accept(it with { ClosedAt = null, Why = null }, actor, desk.Name));

    /// <summary>Its return was annulled on appeal: it waits again in the state in which it was returned.</summary>
    public Changes Resume(Actor reviewer, TransferState state) =>
        new Changes()
            .Must($"update transfer_member set running = 1 where transfer = {it.Id}")
            .Then(Pass(it with { ClosedAt = null, Why = null, ExpiresAt = NewExpiry }, reviewer, "", state));

    /// <summary>The member has been taken off the roster, so there is nobody left to move.</summary>
    public Changes Drop(Actor actor) => End(TransferState.Withdrawn, "withdrawn", actor, "", "");

    /// <summary>Both addressees have receipted.</summary>
    public Changes File() =>
        Save(
            it with
            {
                State = TransferState.Filed,
                Since = now,
                ClosedAt = now,
            },
            null,
            ("filed", TransferState.Filed, "", "")
        );

    private Changes Send(Actor actor) =>
        actor.Member != it.Member ? TransferRefusals.Owner
        : it.State == TransferState.Draft ? Pass(it, actor, "", TransferPath.Yes(it.Kind, it.State, paper: false))
        : TransferPath.IsPast(TransferState.Draft, it.State) ? new Changes()
        : TransferRefusals.Closed;

    private Changes Advance(Actor actor, TransferState from, string letter, int validity)
    {
        if (TransferPath.IsPast(from, it.State))
        {
            return new Changes();
        }

        var (issues, receives) = (it.State == TransferState.SourceBranchOk, it.State == TransferState.InTransit);
        var shown = papers.Any(static p => p is { Slot: PaperSlot.CommitteeLetter, Accepted: not false });
        var refusal =
            TransferPath.IsClosed(it.State) || HasExpired ? TransferRefusals.Closed
            : from != it.State ? TransferRefusals.State
            : AuthorizeHands(actor)
                ?? (
                    Approval.Bars(actor, map.Agreed) && map.HasAnother(it.Desk, it.Member)
                        ? TransferRefusals.Twice
                        : null
                )
                ?? (
                    letter.Length > TransferLimits.LetterLength
                    || letter.Any(char.IsControl)
                    || (issues && letter.Length > 0 && validity is < 1 or > TransferLimits.LetterDays)
                    || (issues && letter.Length == 0 && it.Kind == TransferKind.Out)
                    || (receives && letter.Length == 0 && it.Kind == TransferKind.In && !shown)
                        ? TransferRefusals.Letter
                        : null
                );
        if (refusal is not null)
        {
            return refusal;
        }

        var next =
            letter.Length > 0 && (issues || receives)
                ? it with
                {
                    LetterNumber = letter,
                    LetterUntil = issues ? now.AddDays(validity) : it.LetterUntil,
                }
                : it;
        var place = it.Above is not null && !TransferRights.Holds(actor, it.Desk) ? it.AboveName! : it.DeskName ?? "";
        var yes = TransferPath.Yes(it.Kind, it.State, letter.Length > 0);
        return yes[^1] == TransferState.TargetBranchAccepted
            ? Accept(next, actor, place)
            : Pass(next, actor, place, yes);
    }

    private Changes Return(Actor actor, string? why) =>
        it.State == TransferState.Returned ? new Changes()
        : !TransferPath.IsRunning(it.State) || HasExpired ? TransferRefusals.Closed
        : AuthorizeHands(actor) is { } hands ? hands
        : why is null ? TransferRefusals.Reason
        : End(TransferState.Returned, "returned", actor, it.DeskName ?? "", why);

    private Changes Withdraw(Actor actor)
    {
        // A unit's case belongs to the committee of its source, and to the officer above who opened it.
        var own = it.Member is { } member
            ? member == actor.Member
            : TransferRights.Holds(actor, it.SourceOffice) || TransferRights.Opened(actor, it, map.Source);
        return !own ? TransferRefusals.Owner
            : it.State == TransferState.Withdrawn ? new Changes()
            : !TransferPath.IsRunning(it.State) ? TransferRefusals.Closed
            : End(TransferState.Withdrawn, "withdrawn", actor, "", "");
    }

    private Changes Put(Actor actor, TransferPaper paper) =>
        !TransferPath.IsRunning(it.State) ? TransferRefusals.Closed
        : actor.Member != it.Member && !TransferRights.Holds(actor, it.Source) && AuthorizeHands(actor) is not null
            ? TransferRefusals.Hands
        : papers.Any(held => held.Slot == paper.Slot && held.Accepted == true) ? TransferRefusals.Paper
        : Place(paper, actor, "paper", $"{paper.Slot}");

    private Changes Check(Actor actor, PaperSlot slot, bool accepted, string why)
    {
        var paper = papers.FirstOrDefault(p => p.Slot == slot);
        var sits = new[] { it.Source, it.SourceOffice, it.Target, it.TargetOffice, it.Desk, it.Above };
        return Approval.Bars(actor, it.Member) ? TransferRefusals.Self
            : !sits.Any(node => TransferRights.Holds(actor, node)) ? TransferRefusals.Hands
            : paper is null ? TransferRefusals.Paper
            : TransferPath.IsClosed(it.State) ? TransferRefusals.Closed
            : !accepted && PlainText.CodePoints(why) is 0 or > TransferLimits.NoteCodePoints ? TransferRefusals.Reason
            : paper.Accepted == accepted ? new Changes()
            : Place(
                paper with
                {
                    Accepted = accepted,
                    CheckedBy = actor.Member,
                    CheckedName = actor.Name,
                    CheckedAt = now,
                    Why = accepted ? null : why,
                },
                actor,
                accepted ? "verified" : "rejected",
                accepted ? $"{slot}" : why
            );
    }

    private Changes Place(TransferPaper paper, Actor actor, string action, string note) =>
        Save(it, actor, (action, it.State, "", note))
            .Must(
                $"""
                insert into transfer_paper (transfer, slot, media, sha256, at, put_by, accepted, checked_by,
                    checked_name, checked_at, why)
                values ({it.Id}, {paper.Slot}, {paper.Media}, {paper.Sha256}, {paper.At}, {paper.PutBy},
                    {paper.Accepted}, {paper.CheckedBy}, {paper.CheckedName},
                    {paper.CheckedAt}, {paper.Why})
                on conflict (transfer, slot) do update set media = excluded.media, sha256 = excluded.sha256,
                    at = excluded.at, put_by = excluded.put_by,
                    accepted = excluded.accepted, checked_by = excluded.checked_by,
                        checked_name = excluded.checked_name, checked_at = excluded.checked_at,
                    why = excluded.why
                """
            );

    private Changes Reach(Actor actor, OutreachMethod way, string? note, string request)
    {
        var pocket =
            it is { IssuedAt: not null, ReceivedAt: null, State: TransferState.InTransit or TransferState.Expired };
        return !Enum.IsDefined(way) || way == OutreachMethod.Invitation || note is null ? TransferRefusals.Text
            : !TransferRights.Holds(actor, it.Source) && !TransferRights.Holds(actor, it.SourceOffice)
                ? TransferRefusals.Hands
            : !pocket || it.Member is null ? TransferRefusals.Pocket
            : Save(it, actor, ("sought", it.State, "", note))
                .Must(PocketService.Sought(actor, request, way, note, it.Id, it.Member, it.Source!, now));
    }

    private Refusal? AuthorizeHands(Actor actor) => Flow.Transfer.Check(actor, HandsRule);

    private Refusal? HandsRule(Actor actor) =>
        Approval.Bars(actor, it.Member) ? TransferRefusals.Self
        : TransferRights.Holds(actor, it.Desk) || TransferRights.Holds(actor, it.Above) ? null
        : TransferRefusals.Hands;

    /// <summary>Passes the states, each a step of its own, and starts the clock of the one in which it rests.</summary>
    private Changes Pass(Transfer next, Actor actor, string place, params TransferState[] states)
    {
        foreach (var state in states)
        {
            next = next with { State = state, Since = now };
            next = state switch
            {
                TransferState.Submitted => next with { SubmittedAt = now, ExpiresAt = NewExpiry },
                TransferState.SourceCommitteeIssued => next with { IssuedAt = now, ExpiresAt = NewExpiry },
                TransferState.TargetCommitteeReceived => next with { ReceivedAt = now },
                TransferState.TargetBranchAccepted => next with
                {
                    AcceptedAt = now,
                    ReceivedAt = next.ReceivedAt ?? now,
                    ExpiresAt = null,
                },
                _ => next,
            };
        }

        var desk = map.AgreedBy(states.Contains(TransferState.SourceBranchOk) ? actor.Member : null)
            .DeskOf(next.Turn, it.Member);
        return Save(
            next with
            {
                Desk = desk?.Id,
                DeskName = desk?.Name,
                Above = null,
                AboveName = null,
                Reminded = false,
                Deadline = desk is null ? null : days.EndOf(now, options.StepDays),
                AlarmAt = desk is null ? null : days.EndOf(now, options.StepDays - options.RemindDays),
            },
            actor,
            [.. states.Select(state => ("passed", state, place, ""))]
        );
    }

    private Changes End(TransferState state, string action, Actor? actor, string place, string why) =>
        Release(
            Save(
                it with
                {
                    State = state,
                    Since = now,
                    ClosedAt = now,
                    Why = why.Length > 0 ? why : null,
                    Desk = null,
                    DeskName = null,
                    Above = null,
                    AboveName = null,
                    Deadline = null,
                    AlarmAt = null,
                    ExpiresAt = null,
                },
                actor,
                (action, state, place, why)
            )
        );

    /// <summary>The case holds its members no longer.</summary>
    private Changes Release(Changes changes) =>
        changes.Must($"update transfer_member set running = 0 where transfer = {it.Id} and running = 1");

    /// <summary>Roster, rights, dues and filing change here, together with the step itself.</summary>
    private Changes Accept(Transfer next, Actor actor, string place)
    {
        if (
            standings.Count != it.Count
            || (it.Kind == TransferKind.Unit && standings.Any(s => map.Unit.All(there => there.Member != s.Member)))
        )
        {
            return TransferRefusals.Unit;
        }

        if (it.Target is not null && (map.Target.Count == 0 || map.Target[0].Id != it.Target))
        {
            return TransferRefusals.Target;
        }

        // The month of the acceptance is still the source's.
        var first = calendar.DateOf(now).AddMonths(1).ToString("yyyy-MM", CultureInfo.InvariantCulture);
        var target = map.OwnGroup ?? it.Target ?? OutsideFounded.Node;
        var changes = Pass(next with { DuesFrom = first }, actor, place, TransferState.TargetBranchAccepted);
        if (it.Target is null)
        {
            changes.Write(new OutsideFounded(now, actor.Member));
        }

        foreach (var standing in standings)
        {
            var relation =
                it.Target is null ? Relation.Unknown
                : it.Kind == TransferKind.Unit ? standing.Relation
                : Relation.Registered;
            if (standing.Node != target || standing.Relation != relation)
            {
                changes.Write(
                    new StandingChange(
                        standing.Member,
                        standing.Version,
                        target,
                        standing.Category,
                        relation,
                        now,
                        "transfer",
                        it.Id,
                        actor.Member
                    )
                );
            }

            changes.Write(
                OfficeService.Leave(standing.Member, standing.Node, target, now),
                new CardsFollow(standing.Member, target, now)
            );
            if (relation == Relation.Registered)
            {
                changes.Must(
                    $"""
                    insert into dues_route (member, month, node, source)
                        values ({standing.Member}, {first}, {target}, {it.Id})
                    on conflict (member, month) do update set node = excluded.node, source = excluded.source
                    """
                );
            }
        }

        var body = JsonSerializer.Serialize(
            new
            {
                @case = it.Id,
                kind = $"{it.Kind}",
                from = it.Source,
                to = it.Target,
                at = now.ToUnixTimeMilliseconds(),
                members = it.Count,
                duesFrom = first,
            },
            AbsentNulls
        );
        foreach (var (to, addressee) in Addressees())
        {
            var id = $"{it.Id}/{to}";
            changes.Must(FilingPost.Queue(id, it.Id, to, addressee, body, now));
        }

        return Release(changes);
    }

    /// <summary>
    /// Who is told of an acceptance: the superiors of both sides. One superior of both is one addressee; the other
    /// receipt is the centre's.
    /// </summary>
    private (FilingTo To, string Addressee)[] Addressees()
    {
        var centre = (map.Target.Count > 0 ? map.Target : map.Source)[^1].Id;
        var (source, target) = (Superior(map.Source), Superior(map.Target));
        return [(FilingTo.Source, source), (FilingTo.Target, target == source ? centre : target)];

        string Superior(IReadOnlyList<NodeRow> line) => line.Count == 0 ? centre : line[Math.Min(1, line.Count - 1)].Id;
    }

    /// <summary>
    /// The case as it is to be, with the steps that lead there. Where it has changed in between, nothing is written.
    /// </summary>
    private Changes Save(
        Transfer next,
        Actor? actor,
        params (string Action, TransferState State, string Place, string Note)[] steps
    )
    {
        var changes = new Changes();
        if (it.Version < 0)
        {
            steps = [("opened", TransferState.Draft, "", ""), .. steps];
            // The row is there before the rest of it, so that one statement writes what changes.
            changes.Must(
                $"""
                insert into transfer (id, kind, member, member_name, source, source_name, source_office, target,
                    target_name, target_office,
                    reason, note, opened_at, members, state, version, since, reminded)
                values ({it.Id}, {it.Kind}, {it.Member}, {it.MemberName}, {it.Source}, {it.SourceName},
                    {it.SourceOffice}, {it.Target}, {it.TargetName},
                    {it.TargetOffice}, {it.Reason}, {it.Note}, {it.OpenedAt}, {it.Count}, {it.State}, {it.Version},
                        {now}, 0)
                """
            );
        }

        changes.Must(
            $"""
            update transfer set state = {next.State}, version = version + 1, since = {next.Since}, desk = {next.Desk},
                desk_name = {next.DeskName},
                above = {next.Above}, above_name = {next.AboveName}, reminded = {next.Reminded},
                    deadline = {next.Deadline}, alarm_at = {next.AlarmAt},
                expires_at = {next.ExpiresAt}, submitted_at = {next.SubmittedAt}, issued_at = {next.IssuedAt},
                    received_at = {next.ReceivedAt},
                accepted_at = {next.AcceptedAt}, closed_at = {next.ClosedAt}, letter_number = {next.LetterNumber},
                    letter_until = {next.LetterUntil},
                dues_from = {next.DuesFrom}, why = {next.Why}
            where id = {it.Id} and version = {it.Version}
            """
        );
        // It was told for as long as the transfer runs.
        changes.May(
            $"delete from transfer_contact where transfer = {it.Id} and {TransferPath.IsClosed(next.State)} = 1"
        );
        var seq = it.Steps;
        foreach (var (action, state, place, note) in steps)
        {
            seq++;
            changes.Must(
                $"""
                insert into transfer_step (transfer, seq, at, action, state, actor, actor_name, place, note)
                values ({it.Id}, {seq}, {now}, {action}, {state}, {actor?.Member}, {actor?.Name ?? ""}, {place}, {note})
                """
            );
            if (next.IsSent)
            {
                changes.Audit(TransferActions.Get(action), it.Id, $"{state}");
            }
        }

        if (
            it.Member is { } member
            && actor?.Member != member
            && (
                TransferPath.IsRunning(it.State) != TransferPath.IsRunning(next.State)
                || steps.Any(static step => step.Action == "rejected")
            )
        )
        {
            changes.May(Notification.Reply(member, it.Id, now));
        }

        return Notify(changes, next);
    }

    private Changes Notify(Changes changes, Transfer next)
    {
        if (!next.IsSent)
        {
            // A draft is nobody's but the member's.
            return changes.Push(it.Member!, Notice, it.Id);
        }

        var nodes = new[] { it.Source, it.SourceOffice, it.Target, it.TargetOffice, next.Desk, next.Above };
        var people = map
            .Officers.Where(o => nodes.Contains(o.Node) || o.Member == it.OpenedBy)
            .Select(static o => o.Member);
        foreach (var member in people.Append(it.Member).OfType<string>().Distinct())
        {
            changes.Push(member, Notice, it.Id);
        }

        foreach (var node in new[] { it.Source, it.Target }.OfType<string>())
        {
            changes.NotifyPage(node, Notice, it.Id);
        }

        return changes;
    }
}
