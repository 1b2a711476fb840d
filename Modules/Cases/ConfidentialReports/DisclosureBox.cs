using System.Data.Common;
using System.Security.Cryptography;

namespace Modules.Cases;

/// <summary>Adds a text to a report.</summary>
internal sealed record AddToBox(string? Receipt, string? RequestId, [Text(4_000, Lines = true)] string? Text)
{
    /// <summary>Never printed.</summary>
    public override string ToString() => nameof(AddToBox);
}

/// <summary>A report. Sent again with the same receipt, it is the same one.</summary>
/// <param name="Unit">The id of a unit that the search offered; absent where the reporter only typed its name.</param>
/// <param name="Names">Up to 5, as typed.</param>
/// <param name="Reporter">The real name, for who wants to give it.</param>
internal sealed record FileDisclosure(
    string? Receipt,
    [Optional] string? Unit,
    [Text(100)] string? UnitName,
    [Optional, Text(100)] string?[]? Names,
    [Text(4_000, Lines = true)] string? Text,
    [Optional, Text(100)] string? Reporter,
    [Optional, Text(100)] string? Contact
)
{
    /// <summary>Never printed.</summary>
    public override string ToString() => nameof(FileDisclosure);
}

/// <summary>Whom a report is about, as far as that is known yet.</summary>
internal sealed record CheckDisclosure(
    [Optional] string? Unit,
    [Optional, Text(100)] string?[]? Names,
    [Optional, Text(4_000, Lines = true)] string? Text
)
{
    /// <summary>Never printed.</summary>
    public override string ToString() => nameof(CheckDisclosure);
}

/// <summary>A report as its receipt shows it. It names no desk and no reader, which would tell who holds which post.</summary>
/// <param name="Due">The last day for what the desk has to tell next.</param>
/// <param name="NoReader">Nobody in the hub may read it any more.</param>
internal sealed record OwnDisclosure(
    DisclosureState State,
    DateOnly Day,
    DateOnly? Due,
    bool NoReader,
    int Pictures,
    DisclosureText[] Texts
);

