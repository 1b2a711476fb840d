namespace Platform.Core;

/// <summary>
/// A feature whose lines of the inbox reach phones: where they lead, and whether they are still needed.
/// </summary>
public interface INoticeTarget
{
    /// <summary>Checked just before a phone rings. Plain news stays true and needs no condition.</summary>
    IEnumerable<NoticeCondition> Conditions => [];

    /// <summary>
    /// The page for a place of this feature; null for any other. Without one, a line leads to the member's notices.
    /// </summary>
    string? Link(string place, string line, Urgency urgency) => null;

    /// <summary>A condition on any due line <c>i</c>: it is this feature's, and the member has dealt with it.</summary>
    Sql? IsSettled(DateTimeOffset now) => null;

    /// <summary>Selects the title of a place of this feature, for the member's list of messages sent to them.</summary>
    Sql? About(Sql place, string member) => null;

    /// <summary>Selects the node of a place of this feature, whose policy for messages applies.</summary>
    Sql? NodeOf(Sql place) => null;
}

/// <param name="Kind">
/// What the events begin with, up to the first slash or hyphen. It is stored; never rename one.
/// </param>
/// <param name="Holds">What must be true of the line <c>i</c> on a day.</param>
public sealed record NoticeCondition(string Kind, Func<DateOnly, Sql> Holds);
