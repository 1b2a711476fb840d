using Grains.Gatherings;
using Microsoft.Extensions.Options;

namespace Modules.Meetings;

/// <summary>The points that today's meetings still offer, and those for catching up on missed ones.</summary>
internal sealed class MeetingChances(
    GatheringAccess gatherings,
    CatchUps catchUps,
    IOptions<RoomOptions> options,
    HubCalendar calendar,
    TimeProvider clock
) : IWebFeature, IPointChances
{
    public async Task<IReadOnlyList<PointChance>> Today(Actor actor, DateOnly today, CancellationToken cancellation)
    {
        var live = await gatherings.OfActor(actor, GatheringScope.Live, null, cancellation);
        var planned = await gatherings.OfActor(actor, GatheringScope.Planned, null, cancellation);
        var chances = new List<PointChance>();
        foreach (var meeting in live.Concat(planned.Where(it => calendar.DateOf(it.OpensAt) == today)))
        {
            if (meeting.Type.AttendanceRule() is not { } rule || !CanEarnIn(meeting))
            {
                continue;
            }

            // Attendance is awarded at the end, and counts for that day.
            if (calendar.DateOf(meeting.ClosesAt) == today && CanStayLongEnough(meeting))
            {
                chances.Add(new(rule, 1, meeting.Id, meeting.Topic));
            }

            chances.Add(new(PointRules.Spoke, null, meeting.Id, meeting.Topic));
        }

        if (await catchUps.Earning(actor.Member, cancellation) is [var first, ..] missed)
        {
            chances.Add(new(PointRules.CaughtUp, missed.Count, first.Id, first.Topic));
        }

        return chances;
    }

    /// <summary>An officer who only looks in has no presence. A planned meeting has no roster to count yet.</summary>
    private static bool CanEarnIn(BriefView meeting) =>
        meeting.Trial != true
        && (meeting.Mine.Expected || meeting.Mine is { Officer: false, Presence: not null })
        && (meeting.OpenedAt is null || meeting.Counts.Expected >= PointRules.Company);

    private bool CanStayLongEnough(BriefView meeting)
    {
        var length = meeting.ClosesAt - (meeting.OpenedAt ?? meeting.OpensAt);
        var isInTime = meeting.ClosesAt - clock.Now() >= length * options.Value.AttendedShare;
        return length >= PointRules.ShortestAttended && (isInTime || meeting.Mine.Presence == Presence.Present);
    }
}
