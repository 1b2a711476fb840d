namespace Grains.Gatherings;

/// <summary>
/// The errors with which requests to summon, enter or run a gathering are refused. Each has a stable code, a Chinese
/// and an English message, and optionally an HTTP status.
/// </summary>
public static class GatheringRefusals
{
    public static readonly Refusal KindInformal = new(
        "kind.informal",
        "虚拟党支部和组织生活小组只能开闪聚、党课和主题党日。",
        "Virtual branches and life groups can only hold flash gatherings, Party lessons and theme days."
    );

    public static readonly Refusal KindOrganisation = new(
        "kind.organisation",
        "只有党委、党总支和党支部能开这种会议。",
        "Only a Party committee, a general branch or a branch can hold this kind of meeting."
    );

    public static readonly Refusal KindBranchCommittee = new(
        "kind.branch-committee",
        "支委会由党支部或党总支召开。",
        "This meeting is for the committee of a branch or general branch."
    );

    public static readonly Refusal KindSmallCommittee = new(
        "kind.small-committee",
        "委员不足 3 人，不能开支委会，请改开党员大会。",
        "The committee has fewer than 3 people. Hold a members' meeting instead."
    );

    public static readonly Refusal KindPartyCommittee = new(
        "kind.party-committee",
        "党委会由党委召开。",
        "Only a Party committee can hold this meeting."
    );

    public static readonly Refusal KindNoCommittee = new(
        "kind.no-committee",
        "这个组织还没有委员。",
        "Nobody holds a committee post here yet."
    );

    public static readonly Refusal KindGroup = new(
        "kind.group",
        "党小组会由党小组召开，请先选择党小组。",
        "Choose a Party group to hold a group meeting."
    );

    public static readonly Refusal KindBranchOrGroup = new(
        "kind.branch-or-group",
        "组织生活会由党支部或党小组召开。",
        "Only a branch or a Party group can hold this meeting."
    );

    public static readonly Refusal KindUnits = new(
        "kind.units",
        "由党委、党总支、联盟、集群或网格召集下属和挂靠的单位。",
        "This is for a committee, general branch, alliance, cluster or grid and its units."
    );

    public static readonly Refusal KindGuests = new(
        "kind.guests",
        "只有闪聚、党课、主题党日和联合活动可以邀请来宾。",
        "Only flash gatherings, Party lessons, theme days and joint activities can have guests.",
        400
    );

    public static readonly Refusal TrialPlain = new(
        "trial.plain",
        "试开是马上开始的闪聚，不发短信，也不能设为紧急。",
        "A trial is a flash gathering that starts now. It sends no SMS and can't be an emergency.",
        400
    );

    public static readonly Refusal TrialOrganisation = new(
        "trial.organisation",
        "虚拟党支部和组织生活小组不能试开。",
        "Virtual branches and life groups can't hold a trial."
    );

    public static readonly Refusal GuestName = new("guest.name", "请填写姓名。", "Enter your name.", 400);

    public static readonly Refusal GuestCode = new(
        "guest.code",
        "链接或签到码不对，或者已经失效。请向主办方索取。",
        "That link or code is wrong or no longer works. Ask the host for a new one.",
        404
    );

    public static readonly Refusal GuestsFull = new(
        "guest.full",
        "来宾已满 500 人。",
        "This meeting already has 500 guests."
    );

    public static readonly Refusal NoGuests = new(
        "guest.closed",
        "这次会议不向来宾开放。",
        "This meeting isn't open to guests."
    );

    public static readonly Refusal MeetingPlace = new(
        "gathering.place",
        $"地点最多 {RoomLimits.PlaceCodePoints} 个字。",
        $"The place can have up to {RoomLimits.PlaceCodePoints} characters.",
        400
    );

    public static readonly Refusal TwoThirds = new(
        "gathering.two-thirds",
        "民主生活会要有三分之二以上的成员到会才能开始。",
        "This meeting can't begin until two thirds of the committee are present."
    );

    public static readonly Refusal CentreUnit = new(
        "grid.centre",
        "中心企业应是本网格的一个单位，且不是其他网格的中心企业。",
        "The centre enterprise must be a unit of this grid that isn't the centre of another.",
        400
    );

