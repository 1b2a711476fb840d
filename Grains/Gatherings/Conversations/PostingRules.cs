using Dapper;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>发言规则: the posting rules of a node and everything below it, by version.</summary>
[GenerateSerializer, Immutable, Alias("posting-rules")]
[method: ExplicitConstructor]
public sealed record PostingRules(
    [property: Id(0)] string Node,
    [property: Id(1)] int Version,
    [property: Id(2)] string Text
)
{
    public static PostingRules From(Entry entry) => new(entry.Subject ?? "", (int)(entry.Value ?? 0), entry.Text ?? "");
}

/// <summary>A new version was published.</summary>
public sealed record RulesWrite(PostingRules Rules, string By, DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into posting_rules (node, version, text, published_by, at)
                values ({Rules.Node}, {Rules.Version}, {Rules.Text}, {By}, {At})
            """
        );
}

/// <summary>A member has accepted a version: one row, wherever it was accepted.</summary>
/// <param name="At">Only its day is stored. People accept just before they write, so the minute would name an unsigned text's author.</param>
[method: ExplicitConstructor]
public sealed record ConsentWrite(string Node, int Version, string Member, DateTimeOffset At) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May(
            $"""
            insert into posting_consent (node, version, member, at)
            values ({Node}, {Version}, {Member}, {HubCalendar.Usual.FirstMoment(At, 0)})
            on conflict do nothing
            """
        );
}

/// <summary>
/// What is stored: the rules that hold for a node now, the newest version of its own (0: none), and who has accepted
/// which.
/// </summary>
public sealed record RulesRows(PostingRules? Current, int OwnVersion, IReadOnlyList<ConsentWrite> Consents);

/// <summary>
/// Publishes a new version for the gathering's node (≤<see cref="RoomLimits.RulesCodePoints"/>); it holds in this room
/// at once.
/// </summary>
[GenerateSerializer, Immutable, Alias("set-posting-rules")]
public sealed record SetPostingRules(Actor Actor, [property: Id(0)] string Text) : RoomCommand(Actor), IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Leading.DecideRules(this, draft);
}

/// <summary>Accepts the version that holds here.</summary>
[GenerateSerializer, Immutable, Alias("accept-rules")]
public sealed record AcceptRules(Actor Actor, [property: Id(0)] int Version) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.Conversation.AcceptRules(this, draft);
}
