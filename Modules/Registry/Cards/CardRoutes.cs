namespace Modules.Registry;

/// <summary>Activity cards: the member asks, the home branch gives, the host's records endorse.</summary>
[Tags("Cards")]
[OpenToUnconfirmed]
internal sealed class CardRoutes : IRoutes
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
                    Acting acting,
                    CardService cards,
                    CardDues dues,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) => await cards.Give(acting, id, request) ?? await Page(id, acting, cards, dues, clock, cancellation)
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
                "/cards/{id}/end",
                async (
                    string id,
                    EndCard request,
                    Acting acting,
                    CardService cards,
                    CardDues dues,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) => await cards.End(acting, id, request) ?? await Page(id, acting, cards, dues, clock, cancellation)
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/cards/{id}/dues/remove",
            async (string id, RemoveCardDues request, Acting acting, CardDues dues) =>
                Answers.Done(await dues.Remove(acting, id, request))
        );
        api.MapLazyPost(
                "/cards/{id}/dues",
                async (
                    string id,
                    EnterCardDues request,
                    Acting acting,
                    CardService cards,
                    CardDues dues,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) => await dues.Enter(acting, id, request) ?? await Page(id, acting, cards, dues, clock, cancellation)
            )
            .Shows(Shown.Request);
    }

    private static async Task<Answer<CardsView>> Desk(
        Acting acting,
        CardService cards,
        CancellationToken cancellation
    ) =>
        TransferRights.NodesOf(acting) is { Length: > 0 } nodes
            ? new CardsView(await cards.OfNodes(nodes, cancellation))
            : RightRefusals.OfficerOnly;

    private static async Task<Answer<Card>> Submit(
        RequestCard request,
        Acting acting,
        CardService cards,
        CancellationToken cancellation
    ) =>
        await cards.Request(acting, request)
        ?? (
            await cards.Open(acting, request.Id!, cancellation) is { } card
                ? Answers.Created(card)
                : CommonRefusals.NotFound
        );

    private static async Task<Answer<CardPageView>> Page(
        string id,
        Acting acting,
        CardService cards,
        CardDues dues,
        TimeProvider clock,
        CancellationToken cancellation
    ) =>
        await cards.Open(acting, id, cancellation) is { } card
            ? new CardPageView(card, await dues.Months(acting, card, clock.Now(), cancellation))
            : CommonRefusals.NotFound;
}

internal sealed record CardsView(IReadOnlyList<Card> Cards);

internal sealed record CardPageView(Card Card, IReadOnlyList<CardMonth> Months);
