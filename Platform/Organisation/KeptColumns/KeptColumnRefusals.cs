namespace Platform.Organisation;

public static class KeptColumnRefusals
{
    public static readonly Refusal Gone = new(
        "columns.gone",
        "没有这一项附加信息，可能已被删除或改名。",
        "There is no such column. It may have been dropped or renamed."
    );

    public static readonly Refusal Taken = new(
        "columns.taken",
        "已经有一列叫这个名字，请换一个。",
        "Another column has this heading. Please choose a different one."
    );

    public static readonly Refusal Length = new(
        "columns.length",
        "列名或内容太长。",
        "The heading or the value is too long.",
        400
    );

    public static readonly Refusal IdentityCard = new(
        "columns.identity-card",
        "系统不保存身份证号，请把它去掉。",
        "The hub never stores identity-card numbers. Please take it out.",
        400
    );
}