    public static readonly Refusal TopicMissing = new(
        "gathering.topic",
        $"请填写主题，最多 {RoomLimits.TopicCodePoints} 个字。",
        $"A topic is needed, at most {RoomLimits.TopicCodePoints} characters.",
        400
    );

    public static readonly Refusal Id = new(
        "gathering.id",
        "闪聚编号格式有误。",
        "The gathering's id is malformed.",
        400
    );

    public static readonly Refusal LengthOutOfRange = new(
        "gathering.length",
        "时长应在 5 分钟到 4 小时之间，主题党日最长 24 小时。",
        "A gathering lasts 5 minutes to 4 hours, a theme day up to 24.",
        400
    );

    public static readonly Refusal OpensAtPast = new(
        "gathering.opens-at",
        "开始时间应在现在到 180 天之内。",
        "A gathering can start at any time from now to 180 days ahead.",
        400
    );

    public static readonly Refusal HasOpened = new(
        "gathering.has-opened",
        "会议已经开始，不能再改期或取消。",
        "The meeting has started, so it can't be moved or cancelled."
    );

    public static readonly Refusal NotOpen = new(
        "gathering.not-open",
        "会议还没有开始或已经结束。",
        "The gathering is not open."
    );

    public static readonly Refusal NotInside = new(
        "gathering.not-inside",
        "请先进入房间。",
        "Please enter the room first."
    );

    public static readonly Refusal ExtendTooLong = new(
        "gathering.extend",
        "延长后总时长不能超过 4 小时，主题党日和选举不能超过 24 小时。",
        "A gathering cannot last longer than 4 hours in all, a theme day or an election 24.",
        400
    );

    public static readonly Refusal SlowOutOfRange = new(
        "gathering.slow-mode",
        "慢速模式为 0 到 60 秒。",
        "Slow mode is 0 to 60 seconds.",
        400
    );

    public static readonly Refusal AgainTooSoon = new(
        "gathering.again-too-soon",
        "刚提醒过，请过一分钟再提醒。",
        "They were reminded a moment ago. Please wait a minute before you remind them again.",
        429
    );

    public static readonly Refusal RemindedByColleague = new(
        "gathering.reminded-by-colleague",
        "已经有负责人提醒过了，10 分钟内不再重复提醒。",
        "An officer has already reminded them, so they are not rung again within 10 minutes.",
        429
    );

    public static readonly Refusal ExcuseReason = new(
        "gathering.excuse-reason",
        $"请填写请假事由，最多 {RoomLimits.ReasonCodePoints} 个字。",
        $"An excuse needs a reason of at most {RoomLimits.ReasonCodePoints} characters.",
        400
    );

    public static readonly Refusal ExcusePresent = new(
        "gathering.excuse-present",
        "已经到会，不能再请假。",
        "Someone who has already come in cannot be excused."
    );

    public static readonly Refusal ExcuseNotExpected = new(
        "gathering.excuse-not-expected",
        "不在应到名单中。",
        "This person is not expected at this gathering."
    );

    public static readonly Refusal ExcuseLate = new(
        "gathering.excuse-late",
        "会议已经开始，请联系负责人为你请假。",
        "The meeting has started. Ask an officer to excuse you.",
        403
    );

    public static readonly Refusal Twice = new(
        "gathering.twice",
        "这个时间已经有一场同类的会议。",
        "There already is a meeting of this kind at that time."
    );

    public static readonly Refusal DidCome = new(
        "gathering.did-come",
        "此人确实进入过会场。如有错误，请在会后用“修改出勤”更正。",
        "This person did come in. If that is wrong, correct the attendance after the meeting."
    );

    public static readonly Refusal JoinedLater = new(
        "gathering.joined-later",
        "这次会议的名单在开始时已经确定，那时你还不在名册上。可以到现场列席，请记录人写进纪要；下次会议起会有你。",
        "This meeting's list was fixed when it began, before you were on the roster. You can sit in on site, and ask the recorder to note it. The next meeting will include you.",
        403
    );
}
