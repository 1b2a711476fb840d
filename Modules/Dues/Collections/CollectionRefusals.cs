namespace Modules.Dues;

internal static class CollectionRefusals
{
    public static readonly Refusal People = new(
        "dues.people",
        "请选择 1 到 1000 人，每人只选一次。",
        "Please choose between 1 and 1,000 people, each of them once.",
        400
    );

    public static readonly Refusal TooMany = new(
        "dues.too-many",
        "这里超过 1000 人，请先选一个下级组织。",
        "There are over 1,000 people here. Please choose an organisation below."
    );

    public static readonly Refusal Way = new("dues.way", "请选择现金或转账。", "Please choose cash or transfer.", 400);

    public static readonly Refusal Day = new(
        "dues.day",
        "收款日期不能晚于今天，也不能早于一年前。",
        "The money can't have been received after today, or over a year ago.",
        400
    );

    public static readonly Refusal MaybeBooked = new(
        "dues.maybe-booked",
        "账单里已经登记过同一天、同样金额的一笔。如果这是另一笔，请注明后再确认。",
        "A statement has booked a payment of that day and amount. If this is another one, say so and confirm again."
    );
    public static readonly Refusal LineChanged = new(
        "dues.line-changed",
        "应交金额刚刚有变化，这一批都没有登记。请核对后再确认。",
        "What is owed has just changed, so nothing was entered. Please check it and confirm again."
    );

    public static readonly Refusal NoMatches = new(
        "dues.no-matches",
        "这份明细里没有可以登记的收款。",
        "This statement has no payment that can be entered."
    );

    public static readonly Refusal UntilMonth = new(
        "dues.until-month",
        "“已交至”的月份有误：最晚是开始在这里交党费之后的一年。",
        "“Paid until” can be at most a year after dues began here.",
        400
    );

    public static readonly Refusal UntilReceipt = new(
        "dues.until-receipt",
        "更早的月份已在这里开过收据，之后的月份请按现金或转账登记。",
        "An earlier month has a receipt from here. Please enter later months as cash or transfer."
    );

    public static readonly Refusal UntilFirst = new(
        "dues.until-first",
        "请先处理这位财务“此前已交”的申请。",
        "Please decide first on the months that this finance officer entered as paid earlier."
    );

    public static readonly Refusal UntilNone = new(
        "dues.until-none",
        "你没有登记为“此前已交”的月份。",
        "None of your months is entered as paid earlier."
    );

    /// <summary>Says whose line of many it is about.</summary>
    internal static Refusal About(this Refusal refusal, string name) =>
        refusal with
        {
            Zh = $"{name}：{refusal.Zh}",
            En = $"{name}: {refusal.En}",
        };
}
