using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>What a gathering is: fixed when it is summoned, but for its time, place and topic while it is planned.</summary>
/// <param name="Id">
/// Chosen by the summoner's device (<c>g-</c> + 22 base64url characters), so that a retry opens it once.
/// </param>
/// <param name="Subtree">True: members of the node and of everything below; false: of the node alone.</param>
/// <param name="Activists">True: activists and applicants are invited too; they never count in 应到.</param>
[GenerateSerializer, Immutable, Alias("gathering-charter")]
public sealed record GatheringInfo(
    [property: Id(0)] string Id,
    [property: Id(1)] string Node,
    [property: Id(2)] string NodePath,
    [property: Id(3)] string NodeName,
    [property: Id(4)] bool Subtree,
    [property: Id(5)] GatheringType Type,
    [property: Id(6)] string Topic,
    [property: Id(7)] bool Activists,
    [property: Id(8)] string Summoner,
    [property: Id(9)] string SummonerName,
    [property: Id(10)] DateTimeOffset OpensAt,
    [property: Id(11)] DateTimeOffset SummonedAt
)
{
    /// <summary>Three minutes after the first message an SMS follows, for who has not come.</summary>
    [Id(12)]
    public bool Sms { get; init; }

    /// <summary>Why phones ring at night, too; null: they do not.</summary>
    [Id(13)]
    public Emergency? Emergency { get; init; }

    [Id(14)]
    public string Place { get; init; } = "";

    /// <summary>People without an account may enter with their name.</summary>
    [Id(15)]
    public bool Guests { get; init; }

    /// <summary>The activity whose live part it is. Its roster is then who has a place there.</summary>
    [Id(16)]
    public string? Activity { get; init; }

    /// <summary>试开: see <see cref="Trials"/>.</summary>
    [Id(17)]
    public bool Trial { get; init; }

    /// <summary>The year that a yearly meeting is for; null for that of its date. See <see cref="CountedYear"/>.</summary>
    [Id(18)]
    public int? ForYear { get; init; }

    /// <summary>Only the database knows who is invited: see <see cref="GatheringQueries.Invited"/>.</summary>
    public bool InvitesByList() => Type.SpansUnits() || Activity is not null;

    /// <summary>Without the choices that its kind doesn't leave to the caller.</summary>
    public GatheringInfo ByKind() =>
        this with
        {
            Subtree = Type.HasScope() ? Subtree : !Type.IsCommittee(),
            Activists = Activists && Type.TakesActivists(),
            Guests = Guests && Type.TakesGuests(),
        };
}

/// <summary>Reasons to wake people. The names are stored; never rename one.</summary>
public enum Emergency
{
    /// <summary>抢险救灾</summary>
    Disaster,

    /// <summary>安全事故</summary>
    Accident,

    /// <summary>公共卫生事件</summary>
    Health,

    /// <summary>上级紧急部署</summary>
    Order,
}

/// <summary>What may change while it lives. Stored in the gathering's row with <c>head</c> and <c>fence</c>.</summary>
[GenerateSerializer, Immutable, Alias("gathering-terms")]
public sealed record GatheringTerms(
    [property: Id(0)] GatheringState State,
    [property: Id(1)] DateTimeOffset? OpenedAt,
    [property: Id(2)] DateTimeOffset ClosesAt,
    [property: Id(3)] DateTimeOffset? ClosedAt,
    [property: Id(4)] int SlowSeconds
) : IRoomWrite
{
    /// <summary>
    /// By how much the clock on the wall was set since the opening. The room goes by its own time (<see cref="RoomClock"/>);
    /// <see cref="ClosesAt"/> alone follows the wall, where people read it.
    /// </summary>
    [Id(5)]
    public TimeSpan ClockSet { get; init; }

    [Id(6)]
    public Proceedings Proceedings { get; init; } = Proceedings.None;

    /// <summary>Somebody who may chair has come.</summary>
    [Id(7)]
    public bool Chaired { get; init; }

    /// <summary>作废: it was held, and is stored as not held. Only <c>MeetingVoids</c> changes this.</summary>
    [Id(8)]
    public bool Voided { get; init; }

    /// <summary>Its roster was frozen. Otherwise it is for whomever it would invite today.</summary>
    public bool HasRoster() => OpenedAt is not null || Voided;

    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            update gathering
            set state = {State}, opened_at = {OpenedAt}, closes_at = {ClosesAt}, closed_at = {ClosedAt},
                slow_seconds = {SlowSeconds},
                clock_set = {(long)ClockSet.TotalMilliseconds}, proceedings = {Proceedings.ToJson()},
                recorder = {Proceedings.Recorder?.Member}, chaired = {Chaired}
            where id = {gathering}
            """
        );
}

/// <summary>A gathering's life. The names are stored; never rename one.</summary>
public enum GatheringState
{
    Planned,
    Open,
    Closed,
    Signed,
    Cancelled,
    NotHeld,
}

/// <summary>A gathering as its row stands: what the activation that has just taken the fence starts from.</summary>
/// <param name="AliveAt">
/// The last moment at which an activation is known to have lived; open intervals of a dead one end here.
/// </param>
public sealed record GatheringRow(
    GatheringInfo Info,
    GatheringTerms Terms,
    string Epoch,
    long Head,
    long Fence,
    DateTimeOffset AliveAt,
    bool IsEnteredLate = false
);
