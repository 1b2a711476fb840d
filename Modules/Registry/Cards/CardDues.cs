using System.Globalization;

namespace Modules.Registry;

/// <summary>The host notes on the card what the guest has paid for a month.</summary>
/// <param name="Month">yyyy-MM.</param>
internal sealed record EnterCardDues(string? RequestId, string? Month, long? Fen);

/// <summary>The host takes a wrong note off the card. The right one can then be entered.</summary>
/// <param name="Month">yyyy-MM.</param>
internal sealed record RemoveCardDues(string? RequestId, string? Month, [Text(200)] string? Reason);

/// <summary>Dues that are noted on a card by hand. A note gives no receipt and reaches no books.</summary>
internal sealed class CardDues(CommandRunner commands, HubDatabase database, CardService cards, HubCalendar calendar)
    : IFeature
{
    private const long MaxFen = 10_000_000;

    public Task<Refusal?> Enter(Actor actor, string id, EnterCardDues request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/EnterDues", now => Decide(actor, id, request, now));

    public Task<Refusal?> Remove(Actor actor, string id, RemoveCardDues request) =>
        commands.Run(actor.Member, request.RequestId, $"{id}/RemoveDues {request.Month}", async now =>
        {
            if (await cards.Open(actor, id) is not { } card)
            {
                return CommonRefusals.NotFound;
            }

            if (AuthorizeHost(actor, card) is { } refusal)
            {
                return refusal;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return RemedyRefusals.Reason;
            }

            Sql note = $"from card_dues where card = {id} and month = {request.Month ?? ""}";
            return await database.First<long?>($"select fen {note}") is not { } fen
                ? CardRefusals.NoNote
                : (await cards.Change(card, CardActions.RemoveDues, now))
                    .Must($"delete {note}")
                    .Then(
                        new DecisionRecord(RemedyKind.CardDues, id)
                        {
                            Word = $"{request.Month} {fen}",
                            Members = [card.Member],
                        }.Store(actor, reason, now)
                    );
        });

    private async Task<Changes> Decide(Actor actor, string id, EnterCardDues request, DateTimeOffset now)
    {
        if (await cards.Open(actor, id) is not { } card)
        {
            return CommonRefusals.NotFound;
        }

        if (Validate(actor, card, request, now) is { } refusal)
        {
            return refusal;
        }

        // A colleague must not learn the amount by trying.
        if (
            await database.First<(long, string)?>(
                $"select fen, entered_by from card_dues where card = {id} and month = {request.Month}"
            )
            is var (fen, officer)
        )
        {
            return fen == request.Fen && officer == actor.Member ? new Changes() : CardRefusals.Dues;
        }

        return (await cards.Change(card, CardActions.EnterDues, now)).Must(
            $"""
            insert into card_dues (card, month, fen, entered_by, at)
                values ({id}, {request.Month}, {request.Fen}, {actor.Member}, {now})
            on conflict do nothing
            """
        );
    }

    /// <summary>
    /// The card's months with the amounts that the reader knows anyway. To anybody else an amount would tell the member's pay.
    /// </summary>
    public async Task<IReadOnlyList<CardMonth>> Months(
        Actor reader,
        Card card,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var noted = (
            await database.Query<(string Month, long Fen)>(
                $"""
                select d.month, d.fen from card_dues d
                where d.card = {card.Id} and {reader.Member} in (d.entered_by, {card.Member})
                    and {IdentityLock.IsInSameHands(reader.Member, $"d.at")}
                """,
                cancellation
            )
        ).ToDictionary(static it => it.Month, static it => (long?)it.Fen);
        var byHand = await database.Query<string>($"select month from card_dues where card = {card.Id}", cancellation);
        var months = (await cards.Months(card, now, cancellation)).Select(it =>
            it with
            {
                Noted = byHand.Contains(it.Month),
            }
        );
        return
        [
            .. months.Select(it => noted.TryGetValue(it.Month, out var fen) ? it with { Fen = fen, Paid = true } : it),
        ];
    }

    private static Refusal? AuthorizeHost(Actor actor, Card card) =>
        !TransferRights.Holds(actor, card.Host) ? TransferRefusals.Hands
        : Approval.Bars(actor, card.Member) ? CardRefusals.DuesOwnCash
        : null;

    private Refusal? Validate(Actor actor, Card card, EnterCardDues request, DateTimeOffset now)
    {
        if (AuthorizeHost(actor, card) is { } refusal)
        {
            return refusal;
        }

        if (card.Since is not { } since)
        {
            return CardRefusals.State;
        }

        var isMonth =
            DateOnly.TryParseExact(
                request.Month,
                "yyyy-MM",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var first
            )
            && first <= calendar.DateOf(now)
            && first.AddMonths(1) > calendar.DateOf(since);
        return isMonth && request.Fen is >= 1 and <= MaxFen ? null : CardRefusals.Dues;
    }
}
