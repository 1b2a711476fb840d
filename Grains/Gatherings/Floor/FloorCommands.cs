namespace Grains.Gatherings;

/// <summary>
/// The command by which a member queues for the floor, the right to speak in a meeting. <paramref name="Order"/> makes
/// it a point of order, which goes first. Sending it again with the other value changes the kind.
/// </summary>
[GenerateSerializer, Immutable, Alias("raise-hand")]
public sealed record RaiseHand(Actor Actor, [property: Id(0)] bool Order) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecideRaise(this, work);
}

/// <summary>Lowers a hand. Members lower their own; an officer can lower anyone's to skip them.</summary>
[GenerateSerializer, Immutable, Alias("lower-hand")]
public sealed record LowerHand(Actor Actor, [property: Id(0)] string Member) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecideLower(this, work);
}

/// <summary>
/// Gives the floor to a member whose hand is raised. An empty <paramref name="Member"/> means the next in the queue who
/// is inside.
/// </summary>
[GenerateSerializer, Immutable, Alias("give-floor")]
public sealed record GiveFloor(Actor Actor, [property: Id(0)] string Member) : RoomCommand(Actor), IOfficerCommand
{
    /// <summary>The member need not have raised a hand.</summary>
    [Id(1)]
    public bool IsInvitation { get; init; }

    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecideGive(this, work);
}

/// <summary>Empties the queue, for instance when question time is over. The current speaker keeps the floor.</summary>
[GenerateSerializer, Immutable, Alias("lower-all-hands")]
public sealed record LowerAllHands(Actor Actor) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecideLowerAllHands(this, work);
}

/// <summary>Ends the current speaker's turn. The speaker or an officer sends it.</summary>
[GenerateSerializer, Immutable, Alias("end-floor")]
public sealed record EndFloor(Actor Actor) : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecideEndFloor(this, work);
}

/// <summary>Stops and restarts the speaker's time.</summary>
[GenerateSerializer, Immutable, Alias("pause-floor")]
public sealed record PauseFloor(Actor Actor, [property: Id(0)] bool On) : RoomCommand(Actor), IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecidePause(this, work);
}

/// <summary>Sets fair mode and the seconds per speaker (0: no limit). The current speaker is unaffected.</summary>
[GenerateSerializer, Immutable, Alias("set-floor-rules")]
public sealed record SetFloorRules(Actor Actor, [property: Id(0)] bool Fair, [property: Id(1)] int Seconds)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Floor.DecideFloorRules(this, work);
}

/// <summary>The speaker and the queue of raised hands, derived from the log so that everyone sees the same.</summary>
/// <param name="Hands">In the order in which they were raised (≤<see cref="RoomLimits.MaxHands"/>).</param>
/// <param name="Fair">Those who have spoken least go first, though still after points of order.</param>
/// <param name="Seconds">Time per person; 0: no limit.</param>
[GenerateSerializer, Immutable, Alias("floor-state")]
public sealed record FloorState(
    [property: Id(0)] Hand[] Hands,
    [property: Id(1)] Speaker? Speaker,
    [property: Id(2)] bool Fair,
    [property: Id(3)] int Seconds
)
{
    public static readonly FloorState Empty = new([], null, Fair: false, Seconds: 0);

    /// <summary>The hands in the order in which they get the floor.</summary>
    public IEnumerable<Hand> Queue =>
        Hands
            .OrderByDescending(static h => h.Order)
            .ThenBy(h => Fair && !h.Order ? h.Spoke : 0)
            .ThenBy(static h => h.Seq);

    public Hand? HandOf(string member) => Array.Find(Hands, h => h.Member == member);

    /// <summary>The floor after one more entry; entries of other kinds change nothing.</summary>
    public FloorState Apply(Entry entry) =>
        entry.Kind switch
        {
            EntryKind.HandRaised or EntryKind.OrderRaised => Raise(entry),
            EntryKind.HandLowered => Without(entry.Subject),
            EntryKind.FloorGiven => Without(entry.Subject) with { Speaker = Speaker.From(entry) },
            EntryKind.FloorEnded or EntryKind.Closed => this with { Speaker = null },
            EntryKind.FloorPaused => this with
            {
                Speaker = Speaker is null ? null : Speaker with { EndsAt = null, Left = entry.Value, Paused = true },
            },
            EntryKind.FloorResumed => this with
            {
                Speaker = Speaker is null ? null : Speaker with { EndsAt = entry.Value, Left = null, Paused = false },
            },
            EntryKind.FloorRules => this with { Seconds = (int)(entry.Value ?? 0), Fair = entry.Text == FairMode },
            _ => this,
        };

    /// <summary>The text of an entry that turns fair mode on.</summary>
    public const string FairMode = "fair";

    private FloorState Raise(Entry entry)
    {
        var hand = new Hand(
            entry.Seq,
            entry.Author ?? "",
            entry.AuthorName ?? "",
            entry.Kind == EntryKind.OrderRaised,
            entry.Value ?? 0
        );
        return this with { Hands = [.. Without(entry.Author).Hands, hand] };
    }

    private FloorState Without(string? member) =>
        Array.Exists(Hands, h => h.Member == member)
            ? this with
            {
                Hands = [.. Hands.Where(h => h.Member != member)],
            }
            : this;
}

