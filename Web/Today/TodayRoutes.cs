using Modules.Cases;
using Modules.Dues;
using Modules.Meetings;
using Modules.Registry;
using Modules.Study;
using Platform.Http;
using Platform.Notifications;
using Platform.Organisation;
using Platform.Storage.Queries;

namespace Web.Today;

/// <summary>
/// The routes for a member's home page, Today (今天). They combine nine requests into two, because everybody opens the
/// page in the same lunch break. Each part also has a route of its own.
/// </summary>
[Tags("Today")]
[OpenToUnconfirmed]
public sealed class TodayRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        // A lazy route is compiled at its first request. Shows declares the kinds of personal data in the answer. The
        // routes are open to an account that was reset and is not yet confirmed, from which private texts are withheld.
        api.MapLazyGet("/today", Page).Shows(Shown.Speech | Shown.Published | Shown.Office);
        api.MapLazyGet("/today/cards", Cards).Shows(Shown.Office | Shown.Drafts).GuardsPrivateTexts();
    }

    private static async Task<Answer<TodayView>> Page(
        Acting acting,
        Readership study,
        OwnGatherings gatherings,
        OwnChats chats,
        CensusService censuses,
        [AsParameters] TodayParts parts,
        CancellationToken cancellation
    )
    {
        var isStudyOn = await parts.IsOn(OptionalPart.Study);
        // Together sends the queries that start inside it to the database in one round trip.
        return Answers.Found(
            await Reads.Together(async () =>
            {
                var readingGatherings = gatherings.Read(acting, cancellation);
                var week = isStudyOn
                    ? study.Week(acting, null, cancellation)
                    : Task.FromResult(StudyWeek.None(parts.Today));
                var ownChats = chats.Read(acting.Actor.Member, cancellation);
                var ownCensuses = censuses.Own(acting.Actor.Member, cancellation);
                return await readingGatherings is { } found
                    ? new TodayView(found, await week, await ownChats, await ownCensuses)
                    : null;
            })
        );
    }

    private static async Task<Answer<TodayCardsView>> Cards(
        Acting acting,
        IGrainFactory grains,
        OwnNotices notices,
        OwnConsultations consultations,
        OwnTransfers transfers,
        DuesService dues,
        UnreadChats chats,
        [AsParameters] TodayParts parts,
        CancellationToken cancellation
    )
    {
        var areDuesOn = await parts.IsOn(OptionalPart.Dues);
        var state = grains.GetCachedGrain<IOwnStateGrain>(acting.Actor.Member).Read();
        return await Reads.Together(async () =>
        {
            var ownNotices = notices.Read(acting, cancellation);
            var ownConsultations = consultations.Read(acting.Actor.Member, cancellation);
            var unread = chats.Read(acting.Actor.Member, state, cancellation);
            var ownTransfers = transfers.Read(acting, cancellation);
            var owed = areDuesOn ? dues.Own(acting) : Task.FromResult(DuesView.None(acting.Actor.Name, parts.Today));
            return new TodayCardsView(
                OwnStateView.From(await state),
                await ownNotices,
                await ownConsultations,
                await ownTransfers,
                await owed,
                await unread
            );
        });
    }
}

/// <summary>
/// Tells the handlers which optional features are on. A feature that is off keeps its field in the answer, but empty.
/// </summary>
public sealed record TodayParts(PartSwitches Switches, HubCalendar Calendar, TimeProvider Clock)
{
    internal DateOnly Today => Calendar.DateOf(Clock.Now());

    internal async Task<bool> IsOn(OptionalPart part) => (await Switches.Recent()).IsOn(part);
}

/// <summary>What 今天 shows first.</summary>
public sealed record TodayView(CurrentView Now, StudyWeek Study, ChatsView Chats, OwnCensus[] Censuses);

/// <summary>What 今天 reads once the live connection is open, so that it misses no change.</summary>
public sealed record TodayCardsView(
    OwnStateView Own,
    NoticesView Notices,
    OwnConsultationsView Consultations,
    OwnTransfersView Transfers,
    DuesView Dues,
    UnreadView Unread
);
