using Grains.Gatherings;
using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;

namespace Web.Gatherings;

/// <summary>
/// Meetings as an .ics file. Calendars often belong to the employer, so it names no organisation or topic unless the
/// member asks.
/// </summary>
internal static class CalendarFile
{
    public static string Write(
        IEnumerable<(GatheringSummary Meeting, int Revision)> meetings,
        bool fullTitle,
        Uri hub,
        DateTimeOffset now
    )
    {
        var calendar = new Calendar { Method = CalendarMethods.Publish };
        calendar.Events.AddRange(meetings.Select(it => EventOf(it.Meeting, it.Revision, fullTitle, hub, now)));
        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    private static CalendarEvent EventOf(
        GatheringSummary meeting,
        int revision,
        bool fullTitle,
        Uri hub,
        DateTimeOffset now
    )
    {
        var charter = meeting.Charter;
        var link = new Uri(hub, $"/meeting/{charter.Id}");
        return new CalendarEvent
        {
            Uid = charter.Id,
            Sequence = revision,
            DtStamp = new CalDateTime(now.UtcDateTime),
            Start = new CalDateTime(charter.OpensAt.UtcDateTime),
            End = new CalDateTime(meeting.Terms.ClosesAt.UtcDateTime),
            Summary = fullTitle ? $"{charter.NodeName} {charter.Type.Word()}：{charter.Topic}" : "会议",
            Location = charter.Place,
            Url = link,
            // Many phones do not show the URL field.
            Description = link.AbsoluteUri,
            Class = "PRIVATE",
            Status = meeting.Terms.State.IsCalledOff() ? EventStatus.Cancelled : EventStatus.Confirmed,
        };
    }
}
