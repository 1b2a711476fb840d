using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Creates the <see cref="FeedPass"/> with which a member, an officer, a guest or a hall's screen watches a room's live
/// video (shared screen and cameras). Whoever may hear the room may also watch it.
/// </summary>
public sealed class FeedAccess(
    HubConnections connections,
    ILiveRooms rooms,
    SessionCache sessions,
    IRecentActors actors,
    GatheringAccess gatherings,
    MeetingLogs logs,
    HallScreens screens
) : IWebFeature
{
    private static readonly Func<RelaySeat?> NoSeat = static () => null;

    public FeedPass? ForMember(string id, HttpContext context)
    {
        var (member, session) = (context.User.Member(), context.User.Session());
        return RoomId.IsMeeting(id) ? new FeedPass(id, holder: member, FindSeat, Authorize) : null;

        RelaySeat? FindSeat() =>
            connections
                .GetAll(member)
                .Where(it => it.Session == session)
                .Select(it => it.Seats.Find(id))
                .FirstOrDefault(static seat => seat is not null);

        // The pass calls this every few seconds if FindSeat finds no seat (joined hub connection). In a cluster the
        // seat may be on another node, so the room's grain is asked.
        async Task<Refusal?> Authorize() =>
            await sessions.FindAsync(session, CancellationToken.None) is null
            || await actors.Find(member) is not { } actor
                ? CommonRefusals.NotFound
                : (await rooms.Submit(id, new SeeFeeds(actor))).Refusal;
    }

    /// <summary>
    /// Creates a pass for the hall display that an officer opens on their own computer. It counts as another viewer
    /// than the officer's own pages, and needs the right to read the meeting's log.
    /// </summary>
    public FeedPass ForOfficer(string id, HttpContext context)
    {
        var (member, session) = (context.User.Member(), context.User.Session());
        return new FeedPass(id, holder: $"wall {member}", NoSeat, Authorize) { IsHall = true };

        async Task<Refusal?> Authorize()
        {
            if (await sessions.FindAsync(session, CancellationToken.None) is null)
            {
                return CommonRefusals.NotFound;
            }

            return await gatherings.Open(id, member, CancellationToken.None) switch
            {
                null => CommonRefusals.NotFound,
                { Officer: false } => RightRefusals.OfficerOnly,
                { Gathering.Terms.State: not GatheringState.Open } => GatheringRefusals.NotOpen,
                _ => await logs.Authorize(id, member),
            };
        }
    }

    /// <summary>
    /// Creates a guest's pass. Each renewal also reports the guest as present, as every other way of following the room
    /// does.
    /// </summary>
    public static FeedPass? ForGuest(GuestCaller? guest) =>
        guest is null
            ? null
            : new FeedPass(guest.Gathering, guest.Actor.Member, NoSeat, async () =>
                (await guest.Submit(static actor => new GuestHere(actor))).Refusal
            );

    /// <summary>Creates a pass for a display in the meeting hall, which is known by the token in its cookie.</summary>
    public async Task<FeedPass?> ForScreen(HttpContext context) =>
        context.Request.ReadCookie(HallRoutes.Cookie) is { } token && await screens.Find(token) is { Gathering: { } id }
            ? new FeedPass(id, holder: token, NoSeat, async () =>
                (await screens.Find(token))?.Gathering == id ? null : CommonRefusals.NotFound
            )
            {
                IsHall = true,
            }
            : null;
}
