using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;

namespace Modules.Registry;

/// <summary>Activity cards: the member asks, the home branch gives, the host's records endorse.</summary>
[Tags("Cards")]
[OpenToUnconfirmed]
public sealed class CardRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/cards", Desk).Shows(Shown.Request);
        api.MapLazyPost("/cards", Submit).Shows(Shown.Request).Creates();
        api.MapLazyGet("/cards/{id}", Page).Shows(Shown.Request);
        api.MapLazyPost(
                "/cards/{id}/give",
                async (
                    string id,
                    GiveCard request,
                    Acting by,
                    CardService cards,
                    CardDues dues,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) => await cards.Give(by, id, request) ?? await Page(id, by, cards, dues, clock, cancellation)
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
                "/cards/{id}/end",
                async (
                    string id,
                    EndCard request,
                    Acting by,
                    CardService cards,
                    CardDues dues,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) => await cards.End(by, id, request) ?? await Page(id, by, cards, dues, clock, cancellation)
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/cards/{id}/dues/remove", async (string id, RemoveCardDues request, Acting by, CardDues dues) =>
            Answers.Done(await dues.Remove(by, id, request))
        );
        api.MapLazyPost(
                "/cards/{id}/dues",
                async (
                    string id,
                    EnterCardDues request,
                    Acting by,
                    CardService cards,
                    CardDues dues,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) => await dues.Enter(by, id, request) ?? await Page(id, by, cards, dues, clock, cancellation)
            )
            .Shows(Shown.Request);
    }

    private static async Task<Answer<CardsView>> Desk(Acting by, CardService cards, CancellationToken cancellation) =>
        TransferRights.NodesOf(by) is { Length: > 0 } nodes
            ? new CardsView(await cards.OfNodes(nodes, cancellation))
            : RightRefusals.OfficerOnly;

    private static async Task<Answer<Card>> Submit(
        RequestCard request,
        Acting by,
        CardService cards,
        CancellationToken cancellation
    ) =>
        await cards.Request(by, request)
        ?? (await cards.Open(by, request.Id!, cancellation) is { } card ? Answers.Created(card) : Rulebook.NotFound);

    private static async Task<Answer<CardPageView>> Page(
        string id,
        Acting by,
        CardService cards,
        CardDues dues,
        TimeProvider clock,
        CancellationToken cancellation
    ) =>
        await cards.Open(by, id, cancellation) is { } card
            ? new CardPageView(card, await dues.Months(by, card, clock.Now(), cancellation))
            : Rulebook.NotFound;
}

public sealed record CardsView(IReadOnlyList<Card> Cards);

public sealed record CardPageView(Card Card, IReadOnlyList<CardMonth> Months);
