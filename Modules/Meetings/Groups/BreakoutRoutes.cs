using Grains.Gatherings;

namespace Modules.Meetings;

internal sealed record SplitView(GroupSize[] Groups);

/// <param name="Rounds">The first one first.</param>
internal sealed record GroupRoundsView(GroupRound[] Rounds);

/// <param name="At">A later end, in Unix milliseconds. If absent, everybody returns now.</param>
internal sealed record GroupsEnd(long? At = null);

internal sealed record GroupsNotice(string? ClientId, [Text(RoomLimits.TextCodePoints, Lines = true)] string? Text);

/// <param name="Text">If absent, the text stays.</param>
/// <param name="Replaces">After the recall: the text that the writer saw. If it is given, no other is overwritten.</param>
internal sealed record SummaryRequest(
    SummaryStep? Step,
    [Text(BreakoutLimits.SummaryCodePoints, Lines = true)] string? Text = null,
    string? Replaces = null
);

/// <param name="Member">A member or a guest.</param>
internal sealed record GroupMove(string? Member, string? Group);

internal sealed record GroupCallRequest(bool? On);

internal sealed record GroupPeopleView(GroupPeople[] Groups);

/// <param name="Calls">The one that has waited longest first.</param>
internal sealed record GroupCallsView(GroupCall[] Calls);

/// <param name="Groups">The latest first.</param>
internal sealed record FormerGroupsView(FormerGroup[] Groups);

/// <summary>分组讨论: the chair's side, and what a group needs beside its live room.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class BreakoutRoutes : IRoutes
{
    private const int LogPage = 200;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/breakouts", Rounds);
        api.MapLazyPost(
            "/gatherings/{id}/breakouts",
            (SplitRequest request, Entrance? entrance, IGrainFactory grains) =>
                Split(request, entrance, grains, preview: false)
        );
        api.MapLazyPost(
            "/gatherings/{id}/breakouts/preview",
            (SplitRequest request, Entrance? entrance, IGrainFactory grains) =>
                Split(request, entrance, grains, preview: true)
        );
        api.MapLazyPost("/gatherings/{id}/breakouts/end", End);
        api.MapLazyPost("/gatherings/{id}/breakouts/notice", Notify);
        api.MapLazyGet("/gatherings/{id}/breakouts/people", People).Shows(Shown.Attendance);
        api.MapLazyPost("/gatherings/{id}/breakouts/move", Move);
        api.MapLazyGet("/gatherings/{id}/breakouts/calls", Calls);
        api.MapLazyGet("/gatherings/{id}/breakouts/own", Own);
        api.MapLazyPost("/breakouts/{id}/call", Call);
        api.MapLazyPost("/breakouts/{id}/summary", Summarise);
        api.MapLazyGet("/breakouts/{id}/log", Log).Shows(Shown.Speech);
    }

    private static async Task<Answer<GroupRoundsView>> Rounds(Entrance? entrance, Breakouts breakouts) =>
        entrance is null ? CommonRefusals.NotFound
        : !entrance.Officer ? RightRefusals.OfficerOnly
        : new GroupRoundsView(await breakouts.Rounds(entrance.Id));

    private static async Task<Answer<SplitView>> Split(
        SplitRequest request,
        Entrance? entrance,
        IGrainFactory grains,
        bool preview
    )
    {
        if (entrance is not { Officer: true })
        {
            return entrance is null ? CommonRefusals.NotFound : RightRefusals.OfficerOnly;
        }

        var answer = await grains
            .GetGrain<IGatheringGrain>(entrance.Id)
            .SplitIntoGroups(entrance.Actor, request, preview);
        return answer.Refusal is { } refusal ? refusal : new SplitView(answer.Groups);
    }

    private static Task<Answer> End(GroupsEnd request, Entrance? entrance, ILiveRooms rooms) =>
        entrance.RunAsOfficer(async officer =>
            (await rooms.Submit(officer.Id, new EndGroups(officer.Actor, request.At))).Refusal
        );

    private static Task<Answer> Notify(GroupsNotice request, Entrance? entrance, ILiveRooms rooms) =>
        entrance.RunAsOfficer(async officer =>
            (
                await rooms.Submit(
                    officer.Id,
                    new AnnounceToGroups(officer.Actor, request.ClientId ?? "", Shape.Short(request.Text))
                )
            )
                .RecordRepeat()
                .Refusal
        );

    private static async Task<Answer<GroupPeopleView>> People(Entrance? entrance, Breakouts breakouts) =>
        AuthorizeChair(entrance) is { } refusal ? refusal : new GroupPeopleView(await breakouts.People(entrance!.Id));

    private static Task<Answer> Move(GroupMove request, Entrance? entrance, GroupCommands groups) =>
        entrance.RunAsOfficer(officer => groups.Move(officer.Id, officer.Actor, request));

    private static async Task<Answer<GroupCallsView>> Calls(Entrance? entrance, Breakouts breakouts) =>
        AuthorizeChair(entrance) is { } refusal ? refusal : new GroupCallsView(await breakouts.Calls(entrance!.Id));

    private static async Task<Answer<FormerGroupsView>> Own(Entrance? entrance, Breakouts breakouts) =>
        entrance is null
            ? CommonRefusals.NotFound
            : new FormerGroupsView(await breakouts.Former(entrance.Id, entrance.Actor.Member));

    private static async Task<Answer> Call(string id, GroupCallRequest request, Acting acting, GroupCommands groups) =>
        Answers.Done(await groups.Call(id, acting, request));

    private static async Task<Answer> Summarise(
        string id,
        SummaryRequest request,
        Acting acting,
        GroupCommands groups
    ) => Answers.Done(await groups.Summarise(id, acting, request));

    private static async Task<Answer<LogView>> Log(
        string id,
        Acting acting,
        IGrainFactory grains,
        Breakouts breakouts,
        LogPages pages,
        TalkQueries talk,
        long after = 0,
        int count = LogPage,
        long? replyTo = null,
        CancellationToken cancellation = default
    )
    {
        if (after < 0 || count is < 1 or > LogPage)
        {
            return CommonRefusals.Invalid;
        }

        var member = acting.Actor.Member;
        if (
            !GroupCommands.IsGroup(id)
            || await grains.GetGrain<IBreakoutGrain>(id).GetReadableFrom(member) is not { } from
        )
        {
            return CommonRefusals.NotFound;
        }

        if (acting.Actor.CheckOwner() is { } reset && await breakouts.IsOfLifeMeeting(id))
        {
            return reset;
        }

        var reader = new LogReader(id, member, From: from);
        return await pages.Read(reader, after, count, replyTo, await talk.Head(id, cancellation), cancellation);
    }

    private static Refusal? AuthorizeChair(Entrance? entrance) =>
        entrance is null ? CommonRefusals.NotFound
        : !entrance.Officer ? RightRefusals.OfficerOnly
        : !RosterScope.MayChair(entrance.Gathering.Info, entrance.Actor) ? AgendaRefusals.ChairOnly
        : null;
}
