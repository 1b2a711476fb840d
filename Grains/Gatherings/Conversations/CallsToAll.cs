using System.Text.RegularExpressions;

namespace Grains.Gatherings;

/// <summary>The outcome of an @everyone (@所有人) mention. The names are stored; never rename one.</summary>
public enum ToAll
{
    Notified,
    OfficersOnly,
    OverLimit,

    /// <summary>It was written in a discussion group.</summary>
    NotHere,
}

/// <summary>
/// Decides whether an @everyone mention in a meeting or chat notifies anybody: only officers may use it, a few times a
/// day. The message is posted either way, and carries the outcome.
/// </summary>
public sealed partial class CallsToAll(string room)
{
    /// <summary>How many are allowed in one room within <see cref="Window"/>, for all officers together.</summary>
    public const int MaxPerWindow = 5;

    public static readonly TimeSpan Window = TimeSpan.FromDays(1);

    private readonly Dictionary<long, DateTimeOffset> _notifiedAtBySeq = [];

    public static bool MentionsEveryone(string text) => MentionIndex.HasAtSign(text) && Everybody().IsMatch(text);

    /// <summary>Returns the outcome, or null if the text does not mention everyone.</summary>
    public ToAll? Decide(string text, bool isOfficer, DateTimeOffset now) =>
        text switch
        {
            _ when !MentionsEveryone(text) => null,
            _ when RoomId.IsGroup(room) => ToAll.NotHere,
            _ when !isOfficer => ToAll.OfficersOnly,
            _ when _notifiedAtBySeq.Values.Count(at => now - at < Window) >= MaxPerWindow => ToAll.OverLimit,
            _ => ToAll.Notified,
        };

    public void Apply(Entry entry)
    {
        if (entry.ToAll == ToAll.Notified)
        {
            _notifiedAtBySeq[entry.Seq] = entry.At;
        }
    }

    // The English word must not be part of a mail address.
    [GeneratedRegex("[@＠](?:所有人|全体成员)|(?<![A-Za-z0-9_.])[@＠][Ee]veryone(?![A-Za-z0-9_])")]
    private static partial Regex Everybody();
}
