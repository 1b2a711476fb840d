using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// Something about one member alone, such as a message of theirs that was hidden: a statement of whatever causes it. It
/// leads to the page of their notices.
/// </summary>
/// <param name="Kind">
/// A kind with a condition, where it asks for something that may be done before the phone rings.
/// </param>
public sealed record Notification(string Member, Urgency Urgency, DateTimeOffset At, string Kind = Notification.Place)
{
    public const string Place = "me";

    private const string Reset = "reset";

    /// <summary>
    /// An account was reset. Its owner may have lost every other channel with it, so an SMS goes out too.
    /// </summary>
    public bool IsReset { get; init; }

    private string Event => $"{(IsReset ? Reset : Kind)}/{At.ToUnixTimeMilliseconds()}";

    public static bool IsOfReset(string line) => line.StartsWith($"{Reset}/", StringComparison.Ordinal);

    public Sql Line => InboxLines.AddFor(Member, Event, Urgency, Place, At);

    /// <summary>
    /// An answer waits in a thread. Within a day of one that nobody has read, the next is no other event.
    /// </summary>
    public static Sql Reply(string member, string thread, DateTimeOffset at)
    {
        var line = $"{thread}/{at.ToUnixTimeMilliseconds()}";
        Sql members = $"""
            select {member} as member
            where not exists (select 1 from inbox where member = {member} and place = {thread} and read_at is null
                and at > {at.AddDays(-1)})
            """;
        return InboxLines.Add(members, line, Urgency.Soon, thread, at);
    }

    /// <summary>The member has read the thread up to here.</summary>
    public static Sql Seen(string member, string thread, DateTimeOffset at) =>
        $"update inbox set read_at = {at}, next_at = null where member = {member} and place = {thread} and read_at is null";

    /// <summary>The same for <see cref="Changes.Row"/>: member, thread and moment.</summary>
    public static readonly RowStatement SeenRow = new(
        "update inbox set read_at = $3, next_at = null where member = $1 and place = $2 and read_at is null",
        """
        update inbox i set read_at = f.now, next_at = null from unnest($1, $2, $3) as f (member, place, now)
        where i.member = f.member and i.place = f.place and i.read_at is null
        """
    );
}
