namespace Modules.Meetings;

/// <summary>One page of a deck, for members, guests and the hall's screen.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class SlideRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/decks/{deck}/pages/{page}", ForMember).Produces<SlideView>();
        api.MapLazyGet("/guest/{id}/decks/{deck}/pages/{page}", ForGuest)
            .Produces<SlideView>()
            .AllowAnonymous()
            .DisableRateLimiting();
        api.MapLazyGet("/hall/decks/{deck}/pages/{page}", ForScreen).Produces<SlideView>().AllowAnonymous();
    }

    // Thousands ask for one page at once. For those who sit in the room, this node knows the answer without the database.
    private static async Task<IResult> ForMember(
        string id,
        string deck,
        int page,
        HttpContext context,
        ILiveRooms rooms,
        StageAccess access,
        SlideCache cache,
        bool large = false
    ) =>
        page <= StageAccess.LastFetchable(rooms.SeatedIn(id, context.User.Member())?.Stage, deck)
        || (await StageCaller.BindAsync(context) is { } caller && await access.Find(caller, deck, page) is not null)
            ? await cache.Serve(id, deck, page, large)
            : Answers.Refused(CommonRefusals.NotFound);

    private static async Task<IResult> ForGuest(
        string deck,
        int page,
        StageCaller? caller,
        HttpContext context,
        Throttle throttle,
        StageAccess access,
        SlideCache cache,
        bool large = false
    ) =>
        // Counted by guest, because a whole hall may share one address.
        !throttle.Allows(caller is null ? Throttle.AddressOf(context) : $"slides {caller.Actor.Member}")
            ? Answers.Refused(CommonRefusals.TooMany)
        : caller is null || await access.Find(caller, deck, page) is null ? Answers.Refused(CommonRefusals.NotFound)
        : await cache.Serve(caller.Id, deck, page, large);

    private static async Task<IResult> ForScreen(
        string deck,
        int page,
        HttpContext context,
        HallScreens screens,
        ILiveRooms rooms,
        SlideCache cache,
        bool large = false
    ) =>
        context.Request.ReadCookie(HallRoutes.Cookie) is { } token
        && await screens.Find(token) is { Gathering: { } id }
        && page <= StageAccess.LastFetchable((await rooms.Read(id))?.State.Proceedings.Stage, deck)
            ? await cache.Serve(id, deck, page, large)
            : Answers.Refused(CommonRefusals.NotFound);
}
