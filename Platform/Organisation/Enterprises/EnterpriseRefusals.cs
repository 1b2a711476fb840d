namespace Platform.Organisation;

public static class EnterpriseRefusals
{
    public static readonly Refusal Id = new(
        "enterprise.id",
        "企业编号格式有误。",
        "The enterprise's id is malformed.",
        400
    );

    public static readonly Refusal Name = new(
        "enterprise.name",
        "请填写企业名称。",
        "An enterprise needs a name.",
        400
    );

    public static readonly Refusal Fields = new(
        "enterprise.fields",
        "请简要填写地区和行业，职工人数为 0 到 1000 万。",
        "Keep region and industry short. Staff is 0 to 10 million.",
        400
    );

    public static readonly Refusal Ended = new(
        "enterprise.ended",
        "该企业已经合并或注销。",
        "The enterprise was merged or closed."
    );

    public static readonly Refusal HasBranch = new(
        "enterprise.has-branch",
        "该企业已有自己的党组织。",
        "The enterprise has an organisation of its own."
    );

    public static readonly Refusal Cover = new(
        "enterprise.cover",
        "请选择党委、党总支、党支部、联合党支部、集群或网格来覆盖该企业。",
        "Choose a committee, general branch, branch, joint branch, cluster or grid to cover the enterprise.",
        400
    );

    public static readonly Refusal CoverKind = new(
        "enterprise.cover-kind",
        "覆盖方式与组织类别不符：单独组建的是党支部、党总支或党委，联合组建的是联合党支部。",
        "The kind of cover does not fit: an own organisation is a branch, general branch or committee, and a joint one is a joint branch.",
        400
    );

    public static readonly Refusal CoverTaken = new(
        "enterprise.cover-taken",
        "这个组织已是另一家企业单独组建的。请改选区域兜底，或先更改那家企业的覆盖方式。",
        "This organisation is another enterprise's own. Choose regional cover, or change that enterprise's cover first."
    );

    public static readonly Refusal Known = new(
        "enterprise.known",
        "已经登记了同名企业。如果是另一家，请在名称或所在地区里写明区别。",
        "An enterprise of this name is registered already. If this is another one, tell them apart by name or region."
    );

    public static readonly Refusal Member = new(
        "enterprise.member",
        "登记号码与姓名不符，或者没有此人。",
        "The number and the name do not match, or there is no such person.",
        400
    );

    public static readonly Refusal Declared = new(
        "enterprise.declared",
        "此人已在申报名单中。",
        "This person has already been declared."
    );

    public static readonly Refusal MaxDeclared = new(
        "enterprise.declared-most",
        "申报名单最多 500 人。",
        "At most 500 people can be declared."
    );

    public static readonly Refusal Full = new(
        "enterprise.full-members",
        "正式党员不足 3 人，不能单独成立党支部，可加入联合党支部。",
        "An enterprise needs three full members for a branch of its own. Until then they can join a joint branch."
    );

    public static readonly Refusal SeatTaken = new(
        "seat.taken",
        "该企业已有席位代表，请先撤销。",
        "The enterprise already has a seat holder. Please end that seat first."
    );

    public static readonly Refusal SeatMember = new(
        "seat.member",
        "此人是该组织的党员，不需要席位。",
        "This person is a member there and needs no seat."
    );

    public static readonly Refusal SeatNone = new("seat.none", "该企业没有席位。", "The enterprise has no seat.");

    public static readonly Refusal MassFounded = new(
        "mass.founded",
        "请选择工会、共青团或妇联，成立日期不能晚于今天。",
        "Choose a union, youth league or women’s federation, founded no later than today.",
        400
    );

    public static readonly Refusal MassEntered = new(
        "mass.entered",
        "这家企业已经登记了这类组织。日期有误的，请先撤回再登记。",
        "The enterprise has one of this kind already. If its date is wrong, withdraw it first."
    );

    public static readonly Refusal Running = new(
        "enterprise.running",
        "这家企业没有注销或合并。",
        "This enterprise has not been closed or merged."
    );

    public static readonly Refusal CoverEnded = new(
        "enterprise.cover-ended",
        "覆盖它的组织此后已撤销建制。请先恢复那个组织，或重新登记这家企业。",
        "The organisation that covered it has been dissolved since. Please restore that first, or register the enterprise anew."
    );
}
