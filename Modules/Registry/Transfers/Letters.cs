using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;

namespace Modules.Registry;

/// <summary>All that the target installation learns: what a 介绍信 on paper says.</summary>
/// <param name="Member">The registration number.</param>
/// <param name="Number">The letter's own.</param>
public sealed record TransferLetter(
    [property: JsonRequired] string Name,
    [property: JsonRequired] string Member,
    Category Category,
    DateOnly? Joined,
    [property: JsonRequired] string Source,
    [property: JsonRequired] string Target,
    TransferReason Reason,
    [property: JsonRequired] string Number,
    DateOnly Until
);

/// <summary>All that the source installation learns.</summary>
/// <param name="Why">Why the member was not taken in.</param>
public sealed record TransferReceipt(bool Accepted, DateOnly Day, string? Why);

/// <summary>A letter or a receipt, as it is signed.</summary>
/// <param name="Case">The case's id at the source.</param>
public sealed record LetterMessage(
    [property: JsonRequired] string Case,
    TransferLetter? Letter,
    TransferReceipt? Receipt
)
{
    public string From { get; init; } = "";
    public string To { get; init; } = "";
}

/// <summary>What a case has to hand to another installation.</summary>
/// <param name="Link">The letter or the receipt, for a QR code; absent while there is none.</param>
/// <param name="Partners">Where the reader may address the letter now.</param>
internal sealed record CaseLetter(string? Partner, string? Link, IReadOnlyList<Partner> Partners);

internal sealed record AddressLetter(string? RequestId, string? Partner);

internal sealed record ShowLetter(string? Text);

/// <summary>A letter or receipt whose signature holds.</summary>
/// <param name="Transfer">The case that it belongs to, if there is one here already.</param>
/// <param name="Name">Whom that case is about, for a receipt.</param>
internal sealed record LetterRead(
    string Partner,
    TransferLetter? Letter,
    TransferReceipt? Receipt,
    string? Transfer,
    string? Name
);

/// <param name="Target">For a letter: the branch that is to take the member in.</param>
internal sealed record TakeLetter(string? RequestId, string? Text, [Optional] string? Target);

