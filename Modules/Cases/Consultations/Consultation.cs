using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>The names are stored; never rename one.</summary>
public enum ConsultationState
{
    /// <summary>Nobody has it in hand.</summary>
    Waiting,

    /// <summary>An officer has it in hand.</summary>
    Taken,
    Closed,
}

/// <summary>What a question is about, so that an officer sees it before opening it. The names are stored; never rename one.</summary>
public enum ConsultationTopic
{
    /// <summary>组织关系</summary>
    Relation,

    /// <summary>组织生活</summary>
    Activities,

    /// <summary>党费</summary>
    Dues,

    /// <summary>发展党员</summary>
    Development,

    /// <summary>困难帮扶</summary>
    Care,

    /// <summary>其他</summary>
    Other,
}

/// <summary>Which side of a consultation somebody is on.</summary>
public enum ConsultationSide
{
    Member,
    Officer,
}

/// <summary>A private thread between a member and the committee of the member's branch, as it stands.</summary>
[GenerateSerializer, Immutable, Alias("consultation-row")]
public sealed record Consultation
{
    /// <summary><c>q-</c> + 22 base64url characters, chosen by the member's device, so that a retry opens it once.</summary>
    [Id(0)]
    public string Id { get; init; } = "";

    /// <summary>The desk: the node whose committee answers. It stays the desk for life (ADR 8).</summary>
    [Id(1)]
    public string Node { get; init; } = "";

    [Id(2)]
    public string NodeName { get; init; } = "";

    [Id(3)]
    public ConsultationTopic Topic { get; init; }

    [Id(4)]
    public string Subject { get; init; } = "";

    [Id(5)]
    public ConsultationState State { get; init; }

    [Id(6)]
    public string Member { get; init; } = "";

    [Id(7)]
    public string MemberName { get; init; } = "";

    /// <summary>Who has it in hand; null while nobody does.</summary>
    [Id(8)]
    public string? Officer { get; init; }

    [Id(9)]
    public string? OfficerName { get; init; }

    [Id(10)]
    public DateTimeOffset OpenedAt { get; init; }

    /// <summary>Since when the member waits for an answer: the clock on the waiting list; null while answered or closed.</summary>
    [Id(11)]
    public DateTimeOffset? WaitingSince { get; init; }

    /// <summary>The first answer of all: what the branch's figures count.</summary>
    [Id(12)]
    public DateTimeOffset? FirstReplyAt { get; init; }

    [Id(13)]
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>What the member said after the closing.</summary>
    [Id(14)]
    public bool? Helped { get; init; }

    /// <summary>Seq of the last entry.</summary>
    [Id(15)]
    public long Head { get; init; }

    /// <summary>How far the reader has read, and how far the other side has.</summary>
    [Id(16)]
    public long Read { get; init; }

    [Id(17)]
    public long OtherRead { get; init; }

    /// <summary>The member belongs to another branch now: nothing new can be said here.</summary>
    [Id(18)]
    public bool Moved { get; init; }

    /// <summary>What the reader is to it.</summary>
    [Id(19)]
    public ConsultationSide As { get; init; }

    /// <summary>Only the activation that took it last may write.</summary>
    [Id(20), JsonIgnore]
    public long Fence { get; init; }

    [Id(21), JsonIgnore]
    public ReadMark[] Marks { get; init; } = [];

    /// <summary>Since when its officer has it in hand.</summary>
    [Id(22), JsonIgnore]
    public DateTimeOffset? TakenAt { get; init; }

    [Id(23)]
    internal WaitStage Stage { get; init; }

    /// <summary>When its clock acts next.</summary>
    [Id(24), JsonIgnore]
    public DateTimeOffset? WakesAt { get; init; }

    /// <summary>The consultation in which the member has asked the committee above, too. This desk does not learn of it.</summary>
    [Id(25)]
    public string? Above { get; init; }

    /// <summary>The one that had no reply in time, where this is that second question.</summary>
    [Id(26), JsonIgnore]
    public string? Below { get; init; }

    /// <summary>For the member, once the limit has passed: whether they have chosen between waiting and asking above.</summary>
    [Id(27)]
    public bool? HasChosen { get; init; }

