namespace Grains.Gatherings;

/// <summary>
/// The errors of formal votes in meetings. Each has a stable code, a Chinese and an English message, and optionally an
/// HTTP status.
/// </summary>
public static class VoteRefusals
{
    public static readonly Refusal Grace = new(
        "vote.grace",
        "掉线后保留座位的时间须在 1 到 5 分钟之间。",
        "A seat can be kept for 1 to 5 minutes after a device drops.",
        400
    );

    public static readonly Refusal MeetingPolicy = new(
        "vote.policy",
        "记录保存 1 到 30 年，生效日期不能早于今天。",
        "Logs are kept for 1 to 30 years, and the start date can't be in the past.",
        400
    );

    public static readonly Refusal Kind = new(
        "vote.kind",
        "只有党员大会、支委会和党委会可以表决。",
        "Only members' meetings and committee meetings can vote."
    );

    public static readonly Refusal Topic = new(
        "vote.topic",
        "这类会议不能表决这个事项。",
        "This kind of meeting can't vote on this."
    );

    public static readonly Refusal Title = new(
        "vote.title",
        "请简要填写表决事项和说明。",
        "Enter the motion, and keep it and its note short.",
        400
    );

    public static readonly Refusal Running = new(
        "vote.running",
        "还有一项表决没有结束，请先结束或作废。",
        "A vote is still open. Close it or declare it void first."
    );

    public static readonly Refusal TooMany = new(
        "vote.too-many",
        "一次会议最多表决 200 项。",
        "A meeting can hold at most 200 votes."
    );

    public static readonly Refusal NoBase = new(
        "vote.no-base",
        "没有具有表决权的党员，不能表决。",
        "Nobody here has a vote, so no vote can open."
    );

    public static readonly Refusal NoQuorum = new(
        "vote.gate",
        "到会人数不足，不能表决。",
        "Too few voters are present to open the vote."
    );

    public static readonly Refusal Secret = new("vote.secret", "这个事项须无记名投票。", "This needs a secret vote.");

    public static readonly Refusal Phones = new(
        "vote.phones",
        "手机无记名投票须经上级组织同意，请改用纸质票。",
        "Secret votes on phones need permission from the level above. Use paper instead.",
        403
    );

    public static readonly Refusal FewPhones = new(
        "vote.few-phones",
        "手机无记名投票至少要有 5 名有表决权的党员到会，请改用纸质票。",
        "A secret vote on phones needs at least 5 voters present. Use paper instead."
    );

    public static readonly Refusal FewBallots = new(
        "vote.few-ballots",
        "收到的票不足 5 张，公布结果会暴露个人的选择。请继续等待，或作废后改用纸质票。",
        "With fewer than 5 ballots, a result would give people's choices away. Wait for more, or void the vote and use paper."
    );

    public static readonly Refusal Repeated = new(
        "vote.repeated",
        "这个事项已经用手机无记名表决过。再投一次，两次结果之差可能暴露个人的选择。",
        "This motion has already had a secret vote on phones. The difference between two results could reveal someone's ballot."
    );

    public static readonly Refusal OnPaper = new(
        "vote.on-paper",
        "这项表决使用纸质票，由两名监票人确认计票后结束。",
        "This vote is on paper. It closes when two scrutineers confirm the count."
    );

    public static readonly Refusal NotPaper = new(
        "vote.not-paper",
        "这项表决不使用纸质票。",
        "This vote is not on paper."
    );

    public static readonly Refusal Over = new("vote.over", "这项表决已经结束。", "This vote has ended.");

    public static readonly Refusal Cast = new(
        "vote.cast",
        "你已经投过票，以第一次为准，不能更改。",
        "You have already voted. Your first ballot counts and can't be changed."
    );

    public static readonly Refusal Marks = new(
        "vote.marks",
        "请为每一项选择赞成、反对或弃权。",
        "Choose for, against or abstain on every line.",
        400
    );

    public static readonly Refusal OverSeats = new(
        "vote.over-seats",
        "赞成和另选的人数合计不能超过应选名额。",
        "You can't choose more people than there are seats, including those you write in.",
        400
    );

    public static readonly Refusal WriteIn = new(
        "vote.write-in",
        "每投一张不赞成票才能另选一人，另选人须有被选举权，且不能重名或重复。",
        "You can write in one person for each vote against. Each name must identify one member who can be elected.",
        400
    );

    public static readonly Refusal NotVoter = new(
        "vote.not-voter",
        "你不在这项表决的投票人之列。",
        "You are not among the voters in this vote.",
        403
    );

    public static readonly Refusal Excluded = new(
        "vote.excluded",
        "经上级同意和会议表决，你本次不计入应到人数，不参加表决。",
        "The meeting has left you out of its voters, with consent from the level above.",
        403
    );

    public static readonly Refusal Lost = new(
        "vote.lost",
        "你的组织关系或身份在开会后发生了变化，不能在本次会议表决。",
        "Your membership or standing has changed since the meeting opened, so you can't vote in it.",
        403
    );

    public static readonly Refusal Granted = new(
        "vote.granted",
        "你的表决权经批准取得，只适用于一般决议。",
        "Your vote was granted by policy and counts in resolutions only.",
        403
    );

    public static readonly Refusal Written = new(
        "vote.written",
        "你的书面意见已经计入，不能再次投票。",
        "Your written opinion counts, so you can't vote again."
    );

