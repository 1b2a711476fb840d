namespace Modules.Cases;

internal static class SuggestionRefusals
{
    public static readonly Refusal Exists = new(
        "suggestion.exists",
        "这条消息已经转为建议了。",
        "This message is already a suggestion."
    );

    public static readonly Refusal Merge = new(
        "suggestion.merge",
        "只能并入同一承办方还在办的、更早提出的建议。",
        "It can be merged only into an earlier suggestion that is still open at the same desk."
    );

    public static readonly Refusal Shared = new(
        "suggestion.shared",
        "这条建议已和别人的合并，不能由一个人撤回。",
        "This suggestion has been merged with somebody else's, so one author can't withdraw it."
    );

    public static readonly Refusal Owner = new(
        "suggestion.owner",
        "请从名单里选一位负责人。",
        "Choose an owner from the list.",
        400
    );

    public static readonly Refusal AnsweredSince = new(
        "suggestion.answered-since",
        "合并后的建议已经答复、办结或再次合并，不能再分开。",
        "The merged suggestion has since been answered, closed or merged again, so they can't be separated."
    );
}
