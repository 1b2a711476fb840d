namespace Modules.Meetings;

/// <summary>Takes a guest's seat from plain HTTP to the secure address, also in another browser.</summary>
[Tags("Gatherings")]
internal sealed class GuestHandOverRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/guest/{id}/hand-over", Offer).AllowAnonymous();
        api.MapLazyPost("/guest/{id}/hand-over/take", Take).AllowAnonymous();
    }

    private static async Task<Answer<HandOverView>> Offer(
        GuestCaller? guest,
        HttpRequest request,
        HandOvers handOvers
    ) =>
        guest is not null && !request.IsHttps && request.ReadCookie(GuestCaller.Cookie) is { } token
            ? new HandOverView(await handOvers.Offer(token, guest.Gathering))
            : CommonRefusals.NotFound;

    private static async Task<Answer> Take(string id, HandOverRequest request, HttpContext context, HandOvers handOvers)
    {
        if (await handOvers.Take(request.Code ?? "", id) is not { } token)
        {
            return HandOverRefusals.Spent;
        }

        if (context.Request.ReadCookie(GuestCaller.Cookie) != token)
        {
            GuestCaller.Remember(context, id, token);
        }

        return Answers.Done(null);
    }
}
