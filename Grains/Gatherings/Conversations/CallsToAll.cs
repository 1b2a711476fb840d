using System.Text.RegularExpressions;

namespace Grains.Gatherings;

/// <summary>What came of an @所有人. The names are stored; never rename one.</summary>
public enum ToAll
{
    Notified,
    OfficersOnly,
    OverLimit,

    /// <summary>It was written in a discussion group.</summary>
    NotHere,
}

/// <summary>Decides whether an @所有人 notifies anybody. The message is posted either way, and carries the result.</summary>
public sealed partial class CallsToAll(string room)
{
    /// <summary>In one room within <see cref="Window"/>, by all officers together.</summary>
    public const int Limit = 5;

    public static readonly TimeSpan Window = TimeSpan.FromDays(1);

    private readonly Dictionary<long, DateTimeOffset> _made = [];

    public static bool IsIn(string text) => MentionIndex.IsIn(text) && Everybody().IsMatch(text);

    public ToAll? Decide(string text, bool isOfficer, DateTimeOffset now) =>
        !IsIn(text) ? null
        : RoomId.IsGroup(room) ? ToAll.NotHere
        : !isOfficer ? ToAll.OfficersOnly
        : _made.Values.Count(at => now - at < Window) >= Limit ? ToAll.OverLimit
        : ToAll.Notified;

    public void Apply(Entry entry)
    {
        if (entry.ToAll == ToAll.Notified)
        {
            _made[entry.Seq] = entry.At;
        }
    }

    // The English word must not be part of a mail address.
    [GeneratedRegex("[@＠](?:所有人|全体成员)|(?<![A-Za-z0-9_.])[@＠][Ee]veryone(?![A-Za-z0-9_])")]
    private static partial Regex Everybody();
}
