using Grains.Dues;
using Grains.Notifications;
using Grains.Organisation;
using Grains.Registry;
using Grains.Study;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Cases;
using Web.Core;
using Web.Gatherings;
using Web.Organisation;
using Web.Registry;

namespace Web.Today;

/// <summary>
/// 今天 in two requests instead of nine, because everybody opens it in the same lunch break. Each part also has a route
/// of its own.
/// </summary>
[Tags("Today")]
public sealed class TodayRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/today", Page);
        api.MapGet("/today/cards", Cards);
    }

    private static async Task<Answer<TodayView>> Page(
        Acting by,
        Readership study,
        OwnGatherings gatherings,
        OwnChats chats,
        CensusService censuses,
        [AsParameters] TodayParts parts,
        CancellationToken cancellation
    ) =>
        await gatherings.Read(by, cancellation) is not { } now
            ? Rulebook.NotFound
            : new TodayView(
                now,
                await parts.IsOn(OptionalPart.Study)
                    ? await study.Week(by, null, cancellation)
                    : StudyWeek.None(parts.Today),
                await chats.Read(by.Actor.Member, cancellation),
                await censuses.Own(by.Actor.Member, cancellation)
            );

    private static async Task<Answer<TodayCardsView>> Cards(
        Acting by,
        IGrainFactory grains,
        OwnNotices notices,
        OwnConsultations consultations,
        OwnTransfers transfers,
        DuesService dues,
        [AsParameters] TodayParts parts,
        CancellationToken cancellation
    ) =>
        new TodayCardsView(
            OwnStateView.Of(await grains.Known<IOwnStateGrain>(by.Actor.Member).Read()),
            await notices.Read(by, cancellation),
            await consultations.Read(by.Actor.Member, cancellation),
            await transfers.Read(by, cancellation),
            await parts.IsOn(OptionalPart.Dues) ? await dues.Own(by) : DuesView.None(by.Actor.Name, parts.Today)
        );
}

/// <summary>A part that is switched off keeps its field in the answer, with nothing in it.</summary>
public sealed record TodayParts(PartSwitches Switches, HubCalendar Calendar, TimeProvider Clock)
{
    internal DateOnly Today => Calendar.DateOf(Clock.Now());

    internal async Task<bool> IsOn(OptionalPart part) => (await Switches.Recent()).IsOn(part);
}

/// <summary>What 今天 shows first.</summary>
public sealed record TodayView(NowView Now, StudyWeek Study, ChatsView Chats, OwnCensus[] Censuses);

/// <summary>What 今天 reads once the live connection is open, so that it misses no change.</summary>
public sealed record TodayCardsView(
    OwnStateView Own,
    NoticesView Notices,
    OwnConsultationsView Consultations,
    OwnTransfersView Transfers,
    DuesView Dues
);
