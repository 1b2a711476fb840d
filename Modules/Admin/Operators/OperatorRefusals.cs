namespace Modules.Admin;

public static class OperatorRefusals
{
    public static readonly Refusal SignedOut = new(
        "operator.signed-out",
        "请用运维账号登录。30 分钟不操作会自动退出。",
        "Please sign in as an operator. Sessions end after 30 idle minutes.",
        401
    );

    public static readonly Refusal Wrong = new(
        "operator.wrong",
        "账号、密码或动态码不正确。",
        "The name, the password or the authenticator code is wrong.",
        401
    );

    public static readonly Refusal FirstCode = new(
        "operator.first-code",
        "账号或登录码不正确，或者登录码已经用过、过期。",
        "The name or the code is wrong, or the code is used or has expired.",
        401
    );

    public static readonly Refusal CodeUsed = new(
        "operator.code-used",
        "这个动态码已经用过，请等下一个。",
        "This authenticator code has been used. Please wait for the next one.",
        401
    );

    public static readonly Refusal Duty = new(
        "operator.duty",
        "这不在你的职责范围内。",
        "This is not one of your duties.",
        403
    );

    public static readonly Refusal Name = new(
        "operator.name",
        "账号用 2 到 40 个字母、汉字或数字，中间可以有 . _ @ -。",
        "A name has 2 to 40 letters or digits, with . _ @ - allowed after the first.",
        400
    );

    public static readonly Refusal Taken = new(
        "operator.taken",
        "已有同名的运维账号。",
        "There is already an operator with this name."
    );

    public static readonly Refusal Unknown = new(
        "operator.unknown",
        "没有这个运维账号。",
        "There is no operator with this name.",
        404
    );

    public static readonly Refusal Three = new(
        "operator.three",
        "三员分立要求系统、安全、审计由不同的人担任，每人只任一项。",
        "三员分立 needs different people for system, security and audit, with one duty each."
    );
}
