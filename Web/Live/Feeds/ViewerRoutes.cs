using Modules.Meetings;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// The routes by which members, officers, guests and hall screens watch a room's live video, over a WebSocket or by
/// long polling (docs/api/pictures.md).
/// </summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
public sealed class ViewerRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        Viewing(api.MapLazyGet("/gatherings/{id}/pictures", ForMember));
        Viewing(api.MapLazyGet("/gatherings/{id}/hall/pictures", ForOfficer));
        Viewing(api.MapLazyGet("/guest/{id}/pictures", ForGuest)).AllowAnonymous();
        Viewing(api.MapLazyGet("/hall/pictures", ForScreen)).AllowAnonymous();
    }

    private static RouteHandlerBuilder Viewing(RouteHandlerBuilder route) =>
        route.Produces<Stream>(contentType: FeedRelays.ContentType).DisableRateLimiting();

    private static Task<IResult> ForMember(
        string id,
        string? after,
        string? list,
        HttpContext context,
        FeedAccess access,
        FeedRelays relays,
        Throttle throttle
    ) => Serve(access.ForMember(id, context), after, list, context, relays, throttle);

    private static Task<IResult> ForOfficer(
        string id,
        string? after,
        string? list,
        HttpContext context,
        FeedAccess access,
        FeedRelays relays,
        Throttle throttle
    ) => Serve(access.ForOfficer(id, context), after, list, context, relays, throttle);

    private static Task<IResult> ForGuest(
        GuestCaller? guest,
        string? after,
        string? list,
        HttpContext context,
        FeedRelays relays,
        Throttle throttle
    ) => Serve(FeedAccess.ForGuest(guest), after, list, context, relays, throttle);

    private static async Task<IResult> ForScreen(
        string? after,
        string? list,
        HttpContext context,
        FeedAccess access,
        FeedRelays relays,
        Throttle throttle
    ) => await Serve(await access.ForScreen(context), after, list, context, relays, throttle);

    /// <summary>
    /// Serves a viewer, or refuses if there is no pass. A poll names the last frame that it has of each feed
    /// (<paramref name="after"/>) and the tag of its list of feeds (<paramref name="list"/>). Requests are throttled
    /// under a key of their own for each viewer, because a whole hall may share one IP address.
    /// </summary>
    private static async Task<IResult> Serve(
        FeedPass? pass,
        string? after,
        string? list,
        HttpContext context,
        FeedRelays relays,
        Throttle throttle
    ) =>
        throttle.Allows(pass is null ? Throttle.AddressOf(context) : $"see {pass.Holder}")
            ? await relays.Serve(context, pass, after, list)
            : Answers.Refused(CommonRefusals.TooMany);
}
