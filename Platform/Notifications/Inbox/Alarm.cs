namespace Platform.Notifications;

/// <summary>
/// Where no operator has left an address for alarms, the root's officers are told that messages or calls fail.
/// </summary>
internal static class Alarm
{
    public const string Place = "operate";
    public const string Path = "/operate";

    /// <param name="what">The same for as long as it is the same trouble.</param>
    public static Sql Line(string what, DateTimeOffset at, IOperatorDirectory operators)
    {
        string[] roles = [.. Rights.ModeratorRoles.Select(static role => role.ToString())];
        Sql members = $"""
            select distinct o.member from office o join node n on n.id = o.node
            where n.parent is null and substr(n.id, 1, 2) = 'b-' and o.role in {roles} and o.ended_at is null
                and not {operators.ReceivesAlarms}
            """;
        return InboxLines.Add(members, what, Urgency.Alarm, Place, at);
    }
}