/// <summary>
/// A transfer between two installations: the source signs a letter, the target makes a case of it and signs a receipt.
/// </summary>
internal sealed class Letters(
    HubDatabase database,
    CommandRunner commands,
    Partners partners,
    TransferQueries queries,
    TransferService transfers,
    NumberMint numbers,
    RestoreHold hold,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, INewcomers
{
    /// <summary>A test copy has the real system's key, so it signs nothing.</summary>
    public async Task<CaseLetter> Get(Transfer it)
    {
        if (!it.IsParty || await hold.IsOn())
        {
            return new CaseLetter(null, null, []);
        }

        var all = await partners.All();
        if (
            await Addressed(it.Id) is not var (id, theirs)
            || all.FirstOrDefault(partner => partner.Id == id) is not { } to
        )
        {
            return new CaseLetter(null, null, IsOnItsWay(it) && it.Mine ? all : []);
        }

        var message =
            IsOnItsWay(it) ? new LetterMessage(it.Id, await LetterOf(it), null)
            : it.Kind == TransferKind.In && !TransferPath.IsRunning(it.State)
                ? new LetterMessage(
                    theirs,
                    null,
                    new TransferReceipt(it.AcceptedAt is not null, calendar.DateOf(it.AcceptedAt ?? it.Since), it.Why)
                )
            : null;
        return new CaseLetter(to.Name, message is null ? null : await partners.Sign(to, message), []);
    }

    /// <summary>A letter has one addressee, so that two installations can't both take the member in.</summary>
    public Task<Refusal?> Address(Actor actor, string id, AddressLetter request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/letter", async _ => await queries.Open(actor, id, default)
                is not { } it
                ? CommonRefusals.NotFound
            : !it.Mine ? TransferRefusals.Hands
            : !(await Get(it)).Partners.Any(partner => partner.Id == request.Partner) ? TransferRefusals.State
            : new Changes()
                .Audit(TransferActions.Addressed, id, request.Partner!)
                .Push(it.Member!, "transfer", id)
                .May($"delete from signed_letter where transfer = {id} and partner not in (select id from partner)")
                .Must($"insert into signed_letter (transfer, partner, theirs) values ({id}, {request.Partner}, '')"));

    public async Task<(Refusal? Refusal, LetterRead? Read)> Read(Actor actor, string? text)
    {
        var (refusal, from, message) = await Verify(actor, text);
        if (refusal is not null)
        {
            return (refusal, null);
        }

        var it = await queries.Open(actor, CaseOf(from, message), default);
        return message.Letter is null && it is null
            ? (CommonRefusals.NotFound, null)
            : (null, new LetterRead(from.Name, message.Letter, message.Receipt, it?.Id, it?.MemberName));
    }

    /// <summary>
    /// Opens the case of a letter, or ends that of a receipt. Answers the case's id; a second time changes nothing.
    /// </summary>
    public async Task<CommandOutcome> Take(Actor actor, TakeLetter request)
    {
        var (refusal, from, message) = await Verify(actor, request.Text);
        if (refusal is not null)
        {
            return new(refusal, "");
        }

        var id = CaseOf(from, message);
        return new(
            message switch
            {
                { Letter: { } letter } => await commands.Run(actor.Member, request.RequestId, $"{id}/arrive", now =>
                    Arrive(actor, id, from, message.Case, letter, request.Target, now)
                ),
                { Receipt: { Accepted: true, Day: var day } }
                    when await queries.Find(id) is { State: > TransferState.Filed } => await commands.Run(
                    actor.Member,
                    request.RequestId,
                    $"{id}/late",
                    now => Overrule(actor, id, day, now)
                ),
                { Receipt.Accepted: true } => await transfers.Do(
                    actor,
                    id,
                    new AdvanceTransfer(request.RequestId, TransferState.InTransit, null, null)
                ),
                _ => await transfers.Do(
                    actor,
                    id,
                    new ReturnTransfer(request.RequestId, message.Receipt!.Why ?? $"{from.Name}未接收")
                ),
            },
            id
        );
    }

    /// <summary>
    /// The number that a newcomer got here in the place of their own. Somebody has to tell it to them.
    /// </summary>
    public Task<string?> NewNumber(string member) =>
        database.First<string>(
            $"""
            select m.number from member m join transfer t on t.member = m.id join signed_letter l on l.transfer = t.id
            where m.id = {member} and l.number <> m.number
            """
        );

    private static bool IsOnItsWay(Transfer it) => it is { Kind: TransferKind.Out, State: TransferState.InTransit };

    // The same letter makes the same case, however often it is shown.
    private static string CaseOf(Partner from, LetterMessage message) =>
        message.Letter is null
            ? message.Case
            : $"t-{Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes($"{from.Id}/{message.Case}")).AsSpan(0, 16))}";

    private Task<(string Partner, string Theirs)?> Addressed(string id) =>
        database.First<(string, string)?>($"select partner, theirs from signed_letter where transfer = {id}");

    private async Task<Changes> Overrule(Actor actor, string id, DateOnly accepted, DateTimeOffset now) =>
        await queries.Find(id) is not { State: > TransferState.Filed } it ? new Changes()
        : await queries.RunningOf(it.Member!) is not null ? TransferRefusals.Running
        // Whoever has left already, or has come back on a later day, is not sent away by an old receipt.
        : await database.First<string>(
            $"""
            select m.id from member m
            where m.id = {it.Member} and m.relation = {Relation.Registered} and not exists (
                select 1 from transfer t
                where t.member = m.id and t.kind = {TransferKind.In}
                and t.accepted_at >= {calendar.At(accepted.AddDays(1), TimeOnly.MinValue)})
            """
        )
            is null
            ? TransferRefusals.Closed
        : (await transfers.Rules(it, now)).AcceptLate(actor);

    private async Task<TransferLetter> LetterOf(Transfer it)
    {
        var (number, category, joined) = await database.First<(string, Category, string?)>(
            $"""
            select coalesce((select min(l.number) from transfer t join signed_letter l on l.transfer = t.id
                where t.member = m.id), m.number), m.category, m.joined_on
            from member m where m.id = {it.Member}
            """
        );
        return new TransferLetter(
            it.MemberName,
            number,
            category,
            joined is null ? null : DateOnly.Parse(joined, CultureInfo.InvariantCulture),
            it.SourceName,
            it.TargetName,
            it.Reason,
            it.LetterNumber!,
            calendar.DateOf(it.LetterUntil!.Value)
        );
    }

    private async Task<(Refusal? Refusal, Partner From, LetterMessage Message)> Verify(Actor actor, string? text)
    {
        if (TransferRights.NodesOf(actor).Length == 0)
        {
            return (RightRefusals.OfficerOnly, null!, null!);
        }

        var (refusal, from, message) = await partners.Verify(text);
        return (
            refusal
                ?? message switch
                {
                    { Letter: { } letter, Receipt: null } => IsSound(letter) ? null : TransferRefusals.LetterForged,
                    // Only the installation that was asked can answer.
                    { Letter: null, Receipt: not null } => await Addressed(message.Case) == (from.Id, "")
                        ? null
                        : TransferRefusals.LetterElsewhere,
                    _ => TransferRefusals.LetterForged,
                },
            from,
            message
        );
    }

    /// <summary>
    /// A partner is trusted to say who moves, and no further: its texts meet the limits of any that are typed here.
    /// </summary>
    private static bool IsSound(TransferLetter letter) =>
        Rights.IsPartyMember(letter.Category)
        && RegistrationNumber.Parse(letter.Member, out var number) is null
        && number == letter.Member
        && Array.TrueForAll([letter.Name, letter.Source, letter.Target, letter.Number], static text =>
            PlainText.CodePoints(PlainText.Clean(text)) is > 0 and <= TransferLimits.PlaceCodePoints
        );

    private async Task<Changes> Arrive(
        Actor actor,
        string id,
        Partner from,
        string theirs,
        TransferLetter letter,
        string? branch,
        DateTimeOffset now
    )
    {
        if (await queries.Find(id) is not null)
        {
            return await queries.Open(actor, id, default) is null ? TransferRefusals.LetterUsed : new Changes();
        }

        var (target, name) = (await queries.Line(branch), PlainText.Clean(letter.Name));
        var known = await database.Query<(string Id, string Name, Relation Relation)?>(
            $"""
            select id, name, relation from member where number = {letter.Member}
            union select m.id, m.name, m.relation from signed_letter l join transfer t on t.id = l.transfer
                join member m on m.id = t.member where l.number = {letter.Member}
            """
        );
        var same = known.FirstOrDefault(one => one?.Name == name);
        var refusal =
            letter.Until < calendar.DateOf(clock.Now()) ? TransferRefusals.LetterExpired
            : !TransferService.TakesIn(target, branch) ? TransferRefusals.Target
            : !TransferRights.SendsUnits(actor, target) ? TransferRefusals.LetterCommittee
            : Approval.Bars(actor, same?.Id) ? TransferRefusals.Self
            : same?.Relation == Relation.Registered ? TransferRefusals.LetterRegistered
            : same is var (held, _, _) && await queries.RunningOf(held) is not null ? TransferRefusals.Running
            : null;
        if (refusal is not null)
        {
            return refusal;
        }

        var member = same?.Id ?? $"m-{id[2..]}";
        var it = new Transfer
        {
            Id = id,
            Kind = TransferKind.In,
            Member = member,
            MemberName = name,
            SourceName = $"{from.Name} · {PlainText.Clean(letter.Source)}",
            Target = branch,
            TargetName = target[0].Name,
            TargetOffice = TransferService.OfficeOf(target),
            Reason = letter.Reason,
            OpenedAt = now,
            Count = 1,
            LetterNumber = PlainText.Clean(letter.Number),
            LetterUntil = calendar.At(letter.Until, TimeOnly.MinValue),
        };
        return (same is null ? await Newcomer(actor, it, letter, isNumberFree: known.Count == 0, now) : new Changes())
            .Then(
                (await transfers.Rules(it, now)).Open(
                    actor,
                    [member],
                    TransferState.Submitted,
                    TransferState.InTransit,
                    TransferState.TargetCommitteeReceived
                )
            )
            .Must(
                $"insert into signed_letter (transfer, partner, theirs, number) values ({id}, {from.Id}, {theirs}, {letter.Member})"
            );
    }

    /// <summary>Until a branch accepts them they stand outside the tree, where nobody counts them.</summary>
    private async Task<Changes> Newcomer(
        Actor actor,
        Transfer it,
        TransferLetter letter,
        bool isNumberFree,
        DateTimeOffset now
    )
    {
        int Part(int start, int length) => int.Parse(letter.Member.AsSpan(start, length), CultureInfo.InvariantCulture);
        // Each installation counts its own serials, so the number may be somebody else's here.
        var number = isNumberFree ? letter.Member : (await numbers.MintAsync(Part(0, 6), Part(6, 4), Part(10, 2)))[0];
        return new Changes()
            .Write(new OutsideFounded(now, actor.Member))
            .May(NumberMint.Used(number))
            .Then(
                MemberRows.Add(
                    new NewMember(
                        it.Member!,
                        number,
                        it.MemberName,
                        letter.Category,
                        Relation.Unknown,
                        null,
                        letter.Joined,
                        OutsideFounded.Node
                    ),
                    "transfer",
                    it.Id,
                    actor.Member,
                    now
                )
            );
    }
}
