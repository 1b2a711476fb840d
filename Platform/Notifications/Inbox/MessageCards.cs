namespace Platform.Notifications;

/// <summary>Words what is due for one person as one message.</summary>
public sealed class MessageCards(IEnumerable<INoticeTarget> targets, HubCalendar calendar, WorkingDays workingDays)
    : IFeature
{
    // The time is that of the event: sent again, it is the same card, and a new summons is another.
    internal MessageCard Get(IEnumerable<DueLine> person, bool isNamed)
    {
        var lines = person.OrderBy(static line => line.Urgency).ThenByDescending(static line => line.At).ToList();
        var count = lines.Count == 1 ? "一" : $" {lines.Count} ";
        var path = targets
            .Select(target => target.Link(lines[0].Place, lines[0].Event, lines[0].Urgency))
            .OfType<string>()
            .FirstOrDefault()
            ?? "/me/notices";
        return new MessageCard(
            $"你有{count}条提醒 · {TimeOf(lines[0])}",
            path,
            Escalation.LapsesAt(lines[0].Unread([]), workingDays)
        )
        {
            About = isNamed ? lines[0].About : null,
            IsUrgent = lines.Exists(static line => line.Urgency is Urgency.Now or Urgency.Emergency),
        };
    }

    internal string TimeOf(DueLine line) => calendar.TimeOf(Escalation.EventAt(line.Urgency, line.At, workingDays));
}
