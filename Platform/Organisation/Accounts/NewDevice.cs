namespace Platform.Organisation;

/// <summary>
/// Somebody who has signed in before did so on another device: the member is told everywhere, at any hour.
/// </summary>
[method: ExplicitConstructor]
public sealed record NewDevice(string Event, DateTimeOffset At)
{
    private const string Kind = "device/";

    /// <summary>As the device called itself.</summary>
    public string Name => Event[(Event.IndexOf('/', Kind.Length) + 1)..];

    /// <summary>Nothing where it is the member's first.</summary>
    internal static Sql Line(string member, NewSession session)
    {
        var line = $"{Kind}{session.At.ToUnixTimeMilliseconds()}/{session.Device}";
        Sql members = $"select member from session where member = {member} limit 1";
        return InboxLines.Add(members, line, Urgency.Security, Notification.Place, session.At);
    }

    internal static Sql Get(string member, DateTimeOffset since) =>
        $"""
            select event, at from inbox
            where member = {member} and place = {Notification.Place} and event like {Kind + "%"} and at > {since}
            order by at desc
            """;
}
