namespace Platform.Organisation;

public static class RemedyRefusals
{
    public static readonly Refusal Reason = new("remedy.reason", "请写明理由。", "Please give a reason.", 400);

    public static readonly Refusal Replaced = new(
        "remedy.replaced",
        "此后又有了新的申请或安排，或者本人已经转走，这项决定不能再撤回。",
        "This can't be withdrawn: a newer request or appointment has taken its place, or the member has moved."
    );

    public static readonly Refusal Lapsed = new(
        "remedy.lapsed",
        "这件事的期限已过或已经了结，撤回不会再改变什么。",
        "Its time is over or it has been settled, so withdrawing it would change nothing."
    );

    public static readonly Refusal Gone = new(
        "remedy.gone",
        "这项决定已经撤回或有了变化，请刷新后再看。",
        "This decision has been withdrawn or has changed. Please reload."
    );
}
