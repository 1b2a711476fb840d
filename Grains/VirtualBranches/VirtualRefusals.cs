namespace Grains.VirtualBranches;

/// <summary>
/// The errors with which commands on virtual branches and life groups are refused. Each has a stable code, a Chinese
/// and an English message, and optionally an HTTP status.
/// </summary>
public static class VirtualRefusals
{
    public static readonly Refusal Id = new("virtual.id", "编号格式有误。", "The id is malformed.", 400);

    public static readonly Refusal Name = new("virtual.name", "请填写名称。", "A name is needed.", 400);

    public static readonly Refusal Topic = new("virtual.topic", "请填写主题。", "A topic is needed.", 400);

    public static readonly Refusal About = new("virtual.about", "介绍太长。", "The description is too long.", 400);

    public static readonly Refusal Reason = new("virtual.reason", "请写明理由。", "A reason is needed.", 400);

    public static readonly Refusal Leader = new(
        "virtual.leader",
        "虚拟党支部由正式党员创办和主持。",
        "A virtual branch is founded and led by a full member.",
        403
    );

    public static readonly Refusal Mobile = new(
        "virtual.mobile",
        "按现行规定，虚拟党支部面向流动党员。",
        "As the policy stands, virtual branches are for mobile members.",
        403
    );

    public static readonly Refusal Texts = new(
        "virtual.texts",
        "请阅读并签署现行版本的规则和公约。",
        "Please read and sign the rules and the pledge as they stand now.",
        400
    );

    public static readonly Refusal TooMany = new(
        "virtual.too-many",
        "同时加入的数量已达上限，请先退出一个。",
        "You have reached the limit. Please leave one first."
    );

    public static readonly Refusal NotMember = new(
        "virtual.not-member",
        "你不是这里的成员。",
        "You are not a member here.",
        403
    );

    public static readonly Refusal Request = new(
        "virtual.request",
        "没有这份申请，或者已经处理。",
        "This request doesn't exist or has already been answered."
    );

    public static readonly Refusal LeaderOnly = new(
        "virtual.leader-only",
        "只有书记（组长）可以这样做。",
        "Only the secretary or leader may do this.",
        403
    );

    public static readonly Refusal Heir = new(
        "virtual.heir",
        "只能移交给这里的其他成员。",
        "It can be handed over only to another member here.",
        400
    );

    public static readonly Refusal Offer = new(
        "virtual.offer",
        "没有移交给你，或者移交已经撤回。",
        "It was not offered to you, or the offer was taken back."
    );

    public static readonly Refusal Election = new(
        "virtual.election",
        "现在没有进行中的选举。",
        "No election is running."
    );

    public static readonly Refusal Electing = new(
        "virtual.electing",
        "选举正在进行，由成员选出书记。",
        "An election is running: the members decide who leads."
    );

    public static readonly Refusal Candidate = new(
        "virtual.candidate",
        "请选择一位候选人。",
        "Please choose one of the candidates.",
        400
    );

    public static readonly Refusal Candidates = new(
        "virtual.candidates",
        "候选人已满 50 人。",
        "There are 50 candidates already."
    );

    public static readonly Refusal Elector = new(
        "virtual.elector",
        "你在选举开始以后才加入，不参加这次选举。",
        "You joined after this election began, so you have no part in it.",
        403
    );

    public static readonly Refusal Voted = new("virtual.voted", "你已经投过票。", "You have already voted.");

    public static readonly Refusal County = new(
        "virtual.county",
        "没有这个县（市、区）党委。",
        "There is no such county committee.",
        400
    );

    public static readonly Refusal Text = new(
        "virtual.text",
        "文本和标题须有中英文，版本号须接着现行版本。",
        "A text needs a title and wording in both languages, and the next version number.",
        400
    );
}
