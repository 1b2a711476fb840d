namespace Platform.Organisation;

public static class OfficeRefusals
{
    public static readonly Refusal Term = new(
        "office.term",
        "任期为 1 到 5 年，一般为 3 年，村和社区为 5 年。",
        "A term lasts 1 to 5 years: 3 as a rule, 5 in villages and communities.",
        400
    );

    public static readonly Refusal Self = new("office.self", "不能任命自己。", "You can't appoint yourself.", 403);

    public static readonly Refusal Confirmed = new(
        "office.confirmed",
        "此人的组织关系不在册，须由上级组织任命。",
        "This person is not registered here, so only the organisation above can appoint them.",
        403
    );

    public static readonly Refusal Place = new(
        "office.place",
        "任职的人须在本组织或下级组织的名册上。",
        "The person must be on the roster of this organisation or one below it."
    );

    public static readonly Refusal Held = new(
        "office.held",
        "这个人已经担任该职务。",
        "This person already holds the post."
    );

    public static readonly Refusal Secretary = new(
        "office.secretary",
        "本组织已有书记，请先免去现任书记。",
        "This organisation already has a secretary. Please end that person's term first."
    );

    public static readonly Refusal Role = new(
        "office.role",
        "这类组织不设该职务。",
        "This kind of organisation has no such post.",
        400
    );

    public static readonly Refusal Reason = new(
        "office.reason",
        "请填写免职理由。",
        "Ending a post needs a reason.",
        400
    );

    public static readonly Refusal Elected = new(
        "office.elected",
        "这个职务应由选举产生。直接任命须写明理由。",
        "This post is normally elected. A direct appointment needs a reason.",
        400
    );

    public static readonly Refusal Finance = new(
        "office.finance",
        "财务须由党员担任。",
        "The finance officer must be a Party member.",
        403
    );

    public static readonly Refusal Ended = new(
        "office.ended",
        "没有正在担任的该职务。",
        "Nobody holds this post at the moment."
    );

    public static readonly Refusal VotePolicyReason = new(
        "vote-policy.reason",
        "请填写理由。",
        "A reason is needed.",
        400
    );

    public static readonly Refusal VotePolicyTime = new(
        "vote-policy.time",
        "请填写起止时间：止于将来，最长一年。",
        "Please enter a start and an end: it must end in the future and last at most one year.",
        400
    );

    public static readonly Refusal VotePolicyVersion = new(
        "vote-policy.version",
        "该政策已有变化，请刷新后再试。",
        "The policy has changed; please reload."
    );

    public static readonly Refusal Replaced = new(
        "office.replaced",
        "要接替的人已经不是本组织的书记，请刷新后再试。",
        "The person to be replaced is not this organisation's secretary any more. Please reload."
    );

    public static readonly Refusal StartAhead = new(
        "office.start-ahead",
        "任期开始的日期不能晚于今天。",
        "A term can't be entered with a start after today.",
        400
    );

    public static readonly Refusal StartOver = new(
        "office.start-over",
        "按这个日期和年限，任期已经届满。请核对日期；连任的请填本届开始的日期。",
        "With this start and length the term is already over. Please check the date; after a re-election, give the start of the current term.",
        400
    );

    public static readonly Refusal TermElected = new(
        "office.term-elected",
        "这个任期是在这里选举产生的，以选举结果为准，不能修改。",
        "This term comes from an election held here, so its dates can't be changed."
    );

    public static readonly Refusal Successor = new(
        "office.successor",
        "新书记还没有登录并设置密码，或账号是下级发的、还没有确认，交接后就没有人能给这位同志发登录码了。请先由你邀请本人登录，或在待办里确认账号，再更换书记。",
        "Your successor has not signed in and set a password, or has an unconfirmed account from a lower officer. Afterwards nobody could give them a code. Invite them yourself, or confirm the account from your inbox, and then hand over."
    );
}
