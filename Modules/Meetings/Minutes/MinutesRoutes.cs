using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>What follows a meeting: its minutes, published decisions, and the reader's own mark with 补学.</summary>
[Tags("Minutes")]
[OpenToUnconfirmed]
internal sealed class MinutesRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/minutes", Read)
            .Shows(Shown.Minutes | Shown.Decision, RosterActions.Look, "all")
            .ReadsRecord();
        api.MapLazyGet("/gatherings/{id}/minutes/annex", Annex)
            .Shows(Shown.Minutes, RosterActions.Look, "all")
            .ReadsRecord();
        api.MapLazyPost("/gatherings/{id}/minutes", Sign).Shows(Shown.Minutes | Shown.Decision);
        api.MapLazyPost(
            "/gatherings/{id}/published",
            (PublishDecision request, Entrance? entrance, PublishedDecisions decisions) =>
                entrance.RunAsOfficer(it => decisions.Set(it.Actor, it.Gathering, request))
        );
        api.MapLazyGet("/decisions", Decisions);
        api.MapLazyPost("/gatherings/{id}/catch-up", (CatchUpRequest request, Entrance? entrance, CatchUps catchUps) =>
            entrance.Run(it => catchUps.Finish(it.Actor, it.Gathering.Info, request))
        );
        api.MapLazyPost(
            "/gatherings/{id}/decisions/withdraw",
            (WithdrawNotedDecision request, Entrance? entrance, NotedDecisions decisions) =>
                entrance.Run(async it =>
                    it.Officer ? await decisions.Withdraw(it.Actor, it.Id, request) : RightRefusals.OfficerOnly
                )
        );
    }

    private static async Task<Answer<MinutesListView>> Read(
        Entrance? entrance,
        MinutesReader reader,
        CatchUps catchUps,
        Showing showing
    )
    {
        if (entrance is null)
        {
            return CommonRefusals.NotFound;
        }

        var view = await reader.Read(entrance);
        if (view.Content is null)
        {
            return showing.WithAccessLog(view, subject: null);
        }

        await catchUps.Opened(entrance.Id, entrance.Actor.Member, CatchUps.TheMinutes);
        return showing.WithAccessLog(view, MinutesReader.NamesAbsent(entrance) ? entrance.Id : null);
    }

    private static async Task<Answer<MinutesAnnexView>> Annex(
        Entrance? entrance,
        MinutesReader reader,
        Showing showing,
        int? version = null,
        int after = 0
    )
    {
        if (after < 0)
        {
            return CommonRefusals.Invalid;
        }

        return entrance is not null && await reader.Annex(entrance, version, after) is { } page
            ? showing.WithAccessLog(page, MinutesReader.NamesAbsent(entrance) ? entrance.Id : null)
            : CommonRefusals.NotFound;
    }

    private static async Task<Answer<MinutesView>> Sign(
        SignMinutes request,
        Entrance? entrance,
        MinutesService minutes,
        MinutesReader reader
    )
    {
        if (entrance is null)
        {
            return CommonRefusals.NotFound;
        }

        var answer = await minutes.Sign(entrance.Actor, entrance.Gathering, request);
        return answer is { Refusal: null, Minutes: { } signed }
            ? await reader.View(entrance, signed)
            : answer.Refusal ?? CommonRefusals.Unavailable;
    }

    private static async Task<Answer<CommitteeMeetingsView>> Decisions(
        Acting acting,
        PublishedDecisions decisions,
        int after = 0
    )
    {
        if (after < 0)
        {
            return CommonRefusals.Invalid;
        }

        var meetings = await decisions.For(acting, after);
        return new CommitteeMeetingsView(meetings, meetings.Length == Paging.Default ? after + meetings.Length : null);
    }
}

/// <summary>A page of 党务公开. <paramref name="Next"/> is the <c>after</c> of the next page.</summary>
internal sealed record CommitteeMeetingsView(CommitteeMeeting[] Items, int? Next);
