using Grains.Gatherings;

namespace Modules.Meetings;

/// <param name="Decks">The caller's own and those that were shown; for the chair and the lecturer all. The newest first.</param>
/// <param name="MayPresent">The caller may add a deck now.</param>
/// <param name="Conference">The link to the video conference, for those who have a seat and for the chair.</param>
internal sealed record StageView(DeckView[] Decks, bool MayPresent, string? Conference);

/// <param name="Drawn">Pages that have been converted.</param>
/// <param name="Shown">The furthest page that the room has seen.</param>
/// <param name="LeftOn">The page that was on stage last.</param>
internal sealed record DeckView(
    string Id,
    string Name,
    int Pages,
    int Drawn,
    int Shown,
    bool Ready,
    bool MayRemove,
    DeckFault? Fault,
    int? LeftOn
);

/// <summary>Why a deck's file was refused.</summary>
public sealed record DeckFault(string Rule, string Zh, string En);

/// <summary>Who may add, show and see decks. Pages follow the access rules of the room's log.</summary>
internal sealed class StageAccess(Decks decks, MeetingLogs logs, ILiveRooms rooms, TimeProvider clock) : IWebFeature
{
    public async Task<StageView> Read(StageCaller caller)
    {
        var readsLog = await ReadsLog(caller);
        var visible = (await decks.GetAll(caller.Id)).Where(deck => LastVisible(caller, deck, readsLog) > 0);
        return new StageView(
            [.. visible.Select(deck => ViewOf(caller, deck))],
            await ValidatePresent(caller) is null,
            caller.IsSeated || caller.MayChair ? await decks.Conference(caller.Id) : null
        );
    }

    public DeckView ViewOf(StageCaller caller, Deck deck) =>
        new(
            deck.Id,
            deck.Name,
            deck.Pages,
            deck.Drawn,
            deck.Shown,
            deck.IsReady,
            MayRemove(caller, deck),
            deck.Failure(clock.Now()) is { } why ? new DeckFault(why.Rule, why.Zh, why.En) : null,
            deck.LeftOn
        );

    /// <summary>Null if the caller may add a deck: the chair and the lecturer also before the opening.</summary>
    public async Task<Refusal?> ValidatePresent(StageCaller caller)
    {
        if (caller.Gathering.Terms.State is not (GatheringState.Planned or GatheringState.Open))
        {
            return GatheringRefusals.NotOpen;
        }

        return caller.Leads || (await rooms.Read(caller.Id))?.State.Floor.Speaker?.Member == caller.Actor.Member
            ? null
            : StageRefusals.PresenterOnly;
    }

    /// <summary>Null unless the caller may see that page of the deck.</summary>
    public async Task<Deck?> Find(StageCaller caller, string id, int page = 1) =>
        await decks.Find(caller.Id, id) is { } deck && page <= LastVisible(caller, deck, await ReadsLog(caller))
            ? deck
            : null;

    /// <summary>Its pages stay with the replay unless the one who added it, or an officer, takes them away.</summary>
    public static bool MayRemove(StageCaller caller, Deck deck) => caller.MayChair || deck.Owner == caller.Actor.Member;

    /// <summary>The page after the furthest one is fetched ahead.</summary>
    public static int LastFetchable(StagePage? onStage, string deck) => onStage?.Deck == deck ? onStage.Shown + 1 : 0;

    private static int LastVisible(StageCaller caller, Deck deck, bool readsLog) =>
        deck.Owner == caller.Actor.Member || (readsLog && caller.Leads) ? int.MaxValue
        : !readsLog ? 0
        : caller.Gathering.Terms.State == GatheringState.Open
            ? Math.Max(deck.Shown, LastFetchable(caller.Proceedings.Stage, deck.Id))
        : deck.Shown;

    private async Task<bool> ReadsLog(StageCaller caller) =>
        caller.IsGuest || await logs.Authorize(caller.Id, caller.Actor.Member) is null;
}