    public static readonly Refusal Hands = new(
        "vote.hands",
        "举手人数合计不能超过在现场且尚未投票的人数；无记名投票不能举手。",
        "There can't be more hands than voters on site who haven't voted. A secret vote has no show of hands.",
        400
    );

    public static readonly Refusal Number = new(
        "vote.number",
        "请填写 0 或正整数。",
        "Enter a whole number, 0 or more.",
        400
    );

    public static readonly Refusal Reason = new("vote.reason", "请填写理由。", "Enter a reason.", 400);

    public static readonly Refusal Scrutineers = new(
        "vote.scrutineers",
        "请从到会党员中选 2 到 10 名监票人，候选人和当事人不能监票。",
        "Choose 2 to 10 scrutineers from the members present. Candidates and the person concerned can't be scrutineers.",
        400
    );

    public static readonly Refusal ScrutineerAccount = new(
        "vote.scrutineer-account",
        "监票人要用自己的账号确认票数。请改选登录过的党员，或先给他们发登录码、等他们登录。",
        "Scrutineers confirm the count in their own accounts. Choose members who have signed in, or give them a sign-in code first.",
        400
    );

    public static readonly Refusal ScrutineerOnly = new(
        "vote.scrutineer-only",
        "计票结果由主持人或监票人录入，由监票人确认。",
        "The chair or a scrutineer enters the count, and only scrutineers confirm it.",
        403
    );

    public static readonly Refusal ScrutineerElected = new(
        "vote.scrutineer-elected",
        "按这份计票你可能当选，须由另外两名监票人确认。监票人不够的，请作废本次投票，改选监票人后重新投票。",
        "This count could elect you, so two other scrutineers must confirm it. If there aren't enough, void the vote and hold it again with other scrutineers.",
        403
    );

    public static readonly Refusal Recounted = new(
        "vote.recounted",
        "计票结果尚未录入或已经改动，请核对后再确认。",
        "The count is missing or has changed. Check it before you confirm."
    );

    public static readonly Refusal PaperIssued = new(
        "vote.paper-issued",
        "发出票数不能多于在现场的投票人数。请把每个领票的人标为“现场”，主持人自己也要标。",
        "More ballots can't be issued than there are voters on site. Mark everybody who got one as on site, the chair too.",
        400
    );

    public static readonly Refusal PaperReturned = new(
        "vote.paper-returned",
        "有效票加无效票须等于收回票数。",
        "Valid and invalid ballots must add up to the ballots returned.",
        400
    );

    public static readonly Refusal PaperLine = new(
        "vote.paper-line",
        "赞成、不赞成和弃权合计须等于有效票数。",
        "For, against and abstentions must add up to the valid ballots.",
        400
    );

    public static readonly Refusal PaperAyes = new(
        "vote.paper-ayes",
        "赞成票合计不能多于应选名额乘以有效票数。",
        "All votes in favour together can't exceed seats times valid ballots.",
        400
    );

    public static readonly Refusal PaperWriteIns = new(
        "vote.paper-write-ins",
        "另选人须有被选举权且不重复，每人得票不能多于有效票，合计不能多于不赞成票。",
        "Write-ins must be different members who can be elected. None can exceed the valid ballots, and together they can't exceed the votes against.",
        400
    );

    public static readonly Refusal OpinionLate = new(
        "vote.opinion-late",
        "书面意见须在开会前提交。",
        "A written opinion has to be sent before the meeting opens."
    );

    public static readonly Refusal PhonesUntil = new(
        "vote.phones-until",
        "截止日期不能早于今天，最长一年。",
        "The permission must end between today and a year from now.",
        400
    );

    public static readonly Refusal ExclusionMember = new(
        "exclusion.member",
        "只能为本组织在册的正式党员申请，且不能重复申请。",
        "An exclusion is for a registered full member of this organisation who doesn't have one yet."
    );

    public static readonly Refusal ExclusionDecided = new(
        "exclusion.decided",
        "这项申请已经办理。",
        "This request has already been decided."
    );

    public static readonly Refusal ExclusionOwn = new(
        "exclusion.own",
        "不能审批自己提出的或关于自己的申请。",
        "You can't decide a request that you made or that is about you.",
        403
    );

    public static readonly Refusal ExclusionConsent = new(
        "exclusion.consent",
        "没有经上级同意的不计入应到人员。",
        "The level above has not consented to any exclusion."
    );

    public static readonly Refusal ExclusionFirst = new(
        "exclusion.first",
        "不计入应到的人员须在其他表决之前表决；有选举的，须在第一轮投票开始之前。",
        "The meeting votes on exclusions first or, in an election, before the first ballot opens."
    );

    public static readonly Refusal LateKind = new(
        "late-entry.kind",
        "闪聚和联合活动不能事后录入。",
        "Flash gatherings and joint activities can't be entered afterwards."
    );

    public static readonly Refusal LateTime = new(
        "late-entry.time",
        "事后录入的会议须已经结束，且在 7 天以内。",
        "A meeting entered later must have ended, and begun no more than 7 days ago.",
        400
    );

    public static readonly Refusal LatePeople = new(
        "late-entry.people",
        "请从应到人员中勾选到会的人；民主生活会须有三分之二以上到会。",
        "Tick the people who came from among those expected. A democratic life meeting needs two thirds of them.",
        400
    );
}
