namespace Modules.Elections;

internal static class EvaluationRefusals
{
    public static readonly Refusal Year = new(
        "evaluation.year",
        "民主评议每年一次，只能评议今年或去年。",
        "There is one evaluation a year, for this year or the last."
    );

    public static readonly Refusal Mobile = new(
        "evaluation.mobile",
        "只有流动党员可以在别处参加评议。",
        "Only mobile members can be evaluated elsewhere.",
        400
    );

    public static readonly Refusal Nobody = new(
        "evaluation.nobody",
        "没有需要评定等次的党员。",
        "There is nobody to grade."
    );

    public static readonly Refusal Present = new(
        "evaluation.present",
        "手机测评须在组织生活会上发起，且至少 5 名党员在场；也可以改用纸质测评表。",
        "Forms on phones need a life meeting in session with at least 5 Party members present. You can use paper instead."
    );

    public static readonly Refusal OnPaper = new(
        "evaluation.on-paper",
        "这次评议使用纸质测评表。",
        "This evaluation uses paper forms."
    );

    public static readonly Refusal Form = new(
        "evaluation.form",
        "请给表上的每位同志选一个等次，不评自己。",
        "Choose one grade for each person on the form. You don't rate yourself.",
        400
    );

    public static readonly Refusal Forms = new(
        "evaluation.forms",
        "收回份数须是整数，不能为负，也不能多于参加评议的人数。",
        "Forms returned must be a whole number from 0 to the number of participants.",
        400
    );

    public static readonly Refusal Counts = new(
        "evaluation.counts",
        "各等次票数不能为负；每人合计不能多于收回份数，本人不评自己。",
        "Counts can't be negative, and a person's counts can't add up to more than the forms returned by others.",
        400
    );

    public static readonly Refusal Grade = new(
        "evaluation.grade",
        "请选择等次并填写理由。",
        "Choose a grade and give a reason.",
        400
    );

    public static readonly Refusal Excellent = new(
        "evaluation.excellent",
        "优秀不能超过评定人数的三分之一。",
        "At most a third of the graded members can be excellent."
    );

    public static readonly Refusal Own = new(
        "evaluation.own",
        "不能给自己定等次，请另一位委员或上级组织填写。",
        "You can't set your own grade. Ask another committee member or the level above.",
        403
    );

    public static readonly Refusal Ungraded = new(
        "evaluation.ungraded",
        "还有同志没有评定等次。",
        "Some members have no grade yet."
    );

    public static readonly Refusal Dispute = new(
        "evaluation.dispute",
        "收到等次后 5 个工作日内可以提出一次异议。",
        "You can dispute your grade once, within 5 working days of receiving it."
    );

    public static readonly Refusal NotOnPaper = new(
        "evaluation.not-on-paper",
        "在线测评的结果由系统计出，不能修改。",
        "Forms that were filled in online are counted by Hub, and that count can't be changed."
    );

    public static readonly Refusal Annulled = new(
        "evaluation.annulled",
        "这个等次已经申诉撤销，不能再评定。",
        "This grade was annulled on appeal and can't be set again."
    );

    public static readonly Refusal HeldOn = new(
        "evaluation.held-on",
        "评议日期不能早于所评议的年度，也不能晚于今天；只有纸质测评才填日期。",
        "The day can't be before the year that is evaluated, or after today. Only an evaluation on paper takes one.",
        400
    );

    public static readonly Refusal Uncounted = new(
        "evaluation.uncounted",
        "只有纸质测评可以不录票数，这时请不要填份数和票数。",
        "Only paper forms can be closed without a count, and then no figures are sent.",
        400
    );

    public static readonly Refusal NotListed = new(
        "evaluation.not-listed",
        "表上有人不在这次评定的名单里。预备党员不评定等次。",
        "Somebody on the sheet is not graded in this evaluation. Probationary members get no grade.",
        400
    );

    public static readonly Refusal EmptySheet = new(
        "evaluation.empty-sheet",
        "没有要保存的改动。请先选择等次，或选“其余合格”。",
        "There is nothing to save. Choose a grade, or mark the rest as qualified.",
        400
    );
}