/// <summary>The reporter's side. It knows no member, session or address: a receipt is all there is.</summary>
internal sealed class DisclosureBox(
    DisclosureStore store,
    DisclosureRounds rounds,
    DeskFinder finder,
    Custody custody,
    WorkingDays days
) : IFeature
{
    private const string Filing = "filing";

    /// <summary>Whether anybody could read a report about this, as far as it has been filled in. It stores nothing.</summary>
    public async Task<Refusal?> CheckReaders(CheckDisclosure request)
    {
        if (Texts.Each(() => request.Names) is not { Length: <= DisclosureRules.MaxNames } names)
        {
            return DisclosureRefusals.Whom;
        }

        if (Texts.Optional(() => request.Text) is not { } text)
        {
            return DisclosureRefusals.Text;
        }

        var unit = request.Unit is { } chosen ? await finder.Unit(chosen) : null;
        return await finder.First(new Accused(unit?.Id, "", names) { Said = text }) is null
            ? DisclosureRefusals.NoReader
            : null;
    }

    public async Task<Refusal?> File(string receipt, FileDisclosure request)
    {
        var names = Texts.Each(() => request.Names);
        var (unitName, reporter, contact) = (
            Texts.Optional(() => request.UnitName),
            Texts.Optional(() => request.Reporter),
            Texts.Optional(() => request.Contact)
        );
        if (Texts.Required(() => request.Text) is not { } text)
        {
            return DisclosureRefusals.Text;
        }

        // A name that several units have does not say which one is meant.
        var unit =
            request.Unit is { } chosen ? await finder.Unit(chosen)
            : await finder.Called(unitName ?? "") is [var only] ? only
            : null;
        if (
            unitName is null
            || (unit is null && unitName.Length == 0)
            || names is not { Length: <= DisclosureRules.MaxNames }
            || reporter is null
            || contact is null
        )
        {
            return DisclosureRefusals.Whom;
        }

        var accused = new Accused(unit?.Id, unit is null ? unitName : $"{unit.Above} {unit.Name}".Trim(), names);
        return await rounds.ForNext<Refusal?>(
            async (transaction, day) =>
            {
                if (await store.ByReceipt(receipt) is { } filed)
                {
                    filed.File.Compare(Filing);
                    return null;
                }

                if (await finder.First(accused with { Said = text }) is not { } seating)
                {
                    return DisclosureRefusals.NoReader;
                }

                var key = Seals.NewKey();
                var file = new Dossier
                {
                    Accused = accused,
                    Day = day,
                    Reporter = reporter,
                    Contact = contact,
                    Texts = [new(null, text, day, Waiting: true, null)],
                    PassOnBy = DisclosureRules.LastDay(days, day, DisclosureRules.PassOnDays),
                    DecideBy = DisclosureRules.LastDay(days, day, DisclosureRules.DecideDays),
                };
                file.Take(Filing);
                // Somebody has to look at it in time to pass it on.
                var it = new Disclosure
                {
                    Id = DisclosureStore.IdOf(receipt),
                    Key = key,
                    ReceiptSeal = DisclosureStore.SealFor(receipt, key),
                    File = file,
                    Desk = seating.Desk,
                    Due = file.PassOnBy,
                };
                Custody.Give(it, seating);
                await rounds.Queue(transaction, it);
                return null;
            }
        );
    }

    public async Task<bool> Knows(string receipt) => await store.ByReceipt(receipt) is not null;

    /// <summary>Looking writes nothing, unless the receipt has the last key that is of any use.</summary>
    public async Task<OwnDisclosure?> Open(string receipt)
    {
        await rounds.CatchUp();
        if (await store.ByReceipt(receipt) is not { } it)
        {
            return null;
        }

        var seating = await finder.Check(it);
        if (IsStranded(it, seating))
        {
            await Change(receipt, async (_, report, _) =>
            {
                if (await finder.Check(report) is var now && IsStranded(report, now))
                {
                    await custody.Follow(report, now);
                    report.Arrived = false;
                }

                return (null, !report.Arrived);
            });
        }

        var file = it.File;
        var due = file.State switch
        {
            DisclosureState.Filed => file.DecideBy,
            DisclosureState.Ended => file.AnswerBy,
            _ => null,
        };
        return new OwnDisclosure(file.State, it.Day, due, seating.Holders is [], file.Pictures.Count, [.. file.Texts]);
    }

    public Task<Refusal?> Add(string receipt, AddToBox input) => Change(receipt, (_, it, day) =>
        {
            var (request, text) = (input.RequestId, Texts.Required(() => input.Text));
            var refusal =
                request is null || !RequestId.IsValid(request) ? CommonRefusals.Invalid
                : text is null ? DisclosureRefusals.Text
                : it.File.Texts.Count(static earlier => earlier.Act is null) >= DisclosureRules.MaxTexts
                    ? DisclosureRefusals.Full
                : null;
            it.File.Texts.Add(new DisclosureText(null, text ?? "", day, Waiting: true, null));
            return Task.FromResult((refusal, refusal is null && it.File.Take($"reporter {request}")));
        });

    /// <param name="jpeg">Drawn anew, without metadata. The same picture twice is one.</param>
    public Task<Refusal?> AddPicture(string receipt, byte[] jpeg) => Change(receipt, async (transaction, it, _) =>
        {
            // Named by the report's key, so that nobody without it can match a known photo.
            var id = Seals.NameOf(HMACSHA256.HashData(Seals.Derive(it.Key, "picture id"), jpeg));
            if (it.File.Pictures.Exists(picture => picture.Id == id))
            {
                return (null, false);
            }

            if (
                (
                    it.File.Pictures.Count >= DisclosureRules.MaxPictures ? DisclosureRefusals.Pictures
                    : await store.PicturesWaiting() >= DisclosureRules.MaxPicturesWaiting ? DisclosureRefusals.Crowded
                    : null
                ) is
                { } refusal
            )
            {
                return (refusal, false);
            }

            it.File.Pictures.Add(new SealedPicture(id, Waiting: true));
            await DisclosureStore.AddPicture(transaction, it, id, jpeg);
            return (null, true);
        });

    /// <summary>There are readers for it, but none of them has its key.</summary>
    private static bool IsStranded(Disclosure it, Seating seating) =>
        seating.Holders is not []
        && !seating.Holders.Any(reader => it.Holders.Exists(held => held.Member == reader.Member));

    private Task<Refusal?> Change(
        string receipt,
        Func<DbTransaction, Disclosure, DateOnly, Task<(Refusal? Refusal, bool Changed)>> change
    ) =>
        rounds.ForNext(
            async (transaction, day) =>
            {
                if (await store.ByReceipt(receipt) is not { } it)
                {
                    return CommonRefusals.NotFound;
                }

                var (refusal, changed) = await change(transaction, it, day);
                if (changed)
                {
                    await rounds.Queue(transaction, it);
                }

                return refusal;
            }
        );
}
