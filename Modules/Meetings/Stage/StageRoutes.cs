using Grains.Gatherings;

namespace Modules.Meetings;

/// <param name="Deck">If absent, the stage is cleared.</param>
/// <param name="Page">From 1.</param>
/// <param name="Scroll">Shows the page at full width, scrolled from 0 at its top to 100 at its end. If absent, the whole page.</param>
/// <param name="Pointer">If absent, there is none.</param>
internal sealed record ShowRequest(string? Deck = null, int Page = 1, int? Scroll = null, StagePointer? Pointer = null);

/// <param name="Link">The link or the whole invitation. If absent, there is no conference.</param>
internal sealed record ConferenceRequest(string? Link = null);

/// <summary>What is on stage, and the link to a video conference.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class StageRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/stage", Read);
        api.MapLazyGet("/guest/{id}/stage", Read).AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/stage", Show);
        api.MapLazyPost("/guest/{id}/stage", Show).AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/conference", SetConference);
        api.MapLazyPost("/gatherings/{id}/conference/follow", Follow);
        api.MapLazyPost("/guest/{id}/conference/follow", Follow).AllowAnonymous();
    }

    private static async Task<Answer<StageView>> Read(StageCaller? caller, StageAccess access) =>
        caller is null ? CommonRefusals.NotFound : await access.Read(caller);

    private static async Task<Answer> Show(
        ShowRequest request,
        StageCaller? caller,
        StageAccess access,
        ILiveRooms rooms
    )
    {
        if (caller is null)
        {
            return CommonRefusals.NotFound;
        }

        StagePage? page = null;
        if (request.Deck is { } id)
        {
            if (await access.Find(caller, id) is not { } deck)
            {
                return CommonRefusals.NotFound;
            }

            if (!deck.IsReady || request.Page < 1 || request.Page > deck.Pages)
            {
                return deck.IsReady ? StageRefusals.NoSuchPage : StageRefusals.NotReady;
            }

            if (
                request.Scroll is < 0 or > StagePage.MaxScroll
                || request.Pointer is { X: < 0 or > StagePointer.Max } or { Y: < 0 or > StagePointer.Max }
            )
            {
                return StageRefusals.OffPage;
            }

            // Whoever has the floor may bring back what the room has seen of another's deck, and no more of it.
            if (!caller.Leads && deck.Owner != caller.Actor.Member && request.Page > deck.Shown)
            {
                return await access.ValidatePresent(caller) ?? StageRefusals.NotYours;
            }

            page = new StagePage(deck.Id, request.Page, deck.Pages, deck.Shown, caller.Actor.Member)
            {
                Scroll = request.Scroll,
                Pointer = request.Pointer,
            };
        }

        return Answers.Done((await rooms.Submit(caller.Id, new ShowPage(caller.Actor, page))).Refusal);
    }

    private static Task<Answer> SetConference(ConferenceRequest request, Entrance? entrance, ILiveRooms rooms) =>
        entrance.RunAsOfficer(async officer =>
            (await rooms.Submit(officer.Id, new SetConference(officer.Actor, Shape.Short(request.Link)))).Refusal
        );

    private static async Task<Answer> Follow(StageCaller? caller, ILiveRooms rooms) =>
        caller is null
            ? CommonRefusals.NotFound
            : Answers.Done((await rooms.Submit(caller.Id, new FollowConference(caller.Actor))).Refusal);
}
