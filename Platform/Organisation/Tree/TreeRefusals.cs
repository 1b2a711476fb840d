namespace Platform.Organisation;

public static class TreeRefusals
{
    public static readonly Refusal Officer = new(
        "tree.officer",
        "只有上级组织的书记、副书记或组织委员可以这样做。",
        "Only the secretary, deputy or organisation officer of the organisation above may do this.",
        403
    );

    public static readonly Refusal Name = new(
        "tree.name",
        "请填写组织名称，不含 / 和 >。",
        "A name is needed, without / and >.",
        400
    );

    public static readonly Refusal NameTaken = new(
        "tree.name-taken",
        "同一上级下已有同名组织，请先改名。",
        "There is already an organisation with this name here. Please rename one of them first."
    );

    public static readonly Refusal Kind = new(
        "tree.kind",
        "这类组织不能设在该上级之下。",
        "An organisation of this kind can't be placed there."
    );

    public static readonly Refusal Depth = new("tree.depth", "组织层级最多 12 级。", "The tree has at most 12 levels.");

    public static readonly Refusal Cycle = new(
        "tree.cycle",
        "不能移到自己或自己的下级之下。",
        "An organisation can't be moved below itself."
    );

    public static readonly Refusal Same = new(
        "tree.same",
        "没有变化：已经是这样了。",
        "Nothing to change: it is already like this."
    );

    public static readonly Refusal Root = new(
        "tree.root",
        "最上级组织不能移动、合并或撤销建制。",
        "The topmost organisation cannot be moved, merged or dissolved."
    );

    public static readonly Refusal NotEmpty = new(
        "tree.not-empty",
        "组织中还有党员或下级组织，请先写明去向。",
        "It still has members or organisations below it. Please say where they should go."
    );

    public static readonly Refusal Target = new(
        "tree.target",
        "目标组织不能接收这些党员或下级组织。",
        "The target can't take these members or organisations."
    );

    public static readonly Refusal Sector = new(
        "tree.sector",
        "条线上级应为党委、联盟、集群或网格，党小组不列入条线。",
        "A sector must be led by a committee, alliance, cluster or grid; groups belong to none.",
        400
    );

    public static readonly Refusal PaperDay = new(
        "tree.paper-day",
        "批准日期不能晚于今天，也不能早于 1921 年。",
        "The date of approval can't be after today or before 1921.",
        400
    );

    public static readonly Refusal PaperNumber = new(
        "tree.paper-number",
        "文号太长。",
        "The document number is too long.",
        400
    );

    public static readonly Refusal PaperChange = new(
        "tree.paper-change",
        "只有这个组织自己的移动、合并和撤销建制才有批准日期和文号。",
        "Only a move, merge or dissolution of this organisation has a date and a document number."
    );

    public static readonly Refusal Running = new(
        "tree.running",
        "这个组织没有被合并或撤销建制。",
        "This organisation has not been merged or dissolved."
    );

    public static readonly Refusal RestoreLate = new(
        "tree.restore-late",
        "合并或撤销建制已超过 30 天，不能再恢复。请重新成立，再把党员转入。",
        "It ended more than 30 days ago. Please found it anew and transfer its members."
    );

    public static readonly Refusal RestoreOrder = new(
        "tree.restore-order",
        "它的上级或接收它的组织此后也被合并或撤销建制了，请先恢复那个组织。",
        "The organisation above it, or its successor, has ended since. Please restore that one first."
    );

    public static readonly Refusal KindUnfit = new(
        "tree.kind-unfit",
        "它现有的党员、下级、职务或覆盖的企业不适合这种类型，请先调整。党小组不能改为其他类型，其他类型也不能改为党小组。",
        "Its members, nodes, posts or enterprises don't fit that kind. Please change those first. Nothing becomes a group, and a group becomes nothing else."
    );

    public static readonly Refusal KindInUse = new(
        "tree.kind-in-use",
        "账设在党委。这个组织已有账目、未交的党费或覆盖的企业，不能改为党委，也不能由党委改为其他类型。",
        "Committees keep the books. With books, unpaid dues or enterprises of its own, it can't become or stop being a committee."
    );

    public static readonly Refusal MeetingRuns = new(
        "tree.meeting-runs",
        "这个组织或它的党小组正在开会。请等会议结束，再合并或撤销。",
        "This organisation or one of its groups is holding a meeting. Merge or dissolve it when that has ended."
    );
}
