namespace Platform.Organisation;

public static class ClubRefusals
{
    public static readonly Refusal Branch = new(
        "club.branch",
        "生活小组只能关联到党支部、联合党支部、党总支或党委。",
        "Only a branch, joint branch, general branch or committee can adopt a life group."
    );

    public static readonly Refusal Max = new(
        "club.most",
        "一个生活小组最多关联 10 个组织。",
        "A life group can be linked to at most 10 organisations."
    );

    public static readonly Refusal Member = new(
        "club.member",
        "该生活小组中没有本组织的党员，不能关联。",
        "No member of this organisation is in the life group, so it can't be linked."
    );

    public static readonly Refusal Officer = new(
        "club.officer",
        "只有该组织的书记、副书记、组织委员或生活小组负责人可以解除关联。",
        "Only the organisation's secretary, deputy or organisation officer, or the life group's leader, can end this.",
        403
    );
}
