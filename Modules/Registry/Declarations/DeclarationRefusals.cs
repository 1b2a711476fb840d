namespace Modules.Registry;

internal static class DeclarationRefusals
{
    public static readonly Refusal Name = new("declare.name", "请填写真实姓名。", "Please give your real name.", 400);

    public static readonly Refusal Place = new("declare.place", "请填写所在地。", "Please say where you are.", 400);

    public static readonly Refusal Text = new(
        "declare.text",
        "单位或说明太长。",
        "The employer or the remarks are too long.",
        400
    );

    public static readonly Refusal Phone = new(
        "declare.phone",
        "电话号码格式不对。",
        "The phone number is malformed.",
        400
    );

    public static readonly Refusal Joined = new(
        "declare.joined",
        "入党年月应为 1921 年 7 月到本月。",
        "Year and month of joining lie between July 1921 and this month.",
        400
    );

    public static readonly Refusal Registered = new(
        "declare.registered",
        "你的正式组织关系在册，请办理转接。",
        "Your formal membership is registered. Please request a transfer instead."
    );

    public static readonly Refusal Once = new(
        "declare.once",
        "你已经提交过申报，请等待答复。",
        "You have already sent a declaration. Please wait for the answer."
    );

    public static readonly Refusal Settled = new(
        "declare.settled",
        "这项申报已经办结。",
        "This declaration has already been decided."
    );

    public static readonly Refusal Branch = new(
        "declare.branch",
        "请选择本组织或下级组织中的一个支部。",
        "Please choose a branch of this organisation or below it.",
        400
    );

    public static readonly Refusal Relation = new(
        "declare.relation",
        "党员的正式组织关系须通过转接登记，不能在这里登记为在册。",
        "A member's formal membership can only be registered by a transfer.",
        400
    );

    public static readonly Refusal Answer = new("declare.answer", "请填写答复。", "An answer is needed.", 400);

    public static readonly Refusal Full = new(
        "declare.full",
        "等待受理的申报过多，请过几天再试。",
        "Too many declarations are waiting; please try again in a few days."
    );

    public static readonly Refusal Nowhere = new(
        "declare.nowhere",
        "还没有可以受理的组织，请稍后再试。",
        "No organisation can take this yet; please try again later."
    );
}
