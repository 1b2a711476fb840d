using System.Text.Json;
using System.Text.Json.Serialization;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// One version of a meeting's minutes. The first is drafted when the meeting closes; an officer's signature creates the
/// next, which can never change. An amendment is a further version with a reason, and all versions stay readable.
/// </summary>
[GenerateSerializer, Immutable, Alias("minutes")]
public sealed record MinutesVersion(
    [property: Id(0)] int Version,
    [property: Id(1)] DateTimeOffset At,
    [property: Id(2)] MinutesBody Body,
    [property: Id(3)] string? SignedBy,
    [property: Id(4)] string? SignedByName,
    [property: Id(5)] DateTimeOffset? SignedAt,
    [property: Id(6)] string? Reason
) : IRoomWrite
{
    public MinutesVersion SignedAs(
        Actor actor,
        DateTimeOffset at,
        string remarks = "",
        string? reason = null,
        MinutesRecord? record = null
    ) => new(Version + 1, at, Body with { Remarks = remarks, Record = record }, actor.Member, actor.Name, at, reason);

    // A version that is signed already stays as it is.
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into minutes (gathering, version, at, body, signed_by, signed_by_name, signed_at, reason)
            values ({gathering}, {Version}, {At}, {JsonSerializer.Serialize(Body, StoredJson.Compact.MinutesBody)},
                {SignedBy}, {SignedByName}, {SignedAt}, {Reason})
            on conflict (gathering, version) do update
            set at = excluded.at, body = excluded.body, signed_by = excluded.signed_by,
                signed_by_name = excluded.signed_by_name, signed_at = excluded.signed_at, reason = excluded.reason
            where minutes.signed_at is null
            """
        );
}

/// <summary>
/// What a version stores. The agenda, votes and papers are read from the meeting's own records, which a signature
/// freezes. <paramref name="Counts"/> is the attendance at the close; signing adds the <paramref name="Record"/>, with
/// the attendance as it stood then.
/// </summary>
[GenerateSerializer, Immutable, Alias("minutes-body")]
public sealed record MinutesBody(
    [property: Id(0)] Counts Counts,
    [property: Id(1)] DateTimeOffset OpenedAt,
    [property: Id(2)] DateTimeOffset ClosedAt,
    [property: Id(5)] string[] Decisions,
    [property: Id(7)] string Remarks,
    [property: Id(8)] MinutesRecord? Record = null
)
{
    /// <summary>
    /// This and the next two properties occur only in minutes that the first release drafted. They are preserved but
    /// never shown.
    /// </summary>
    [Id(3)]
    public int? Messages { get; init; }

    [Id(4)]
    public int? Speakers { get; init; }

    [Id(6)]
    public TopPost[]? TopPosts { get; init; }
}

/// <summary>The beginning of a message that drew reactions and replies.</summary>
[GenerateSerializer, Immutable, Alias("top-post")]
public sealed record TopPost(
    [property: Id(0)] long Seq,
    [property: Id(1)] string AuthorName,
    [property: Id(2)] string Text,
    [property: Id(3)] int Weight
);

/// <summary>
/// The details that are copied into the minutes at signing, because attendance can be corrected later and the log is
/// eventually erased.
/// </summary>
[GenerateSerializer, Immutable, Alias("minutes-record")]
public sealed record MinutesRecord(
    [property: Id(0)] Counts Counts,
    [property: Id(1)] MinutesPerson[] People,
    [property: Id(2)] MinutesQuote[] Quotes
)
{
    /// <summary>The kind of meeting, and the organisation's duties that it fulfils, as the signer confirmed.</summary>
    [Id(3)]
    public ServedDuties? Served { get; init; }

    /// <summary>
    /// Chooses the label for people who never signed in: "not activated" (未激活) if true, or else "not joined yet"
    /// (还没加入).
    /// </summary>
    [Id(4)]
    public bool? SaysNotActivated { get; init; }

    /// <summary>The wording that was signed. If null, the meeting's own agenda, notes and place were signed.</summary>
    [Id(5)]
    public RecordField[]? Fields { get; init; }

    /// <summary>True if the counts come from an imported ledger (台账) that does not name everybody.</summary>
    [Id(6)]
    public bool? CountsOnly { get; init; }

    /// <summary>The results of the meeting's rounds of opinions, and its questions.</summary>
    [Id(7)]
    public Discussion? Discussion { get; init; }

    /// <summary>The keys of the warnings that the signer saw before signing anyway.</summary>
    [Id(8)]
    public string[]? SeenDoubts { get; init; }

    /// <summary>The meeting's ordinal number in its year, as counted at signing.</summary>
    [Id(9)]
    public MeetingNumber? Number { get; init; }

    /// <summary>Set for a general members' meeting (党员大会) whose attendees are listed by name.</summary>
    [Id(10)]
    public VoterCount? Voters { get; init; }
}

[GenerateSerializer, Immutable, Alias("meeting-number")]
public sealed record MeetingNumber([property: Id(0)] int Year, [property: Id(1)] int Number);

/// <summary>How many had a vote, and how many of them came.</summary>
[GenerateSerializer, Immutable, Alias("voter-count")]
public sealed record VoterCount([property: Id(0)] int Expected, [property: Id(1)] int Present);

/// <summary>A message that the signer picked.</summary>
[GenerateSerializer, Immutable, Alias("minutes-quote")]
public sealed record MinutesQuote(
    [property: Id(0)] long Seq,
    [property: Id(1), NameOf("Author")] string Name,
    [property: Id(2)] string Text
)
{
    /// <summary>The author's member id, to withhold Name from readers who may not see it. Not stored or sent.</summary>
    [Id(3), JsonIgnore]
    public string? Author { get; init; }
}

/// <summary>Action names for the audit trail. They are stored: never rename one.</summary>
public static class MinutesActions
{
    public const string AddPhoto = "minutes.add-photo";
    public const string Amend = "minutes.amend";
    public const string Discard = "minutes.discard";
    public const string EraseLog = "minutes.erase-log";
    public const string Mark = "minutes.mark";
    public const string Publish = "minutes.publish";
    public const string Sign = "minutes.sign";
    public const string Unpublish = "minutes.unpublish";
}
