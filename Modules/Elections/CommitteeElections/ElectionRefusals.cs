namespace Modules.Elections;

internal static class ElectionRefusals
{
    public static readonly Refusal Committee = new(
        "election.committee",
        "这一步由本组织的委员会办理。",
        "This step is for the organisation's committee.",
        403
    );

    public static readonly Refusal Branch = new(
        "election.branch",
        "只有党支部可以发起。",
        "Only a branch can hold this."
    );

    public static readonly Refusal Running = new(
        "election.running",
        "已有一次选举正在进行，请先完成或取消。",
        "An election is already under way. Finish or cancel it first."
    );

    public static readonly Refusal Stage = new(
        "election.stage",
        "现在不能办这一步，可能已经办过或时间已过。",
        "This step isn't available now. It may have been done already, or its time is up."
    );

    public static readonly Refusal Version = new(
        "election.version",
        "内容刚有变动，请重新看过再批复。",
        "This has just changed. Please read it again before you decide."
    );

    public static readonly Refusal Reason = new(
        "election.reason",
        "请填写理由或批复依据。",
        "Give a reason or reference.",
        400
    );

    public static readonly Refusal Seats = new(
        "election.seats",
        "正式党员 7 人以上须选举委员会：支部设委员 3 到 7 名，其他组织最多 11 名。",
        "With 7 or more full members, a committee is elected: 3 to 7 seats in a branch, up to 11 elsewhere.",
        400
    );

    public static readonly Refusal Direct = new(
        "election.direct",
        "正式党员不足 7 人，不设委员会，直接选举书记、副书记。",
        "With fewer than 7 full members there is no committee. The secretary and deputy are elected directly.",
        400
    );

    public static readonly Refusal Deputies = new(
        "election.deputies",
        "副书记设 0 到 2 名。",
        "There can be 0 to 2 deputies.",
        400
    );

    public static readonly Refusal Eligible = new(
        "election.eligible",
        "人选须是本组织在册的正式党员，不能重复，最多 20 人。",
        "Candidates must be full members registered here. Name each once, and at most 20.",
        400
    );

    public static readonly Refusal FewCandidates = new(
        "election.few-candidates",
        "候选人不够：委员候选人须比名额多五分之一（3 名至少 4 人），书记、副书记每个名额至少 1 人。",
        "Too few candidates. The committee needs a fifth more than it has seats (4 for 3), and each secretary or deputy seat needs one.",
        400
    );

    public static readonly Refusal Leaders = new(
        "election.leaders",
        "书记、副书记候选人不能是同一人；设委员会的，须同时是委员候选人。",
        "Nobody can stand for both secretary and deputy. If a committee is elected, they must stand for it too.",
        400
    );

    public static readonly Refusal Own = new(
        "election.own",
        "你是这次选举的人选，请另一位负责人批复。",
        "You are a candidate in this election. Ask another officer to decide.",
        403
    );

    public static readonly Refusal Scrutineers = new(
        "election.scrutineers",
        "请从本组织党员中提名 2 到 10 名监票人，候选人不能担任。",
        "Name 2 to 10 of the organisation's Party members as scrutineers. Candidates can't be scrutineers.",
        400
    );

    public static readonly Refusal NotReady = new(
        "election.not-ready",
        "选举须在本组织的党员大会上进行，候选人须先经上级同意。",
        "An election is held in the organisation's own members' meeting, after the level above has consented to the candidates."
    );

    public static readonly Refusal Method = new(
        "election.method",
        "请先表决通过选举办法和监票人。",
        "The meeting must adopt the method and the scrutineers first."
    );

    public static readonly Refusal OnPaper = new(
        "election.on-paper",
        "大会通过的选举办法是纸质投票。",
        "The meeting decided to vote on paper."
    );

    public static readonly Refusal Reduce = new(
        "election.reduce",
        "当选委员达到应选名额的三分之二且不少于 3 人，才能减少名额，否则请另行选举；票数相等的须重新投票，书记不能空缺。",
        "Seats can be dropped only once two thirds, and at least three, are filled; until then, hold another ballot. A tie needs another ballot, and there must be a secretary."
    );

    public static readonly Refusal Changed = new(
        "election.changed",
        "表决开始后选举情况有变，请作废后重新表决。",
        "The election changed after this vote opened. Void the vote and hold it again."
    );

    public static readonly Refusal Portfolios = new(
        "election.portfolios",
        "组织、宣传、纪检委员各一人，须从当选的委员中产生。",
        "Each portfolio goes to one of the elected committee members.",
        400
    );

    public static readonly Refusal NominationDays = new(
        "election.nomination-days",
        "自荐期为 3 到 14 天。",
        "Nominations stay open for 3 to 14 days.",
        400
    );

    public static readonly Refusal VotingDays = new(
        "election.voting-days",
        "投票期为 1 到 7 天。",
        "Voting lasts 1 to 7 days.",
        400
    );

    public static readonly Refusal FewMembers = new(
        "election.few-members",
        "支部党员不足 5 人，无法保证投票保密，请上级组织任命。",
        "With fewer than 5 Party members the vote wouldn't be secret. Ask the level above to appoint someone."
    );

    public static readonly Refusal Staff = new(
        "election.staff",
        "按现行规定，只有党员可以自荐。",
        "Under the current policy, only Party members can stand.",
        403
    );

    public static readonly Refusal Statement = new(
        "election.statement",
        "自荐的话太长。",
        "Your statement is too long.",
        400
    );

    public static readonly Refusal Winner = new(
        "election.winner",
        "只有当选人可以答复。",
        "Only the winner can answer.",
        403
    );
}
