using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Putting a meeting's course right: start it early, reopen it, void it.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class LifecycleRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/gatherings/{id}/start", (Entrance? entrance, IGrainFactory grains) =>
            entrance.Run(it => grains.GetGrain<IGatheringGrain>(it.Id).Start(it.Actor))
        );
        api.MapLazyGet("/gatherings/{id}/ending", Ending);
        api.MapLazyGet("/gatherings/{id}/remedies", Remedies).Shows(Shown.Office).ReadsRecord();
        api.MapLazyPost("/gatherings/{id}/reopen", (Entrance? entrance, IGrainFactory grains) =>
            entrance.Run(it => grains.GetGrain<IGatheringGrain>(it.Id).Reopen(it.Actor))
        );
        api.MapLazyPost("/gatherings/{id}/void", (VoidMeeting request, Entrance? entrance, MeetingVoids voids) =>
            entrance.Run(it => voids.Void(it.Actor, it.Id, request))
        );
        api.MapLazyPost("/gatherings/{id}/restore", (RestoreMeeting request, Entrance? entrance, MeetingVoids voids) =>
            entrance.Run(it => voids.Restore(it.Actor, it.Id, request))
        );
    }

    private static async Task<Answer<EndingView>> Ending(
        Entrance? entrance,
        FigureQueries figures,
        IMeetingDuties duties,
        TimeProvider clock
    )
    {
        if (entrance is not { Officer: true, Gathering: var meeting })
        {
            return entrance is null ? CommonRefusals.NotFound : RightRefusals.OfficerOnly;
        }

        if (meeting.Terms is not { State: GatheringState.Open, OpenedAt: { } openedAt })
        {
            return GatheringRefusals.NotOpen;
        }

        var now = clock.Now() - meeting.Terms.ClockSet;
        var heads = await figures.Get(entrance.Id);
        var earnsNothing = now - openedAt < PointRules.ShortestAttended || heads.Present < PointRules.Company;
        return new EndingView(
            (int)(now - openedAt).TotalMinutes,
            heads.Present,
            heads.Expected,
            await duties.GetShortfallIfEnded(entrance.Id, now),
            meeting.Info.Type.EarnsPoints() && !meeting.Info.InvitesByList() && earnsNothing
        );
    }

    private static async Task<Answer<RemediesView>> Remedies(
        Entrance? entrance,
        MeetingVoids voids,
        Amendments amendments,
        TimeProvider clock
    )
    {
        if (entrance is not { Actor: var actor, Gathering: var meeting })
        {
            return CommonRefusals.NotFound;
        }

        var standing = await voids.Standing(actor, meeting);
        var mayReopen =
            ReopenRules.Validate(actor, meeting.Info, meeting.Terms, meeting.IsEnteredLate, clock.Now()) is null;
        return new RemediesView(
            mayReopen ? ReopenRules.Until(meeting.Terms) : null,
            standing.Note,
            standing.HasResult,
            standing.Refusal is null,
            standing.Refusal == RightRefusals.OfficerOnly ? null : standing.Refusal
        )
        {
            Amendments = await amendments.GetAll(MeetingVoids.Subject(entrance.Id)),
        };
    }
}

/// <summary>How an open meeting would stand if it ended now.</summary>
/// <param name="Shortfall">Absent if it would count.</param>
/// <param name="NoPoints">It is too short or too small to earn points for attending.</param>
internal sealed record EndingView(int Minutes, int Present, int Expected, DutyShortfall? Shortfall, bool NoPoints);

/// <summary>What the caller can do about a meeting that is over.</summary>
/// <param name="ReopenUntil">Absent if the caller can't reopen it.</param>
/// <param name="Voided">Absent unless it is void.</param>
/// <param name="HasResult">A vote was counted in it.</param>
/// <param name="MayVoid">The caller may void it, or restore it if it is void.</param>
/// <param name="WhyNot">For its officers: why they may not.</param>
internal sealed record RemediesView(
    DateTimeOffset? ReopenUntil,
    VoidNote? Voided,
    bool HasResult,
    bool MayVoid,
    Refusal? WhyNot
)
{
    public Amendment[]? Amendments { get; init; }
}
