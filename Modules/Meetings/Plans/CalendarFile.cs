using Grains.Gatherings;
using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;

namespace Modules.Meetings;

/// <summary>
/// Meetings as an .ics file. Calendars often belong to the employer, so it names no organisation, topic or place unless the
/// member asks.
/// </summary>
internal static class CalendarFile
{
    private const string Name = "会议";
    private const int AlarmMinutes = 15;
    private const string Refresh = "PT1H";

    /// <param name="endsAt">When the subscription ends. The file then has an entry that says so.</param>
    public static string Write(
        IEnumerable<(GatheringSummary Meeting, int Revision)> meetings,
        bool fullTitle,
        Uri hub,
        DateTimeOffset now,
        DateTimeOffset? endsAt
    )
    {
        var calendar = new Calendar { Method = CalendarMethods.Publish };
        // Each is given as RFC 7986 has it, and as Apple's and Microsoft's calendars read it.
        calendar.AddProperty("NAME", Name);
        calendar.AddProperty("X-WR-CALNAME", Name);
        var refresh = new CalendarProperty("REFRESH-INTERVAL", Refresh);
        refresh.AddParameter("VALUE", "DURATION");
        calendar.AddProperty(refresh);
        calendar.AddProperty("X-PUBLISHED-TTL", Refresh);
        calendar.Events.AddRange(meetings.Select(it => EventOf(it.Meeting, it.Revision, fullTitle, hub, now)));
        if (endsAt is { } end)
        {
            calendar.Events.Add(EndOfSubscription(end, hub, now));
        }

        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    // An app whose address stops answering keeps showing what it has, so the member would not notice.
    private static CalendarEvent EndOfSubscription(DateTimeOffset end, Uri hub, DateTimeOffset now) =>
        new()
        {
            Uid = $"subscription-{end.ToUnixTimeSeconds()}",
            DtStamp = new CalDateTime(now.UtcDateTime),
            Start = new CalDateTime(end.UtcDateTime),
            Summary = "会议日历的订阅到期，请重新订阅",
            Description = new Uri(hub, "/me/programs").AbsoluteUri,
            Class = "PRIVATE",
        };

    private static CalendarEvent EventOf(
        GatheringSummary meeting,
        int revision,
        bool fullTitle,
        Uri hub,
        DateTimeOffset now
    )
    {
        var info = meeting.Info;
        var link = new Uri(hub, $"/meeting/{info.Id}");
        var entry = new CalendarEvent
        {
            Uid = info.Id,
            Sequence = revision,
            DtStamp = new CalDateTime(now.UtcDateTime),
            Start = new CalDateTime(info.OpensAt.UtcDateTime),
            End = new CalDateTime(meeting.Terms.ClosesAt.UtcDateTime),
            Summary = fullTitle ? $"{info.NodeName} {info.Type.Word()}：{info.Topic}" : Name,
            Location = fullTitle ? info.Place : null,
            Url = link,
            // Many phones do not show the URL field.
            Description = link.AbsoluteUri,
            Class = "PRIVATE",
            Status = meeting.Terms.State.IsCalledOff() ? EventStatus.Cancelled : EventStatus.Confirmed,
        };
        if (!meeting.Terms.State.IsCalledOff())
        {
            var before = new Trigger(Duration.FromMinutes(-AlarmMinutes));
            entry.Alarms.Add(
                new Alarm
                {
                    Action = AlarmAction.Display,
                    Description = Name,
                    Trigger = before,
                }
            );
        }

        return entry;
    }
}