/// <summary>A raised hand.</summary>
/// <param name="Seq">The entry that raised it.</param>
/// <param name="Order">It is a point of order (程序性发言).</param>
/// <param name="Spoke">Seconds that the member had the floor before.</param>
[GenerateSerializer, Immutable, Alias("hand")]
public sealed record Hand(
    [property: Id(0)] long Seq,
    [property: Id(1)] string Member,
    [property: Id(2)] string Name,
    [property: Id(3)] bool Order,
    [property: Id(4)] long Spoke
);

/// <summary>Who has the floor.</summary>
/// <param name="EndsAt">When the time is over, in Unix milliseconds; null: no limit, or paused.</param>
/// <param name="Left">Milliseconds left while paused; null: no limit, or running.</param>
[GenerateSerializer, Immutable, Alias("speaker")]
public sealed record Speaker(
    [property: Id(0)] string Member,
    [property: Id(1)] string Name,
    [property: Id(2)] DateTimeOffset Since,
    [property: Id(3)] long? EndsAt,
    [property: Id(4)] long? Left = null,
    [property: Id(5)] bool Paused = false
)
{
    internal static Speaker From(Entry entry) => new(entry.Subject ?? "", entry.Text ?? "", entry.At, entry.Value);
}

/// <summary>How long each member has had the floor, pauses left out. Rebuilt from the log.</summary>
internal sealed class FloorTimes
{
    private readonly Dictionary<string, TimeSpan> _spoken = [];
    private string? _speaker;
    private DateTimeOffset? _since;

    /// <summary>Whole seconds that the member had the floor in turns that are over.</summary>
    public long SpokenBy(string member) => (long)_spoken.GetValueOrDefault(member).TotalSeconds;

    public void Apply(Entry entry)
    {
        switch (entry.Kind)
        {
            case EntryKind.FloorGiven:
                Stop(entry.At);
                (_speaker, _since) = (entry.Subject, entry.At);
                break;
            case EntryKind.FloorResumed:
                _since = entry.At;
                break;
            case EntryKind.FloorPaused:
                Stop(entry.At);
                break;
            case EntryKind.FloorEnded or EntryKind.Closed:
                Stop(entry.At);
                _speaker = null;
                break;
        }
    }

    private void Stop(DateTimeOffset at)
    {
        if (_speaker is { } speaker && _since is { } since)
        {
            _spoken[speaker] = _spoken.GetValueOrDefault(speaker) + (at - since);
            _since = null;
        }
    }
}

/// <summary>Action names for the audit trail. They are stored: never rename one.</summary>
public static class FloorActions
{
    public const string End = "floor.end";
    public const string Give = "floor.give";
    public const string Pause = "floor.pause";
    public const string Resume = "floor.resume";
    public const string Rules = "floor.rules";
    public const string Skip = "floor.skip";
}