    /// <summary>As one of its parties sees it.</summary>
    public Consultation For(string reader) =>
        this with
        {
            Read = Marks.FirstOrDefault(m => m.Member == reader)?.Seq ?? 0,
            OtherRead = Marks
                .Where(m => m.Member == Member != (reader == Member))
                .Select(static m => m.Seq)
                .DefaultIfEmpty()
                .Max(),
            As = reader == Member ? ConsultationSide.Member : ConsultationSide.Officer,
            Above = reader == Member ? Above : null,
            HasChosen =
                reader == Member && WaitingSince is not null && Stage >= WaitStage.Overdue
                    ? Stage == WaitStage.Chosen
                    : null,
        };
}

/// <summary>How far somebody has read. One mark a person; it only moves forward.</summary>
[GenerateSerializer, Immutable, Alias("consultation-mark")]
[method: ExplicitConstructor]
public sealed record ReadMark(
    [property: Id(0)] string Member,
    [property: Id(1)] long Seq,
    [property: Id(2)] DateTimeOffset At
);

/// <summary>Kinds of entry. The names are stored and sent in camelCase; never rename one.</summary>
public enum ConsultationEntryKind
{
    Opened,

    /// <summary>Text, a picture or a file, alone or together.</summary>
    Message,

    /// <summary>An officer took it in hand.</summary>
    Taken,
    HandedOver,
    Closed,
    Reopened,

    /// <summary>The member said whether it helped.</summary>
    Rated,

    /// <summary>It went back to the list, from the officer who had not replied.</summary>
    Returned,

    /// <summary>An officer suggests making it a request to the service desk.</summary>
    Referred,

    /// <summary>The member has done so, which closes it.</summary>
    Converted,
}

/// <summary>One entry of a consultation's log: dense from 1, never changed, never gone.</summary>
/// <param name="ClientId">
/// The sender's own id of the message (≤64 ASCII characters), unique per author and consultation.
/// </param>
/// <param name="Subject">The officer it was handed to.</param>
/// <param name="Value">For <see cref="ConsultationEntryKind.Rated"/>: 1 it helped, 0 it did not.</param>
[GenerateSerializer, Immutable, Alias("consultation-entry")]
public sealed record ConsultationEntry(
    [property: Id(0)] long Seq,
    [property: Id(1)] ConsultationEntryKind Kind,
    [property: Id(2)] DateTimeOffset At,
    [property: Id(3)] string Author,
    [property: Id(4)] string AuthorName,
    [property: Id(5)] string? ClientId = null,
    [property: Id(6)] string? Subject = null,
    [property: Id(7)] string? SubjectName = null,
    [property: Id(8)] string? Text = null,
    [property: Id(9)] PictureRef? Picture = null,
    [property: Id(10)] long? Value = null,
    [property: Id(11)] FileRef? File = null
);

/// <summary>
/// What the member or an officer asks of a consultation. Every command may be sent again: a call that timed out is.
/// </summary>
/// <param name="Actor">The caller, never what a request says.</param>
[GenerateSerializer, Immutable, Alias("consultation-command")]
public abstract record ConsultationCommand([property: Id(0), JsonIgnore] Actor Actor);

/// <summary>A new question with its first message.</summary>
[GenerateSerializer, Immutable, Alias("consultation-ask")]
public sealed record OpenConsultation(
    Actor Actor,
    [property: Id(0)] ConsultationTopic? Topic,
    [property: Id(1)] [Text(ConsultationLimits.SubjectCodePoints)] string? Subject,
    [property: Id(2)] string? ClientId,
    [property: Id(3)] [Text(PlainText.MaxMessage, Lines = true)] string? Text,
    [Optional] [property: Id(4)] PictureRef? Picture,
    [property: Id(5)] string? Id,
    [property: Id(6)] FileRef? File = null
) : ConsultationCommand(Actor);

/// <summary>Says something: the member, or the officer who has it in hand.</summary>
[GenerateSerializer, Immutable, Alias("consultation-say")]
internal sealed record Say(
    Actor Actor,
    [property: Id(0)] string? ClientId,
    [property: Id(1)] [Text(PlainText.MaxMessage, Lines = true)] string? Text,
    [Optional] [property: Id(2)] PictureRef? Picture,
    [property: Id(3)] FileRef? File = null
) : ConsultationCommand(Actor);

/// <summary>An officer takes in hand what nobody has.</summary>
[GenerateSerializer, Immutable, Alias("consultation-take")]
internal sealed record TakeInHand(Actor Actor) : ConsultationCommand(Actor);

