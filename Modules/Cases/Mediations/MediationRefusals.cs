namespace Modules.Cases;

internal static class MediationRefusals
{
    public static readonly Refusal Sides = new(
        "mediation.sides",
        "请写明双方是谁，并选择由谁调解。争议发生的日期不能晚于今天。",
        "Name both sides and choose who mediates. The dispute can't have begun after today.",
        400
    );

    public static readonly Refusal SideOnly = new(
        "mediation.side-only",
        "这一步只能由当事人自己来做。",
        "Only a side can take this step.",
        403
    );

    public static readonly Refusal Names = new(
        "mediation.names",
        "用人单位会看到这段话，而劳动者还没有同意告知姓名。请去掉姓名。",
        "The employer would read this, and the worker hasn't agreed to be named. Leave the name out.",
        400
    );

    public static readonly Refusal Invite = new(
        "mediation.invite",
        "请从名单里选一位，或改用查询码。已用账号参加的一方不能更换。",
        "Choose somebody from the list, or give a code. A side that takes part by account can't be replaced.",
        400
    );

    public static readonly Refusal Visit = new(
        "mediation.visit",
        "请写明走访了谁、日期（不晚于今天）和情况。最多记 100 次。",
        "Say who was visited, on which day up to today, and what came of it. A case can have 100 visits.",
        400
    );

    public static readonly Refusal Dates = new(
        "mediation.dates",
        "最多 12 个日期，都在今天起五年内；每个写明要做的事。",
        "Give up to 12 dates within five years from today, each with what is due.",
        400
    );
}
