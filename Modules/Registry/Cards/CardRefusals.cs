namespace Modules.Registry;

public static class CardRefusals
{
    public static readonly Refusal Host = new(
        "card.host",
        "请选择活动所在的党支部，不能是正式组织关系所在的支部。",
        "Please choose the branch you want to visit; it can't be your own.",
        400
    );

    public static readonly Refusal Until = new(
        "card.until",
        "活动证有效期不超过 6 个月；连续超过 6 个月请转接组织关系。",
        "A card is valid for at most 6 months; for a longer stay please transfer your membership.",
        400
    );

    public static readonly Refusal Running = new(
        "card.running",
        "在这个支部已有活动证或申请。",
        "There is a card or a request for this branch already."
    );

    public static readonly Refusal State = new(
        "card.state",
        "活动证的状态已有变化，请刷新后再看。",
        "The card has changed in the meantime. Please reload."
    );

    public static readonly Refusal Dues = new(
        "card.dues",
        "请填写月份和金额（1 分到 10 万元），每月登记一次。",
        "Please give the month and an amount up to 100,000 yuan; a month is entered once.",
        400
    );

    public static readonly Refusal Registered = new(
        "card.registered",
        "活动证由正式组织关系所在的支部发给；请先转入组织关系。",
        "A card is given by the branch that holds your formal membership; please transfer it first.",
        403
    );

    public static readonly Refusal DuesOwnCash = new(
        "dues.own-cash",
        "不能自己收本人的现金，须由另一位负责人收取或确认。",
        "You can't take your own cash. Another officer has to take it or confirm it.",
        403
    );

    public static readonly Refusal NoNote = new(
        "card.no-note",
        "这个月没有手工登记的党费。",
        "No dues were noted by hand for this month."
    );
}