/// <summary>Passes it to another officer of the desk: by who has it, or by the secretary or a deputy.</summary>
[GenerateSerializer, Immutable, Alias("consultation-hand-over")]
internal sealed record HandOver(Actor Actor, [property: Id(0)] string? To) : ConsultationCommand(Actor);

/// <summary>Ends it: by the member, or by the officer who has it in hand.</summary>
[GenerateSerializer, Immutable, Alias("consultation-settle")]
internal sealed record Settle(Actor Actor) : ConsultationCommand(Actor);

/// <summary>
/// The member has more to ask: it goes back to who had it, or to the waiting list where that one holds no office any
/// more.
/// </summary>
[GenerateSerializer, Immutable, Alias("consultation-reopen")]
internal sealed record Reopen(Actor Actor) : ConsultationCommand(Actor);

/// <summary>The member says whether it helped, once it is closed; may be said anew.</summary>
[GenerateSerializer, Immutable, Alias("consultation-rate")]
internal sealed record Rate(Actor Actor, [property: Id(0)] bool? Helped) : ConsultationCommand(Actor);

/// <summary>What the member does once the limit has passed: waits, or also asks the committee above.</summary>
/// <param name="Subject">For the committee above, as is <paramref name="Text"/>. Absent: the same as here.</param>
[GenerateSerializer, Immutable, Alias("consultation-choose")]
internal sealed record ChooseAfterWait(
    Actor Actor,
    [property: Id(0)] bool AsksAbove,
    [Optional] [property: Id(1)] [Text(ConsultationLimits.SubjectCodePoints)] string? Subject,
    [Optional] [property: Id(2)] [Text(PlainText.MaxMessage, Lines = true)] string? Text
) : ConsultationCommand(Actor);

/// <summary>An officer suggests the service desk. Nothing goes there unless the member files it.</summary>
[GenerateSerializer, Immutable, Alias("consultation-refer")]
internal sealed record ReferToServices(Actor Actor) : ConsultationCommand(Actor);

/// <summary>The member has filed it as a request to the service desk.</summary>
[GenerateSerializer, Immutable, Alias("consultation-go-on")]
public sealed record GoOnAsRequest(Actor Actor) : ConsultationCommand(Actor);

/// <summary>Read up to <paramref name="Seq"/>.</summary>
[GenerateSerializer, Immutable, Alias("consultation-mark-read")]
internal sealed record MarkRead(Actor Actor, [property: Id(0)] long Seq) : ConsultationCommand(Actor);

/// <summary>A refusal, or the consultation as it stands after the commit.</summary>
/// <param name="Seq">
/// Seq of the entry; for a retry, of the entry that the first try made; 0 where none came of it.
/// </param>
[GenerateSerializer, Immutable, Alias("consultation-answer")]
public sealed record ConsultationAnswer(
    [property: Id(0)] Refusal? Refusal,
    [property: Id(1)] long Seq = 0,
    [property: Id(2)] DateTimeOffset At = default,
    [property: Id(4)] Consultation? Consultation = null,
    [property: Id(5)] Repeat? Repeat = null
);

/// <summary>
/// What happened in a consultation, for the devices of one party. A push that is lost is read again: the head tells.
/// </summary>
/// <param name="Entries">Empty where only a read mark moved.</param>
[GenerateSerializer, Immutable, Alias("consultation-push")]
public sealed record ConsultationPush(
    [property: Id(0)] Consultation Consultation,
    [property: Id(1)] ConsultationEntry[] Entries
) : IPushContent;

/// <summary>Limits of a consultation; texts of messages have those of a room.</summary>
internal static class ConsultationLimits
{
    public const int SubjectCodePoints = 100;

    /// <summary>Consultations of one member that are not closed.</summary>
    public const int MaxOpen = 5;

    /// <summary>Messages of one person in one consultation and minute.</summary>
    public const int MessagesAMinute = 20;

    /// <summary>Entries of one consultation; what goes on beyond is asked anew.</summary>
    public const int MaxEntries = 2_000;
}

/// <summary>A tenant's policy on consultations.</summary>
[Section("Consultation", Applies.AtOnce)]
public sealed class ConsultationOptions
{
    /// <summary>
    /// Within what time a member should have a first reply. Default 24 hours: the promise of consultation round the
    /// clock. Past it the waiting list warns, the branch's figures count it as late, and the member may ask the committee above.
    /// </summary>
    [Between(60, 366 * 86_400)]
    public TimeSpan FirstReplyLimit { get; set; } = TimeSpan.FromHours(24);
}
