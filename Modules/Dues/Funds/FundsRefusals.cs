namespace Modules.Dues;

internal static class FundsRefusals
{
    public static readonly Refusal AccountClosed = new(
        "funds.account-closed",
        "这个科目已经停用，请另选一个。",
        "This account is no longer in use. Please choose another.",
        400
    );

    public static readonly Refusal Accounts = new(
        "funds.accounts",
        "每个科目只能列一次；只有手工记账的收支科目可以停用；增设的科目须保留名称。",
        "List each account once. Only income and spending accounts that officers choose can be closed. An added account has to keep a name.",
        400
    );

    public static readonly Refusal Cash = new(
        "funds.cash",
        "盘点的现金与账面不符，请核对后再结账。",
        "The cash you counted differs from the books. Please check before closing."
    );

    public static readonly Refusal Decision = new(
        "funds.decision",
        "支出须有集体决定（已签字的会议记录或决定日期），并上传票据。",
        "Spending needs a collective decision (signed minutes or its date) and an uploaded document.",
        400
    );

    public static readonly Refusal Document = new(
        "funds.document",
        "票据须是图片或 PDF，不超过 10 MB。图片不能超过 5000 万像素：请关闭相机的高像素模式，或传它的截图。",
        "The document must be a picture or a PDF of at most 10 MB. A picture can have up to 50 megapixels: turn off the camera's high resolution, or upload a screenshot.",
        400
    );

    public static readonly Refusal Earmarked = new(
        "funds.earmarked",
        "专款只能用于指定用途，请选择对应的专款和用途。",
        "Allocated money pays only for its purpose. Please choose the matching allocation and purpose."
    );

    public static readonly Refusal Few = new(
        "funds.few",
        "这个支部交党费的不足 5 人，返还金额会泄露个人收入，请改用下拨专款。",
        "Fewer than five people paid in this branch, so a return would disclose their income. Please allocate an amount instead."
    );

    public static readonly Refusal FirstMonth = new(
        "funds.first-month",
        "起始月份须在过去两年到今后一年之间。",
        "The first month must be between two years ago and a year from now.",
        400
    );

    public static readonly Refusal Level = new(
        "funds.level",
        "账设在党委，经费只在相邻两级之间往来，双方都须已建账。",
        "Committees keep the books, and money moves only one level up or down, between open books."
    );

    public static readonly Refusal Month = new(
        "funds.month",
        "月份结束后才能结账，并且须按顺序。",
        "Months are closed in order, after they have ended."
    );

    public static readonly Refusal NoBooks = new(
        "funds.no-books",
        "所属党委还没有建账。",
        "The committee hasn't opened its books yet."
    );

    public static readonly Refusal Nothing = new("funds.nothing", "没有需要办理的款项。", "There is no money to move.");

    public static readonly Refusal Purpose = new(
        "funds.purpose",
        "组织活动、扶持奖励和增设的科目不能用党费支付。",
        "Activities, incentives and added accounts can't be paid from dues.",
        400
    );

    public static readonly Refusal Short = new(
        "funds.short",
        "这项来源或专款的余额不足。",
        "There isn't enough left in this source or allocation."
    );

    public static readonly Refusal Signer = new(
        "funds.signer",
        "这一步须由另一位负责人办理。",
        "Another officer has to take this step.",
        403
    );

    public static readonly Refusal State = new(
        "funds.state",
        "这件事刚刚已有变化，请刷新后再看。",
        "This has changed in the meantime. Please reload."
    );

    public static readonly Refusal Statements = new(
        "funds.statements",
        "这个月的对账单还没有全部核对完。",
        "This month's statements aren't all matched yet."
    );

    public static readonly Refusal Twice = new(
        "funds.twice",
        "这件事已经办过，或正在等签字。",
        "This has been done already, or is waiting for a signature."
    );

    public static readonly Refusal Unclear = new(
        "funds.unclear",
        "这个月还有没查清的支付。",
        "This month still has payments that are unclear."
    );

    public static readonly Refusal Unsettled = new(
        "funds.unsettled",
        "请先结清替其他党委代收的款项，再结账。",
        "Please settle the money you hold for other committees before closing."
    );

    public static readonly Refusal Year = new(
        "funds.year",
        "请选择已经结束的年度；返还比例为 1% 到 100%。",
        "Please choose a year that has ended. A return is between 1% and 100%.",
        400
    );

    public static readonly Refusal YearOpen = new(
        "funds.year-open",
        "这一年还没有结账。",
        "This year isn't closed yet."
    );

    public static readonly Refusal Arrived = new(
        "funds.arrived",
        "这笔款项对方已确认到账，只能由收款方冲销退回。",
        "The other side has confirmed this money, so only they can reverse the entry."
    );

    public static readonly Refusal Final = new(
        "funds.final",
        "作废、退款、交接和冲销本身不能再冲销。请重新登记正确的一笔。",
        "Voids, refunds, handovers and reversals can't be reversed. Please make a new, correct entry."
    );

    public static readonly Refusal PassedOn = new(
        "funds.passed-on",
        "组织合并或调整后，相关经费已经凭证划转，不能再退回原状。",
        "The funds have been passed on by voucher after a merge or move, so this can't be taken back."
    );

    public static readonly Refusal Spent = new(
        "funds.spent",
        "这笔专款已有支出，请先冲销那些支出。",
        "Some of this allocation has been spent. Please reverse that spending first."
    );

    public static readonly Refusal VoidedSince = new(
        "funds.voided-since",
        "这次存入的收据中有的此后已作废，不能再冲销。",
        "A receipt of this deposit has been voided since, so the deposit can't be reversed."
    );

    public static readonly Refusal SameOpening = new(
        "funds.same-opening",
        "期初余额已经是这个数。",
        "That is the opening balance already."
    );
}
