using Grains.Gatherings;

namespace Modules.Meetings;

/// <param name="Room">Absent if nothing has changed.</param>
/// <param name="Notice">What was last written to all groups.</param>
internal sealed record GuestGroupView(long Head, GuestGroup? Room, GuestLine? Notice);

/// <summary>All that a guest sees of their group. It has nobody's id.</summary>
/// <param name="Own">The guest's place in <paramref name="People"/>.</param>
/// <param name="OtherWriter">Present while somebody else writes the 小结.</param>
internal sealed record GuestGroup(
    string Name,
    string[] People,
    int? Own,
    string[] Visitors,
    GuestLine[] Messages,
    string Summary,
    string? OtherWriter,
    bool HandedIn,
    bool Calling
)
{
    public static GuestGroup From(GatheringInfo info, RoomState state, string guest)
    {
        var group = state.Proceedings.Group!;
        return new GuestGroup(
            info.Topic,
            Array.ConvertAll(group.People, static it => it.Name),
            Array.FindIndex(group.People, it => it.Member == guest) is >= 0 and var own ? own : null,
            Array.ConvertAll(state.Proceedings.Observers, static it => it.Name),
            [.. state.Messages.Where(static it => !it.Hidden).Select(static it => GuestLine.From(it.Entry, null))],
            group.Summary,
            group is { IsWriting: true, Writer: { } writer } && writer.Member != guest ? writer.Name : null,
            group.HandedIn,
            group.CalledAt is not null
        );
    }
}

internal sealed record GuestGroupWords(string? ClientId, [Text(RoomLimits.TextCodePoints, Lines = true)] string? Text);

/// <summary>A guest in a discussion group. Each route names the group, so nothing reaches another after a move.</summary>
[Tags("Gatherings")]
internal sealed class GuestGroupRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/guest/{id}/breakouts/own", Own).AllowAnonymous().DisableRateLimiting();
        api.MapLazyPost("/guest/{id}/breakouts/{group}/follow", Follow)
            .Shows(Shown.Speech)
            .AllowAnonymous()
            .DisableRateLimiting();
        api.MapLazyPost("/guest/{id}/breakouts/{group}/say", Say).AllowAnonymous();
        api.MapLazyPost("/guest/{id}/breakouts/{group}/call", Call).AllowAnonymous();
        api.MapLazyPost("/guest/{id}/breakouts/{group}/summary", Summarise).AllowAnonymous();
        api.MapLazyGet("/guest/{id}/breakouts/{group}/sound", Hear)
            .Shows(Shown.Speech)
            .AllowAnonymous()
            .DisableRateLimiting();
        api.MapLazyPost("/guest/{id}/breakouts/{group}/sound", Speak).AllowAnonymous().DisableRateLimiting();
        api.MapLazyPost("/guest/{id}/breakouts/{group}/microphone", Open).AllowAnonymous();
        api.MapLazyDelete("/guest/{id}/breakouts/{group}/microphone/{number}", Close).AllowAnonymous();
    }

    private static async Task<Answer<FormerGroupsView>> Own(
        GuestCaller? guest,
        HttpContext context,
        Throttle throttle,
        Breakouts breakouts
    )
    {
        if (AuthorizeOften(guest?.Actor, context, throttle) is { } refusal)
        {
            return refusal;
        }

        return (await guest!.Submit(static actor => new GuestHere(actor))).Refusal is { } over
            ? over
            : new FormerGroupsView(await breakouts.Former(guest.Gathering, guest.Actor.Member));
    }

    private static async Task<Answer<GuestGroupView>> Follow(
        GuestFollow request,
        GuestInGroup? guest,
        HttpContext context,
        Throttle throttle,
        ILiveRooms rooms
    )
    {
        if (AuthorizeOften(guest?.Actor, context, throttle) is { } refusal)
        {
            return refusal;
        }

        if (
            await rooms.Read(guest!.Group) is not var (info, state)
            || await rooms.Read(guest.Guest.Gathering) is not var (_, hall)
        )
        {
            return GroupRefusals.NotOut;
        }

        var notice = hall.Messages.LastOrDefault(it => !it.Hidden && it.Entry.Seq == hall.Proceedings.Split?.Notice);
        // A group's log begins empty, and a page that has nothing yet says 0 too.
        var isKnown = request.Head > 0 && request.Head == state.Head;
        return new GuestGroupView(
            state.Head,
            isKnown ? null : GuestGroup.From(info, state, guest.Actor.Member),
            notice is null ? null : GuestLine.From(notice.Entry, null)
        );
    }

    private static async Task<Answer> Say(GuestGroupWords request, GuestInGroup? guest) =>
        await Done(guest, actor => new Post(actor, request.ClientId ?? "", Shape.Short(request.Text), null, null));

    private static async Task<Answer> Call(GroupCallRequest request, GuestInGroup? guest, GroupCommands groups) =>
        guest is null ? CommonRefusals.NotFound : Answers.Done(await groups.Call(guest.Group, guest.Actor, request));

    private static async Task<Answer> Summarise(
        string group,
        SummaryRequest request,
        GuestCaller? guest,
        GroupCommands groups
    ) => guest is null ? CommonRefusals.NotFound : Answers.Done(await groups.Summarise(group, guest.Actor, request));

    private static Task<Answer<SoundView>> Hear(
        GuestInGroup? guest,
        HttpContext context,
        PolledSound sound,
        long after = 0
    ) => sound.Hear(context, guest?.Actor.Member, guest?.Group, after);

    private static Answer Speak(
        GuestSound request,
        GuestInGroup? guest,
        HttpContext context,
        PolledSound sound,
        IGrainFactory grains
    ) =>
        sound.Speak(context, guest?.Actor.Member, request, (member, packets) =>
            grains.GetGrain<IBreakoutGrain>(guest!.Group).PlaySound(member, packets)
        );

    private static async Task<Answer<GuestMicrophoneView>> Open(GuestMicrophone request, GuestInGroup? guest)
    {
        if (guest is null)
        {
            return CommonRefusals.NotFound;
        }

        var opened = await guest.Submit(actor => new OpenMicrophone(actor, "", request.ClientId ?? "", request.Resume));
        return opened.Refusal is { } refusal ? refusal : new GuestMicrophoneView((int)opened.Seq);
    }

    private static Task<Answer> Close(int number, GuestInGroup? guest) =>
        Done(guest, actor => new CloseMicrophone(actor, number));

    private static async Task<Answer> Done(GuestInGroup? guest, Func<Actor, RoomCommand> command) =>
        guest is null ? CommonRefusals.NotFound : Answers.Done((await guest.Submit(command)).RecordRepeat().Refusal);

    // Counted by guest, because a whole hall may share one address.
    private static Refusal? AuthorizeOften(Actor? guest, HttpContext context, Throttle throttle) =>
        !throttle.Allows(guest is null ? Throttle.AddressOf(context) : $"group {guest.Member}") ? CommonRefusals.TooMany
        : guest is null ? CommonRefusals.NotFound
        : null;
}
