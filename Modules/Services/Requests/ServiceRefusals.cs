namespace Modules.Services;

internal static class ServiceRefusals
{
    public static readonly Refusal Counter = new(
        "service.counter",
        "只有班子成员可以替没有账号的人登记。",
        "Only members of a committee can file for somebody without an account.",
        403
    );

    public static readonly Refusal Visitor = new(
        "service.visitor",
        "请填写来访人的姓名，并生成查询码。",
        "Enter the visitor's name, and make a code for them.",
        400
    );

    public static readonly Refusal Unit = new(
        "service.unit",
        "这项服务由所属单位的班子成员为本单位预订。",
        "This is ordered for an attached unit, by a member of its committee.",
        403
    );

    public static readonly Refusal PartAgencies = new(
        "part.agencies",
        "请从目录里选部门，一件事最多同时交给 16 个。",
        "Choose agencies from the directory, up to 16 for one request.",
        400
    );

    public static readonly Refusal PartNamed = new(
        "part.named",
        "申请人没有同意把姓名告诉部门，请从文字里删去姓名。",
        "The filer has not agreed that agencies see their name. Take it out of the text.",
        400
    );

    public static readonly Refusal PartAnswer = new(
        "part.answer",
        "请选择答复。除了「同意」，都要写明条件、理由或应当找谁。",
        "Choose an answer. Unless it is a plain yes, say on what condition, why not or whom to ask.",
        400
    );

    public static readonly Refusal PartCall = new(
        "part.call",
        "请填写是谁、什么时候答复的。时间不能晚于现在，也不能早于申请或该部门上一次答复。",
        "Say who answered and when. That cannot be in the future, or before the request or the agency's last answer.",
        400
    );

    public static readonly Refusal PartRefused = new(
        "part.refused",
        "「不同意」只能由该部门改为同意。",
        "A no is lifted only by a yes from the same agency."
    );

    public static readonly Refusal PartAnswered = new(
        "part.answered",
        "只能撤下还没有答复的部门。「不同意」只能由该部门改为同意。",
        "Only a part without an answer can be dropped. A no is lifted only by a yes from the same agency."
    );

    public static readonly Refusal PartsDisagree = new(
        "part.not-all-yes",
        "至少问过一个部门，且每个部门都同意后，才能答复「同意」。没有答复的部门可以写明理由后撤下。",
        "You can approve only when at least one agency was asked and every one has said yes. One that has not answered can be dropped, with a reason."
    );
}
