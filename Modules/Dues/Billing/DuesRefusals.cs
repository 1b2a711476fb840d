namespace Modules.Dues;

internal static class DuesRefusals
{
    public static readonly Refusal MergePaidTwice = new(
        "dues.merge-paid-twice",
        "两条记录在不同的支部交了同一个月的党费。请先作废其中一张收据。",
        "The two records have paid the same month in different branches. Void one of the receipts first."
    );

    public static readonly Refusal MergeBooked = new(
        "dues.merge-booked",
        "合并带过来的党费已被抵扣或作废，这次合并不能撤回。",
        "Dues that the merge carried over have been used as credit or voided, so it cannot be undone."
    );

    public static readonly Refusal Abroad = new(
        "dues.abroad",
        "按现行规定，出国期间照常交纳党费。",
        "Under the current policy, dues are paid as usual while abroad."
    );

    public static readonly Refusal Amount = new(
        "dues.amount",
        "金额有误，请填写一个正数，最多两位小数。",
        "Please enter a positive amount with at most two decimals.",
        400
    );

    public static readonly Refusal Asked = new("dues.asked", "你已经申请过了。", "You have already asked for this.");

    public static readonly Refusal Base = new(
        "dues.base",
        "请检查类别、基数、币种和起始月份：基数不能为负，月份不能太早，最多提前一年。",
        "Please check the kind, base, currency and first month. The base can't be negative, and the month can't be too long ago or over a year ahead.",
        400
    );

    public static readonly Refusal Callback = new(
        "dues.callback",
        "无法验证这条支付通知。",
        "This payment notice could not be verified.",
        400
    );

    public static readonly Refusal Changed = new(
        "dues.changed",
        "应缴金额或订单刚刚有变化，请刷新后再交。",
        "The amount or the order has just changed. Please reload before you pay."
    );

    public static readonly Refusal Channel = new(
        "dues.channel",
        "这里不能用这种方式支付，请换一种，或交给财务。",
        "You can't pay this way here. Choose another way, or pay the finance officer.",
        400
    );

    public static readonly Refusal Consent = new(
        "dues.consent",
        "逾期超过六个月的党费，要先经书记同意才能补交。",
        "Months that are over six months late need the secretary's consent first."
    );

    public static readonly Refusal Device = new(
        "dues.device",
        "在这里不能用这种方式支付。",
        "This way of paying doesn't work here."
    );

    public static readonly Refusal Dispute = new(
        "dues.dispute",
        "只有 30 天内由财务登记的收据可以提出异议，其他情况请找财务。",
        "You can object for 30 days to a receipt that a finance officer entered. For anything else, ask the finance officer."
    );

    public static readonly Refusal File = new("dues.file", "无法读取这个文件。", "This file can't be read.", 400);

    public static readonly Refusal Link = new(
        "dues.link",
        "这个代交链接已经用过或已过期。",
        "This payment link has been used or has expired.",
        404
    );

    public static readonly Refusal Locked = new(
        "dues.locked",
        "你的登录码经过别人的手。请先找另一位负责人（财务、书记或副书记）确认是你本人，再办理党费和经费。",
        "An officer has seen your sign-in code. Before you deal with dues or funds, please ask another one (a finance officer, secretary or deputy) to confirm that it's you.",
        403
    );

    public static readonly Refusal Merchant = new(
        "dues.merchant",
        "单位的收款设置有问题，这种方式现在付不了，已提醒管理员。请换一种方式，或交给财务。",
        "Your organisation's account with this payment service needs fixing, and the operators have been told. Choose another way, or pay the finance officer."
    );

    public static readonly Refusal Note = new("dues.note", "请简要写明情况。", "Please add a short note.", 400);

    public static readonly Refusal Nothing = new(
        "dues.nothing",
        "现在没有需要在这里办理的党费。",
        "There are no dues to deal with here right now."
    );

    public static readonly Refusal OwnBase = new(
        "dues.own-base",
        "不能自己录入本人的基数。请在“我的党费”里申报，由另一位负责人确认。",
        "You can't enter your own base. Please submit it under My dues for another officer to confirm.",
        403
    );

    public static readonly Refusal PayAgain = new(
        "dues.pay-again",
        "这次支付没能发起，请再试一次。",
        "This payment could not be started. Please try once more."
    );

    public static readonly Refusal Period = new(
        "dues.period",
        "减免最长 12 个月，可以免交或按 ¼、½、¾ 交；出国最长 60 个月。起始月份须在前后一年内。",
        "Relief lasts up to 12 months and waives dues or sets them to ¼, ½ or ¾. A stay abroad lasts up to 60. Both start within a year of now.",
        400
    );

    public static readonly Refusal Policy = new(
        "dues.policy",
        "新规定须写明依据，最早从下个月起生效，各项数值须在允许范围内。",
        "A policy needs a source, starts next month at the earliest, and keeps each value within its limits.",
        400
    );

    public static readonly Refusal Provider = new(
        "dues.provider",
        "支付服务暂时没有响应。稍后再试，或交给财务。",
        "The payment service isn't answering. Try again later, or pay the finance officer.",
        503
    );

    public static readonly Refusal Rate = new(
        "dues.rate",
        "请填写三位字母的外币代码、月份（最晚下个月）和汇率。",
        "Please give a three-letter foreign currency code, a month (next month at the latest) and the rate.",
        400
    );

    public static readonly Refusal StatementLate = new(
        "dues.statement-late",
        "支付机构还没有给出全部对账单，系统会继续获取。",
        "The provider hasn't delivered every statement yet. Hub will keep trying."
    );

    public static readonly Refusal VoidOrder = new(
        "dues.void-order",
        "后来的收据补退过这几个月的差额，请先作废那一张。",
        "A later receipt adjusted these months. Please void that one first."
    );

    public static readonly Refusal UnderWay = new(
        "dues.under-way",
        "还有支付或退款没有办完，办完后才能关闭党费。请财务在“党费”里查看。",
        "A payment or refund is still open, so dues cannot be switched off yet. The finance officer sees it under Dues."
    );

    public static readonly Refusal GrantOver = new(
        "dues.grant-over",
        "这项申请没有获准、已经撤回，或在所选月份之前就已到期。",
        "This was not granted, has been taken back, or ends before that month anyway."
    );
}
