namespace Grains.Gatherings;

/// <summary>
/// The errors about reopening a meeting that has just ended. Each has a stable code, and a Chinese and an English
/// message.
/// </summary>
public static class ReopenRefusals
{
    public static readonly Refusal TooLate = new(
        "reopen.too-late",
        "会议结束已超过 30 分钟，不能继续。请另行召集；开错的可以作废。",
        "The meeting ended more than 30 minutes ago and can't be reopened. Call a new one, and void this one if it was a mistake."
    );

    public static readonly Refusal Signed = new(
        "reopen.signed",
        "纪要已经签署，会议不能继续。可以修订纪要，或作废这次会议。",
        "The minutes are signed, so the meeting can't be reopened. You can amend the minutes or void the meeting."
    );

    public static readonly Refusal NotEnded = new(
        "reopen.not-ended",
        "只有在这里召开并且刚结束的会议才能继续。",
        "Only a meeting that was held here and has just ended can be reopened."
    );

    public static readonly Refusal Reopened = new(
        "reopen.running",
        "这次会议又继续进行了，请等它结束后再办理。",
        "This meeting has been reopened. Please wait until it has ended."
    );
}
