namespace Modules.Supervision;

internal static class InstructorRefusals
{
    public static readonly Refusal TiePost = new(
        "tie.post",
        "请选择你所管组织里在任的指导员或委员。",
        "Choose a serving instructor or committee member of an organisation whose files you keep.",
        400
    );

    public static readonly Refusal TieHeld = new(
        "tie.held",
        "这位同志已经在联系这家企业。",
        "This person looks after the enterprise already."
    );

    public static readonly Refusal TieOffer = new(
        "tie.offer",
        "这家企业现在不需要你接手：已有人接手，或附近有人联系得更少。",
        "This enterprise is not offered to you now: somebody has taken it over, or has fewer than you."
    );

    public static readonly Refusal VisitOver = new(
        "visit.over",
        "只能撤回本期的走访。",
        "Only a visit of the running period can be withdrawn."
    );

    public static readonly Refusal WorkerMember = new(
        "worker.member",
        "请选择你所管组织里的党员。",
        "Choose a Party member of an organisation whose files you keep.",
        400
    );

    public static readonly Refusal WorkerPlaced = new(
        "worker.placed",
        "这位同志已在一处任专职，请先在那里结束。",
        "This person works full time in one place already. End that first."
    );
}
