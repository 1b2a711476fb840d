namespace Modules.Meetings;

internal static class SearchRefusals
{
    public static readonly Refusal Short = new(
        "search.short",
        "每个词至少两个字。",
        "Each Chinese word needs at least two characters.",
        400
    );

    public static readonly Refusal Long = new("search.long", "要找的内容太长。", "The search is too long.", 400);
}
