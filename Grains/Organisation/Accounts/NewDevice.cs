using Dapper;
using Storage;

namespace Grains.Organisation;

/// <summary>Somebody who has signed in before did so on another device: the member is told everywhere, at any hour.</summary>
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
        Sql insert = $"""
            insert into inbox (member, event, urgency, place, at, next_at)
            select {member}, {line}, {Urgency.Security}, {Word.Place}, {session.At}, {session.At}
            where exists (select 1 from session where member = {member})
            on conflict do nothing
            """;
        return insert;
    }

    internal static Sql Of(string member, DateTimeOffset since) => $"""
        select event, at from inbox where member = {member} and place = {Word.Place} and event like {Kind + "%"} and at > {since} order by at desc
        """;
}
