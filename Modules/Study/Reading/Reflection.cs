using Grains.Gatherings;
using Platform.Storage.Journal;

namespace Modules.Study;

/// <summary>Why nobody is shown a 心得. The names are stored; never rename one.</summary>
public enum Gone
{
    Hidden,
    TakenBack,
}

/// <summary>What a 心得 has to be to earn its point.</summary>
internal static class ReflectionRules
{
    public const int MinLetters = 20;
    public const double MaxCopied = 0.7;
    public const double MaxAlike = 0.7;
    public const int MinSpeech = 15;

    /// <summary>How long a member's own earlier ones are compared.</summary>
    public static readonly TimeSpan Remembered = TimeSpan.FromDays(90);

    /// <param name="others">Earlier ones, in this thread and of the same author.</param>
    public static Worth Judge(Actor actor, ClipRef? clip, PairSet text, PairSet article, IEnumerable<PairSet> others) =>
        Rights.Authorize(actor.Category, actor.Relation, Right.EarnPoints) is not null ? Worth.Nothing
        : clip is not null
            ? clip.Seconds >= MinSpeech ? Worth.Point
                : Worth.Silent
        : text.Letters < MinLetters ? Worth.Short
        : text.From(article) >= MaxCopied ? Worth.Copied
        : others.Any(other => other.IsLike(text, MaxAlike)) ? Worth.Alike
        : Worth.Point;
}

/// <summary>A 心得 in a list.</summary>
/// <param name="To">The one that it answers.</param>
/// <param name="Root">The one at the top of its branch: itself where it answers none.</param>
/// <param name="Text">Absent where it is gone.</param>
/// <param name="Why">Why an officer hid it.</param>
/// <param name="Answers">Of one at the top: how many there are below it.</param>
public sealed record ReflectionView(
    long Seq,
    long? To,
    long Root,
    string By,
    string Name,
    DateTimeOffset At,
    string? Text,
    ClipRef? Clip,
    Gone? Gone,
    string? Why,
    int? Answers
);

/// <summary>What only the author of a 心得 can see.</summary>
/// <param name="Appealed">Whether they have asked for another look at its hiding.</param>
/// <param name="Restored">What came of it; absent while nobody has decided.</param>
[method: ExplicitConstructor]
public sealed record OwnReflection(long Seq, Worth Worth, bool Appealed, bool? Restored);

/// <summary>A part of the thread below an item, the newest first; answers stand below what they answer, the oldest first.</summary>
/// <param name="Officer">The reader may hide and decides on flags.</param>
/// <param name="More">There are earlier ones.</param>
public sealed record ReflectionPage(bool Officer, ReflectionView[] Items, IReadOnlyList<OwnReflection> Own, bool More);

/// <summary>What somebody has answered to a 心得 of the member's.</summary>
public sealed record StudyReply(string Item, string Title, long Seq, string Name, string Text, DateTimeOffset At);

/// <summary>A 心得 as it is looked for; its words are in the log.</summary>
internal sealed record ReflectionWrite(
    long Seq,
    string Member,
    long Nth,
    long? Parent,
    long Root,
    Worth Worth,
    DateTimeOffset At
) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into reflection (item, seq, member, nth, parent, root, worth, at)
                values ({gathering}, {Seq}, {Member}, {Nth}, {Parent}, {Root}, {Worth}, {At})
            """
        );
}

/// <summary>A 心得 is shown to nobody any more, or again where <paramref name="Gone"/> is null.</summary>
internal sealed record ReflectionGone(long Seq, Gone? Gone, long Entry) : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Gone is null
            ? Sql.Must($"update reflection set gone = null where item = {gathering} and seq = {Seq}")
            : Sql.Must(
                $"update reflection set gone = {Gone}, hidden = {Entry} where item = {gathering} and seq = {Seq}"
            );
}
