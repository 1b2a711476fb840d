namespace Modules.Cases;

internal static class AppealRefusals
{
    public static readonly Refusal Decision = new(
        "appeal.decision",
        "请选择决定的种类、作出决定的组织和日期，日期不能晚于今天。",
        "Choose the kind of decision, the body that made it and its date, which cannot be after today.",
        400
    );

    public static readonly Refusal Figures = new(
        "appeal.figures",
        "只能对自己任职的组织、已经开始的月份提出异议，并且系统里要有它的上级组织。",
        "You can dispute the figures of an organisation in which you hold a post, for a month that has begun, if the hub has a level above it.",
        400
    );

    public static readonly Refusal Suspend = new(
        "appeal.suspend",
        "这类决定不能暂停执行。认为它不当的，请答复「撤销」。",
        "This kind of decision can't be suspended. If it is wrong, answer the appeal by annulling it."
    );

    public static readonly Refusal Extend = new(
        "appeal.extend",
        "只能在到期前延期一次；对处分的申诉不能延期。",
        "The limit can be extended once, before it ends, and never for an appeal against a sanction."
    );

    public static readonly Refusal Annulled = new(
        "appeal.annulled",
        "原决定已经撤销，不能再恢复。",
        "The decision has been annulled and cannot be brought back."
    );
}
