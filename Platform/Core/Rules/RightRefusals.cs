namespace Platform.Core;

public static class RightRefusals
{
    public static readonly Refusal NumberShape = new(
        "number.shape",
        "登记号码应为 19 位数字。",
        "A registration number has 19 digits.",
        400
    );

    public static readonly Refusal NumberCheck = new(
        "number.check-digit",
        "登记号码校验位不符，可能有数字输错或颠倒。",
        "The check digit does not match: a digit may be wrong or two may be swapped.",
        400
    );

    public static readonly Refusal ResetAccount = new(
        "account.reset",
        "这个账号用登录码重置过。请本支部另一位党员（发码的干部除外）确认是你本人，之后才能参加生活会、投票和监票。在会场里或 我 › 设置 › 登录与安全 可以请人确认。",
        "This account was reset with a sign-in code. It enters a life meeting, votes and confirms a count once another member of your branch has confirmed that it's you. Whoever gave out the code can't. Ask in the room, or under Me › Settings › Sign-in and security.",
        403
    );

    public static readonly Refusal RelationElsewhere = new(
        "right.relation-elsewhere",
        "正式组织关系不在本支部，请在正式组织关系所在支部行使该项权利。",
        "Your formal membership is elsewhere. You have this right in the branch that holds it.",
        403
    );

    public static readonly Refusal Probationary = new(
        "right.probationary",
        "预备党员没有表决权、选举权和被选举权。",
        "Probationary members can't vote, elect or stand for election.",
        403
    );

    public static readonly Refusal Disciplined = new(
        "right.disciplined",
        "留党察看期间没有表决权、选举权和被选举权。",
        "Members under disciplinary probation can't vote, elect or stand for election.",
        403
    );

    public static readonly Refusal NotMember = new(
        "right.not-member",
        "该项权利属于党员。",
        "This right belongs to Party members.",
        403
    );

    public static readonly Refusal InvitedOnly = new(
        "right.invited-only",
        "须受邀请方可参加。",
        "You can take part only if you are invited.",
        403
    );

    public static readonly Refusal OfficerOnly = new(
        "right.officer-only",
        "只有本组织或上级组织的负责人可以这样做。",
        "Only officers of this organisation or above may do this.",
        403
    );

    public static readonly Refusal OperatorOnly = new(
        "right.operator-only",
        "只有最上级组织的负责人可以查看系统运行情况。",
        "Only officers of the topmost organisation may see how the hub runs.",
        403
    );

    public static readonly Refusal Card = new(
        "right.card",
        "持活动证在这里参加活动；表决、选举和被选举在正式组织关系所在支部行使。",
        "With an activity card you can take part here. You vote, elect and stand for election in the branch that holds your formal membership.",
        403
    );

    public static readonly Refusal Informal = new(
        "right.informal",
        "这里只有非正式投票；表决、选举和被选举在正式组织关系所在支部行使。",
        "Polls here are informal. You vote, elect and stand for election in the branch that holds your formal membership.",
        403
    );

    public static readonly Refusal DuesAtHome = new(
        "right.dues-at-home",
        "党费在正式组织关系所在支部交纳。",
        "Dues are paid in the branch that holds your formal membership.",
        403
    );

    public static readonly Refusal Seat = new(
        "right.seat",
        "席位代表可以参加和提问，不计入应到，没有表决权。",
        "With a seat you can take part and ask questions, but you are not counted and have no vote.",
        403
    );

    public static readonly Refusal SuggestOnly = new(
        "right.suggest-only",
        "可以提出建议；正式提议由正式党员和预备党员提出。",
        "You can make suggestions; only full and probationary members can propose motions.",
        403
    );

    public static readonly Refusal PersonnelOnly = new(
        "right.personnel-only",
        "只有本组织或上级组织的书记、副书记、组织委员可以这样做。",
        "Only the secretary, deputy or organisation officer of this organisation or of one above may do this.",
        403
    );

    public static readonly Refusal SuperiorOnly = new(
        "right.superior-only",
        "须由上级组织的书记、副书记或组织委员决定。",
        "Only the secretary, deputy or organisation officer of an organisation above can decide this.",
        403
    );

    public static readonly Refusal PolicyOnly = new(
        "right.policy",
        "只有最上级组织的书记可以决定政策。",
        "Only the secretary of the topmost organisation sets policies.",
        403
    );

    public static readonly Refusal VirtualSign = new(
        "virtual.sign",
        "规则有了新版本，签署后才能参加下一次活动。",
        "There is a new version of the rules: sign it before the next session.",
        403
    );

    public static readonly Refusal VirtualSuspended = new(
        "virtual.suspended",
        "已被暂停，暂时不能加入和召集。",
        "It is suspended. For now, nobody can join it or call a gathering."
    );

    public static readonly Refusal VirtualSummon = new(
        "virtual.summon",
        "这里只有书记可以召集。",
        "Only the secretary can call a gathering here.",
        403
    );

    public static readonly Refusal GuestHere = new(
        "right.guest-here",
        "你在这里没有表决权，请在正式组织关系所在支部行使。",
        "You can't vote here. You vote in the branch that holds your formal membership.",
        403
    );

    public static readonly Refusal DataRolls = new(
        "data.rolls",
        "只有本组织或上级组织的书记、副书记、组织委员可以导入、导出和更正名册。",
        "Only the secretary, deputy or organisation officer of this organisation or one above it can import, export and correct its rolls.",
        403
    );

    public static readonly Refusal DataFilings = new(
        "data.filings",
        "备案由书记、副书记和组织委员查阅。你自己的数字在“每月参与”里。",
        "Only secretaries, deputies and organisation officers can read filings. Your own figures are under Me.",
        403
    );

    public static readonly Refusal DataNumbers = new(
        "data.numbers",
        "只有书记和组织委员可以导出登记号码。",
        "Only the secretary and the organisation officer can export registration numbers.",
        403
    );

    public static readonly Refusal DataAudit = new(
        "data.audit",
        "只有本组织或上级组织的书记、纪检委员可以查阅审计记录。",
        "Only the secretary or discipline officer of this organisation or one above it can read its audit.",
        403
    );

    public static readonly Refusal CorrectionOwn = new(
        "correction.own",
        "不能办理自己的更正申请，请由另一位负责人办理。",
        "You can't decide your own correction; another officer has to.",
        403
    );

    public static readonly Refusal CorrectionAbove = new(
        "correction.above",
        "这一项须由上级组织办理。",
        "An organisation above has to decide this.",
        403
    );
}
