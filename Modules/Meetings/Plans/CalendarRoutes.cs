using System.Text;
using Grains.Gatherings;
using Microsoft.Extensions.Options;

namespace Modules.Meetings;

/// <summary>Meetings for calendar apps: one as a file, or all of a member's at a secret address.</summary>
[Tags("Plans")]
[OpenToUnconfirmed]
internal sealed class CalendarRoutes : IRoutes
{
    private const string Calendar = "text/calendar";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/calendar.ics", One).Produces<string>(contentType: Calendar);
        api.MapLazyGet("/calendars/{secret}/meetings.ics", All)
            .Produces<string>(contentType: Calendar)
            .AllowAnonymous();
        api.MapLazyPost("/me/calendar", Renew);
        api.MapLazyDelete("/me/calendar", static async (HttpContext context, CalendarAddresses addresses) =>
            Answers.Done(await addresses.Set(context.User.Member(), null))
        );
    }

    private static async Task<Answer<ShownOnce>> Renew(HttpContext context, CalendarAddresses addresses, OwnAddress own)
    {
        var (secret, request) = (SessionToken.Create(), context.Request);
        return await addresses.Set(context.User.Member(), secret)
            ?? Answers.Ok(new ShownOnce($"{own.For(request).Origin}/api/calendars/{secret}/meetings.ics"));
    }

    private static async Task<IResult> One(
        Entrance? entrance,
        PlanQueries plans,
        IOptions<InboxOptions> hub,
        TimeProvider clock,
        bool full = false
    ) =>
        entrance is null
            ? Answers.Refused(CommonRefusals.NotFound)
            : await File([entrance.Gathering], full, plans, hub.Value.Url, clock.Now());

    // What was called off is left out, and calendar apps drop it at their next look.
    private static async Task<IResult> All(
        string secret,
        CalendarAddresses addresses,
        GatheringQueries gatherings,
        PlanQueries plans,
        IOptions<InboxOptions> hub,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await addresses.Find(secret, cancellation) is not { Member: var member, Until: var until })
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        GatheringSummary[] meetings =
        [
            .. await gatherings.AllPlanned(member, cancellation),
            .. await gatherings.ListForMember(member, GatheringScope.Live, cancellation: cancellation),
            .. await gatherings.ListForMember(member, GatheringScope.Recent, cancellation: cancellation),
        ];
        return await File(
            meetings.DistinctBy(static it => it.Info.Id),
            fullTitle: false,
            plans,
            hub.Value.Url,
            clock.Now(),
            until - clock.Now() <= CalendarAddresses.Warning ? until : null
        );
    }

    private static async Task<IResult> File(
        IEnumerable<GatheringSummary> meetings,
        bool fullTitle,
        PlanQueries plans,
        Uri hub,
        DateTimeOffset now,
        DateTimeOffset? endsAt = null
    )
    {
        var revised = new List<(GatheringSummary, int)>();
        foreach (var meeting in meetings)
        {
            revised.Add((meeting, (await plans.Status(meeting.Info.Id)).Revision));
        }

        return Results.File(
            Encoding.UTF8.GetBytes(CalendarFile.Write(revised, fullTitle, hub, now, endsAt)),
            $"{Calendar}; charset=utf-8",
            "meeting.ics"
        );
    }
}
