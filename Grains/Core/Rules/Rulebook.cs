using System.Reflection;
using Storage.Journal;

namespace Grains.Core;

/// <summary>
/// The closed catalogue of refusals: every rule id a client can meet, with its sentences. One place, so that a rule
/// never says two things; <c>GET /api/rules</c> answers it.
/// </summary>
public static class Rulebook
{
    // Requests
    public static readonly Refusal Invalid = new("request.invalid", "请求内容不完整或格式有误。", "The request is incomplete or malformed.", 400);
    public static readonly Refusal NoSuchChoice = new("request.choice", "请从可选项中选择一项。", "Please choose one of the options.", 400);
    public static readonly Refusal Origin = new("request.origin", "请求不是从本系统的页面发出的。", "The request did not come from the hub's own pages.", 403);
    public static readonly Refusal NotSignedIn = new("request.not-signed-in", "请先登录。", "Please sign in first.", 401);
    public static readonly Refusal NotFound = new("request.not-found", "没有找到，或者你无权查看。", "Not found, or you don't have access.", 404);
    public static readonly Refusal TooLarge = new("request.too-large", "内容超过了允许的大小。", "The content is larger than allowed.", 413);
    public static readonly Refusal TooMany = new("request.too-many", "请求过于频繁，请稍后再试。", "Too many requests; please try again shortly.", 429);
    public static readonly Refusal Busy = new("hub.busy", "系统正忙，请稍后再试；刚才的操作没有生效。", "The hub is busy. Nothing was changed; please try again.", 503);
    /// <summary>Another change was committed first. Whoever hands on commands sends this one again: a person hardly ever reads it.</summary>
    public static readonly Refusal Overtaken = new("hub.overtaken", "刚才有人同时在修改，操作没有生效，请再试一次。", "Someone else changed this at the same moment. Nothing was saved; please try again.", 503);
    public static readonly Refusal Unavailable = new("hub.unavailable", "暂时无法保存，操作没有生效，请稍后再试。", "The hub can't save anything right now. Nothing was changed; please try again later.", 503);
    public static readonly Refusal Uncertain = new("hub.uncertain", "暂时无法确认是否已保存，请重试；重试不会重复。", "We can't tell whether this was saved. Please try again; it won't be saved twice.", 503);
    public static readonly Refusal Conflict = new("request.conflict", "这个编号已经用于另一项内容。", "This ID is already in use for something else.");

    /// <summary>What is said where a commit is not known to be done.</summary>
    public static Refusal Of(Commit outcome) => outcome switch
    {
        Commit.Unavailable => Unavailable,
        Commit.Unknown => Uncertain,
        _ => Overtaken,
    };

    // Sign-in
    public static readonly Refusal SignInWrong = new("sign-in.wrong", "号码或密码不正确。", "The number or the password is wrong.", 401);
    public static readonly Refusal SignInShape = new("sign-in.shape", "请输入 11 位手机号或 19 位登记号码。", "Enter your phone number (11 digits) or your registration number (19 digits).", 400);
    public static readonly Refusal SignInCodeExpired = new("sign-in.code-expired", "登录码已失效：超过了 7 天，或你此后担任了新职务。请再要一个。", "This sign-in code has expired: it is more than 7 days old, or you have taken a new office since. Ask for a new one.", 403);
    public static readonly Refusal PhoneShape = new("phone.shape", "请输入 11 位手机号。", "Enter a phone number with 11 digits.", 400);
    public static readonly Refusal SignInTooMany = new("sign-in.too-many", "尝试次数过多，请稍后再试。", "Too many attempts. Please wait a while.", 429);
    public static readonly Refusal PasswordMustChange = new("password.must-change", "请先设置新密码。", "Please set a new password first.", 403);
    public static readonly Refusal PasswordWeak = new("password.weak", "这个密码太容易被猜到。", "This password is too easy to guess.", 400);
    public static readonly Refusal PasswordLength = new("password.length", "请用 10 到 128 个字符。", "Please use 10 to 128 characters.", 400);
    public static readonly Refusal PasswordSame = new("password.same", "请换一个与原密码不同的密码。", "Please choose a password that differs from the old one.", 400);
    public static readonly Refusal PasswordPersonal = new("password.personal", "里面有你的姓名、电话、登记号码或单位，熟人会先试这些。请换成三四个互不相关的词。", "It contains your name, phone number, registration number or unit. People who know you would try these first. Use three or four unrelated words instead.", 400);
    public static readonly Refusal PasswordPattern = new("password.pattern", "重复、连续或键盘上相邻的字符和日期很容易猜。请换成三四个互不相关的词。", "Repeated or neighbouring keys and dates are easy to guess. Use three or four unrelated words instead.", 400);
    public static readonly Refusal PasswordCommon = new("password.common", "常见的词加几个数字很容易猜。请再加一两个不相关的词。", "Common words with a few digits are easy to guess. Add one or two unrelated words.", 400);
    public static readonly Refusal AccountOnlyWay = new("account.only-way", "请先设一个密码，否则解除以后就登录不了。", "Set a password first, or you won't be able to sign in afterwards.");
    public static readonly Refusal AccountOwn = new("account.own", "自己的密码请在“修改密码”中更改；忘记了请联系上级组织。", "Change your own password under “Change password”; if you have forgotten it, ask the organisation above.", 403);
    public static readonly Refusal AccountAbove = new("account.above", "此人担任职务，登录码须由其全部任职组织的上级签发；最上级组织的任职者由该组织的另一位负责人或系统管理员签发。", "This person holds an office. Only an officer above all organisations they serve in can issue a code; for officers of the top organisation, another of its leaders or the operator does.", 403);
    public static readonly Refusal InvitationSlip = new(
        "invitation.slip", "这张邀请单不能用了：已经用过、超过了 7 天，或已换新。加入过的请直接登录，否则请向支部再要一张。",
        "This slip does not work: it was used or replaced, or is over 7 days old. Sign in if you have joined, or ask for a new one.", 404);
    public static readonly Refusal InvitationGroup = new(
        "invitation.group", "这个二维码已经失效，请向支部要新的。",
        "This QR code no longer works. Ask your branch for the new one.", 404);
    public static readonly Refusal InvitationJoined = new(
        "invitation.joined", "其中有人已经加入，不需要邀请单。请刷新名单。",
        "One of them has joined and needs no slip. Reload the list.");
    public static readonly Refusal InvitationName = new(
        "invitation.name", "请填写名册上的姓名。",
        "Enter your name as it is on the roster.", 400);
    public static readonly Refusal InvitationClaim = new(
        "invitation.claim", "其中有申请已经处理，或现在不能确认。请看最新的名单。",
        "One of these requests has been decided or cannot be confirmed now. Look at the list again.");
    public static readonly Refusal InvitationCrowded = new(
        "invitation.crowded", "等待确认的申请太多，请支部先处理，再来申请。",
        "Too many requests are waiting. Ask your branch to go through them, then try again.");
    public static readonly Refusal SetupLink = new(
        "setup.link", "这个设置链接已经失效。如果还没设置完，请用服务器最近一次启动时显示的链接；否则请直接登录。",
        "This set-up link no longer works. Use the one that the server printed at its last start, or sign in if the set-up has ended.",
            404);
    public static readonly Refusal SetupPeople = new(
        "setup.people", "名册已经导入。设置完成后，可以在“组织树”里改名。",
        "The roster has been imported. You can rename the organisation once the set-up has ended.");
    public static readonly Refusal StaffNumberShape = new("staff-number.shape", "工号只能有字母、数字和 - _ . /，最多 32 位。", "A staff number has at most 32 characters: letters, digits, and hyphens, underscores, dots or slashes.", 400);
    public static readonly Refusal StaffNumberAbove = new("staff-number.above", "凭工号可以登录，所以自己的工号和任职者的工号须由上级填写。", "A staff number lets somebody sign in, so your own and that of an officer are entered by the level above.", 403);
    public static readonly Refusal SignInSecondStep = new("sign-in.second-step", "还需要第二步验证。", "The second step is still needed.", 401);
    public static readonly Refusal SignInAgain = new("sign-in.again", "这次登录已经超时，请重新登录。", "This sign-in has timed out. Please start again.", 401);
    public static readonly Refusal FactorWrong = new("factor.wrong", "验证码不对，或者已经用过。", "The code is wrong, or has been used already.", 400);
    public static readonly Refusal FactorPasskey = new("factor.passkey", "这个通行密钥没能通过验证。请重试，或换一种方式。", "This passkey was not accepted. Try again, or choose another way.", 400);
    public static readonly Refusal FactorConfirm = new("factor.confirm", "请再输一次密码。", "Please enter your password again.", 403);
    public static readonly Refusal FactorRequired = new("factor.required", "你的职务要求两步验证，请先设置。", "Your office requires two-step verification. Please set it up first.", 403);
    public static readonly Refusal FactorNone = new("factor.none", "这个账号没有开启两步验证。", "This account has no two-step verification.");
    public static readonly Refusal DirectoryOff = new("directory.off", "还没有接入员工目录。", "No directory is connected.");
    public static readonly Refusal DirectoryRunning = new("directory.running", "目录正在读取，请等它读完。", "The directory is being read. Please wait until that is over.");
    public static readonly Refusal DirectoryDecided = new("directory.decided", "这次读取已经有人处理，或者已经有了更新的一次。", "This run has been decided already, or there is a newer one.");
    public static readonly Refusal PasswordWrong = new("password.wrong", "当前密码不正确。", "The current password is wrong.", 400);

    // Operators
    public static readonly Refusal OperatorSignedOut = new("operator.signed-out", "请用运维账号登录。30 分钟不操作会自动退出。", "Please sign in as an operator. Sessions end after 30 idle minutes.", 401);
    public static readonly Refusal OperatorWrong = new("operator.wrong", "账号、密码或动态码不正确。", "The name, the password or the authenticator code is wrong.", 401);
    public static readonly Refusal OperatorFirstCode = new("operator.first-code", "账号或登录码不正确，或者登录码已经用过、过期。", "The name or the code is wrong, or the code is used or has expired.", 401);
    public static readonly Refusal OperatorCodeUsed = new("operator.code-used", "这个动态码已经用过，请等下一个。", "This authenticator code has been used. Please wait for the next one.", 401);
    public static readonly Refusal OperatorDuty = new("operator.duty", "这不在你的职责范围内。", "This is not one of your duties.", 403);
    public static readonly Refusal OperatorName = new("operator.name", "账号用 2 到 40 个字母、汉字或数字，中间可以有 . _ @ -。", "A name has 2 to 40 letters or digits, with . _ @ - allowed after the first.", 400);
    public static readonly Refusal OperatorTaken = new("operator.taken", "已有同名的运维账号。", "There is already an operator with this name.");
    public static readonly Refusal OperatorUnknown = new("operator.unknown", "没有这个运维账号。", "There is no operator with this name.", 404);
    public static readonly Refusal OperatorThree = new("operator.three", "三员分立要求系统、安全、审计由不同的人担任，每人只任一项。", "三员分立 needs different people for system, security and audit, with one duty each.");
    public static readonly Refusal AccountUnknown = new("account.unknown", "没有这个登记号码。", "Nobody has this registration number.", 404);
    public static readonly Refusal AccountLocked = new("account.locked", "账号已被系统管理员锁定，请联系本单位的信息部门。", "This account has been locked by an operator. Please contact your IT department.", 403);

    // Tokens and bots
    public static readonly Refusal TokenUnknown = new("token.unknown", "令牌无效：不存在、已过期或已撤销。", "The token is unknown, expired or revoked.", 401);
    public static readonly Refusal TokenScope = new("token.scope", "这个令牌不能做这件事。", "This token is not allowed to do that.", 403);
    public static readonly Refusal TokenForm = new("token.form", "请填写名称（最多 20 个字），至少选一项权限，有效期最长 365 天。", "Give it a name of up to 20 characters, at least one permission, and a life of up to 365 days.", 400);
    public static readonly Refusal TokenBot = new("token.bot", "机器人只能发消息，只能由群聊的负责人添加。", "A bot can only post, and only a leader of the chat can add one.", 403);
    public static readonly Refusal TokenMost = new("token.most", "最多同时有 10 个。请先撤销不用的。", "There can be 10 at most. Revoke one that you no longer use.");

    // Where messages find somebody
    public static readonly Refusal AddressShape = new("address.shape", "这个地址收不到消息，请检查后再填。", "Nothing can be sent there. Please check the address.", 400);
    public static readonly Refusal OutsideAddress = new("address.outside", "地址要以 https:// 开头，并且不在内网。", "The address has to begin with https:// and lie outside of the hub's own network.", 400);
    public static readonly Refusal AddressSilent = new("address.silent", "验证码没有发出去，请检查地址，或稍后再试。", "The code could not be sent. Please check the address or try again later.");
    public static readonly Refusal AddressCode = new("address.code", "验证码不对或已失效。", "The code is wrong or no longer valid.", 400);

    // Registration numbers
    public static readonly Refusal NumberShape = new("number.shape", "登记号码应为 19 位数字。", "A registration number has 19 digits.", 400);
    public static readonly Refusal NumberCheck = new("number.check-digit", "登记号码校验位不符，可能有数字输错或颠倒。", "The check digit does not match: a digit may be wrong or two may be swapped.", 400);

    // Rights by category (rules §1)
    public static readonly Refusal RightRelationElsewhere = new("right.relation-elsewhere", "正式组织关系不在本支部，请在正式组织关系所在支部行使该项权利。", "Your formal membership is elsewhere. You have this right in the branch that holds it.", 403);
    public static readonly Refusal RightProbationary = new("right.probationary", "预备党员没有表决权、选举权和被选举权。", "Probationary members can't vote, elect or stand for election.", 403);
    public static readonly Refusal RightDisciplined = new("right.disciplined", "留党察看期间没有表决权、选举权和被选举权。", "Members under disciplinary probation can't vote, elect or stand for election.", 403);
    public static readonly Refusal RightNotMember = new("right.not-member", "该项权利属于党员。", "This right belongs to Party members.", 403);
    public static readonly Refusal RightInvitedOnly = new("right.invited-only", "须受邀请方可参加。", "You can take part only if you are invited.", 403);
    public static readonly Refusal OfficerOnly = new("right.officer-only", "只有本组织或上级组织的负责人可以这样做。", "Only officers of this organisation or above may do this.", 403);
    public static readonly Refusal OperatorOnly = new("right.operator-only", "只有最上级组织的负责人可以查看系统运行情况。", "Only officers of the topmost organisation may see how the hub runs.", 403);

    // Kinds of meeting, the chair and the agenda
    public static readonly Refusal KindInformal = new("kind.informal", "虚拟党支部和组织生活小组只能开闪聚、党课和主题党日。", "Virtual branches and life groups can only hold flash gatherings, Party lessons and theme days.");
    public static readonly Refusal KindOrganisation = new("kind.organisation", "只有党委、党总支和党支部能开这种会议。", "Only a Party committee, a general branch or a branch can hold this kind of meeting.");
    public static readonly Refusal KindBranchCommittee = new("kind.branch-committee", "支委会由党支部或党总支召开。", "This meeting is for the committee of a branch or general branch.");
    public static readonly Refusal KindSmallCommittee = new("kind.small-committee", "委员不足 3 人，不能开支委会，请改开党员大会。", "The committee has fewer than 3 people. Hold a members' meeting instead.");
    public static readonly Refusal KindPartyCommittee = new("kind.party-committee", "党委会由党委召开。", "Only a Party committee can hold this meeting.");
    public static readonly Refusal KindNoCommittee = new("kind.no-committee", "这个组织还没有委员。", "Nobody holds a committee post here yet.");
    public static readonly Refusal KindGroup = new("kind.group", "党小组会由党小组召开，请先选择党小组。", "Choose a Party group to hold a group meeting.");
    public static readonly Refusal KindBranchOrGroup = new("kind.branch-or-group", "组织生活会由党支部或党小组召开。", "Only a branch or a Party group can hold this meeting.");
    public static readonly Refusal KindUnits = new("kind.units", "由党委、党总支、联盟、集群或网格召集下属和挂靠的单位。", "This is for a committee, general branch, alliance, cluster or grid and its units.");
    public static readonly Refusal KindGuests = new("kind.guests", "只有闪聚、党课、主题党日和联合活动可以邀请来宾。", "Only flash gatherings, Party lessons, theme days and joint activities can have guests.", 400);
    public static readonly Refusal TrialPlain = new(
        "trial.plain", "试开是马上开始的闪聚，不发短信，也不能设为紧急。",
        "A trial is a flash gathering that starts now. It sends no SMS and can't be an emergency.", 400);
    public static readonly Refusal TrialOrganisation = new(
        "trial.organisation", "虚拟党支部和组织生活小组不能试开。", "Virtual branches and life groups can't hold a trial.");
    public static readonly Refusal GuestName = new("guest.name", "请填写姓名，最多 20 个字。", "Enter your name, up to 20 characters.", 400);
    public static readonly Refusal GuestCode = new("guest.code", "链接或签到码不对，或者已经失效。请向主办方索取。", "That link or code is wrong or no longer works. Ask the host for a new one.", 404);
    public static readonly Refusal GuestsFull = new("guest.full", "来宾已满 500 人。", "This meeting already has 500 guests.");
    public static readonly Refusal NoGuests = new("guest.closed", "这次会议不向来宾开放。", "This meeting isn't open to guests.");
    public static readonly Refusal MeetingPlace = new("gathering.place", "地点最多 100 个字。", "The place can have up to 100 characters.", 400);
    public static readonly Refusal TwoThirds = new("gathering.two-thirds", "民主生活会要有三分之二以上的成员到会才能开始。", "This meeting can't begin until two thirds of the committee are present.");
    public static readonly Refusal ChairNamed = new("chair.named", "有表决的会议由本组织的书记，或书记委托的副书记、委员召集和主持。", "A meeting that votes is called and chaired by the organisation's own secretary, or by a deputy or committee member the secretary has named.", 403);
    public static readonly Refusal ChairOnly = new("chair.only", "只有主持人可以这样做。", "Only the chair can do this.", 403);
    public static readonly Refusal ChairHere = new("chair.here", "主持人离开满 3 分钟后才能接替。", "You can take over once the chair has been gone for 3 minutes.");
    public static readonly Refusal StandInSecretary = new("chair.secretary-only", "只有本组织的书记可以委托他人主持。", "Only the organisation's secretary can name someone else to chair.", 403);
    public static readonly Refusal StandInPost = new("chair.post", "只能委托本组织的副书记或委员。", "You can only name a deputy or a member of this committee.", 400);
    public static readonly Refusal CentreUnit = new("grid.centre", "中心企业应是本网格的一个单位，且不是其他网格的中心企业。", "The centre enterprise must be a unit of this grid that isn't the centre of another.", 400);
    public static readonly Refusal Recorder = new("agenda.recorder", "记录人应是本组织的成员或参会人员。", "The minute-taker must belong to this organisation or be invited to the meeting.", 400);
    public static readonly Refusal RecorderOnly = new("agenda.recorder-only", "只有记录人和负责人可以记录要点。", "Only the minute-taker and officers can take notes.", 403);
    public static readonly Refusal Agenda = new("agenda.form", "议程最多 20 项，每项 1 到 100 个字。", "An agenda has up to 20 items of 1 to 100 characters each.", 400);
    public static readonly Refusal AgendaStudy = new("agenda.study", "这份学习材料不存在或已撤回。", "That study material doesn't exist or was withdrawn.", 400);
    public static readonly Refusal AgendaFixed = new("agenda.fixed", "会议开始后只能在最后增加议程。", "Once the meeting is open, items can only be added at the end.");
    public static readonly Refusal AgendaItem = new("agenda.item", "议程里没有这一项。", "There is no such item on the agenda.", 400);
    public static readonly Refusal GistTooLong = new("agenda.gist", "每项要点最多 2000 个字。", "The notes on an item can have up to 2,000 characters.", 400);
    public static readonly Refusal GistSigned = new("agenda.gist-final", "纪要已经定稿，不能再改要点。", "The minutes are final, so the notes can't be changed.");

    // Gatherings
    public static readonly Refusal TopicMissing = new("gathering.topic", "请填写主题，最多 100 个字。", "A topic is needed, at most 100 characters.", 400);
    public static readonly Refusal GatheringId = new("gathering.id", "闪聚编号格式有误。", "The gathering's id is malformed.", 400);
    public static readonly Refusal LengthOutOfRange = new("gathering.length", "时长应在 5 分钟到 4 小时之间，主题党日最长 24 小时。", "A gathering lasts 5 minutes to 4 hours, a theme day up to 24.", 400);
    public static readonly Refusal OpensAtPast = new("gathering.opens-at", "开始时间应在现在到 180 天之内。", "A gathering can start at any time from now to 180 days ahead.", 400);
    public static readonly Refusal HasOpened = new("gathering.has-opened", "会议已经开始，不能再改期或取消。", "The meeting has started, so it can't be moved or cancelled.");
    public static readonly Refusal NotOpen = new("gathering.not-open", "会议还没有开始或已经结束。", "The gathering is not open.");
    public static readonly Refusal NotInside = new("gathering.not-inside", "请先进入房间。", "Please enter the room first.");
    public static readonly Refusal ExtendTooLong = new("gathering.extend", "延长后总时长不能超过 4 小时，主题党日和选举不能超过 24 小时。", "A gathering cannot last longer than 4 hours in all, a theme day or an election 24.", 400);
    public static readonly Refusal SlowOutOfRange = new("gathering.slow-mode", "慢速模式为 0 到 60 秒。", "Slow mode is 0 to 60 seconds.", 400);
    public static readonly Refusal AgainTooSoon = new("gathering.again-too-soon", "刚提醒过，请过一分钟再提醒。", "They were reminded a moment ago. Please wait a minute before you remind them again.", 429);
    public static readonly Refusal ExcuseReason = new("gathering.excuse-reason", "请填写请假事由，最多 200 个字。", "An excuse needs a reason of at most 200 characters.", 400);
    public static readonly Refusal ExcusePresent = new("gathering.excuse-present", "已经到会，不能再请假。", "Someone who has already come in cannot be excused.");
    public static readonly Refusal ExcuseNotExpected = new("gathering.excuse-not-expected", "不在应到名单中。", "This person is not expected at this gathering.");

    // Posting
    public static readonly Refusal PostEmpty = new("post.empty", "请输入内容。", "There is nothing to send.", 400);
    public static readonly Refusal PostTooLong = new("post.too-long", "内容不能超过 2000 个字。", "A message has at most 2,000 characters.", 400);
    public static readonly Refusal PostClientId = new("post.client-id", "消息编号格式有误。", "The client id is malformed.", 400);
    public static readonly Refusal PostMuted = new("post.muted", "你已被禁言，可以继续观看。", "You are muted. You can still follow the discussion.", 403);
    public static readonly Refusal PostSlow = new("post.slow-mode", "慢速模式中，请稍候再发。", "Slow mode is on; please wait before the next message.", 429);
    public static readonly Refusal PostTooFast = new("post.too-fast", "发送过快，请稍候一秒。", "You're sending too fast. Please wait a second.", 429);
    public static readonly Refusal RoomBusy = new("room.busy", "房间发言过于密集，请稍候再发。", "The room is very busy; please try again in a moment.", 429);
    public static readonly Refusal PostTarget = new("post.target", "引用的消息不存在。", "The message referred to does not exist.", 400);
    public static readonly Refusal PostDepth = new("post.depth", "回复层数过深。", "Replies cannot be nested that deep.", 400);
    public static readonly Refusal PostPicture = new("post.picture", "图片不存在、不属于你，或者已被隐藏。", "The picture does not exist, is not yours, or was hidden.", 400);
    public static readonly Refusal PostClip = new("post.clip", "录音或录像不存在、不属于你，或者已被隐藏。", "The recording does not exist, is not yours, or was hidden.", 400);
    public static readonly Refusal PostFile = new("post.file", "文件不存在、不属于你，或者已被隐藏。", "The file does not exist, is not yours, or was hidden.", 400);
    public static readonly Refusal ChatNotice = new("chat.notice", "公告由本支部或本小组的负责人发布。", "Notices are posted by the officers of the branch or group.", 403);
    public static readonly Refusal ChatUntil = new("chat.until", "请选择公告置顶到哪一天，最长一年。", "Please choose the day until which the notice stays on top, within a year.", 400);
    public static readonly Refusal ChatFull = new("chat.full", "本群的 5 GB 空间放不下这个文件了；文字消息照常发送。", "There isn't enough of this chat's 5 GB left for this file. You can still send messages without files.");
    public static readonly Refusal EditOther = new("edit.other", "只能修改自己发的消息。", "You can only change your own messages.", 403);
    public static readonly Refusal EditLate = new("edit.late", "发出超过 10 分钟，不能再修改。", "Messages can only be changed within 10 minutes.");
    public static readonly Refusal ReactEmoji = new("react.emoji", "不支持这个表情。", "This reaction isn't available.", 400);
    public static readonly Refusal HideReason = new("hide.reason", "请填写隐藏理由，最多 200 个字。", "Hiding needs a reason of at most 200 characters.", 400);
    public static readonly Refusal HideTarget = new("hide.target", "这条消息不存在或已经隐藏。", "The message doesn't exist or is already hidden.", 400);
    public static readonly Refusal MuteReason = new("mute.reason", "请填写禁言理由，最多 200 个字。", "Muting needs a reason of at most 200 characters.", 400);
    public static readonly Refusal MuteOfficer = new("mute.officer", "不能对负责人禁言。", "Officers cannot be muted.", 403);
    public static readonly Refusal DecisionEmpty = new("decision.text", "请填写决定内容，最多 500 个字。", "A decision needs text, at most 500 characters.", 400);

    // Polls
    public static readonly Refusal PollForm = new("poll.form", "投票须有标题（最多 100 字）和 2 到 20 个不同的选项（每项最多 60 字），可选项数不能超过选项数。", "A poll needs a title (at most 100 characters) and 2 to 20 different options (at most 60 each), and no more choices than options.", 400);
    public static readonly Refusal PollTooMany = new("poll.too-many", "一次会议最多 50 个投票。", "A gathering has at most 50 polls.");
    public static readonly Refusal PollTarget = new("poll.target", "这个投票不存在，或者不能再这样做。", "The poll does not exist, or this can no longer be done with it.", 400);
    public static readonly Refusal PollVoters = new("poll.voters", "征求意见不形成决议，不能只问有表决权的党员。要作决议，请在党员大会或委员会上表决。", "A poll decides nothing, so it can't be limited to voters. To decide, hold a vote in a members' or committee meeting.", 400);
    public static readonly Refusal PollClosed = new("poll.closed", "投票已经结束。", "The poll is closed.");
    public static readonly Refusal PollVoted = new("poll.voted", "你已经投过票，不能重复投票。", "You have already voted.");
    public static readonly Refusal PollChoice = new("poll.choice", "请按要求选择选项。", "Please choose as many options as the poll asks for.", 400);
    public static readonly Refusal PollNotOnRoster = new("poll.not-on-roster", "你不在本次名单中，不能投票。", "You are not on this gathering's roster and cannot vote here.", 403);

    // Hands and the floor
    public static readonly Refusal HandSpeaking = new("hand.speaking", "你正在发言。", "You already have the floor.");
    public static readonly Refusal HandsFull = new("hand.full", "排队发言的人已满 200，请稍后再举手。", "There are already 200 people in the queue. Please raise your hand a little later.");
    public static readonly Refusal FloorNobody = new("floor.nobody", "现在没有可以这样做的人。", "There is nobody to give the floor to.");
    public static readonly Refusal FloorSeconds = new("floor.seconds", "每人发言时间为 0 到 900 秒。", "Time per person is 0 to 900 seconds.", 400);

    // Questions
    public static readonly Refusal QuestionText = new("question.text", "请填写问题，最多 200 个字。", "A question needs text, at most 200 characters.", 400);
    public static readonly Refusal QuestionTooMany = new("question.too-many", "本次闪聚的提问已满 100 条。", "This gathering has 100 questions already.");
    public static readonly Refusal QuestionTarget = new("question.target", "这个问题不存在，或者不能再这样做。", "The question does not exist, or this can no longer be done with it.", 400);
    public static readonly Refusal QuestionAnswer = new("question.answer", "答复最多 500 个字。", "An answer has at most 500 characters.", 400);

    // Posting rules
    public static readonly Refusal PostRules = new("post.rules", "请先阅读并同意发言规则。", "Please read and accept the posting rules first.", 403);
    public static readonly Refusal RulesText = new("rules.text", "请填写发言规则，最多 1000 个字。", "Posting rules need text, at most 1,000 characters.", 400);
    public static readonly Refusal RulesVersion = new("rules.version", "发言规则已有变化，请重新阅读。", "The posting rules have changed; please read them again.");

    // Flags and appeals
    public static readonly Refusal FlagReason = new("flag.reason", "请填写举报理由，最多 200 个字。", "Flagging needs a reason of at most 200 characters.", 400);
    public static readonly Refusal FlagTarget = new("flag.target", "这条消息不存在、已经隐藏，或者是你自己的。", "The message doesn't exist, is already hidden, or is your own.", 400);
    public static readonly Refusal FlagTooMany = new("flag.too-many", "你在本次闪聚中举报的消息已满 20 条。", "You have flagged 20 messages in this gathering already.");
    public static readonly Refusal HideRestored = new("hide.restored", "这条消息经申诉已恢复，不能再隐藏。", "The message was restored on appeal and cannot be hidden again.");
    public static readonly Refusal AppealTarget = new("appeal.target", "没有可以申诉的消息。", "There is no message you can appeal for.", 400);
    public static readonly Refusal AppealText = new("appeal.text", "请填写申诉理由，最多 500 个字。", "An appeal needs a reason of at most 500 characters.", 400);
    public static readonly Refusal AppealDecided = new("appeal.decided", "这项申诉已经有了结论。", "The appeal has already been decided.");
    public static readonly Refusal AppealSameOfficer = new("appeal.same-officer", "隐藏消息的人不能处理对它的申诉，请由另一位负责人处理。", "The officer who hid the message can't decide the appeal; another officer has to.", 403);
    public static readonly Refusal AppealNote = new("appeal.note", "不予恢复须写明理由，最多 200 个字。", "Denying an appeal needs a reason of at most 200 characters.", 400);

    // Pictures
    public static readonly Refusal MediaType = new("media.type", "只支持 JPEG、PNG、WebP 和 GIF 图片。", "Only JPEG, PNG, WebP and GIF pictures are accepted.", 415);
    public static readonly Refusal MediaSize = new("media.size", "图片不能超过 10 MB，缩略图不能超过 200 KB。", "Pictures can have up to 10 MB, thumbnails up to 200 KB.", 413);
    public static readonly Refusal MediaDay = new("media.day", "你 24 小时内上传的图片和录音录像已达上限，请明天再传；文字消息照常发送。", "You have reached your upload limit for 24 hours. You can still send messages without files.", 429);
    public static readonly Refusal MediaDisk = new("media.disk", "服务器空间不足，暂时不能上传图片和录音录像；文字消息照常发送。", "The hub is running out of space and accepts no pictures or recordings for now. You can still send messages without files.", 503);

    public static readonly Refusal RecordingType = new("media.recording-type", "这个文件不是每部手机都能播放。请用 MP4（H.264/AAC）、M4A 或 MP3；用相机拍摄时，请关闭“高效视频”（HEVC）。", "This file won't play on every phone. Use MP4 (H.264/AAC), M4A or MP3. In your camera's settings, turn off high-efficiency video (HEVC).", 415);
    public static readonly Refusal ClipSize = new("media.clip-size", "录音不超过 60 秒、2 MB；录像不超过 5 分钟、200 MB。", "Voice messages can have up to 60 seconds and 2 MB, videos up to 5 minutes and 200 MB.", 413);
    public static readonly Refusal FileSize = new("media.file-size", "文件不超过 50 MB，文件名不超过 120 个字。", "Files can have up to 50 MB and a name of up to 120 characters.", 413);

    // Lessons
    public static readonly Refusal LessonSize = new("lesson.size", "微党课最长 5 分钟，不超过 200 MB。", "A lesson can be up to 5 minutes long and 200 MB in size.", 413);
    public static readonly Refusal LessonIncomplete = new("lesson.incomplete", "还没有上传完，请再发送一次。", "The upload isn't complete. Please send it again.");
    public static readonly Refusal LessonScript = new("lesson.script", "只能为标有“可配音”的文章配音。", "You can only voice a text that is marked for voicing.");
    public static readonly Refusal LessonReviewer = new("lesson.reviewer", "本支部以外，由各组织的宣传委员、书记或副书记发布给自己的成员。", "Outside its own branch, a lesson is released by each organisation's publicity officer, secretary or deputy.", 403);
    public static readonly Refusal LessonOwn = new("lesson.own", "自己的微党课须由另一个人审核发布。", "Somebody else has to release your own lesson.", 403);
    public static readonly Refusal LessonCall = new("lesson.call", "请填写主题（最多 60 个字），并选择一年以内的截止日期。", "Enter a topic of up to 60 characters and a last day within the next year.", 400);
    public static readonly Refusal LessonCalls = new("lesson.calls", "同时最多进行 5 次征集，请先取消一次。", "Five calls are open already. Cancel one first.");
    public static readonly Refusal LessonCallOver = new("lesson.call-over", "这次征集已经结束。不参加征集，也可以发送这节课。", "This call has ended. You can still send your lesson without it.");

    // Suggestions
    public static readonly Refusal SuggestionExists = new("suggestion.exists", "这条消息已经转为建议了。", "This message is already a suggestion.");
    public static readonly Refusal SuggestionMerge = new("suggestion.merge", "只能并入同一承办方还在办的、更早提出的建议。", "It can be merged only into an earlier suggestion that is still open at the same desk.");
    public static readonly Refusal SuggestionShared = new("suggestion.shared", "这条建议已和别人的合并，不能由一个人撤回。", "This suggestion has been merged with somebody else's, so one author can't withdraw it.");
    public static readonly Refusal SuggestionOwner = new("suggestion.owner", "请从名单里选一位负责人。", "Choose an owner from the list.", 400);

    // Consultations
    public static readonly Refusal ConsultationUnanswered = new("consultation.unanswered", "对方还在等答复，请先答复再办结。", "The member is still waiting. Reply before you close it.");
    public static readonly Refusal ConsultationInTime = new("consultation.in-time", "超过答复时限还没有答复的，才可以再问上级。", "You can ask the committee above once the time for a reply has passed without one.");
    public static readonly Refusal ConsultationNoneAbove = new("consultation.none-above", "系统内没有更上一级的班子可以问。", "There is no committee above this one in the hub.");
    public static readonly Refusal DeskHours = new("desk.hours", "请填写起止钟点和依据，生效日期从明天起，两年以内。", "Give the hours and the source. They can start from tomorrow, and within two years.", 400);
    public static readonly Refusal DeskRota = new("desk.rota", "值班表由书记或副书记安排。", "The secretary or a deputy sets the rota.", 403);
    public static readonly Refusal DeskRotaOfficers = new("desk.rota-officers", "只能安排本组织现任的班子成员值班。", "Only present members of this committee can be on its rota.", 400);
    public static readonly Refusal ConsultationSubject = new("consultation.subject", "请填写要咨询的事，最多 100 个字。", "A question needs a subject, at most 100 characters.", 400);
    public static readonly Refusal ConsultationNoDesk = new("consultation.no-desk", "你所在的组织还没有登记班子成员，请联系上级组织。", "Your organisation has no committee on record yet. Please contact the organisation above.");
    public static readonly Refusal ConsultationTooMany = new("consultation.too-many", "未办结的咨询已有 5 件，请先办结其中一件。", "Five consultations are still open; please close one first.");
    public static readonly Refusal ConsultationClosed = new("consultation.closed", "咨询已办结；本人可以重新打开。", "The consultation is closed; the member may reopen it.");
    public static readonly Refusal ConsultationOpen = new("consultation.open", "咨询办结后才能评价。", "You can say whether it helped once the consultation is closed.");
    public static readonly Refusal ConsultationTaken = new("consultation.taken", "已有其他负责人接手。", "Another officer is already handling this.");
    public static readonly Refusal ConsultationHand = new("consultation.hand", "这件咨询由其他负责人办理，请先接手或请其转交。", "Another officer is handling this. Take it over first, or ask them to hand it over.");
    public static readonly Refusal ConsultationOfficer = new(
        "consultation.officer", "只能转交给本组织班子里能看到这件咨询的其他成员。",
        "It can be handed only to another officer of the same committee who can read it.", 400);
    public static readonly Refusal ConsultationReader = new(
        "consultation.reader", "请选择本组织班子的一位成员。",
        "Please choose an officer of this committee.", 400);
    public static readonly Refusal ConsultationMemberOnly = new("consultation.member-only", "只有咨询的本人可以这样做。", "Only the member who asked may do this.", 403);
    public static readonly Refusal ConsultationMoved = new("consultation.moved", "咨询人已转到其他组织，原来的咨询只能查看。", "The member has moved to another organisation. The old conversation can only be read.");
    public static readonly Refusal ConsultationFull = new("consultation.full", "这件咨询内容已满，请另开一件。", "This consultation is full; please open another.");

    // Before and after a meeting, and its hall
    public static readonly Refusal ExcuseLate = new("gathering.excuse-late", "会议已经开始，请联系负责人为你请假。", "The meeting has started. Ask an officer to excuse you.", 403);
    public static readonly Refusal PlanOver = new("plan.over", "会议已经开始或已取消，不能再修改。", "The meeting has started or was called off, so its plan can't change.");
    public static readonly Refusal PlanReason = new("plan.reason", "请写明原因，最多 200 个字。", "Give a reason of up to 200 characters.", 400);
    public static readonly Refusal PlanTimes = new("plan.times", "可以每周或每月召开，共 2 到 26 次。", "A series has 2 to 26 meetings, weekly or monthly.", 400);
    public static readonly Refusal PlanRepeated = new("plan.repeated", "这次会议已经属于一个系列。", "This meeting is already part of a series.");
    public static readonly Refusal ProposalTitle = new("proposal.title", "请填写议题，最多 100 个字。", "Name the item in up to 100 characters.", 400);
    public static readonly Refusal ProposalMembers = new("proposal.members", "只有受邀的党员可以建议议题。", "Only Party members who are invited can propose an item.", 403);
    public static readonly Refusal ProposalTooMany = new("proposal.too-many", "你已有 5 条建议在等答复，请等答复后再提。", "Five of your proposals are waiting. Add more once they are answered.");
    public static readonly Refusal ProposalDecided = new("proposal.decided", "这条建议已经答复过了。", "This proposal has already been answered.");
    public static readonly Refusal PaperName = new("paper.name", "材料要有文件名，最多 120 个字。", "A paper needs a file name of up to 120 characters.", 400);
    public static readonly Refusal PaperSize = new("paper.size", "每份材料不能超过 20 MB。", "A paper can be up to 20 MB.", 413);
    public static readonly Refusal PaperFormat = new("paper.format", "只能上传 PDF、DOCX、XLSX、PPTX 或图片，且不能含宏或脚本。", "A paper must be a PDF, DOCX, XLSX, PPTX or picture, without macros or scripts.", 415);
    public static readonly Refusal PaperTooMany = new("paper.too-many", "一次会议最多 20 份材料，每份最多 50 个版本。", "A meeting can have up to 20 papers, each with up to 50 versions.");
    public static readonly Refusal PaperFinal = new("paper.final", "纪要已签署或会议没有召开，材料不能再改。", "Papers can't change once the minutes are signed or the meeting is called off.");
    public static readonly Refusal HallPairing = new("hall.pairing", "配对码不对或已过期，请输入大屏上现在的 8 位数字。", "That pairing code is wrong or has expired. Enter the 8 digits on the screen.", 400);
    public static readonly Refusal HallCode = new("hall.code", "签到码不对或已过期，请重新扫码，或输入大屏上的 6 位数字。", "That code is wrong or has expired. Scan again, or enter the 6 digits on the screen.", 400);
    public static readonly Refusal HallTries = new("hall.tries", "输错的次数太多，请一分钟后再试。", "Too many wrong codes. Try again in a minute.", 429);
    public static readonly Refusal HallPin = new("hall.pin", "只能把没有隐藏的文字消息放上大屏。", "Only a text message that is not hidden can be pinned.", 400);
    public static readonly Refusal MinutesQuotes = new("minutes.quotes", "只有闪聚的纪要可以摘录发言，最多 5 条没有隐藏的文字消息。", "Only a flash gathering's minutes can quote messages: up to 5 texts that are not hidden.", 400);
    public static readonly Refusal MinutesPublish = new("minutes.publish", "只能公开委员会已签署纪要中的决定。", "Only a decision from a committee's signed minutes can be published.");
    public static readonly Refusal CatchUpClosed = new("catch-up.closed", "应到未到的党员可以在会后 30 天内补学一次。委员会会议和生活会不能补学。", "You can catch up once, within 30 days, on a meeting you were expected at and missed. Committee and life meetings are excluded.");
    public static readonly Refusal CatchUpUnread = new("catch-up.unread", "请先打开已签署的纪要，以及每份材料和录音录像。", "First open the signed minutes and every paper and recording.");
    public static readonly Refusal CatchUpText = new("catch-up.text", "体会至少要有 20 个不同的字，最多 2000 字。", "Write at least 20 different characters, and at most 2,000 in all.", 400);
    public static readonly Refusal LogPrivate = new("log.private", "生活会的发言记录只有到会的人可以看。", "Only the people who attended can read the log of a life meeting.", 403);
    public static readonly Refusal LogErased = new("log.erased", "发言记录已过保存期限并已删除，纪要仍然保留。", "The log was erased at the end of its retention period. The minutes are kept.");
    public static readonly Refusal AppealLate = new("appeal.late", "消息隐藏已超过 30 天，不能再申诉。", "The message was hidden more than 30 days ago, so it is too late to appeal.");
    public static readonly Refusal AppealAbove = new("appeal.above", "申诉超过 3 个工作日没有处理，已转由上级组织决定。", "This appeal waited more than 3 working days, so the level above decides it.", 403);

    // Minutes
    public static readonly Refusal MinutesNotClosed = new("minutes.not-closed", "闪聚结束后才能签署纪要。", "Minutes can be signed once the gathering is closed.");
    public static readonly Refusal MinutesVersion = new("minutes.version", "纪要已有更新的版本，请刷新后再试。", "There is a newer version of the minutes; please reload.");
    public static readonly Refusal MinutesReason = new("minutes.reason", "纪要已签署，修改须写明理由，最多 200 个字。", "The minutes are signed: an amendment needs a reason of at most 200 characters.", 400);
    public static readonly Refusal MinutesRemarks = new("minutes.remarks", "备注最多 2000 个字。", "Remarks have at most 2,000 characters.", 400);

    // The tree
    public static readonly Refusal TreeOfficer = new("tree.officer", "只有上级组织的书记、副书记或组织委员可以这样做。", "Only the secretary, deputy or organisation officer of the organisation above may do this.", 403);
    public static readonly Refusal TreeName = new("tree.name", "请填写组织名称，最多 60 个字，不含 / 和 >。", "A name is needed, at most 60 characters, without / and >.", 400);
    public static readonly Refusal TreeNameTaken = new("tree.name-taken", "同一上级下已有同名组织，请先改名。", "There is already an organisation with this name here. Please rename one of them first.");
    public static readonly Refusal TreeKind = new("tree.kind", "这类组织不能设在该上级之下。", "An organisation of this kind can't be placed there.");
    public static readonly Refusal TreeDepth = new("tree.depth", "组织层级最多 12 级。", "The tree has at most 12 levels.");
    public static readonly Refusal TreeCycle = new("tree.cycle", "不能移到自己或自己的下级之下。", "An organisation can't be moved below itself.");
    public static readonly Refusal TreeSame = new("tree.same", "没有变化：已经是这样了。", "Nothing to change: it is already like this.");
    public static readonly Refusal TreeRoot = new("tree.root", "最上级组织不能移动、合并或撤销。", "The topmost organisation cannot be moved, merged or dissolved.");
    public static readonly Refusal TreeNotEmpty = new("tree.not-empty", "组织中还有党员或下级组织，请先写明去向。", "It still has members or organisations below it. Please say where they should go.");
    public static readonly Refusal TreeTarget = new("tree.target", "目标组织不能接收这些党员或下级组织。", "The target can't take these members or organisations.");
    public static readonly Refusal TreeSector = new("tree.sector", "条线上级应为党委、联盟、集群或网格，党小组不列入条线。", "A sector must be led by a committee, alliance, cluster or grid; groups belong to none.", 400);

    // Clubs
    public static readonly Refusal ClubBranch = new("club.branch", "生活小组只能关联到党支部、联合党支部、党总支或党委。", "Only a branch, joint branch, general branch or committee can adopt a life group.");
    public static readonly Refusal ClubMost = new("club.most", "一个生活小组最多关联 10 个组织。", "A life group can be linked to at most 10 organisations.");
    public static readonly Refusal ClubMember = new("club.member", "该生活小组中没有本组织的党员，不能关联。", "No member of this organisation is in the life group, so it can't be linked.");
    public static readonly Refusal ClubOfficer = new("club.officer", "只有该组织的书记、副书记、组织委员或生活小组负责人可以解除关联。", "Only the organisation's secretary, deputy or organisation officer, or the life group's leader, can end this.", 403);

    // Enterprises
    public static readonly Refusal EnterpriseId = new("enterprise.id", "企业编号格式有误。", "The enterprise's id is malformed.", 400);
    public static readonly Refusal EnterpriseName = new("enterprise.name", "请填写企业名称，最多 60 个字。", "An enterprise needs a name, at most 60 characters.", 400);
    public static readonly Refusal EnterpriseFields = new("enterprise.fields", "地区和行业最多 30 个字，职工人数为 0 到 1000 万。", "Region and industry have at most 30 characters, staff is 0 to 10 million.", 400);
    public static readonly Refusal EnterpriseEnded = new("enterprise.ended", "该企业已经合并或注销。", "The enterprise was merged or closed.");
    public static readonly Refusal EnterpriseHasBranch = new("enterprise.has-branch", "该企业已有自己的党组织。", "The enterprise has an organisation of its own.");
    public static readonly Refusal EnterpriseCover = new("enterprise.cover", "请选择党委、党总支、党支部、联合党支部、集群或网格来覆盖该企业。", "Choose a committee, general branch, branch, joint branch, cluster or grid to cover the enterprise.", 400);
    public static readonly Refusal EnterpriseMember = new("enterprise.member", "登记号码与姓名不符，或者没有此人。", "The number and the name do not match, or there is no such person.", 400);
    public static readonly Refusal EnterpriseDeclared = new("enterprise.declared", "此人已在申报名单中。", "This person has already been declared.");
    public static readonly Refusal EnterpriseDeclaredMost = new("enterprise.declared-most", "申报名单最多 500 人。", "At most 500 people can be declared.");
    public static readonly Refusal EnterpriseFull = new("enterprise.full-members", "正式党员不足 3 人，不能单独成立党支部，可加入联合党支部。", "An enterprise needs three full members for a branch of its own. Until then they can join a joint branch.");
    public static readonly Refusal SeatTaken = new("seat.taken", "该企业已有席位代表，请先撤销。", "The enterprise already has a seat holder. Please end that seat first.");
    public static readonly Refusal SeatMember = new("seat.member", "此人是该组织的党员，不需要席位。", "This person is a member there and needs no seat.");
    public static readonly Refusal SeatNone = new("seat.none", "该企业没有席位。", "The enterprise has no seat.");

    public static readonly Refusal RightCard = new("right.card", "持活动证在这里参加活动；表决、选举和被选举在正式组织关系所在支部行使。", "With an activity card you can take part here. You vote, elect and stand for election in the branch that holds your formal membership.", 403);
    public static readonly Refusal RightInformal = new("right.informal", "这里只有非正式投票；表决、选举和被选举在正式组织关系所在支部行使。", "Polls here are informal. You vote, elect and stand for election in the branch that holds your formal membership.", 403);
    public static readonly Refusal RightDuesAtHome = new("right.dues-at-home", "党费在正式组织关系所在支部交纳。", "Dues are paid in the branch that holds your formal membership.", 403);
    public static readonly Refusal RightSeat = new("right.seat", "席位代表可以参加和提问，不计入应到，没有表决权。", "With a seat you can take part and ask questions, but you are not counted and have no vote.", 403);
    public static readonly Refusal RightSuggestOnly = new("right.suggest-only", "可以提出建议；正式提议由正式党员和预备党员提出。", "You can make suggestions; only full and probationary members can propose motions.", 403);
    public static readonly Refusal PersonnelOnly = new("right.personnel-only", "只有本组织或上级组织的书记、副书记、组织委员可以这样做。", "Only the secretary, deputy or organisation officer of this organisation or of one above may do this.", 403);
    public static readonly Refusal SuperiorOnly = new("right.superior-only", "须由上级组织的书记、副书记或组织委员决定。", "Only the secretary, deputy or organisation officer of an organisation above can decide this.", 403);

    // Elections and evaluations
    public static readonly Refusal ElectionCommittee = new("election.committee", "这一步由本组织的委员会办理。", "This step is for the organisation's committee.", 403);
    public static readonly Refusal ElectionBranch = new("election.branch", "只有党支部可以发起。", "Only a branch can hold this.");
    public static readonly Refusal ElectionRunning = new("election.running", "已有一次选举正在进行，请先完成或取消。", "An election is already under way. Finish or cancel it first.");
    public static readonly Refusal ElectionStage = new("election.stage", "现在不能办这一步，可能已经办过或时间已过。", "This step isn't available now. It may have been done already, or its time is up.");
    public static readonly Refusal ElectionVersion = new("election.version", "内容刚有变动，请重新看过再批复。", "This has just changed. Please read it again before you decide.");
    public static readonly Refusal ElectionReason = new("election.reason", "请填写理由或批复依据，最多 200 个字。", "Give a reason or reference of at most 200 characters.", 400);
    public static readonly Refusal ElectionSeats = new("election.seats", "正式党员 7 人以上须选举委员会：支部设委员 3 到 7 名，其他组织最多 11 名。", "With 7 or more full members, a committee is elected: 3 to 7 seats in a branch, up to 11 elsewhere.", 400);
    public static readonly Refusal ElectionDirect = new("election.direct", "正式党员不足 7 人，不设委员会，直接选举书记、副书记。", "With fewer than 7 full members there is no committee. The secretary and deputy are elected directly.", 400);
    public static readonly Refusal ElectionDeputies = new("election.deputies", "副书记设 0 到 2 名。", "There can be 0 to 2 deputies.", 400);
    public static readonly Refusal ElectionEligible = new("election.eligible", "人选须是本组织在册的正式党员，不能重复，最多 20 人。", "Candidates must be full members registered here. Name each once, and at most 20.", 400);
    public static readonly Refusal ElectionFewCandidates = new("election.few-candidates", "候选人不够：委员候选人须比名额多五分之一（3 名至少 4 人），书记、副书记每个名额至少 1 人。", "Too few candidates. The committee needs a fifth more than it has seats (4 for 3), and each secretary or deputy seat needs one.", 400);
    public static readonly Refusal ElectionLeaders = new("election.leaders", "书记、副书记候选人不能是同一人；设委员会的，须同时是委员候选人。", "Nobody can stand for both secretary and deputy. If a committee is elected, they must stand for it too.", 400);
    public static readonly Refusal ElectionOwn = new("election.own", "你是这次选举的人选，请另一位负责人批复。", "You are a candidate in this election. Ask another officer to decide.", 403);
    public static readonly Refusal ElectionScrutineers = new("election.scrutineers", "请从本组织党员中提名 2 到 10 名监票人，候选人不能担任。", "Name 2 to 10 of the organisation's Party members as scrutineers. Candidates can't be scrutineers.", 400);
    public static readonly Refusal ElectionNotReady = new("election.not-ready", "选举须在本组织的党员大会上进行，候选人须先经上级同意。", "An election is held in the organisation's own members' meeting, after the level above has consented to the candidates.");
    public static readonly Refusal ElectionMethod = new("election.method", "请先表决通过选举办法和监票人。", "The meeting must adopt the method and the scrutineers first.");
    public static readonly Refusal ElectionOnPaper = new("election.on-paper", "大会通过的选举办法是纸质投票。", "The meeting decided to vote on paper.");
    public static readonly Refusal ElectionReduce = new("election.reduce", "当选人不足时才能减少名额；票数相等的须重新投票，书记不能空缺。", "Seats can be reduced only after too few were elected. A tie needs another ballot, and there must be a secretary.");
    public static readonly Refusal ElectionChanged = new("election.changed", "表决开始后选举情况有变，请作废后重新表决。", "The election changed after this vote opened. Void the vote and hold it again.");
    public static readonly Refusal ElectionPortfolios = new("election.portfolios", "组织、宣传、纪检委员各一人，须从当选的委员中产生。", "Each portfolio goes to one of the elected committee members.", 400);
    public static readonly Refusal ElectionNominationDays = new("election.nomination-days", "自荐期为 3 到 14 天。", "Nominations stay open for 3 to 14 days.", 400);
    public static readonly Refusal ElectionVotingDays = new("election.voting-days", "投票期为 1 到 7 天。", "Voting lasts 1 to 7 days.", 400);
    public static readonly Refusal ElectionFewMembers = new("election.few-members", "支部党员不足 5 人，无法保证投票保密，请上级组织任命。", "With fewer than 5 Party members the vote wouldn't be secret. Ask the level above to appoint someone.");
    public static readonly Refusal ElectionStaff = new("election.staff", "按现行规定，只有党员可以自荐。", "Under the current policy, only Party members can stand.", 403);
    public static readonly Refusal ElectionStatement = new("election.statement", "自荐的话最多 200 个字。", "Your statement can have at most 200 characters.", 400);
    public static readonly Refusal ElectionWinner = new("election.winner", "只有当选人可以答复。", "Only the winner can answer.", 403);
    public static readonly Refusal BoxNoVote = new("box.no-vote", "你不在这次投票的名单上，名单在投票开始时已确定。", "You are not on the list of voters, which was fixed when voting opened.", 403);
    public static readonly Refusal BoxVoted = new("box.voted", "你已经投过票了，以第一次为准。", "You have already voted. Your first ballot counts.");
    public static readonly Refusal BoxClosed = new("box.closed", "现在不在投票时间内。", "Voting is not open.");
    public static readonly Refusal BoxLost = new("box.lost", "系统故障后无法读取已收到的票，这次投票须重新进行。", "The ballots can't be read after a system failure, so this vote has to be held again.");
    public static readonly Refusal EvaluationYear = new("evaluation.year", "民主评议每年一次，只能评议今年或去年。", "There is one evaluation a year, for this year or the last.");
    public static readonly Refusal EvaluationMobile = new("evaluation.mobile", "只有流动党员可以在别处参加评议。", "Only mobile members can be evaluated elsewhere.", 400);
    public static readonly Refusal EvaluationNobody = new("evaluation.nobody", "没有需要评定等次的党员。", "There is nobody to grade.");
    public static readonly Refusal EvaluationPresent = new("evaluation.present", "手机测评须在组织生活会上发起，且至少 5 名党员在场；也可以改用纸质测评表。", "Forms on phones need a life meeting in session with at least 5 Party members present. You can use paper instead.");
    public static readonly Refusal EvaluationOnPaper = new("evaluation.on-paper", "这次评议使用纸质测评表。", "This evaluation uses paper forms.");
    public static readonly Refusal EvaluationForm = new("evaluation.form", "请给表上的每位同志选一个等次，不评自己。", "Choose one grade for each person on the form. You don't rate yourself.", 400);
    public static readonly Refusal EvaluationForms = new("evaluation.forms", "收回份数须是整数，不能为负，也不能多于参加评议的人数。", "Forms returned must be a whole number from 0 to the number of participants.", 400);
    public static readonly Refusal EvaluationCounts = new("evaluation.counts", "各等次票数不能为负；每人合计不能多于收回份数，本人不评自己。", "Counts can't be negative, and a person's counts can't add up to more than the forms returned by others.", 400);
    public static readonly Refusal EvaluationGrade = new("evaluation.grade", "请选择等次并填写理由，最多 200 个字。", "Choose a grade and give a reason of at most 200 characters.", 400);
    public static readonly Refusal EvaluationExcellent = new("evaluation.excellent", "优秀不能超过评定人数的三分之一。", "At most a third of the graded members can be excellent.");
    public static readonly Refusal EvaluationOwn = new("evaluation.own", "不能给自己定等次，请另一位委员或上级组织填写。", "You can't set your own grade. Ask another committee member or the level above.", 403);
    public static readonly Refusal EvaluationUngraded = new("evaluation.ungraded", "还有同志没有评定等次。", "Some members have no grade yet.");
    public static readonly Refusal EvaluationDispute = new("evaluation.dispute", "收到等次后 5 个工作日内可以提出一次异议。", "You can dispute your grade once, within 5 working days of receiving it.");

    // Offices
    public static readonly Refusal OfficeTerm = new("office.term", "任期为 1 到 5 年，一般为 3 年，村和社区为 5 年。", "A term lasts 1 to 5 years: 3 as a rule, 5 in villages and communities.", 400);
    public static readonly Refusal OfficeSelf = new("office.self", "不能任命自己。", "You can't appoint yourself.", 403);
    public static readonly Refusal OfficeConfirmed = new("office.confirmed", "此人的组织关系不在册，须由上级组织任命。", "This person is not registered here, so only the organisation above can appoint them.", 403);
    public static readonly Refusal OfficePlace = new("office.place", "任职的人须在本组织或下级组织的名册上。", "The person must be on the roster of this organisation or one below it.");
    public static readonly Refusal OfficeHeld = new("office.held", "这个人已经担任该职务。", "This person already holds the post.");
    public static readonly Refusal OfficeSecretary = new("office.secretary", "本组织已有书记，请先免去现任书记。", "This organisation already has a secretary. Please end that person's term first.");
    public static readonly Refusal OfficeRole = new("office.role", "这类组织不设该职务。", "This kind of organisation has no such post.", 400);
    public static readonly Refusal OfficeReason = new("office.reason", "请填写免职理由，最多 200 个字。", "Ending a post needs a reason of at most 200 characters.", 400);
    public static readonly Refusal OfficeElected = new("office.elected", "这个职务应由选举产生。直接任命须写明理由，最多 200 个字。",
        "This post is normally elected. A direct appointment needs a reason of at most 200 characters.", 400);
    public static readonly Refusal OfficeFinance = new("office.finance", "财务须由党员担任。", "The finance officer must be a Party member.", 403);
    public static readonly Refusal OfficeEnded = new("office.ended", "没有正在担任的该职务。", "Nobody holds this post at the moment.");

    // Votes for those whose relation is elsewhere
    public static readonly Refusal VotePolicyReason = new("vote-policy.reason", "请填写理由，最多 200 个字。", "A reason of at most 200 characters is needed.", 400);
    public static readonly Refusal VotePolicyTime = new("vote-policy.time", "请填写起止时间：止于将来，最长一年。", "Please enter a start and an end: it must end in the future and last at most one year.", 400);
    public static readonly Refusal VotePolicyVersion = new("vote-policy.version", "该政策已有变化，请刷新后再试。", "The policy has changed; please reload.");

    // Votes
    public static readonly Refusal MeetingPolicy = new("vote.policy", "记录保存 1 到 30 年，生效日期不能早于今天。", "Logs are kept for 1 to 30 years, and the start date can't be in the past.", 400);
    public static readonly Refusal VoteKind = new("vote.kind", "只有党员大会、支委会和党委会可以表决。", "Only members' meetings and committee meetings can vote.");
    public static readonly Refusal VoteTopic = new("vote.topic", "这类会议不能表决这个事项。", "This kind of meeting can't vote on this.");
    public static readonly Refusal VoteTitle = new("vote.title", "请填写表决事项，最多 200 个字；说明最多 500 个字。", "Enter the motion in at most 200 characters. A note can have up to 500.", 400);
    public static readonly Refusal VoteRunning = new("vote.running", "还有一项表决没有结束，请先结束或作废。", "A vote is still open. Close it or declare it void first.");
    public static readonly Refusal VoteTooMany = new("vote.too-many", "一次会议最多表决 200 项。", "A meeting can hold at most 200 votes.");
    public static readonly Refusal VoteNoBase = new("vote.no-base", "没有具有表决权的党员，不能表决。", "Nobody here has a vote, so no vote can open.");
    public static readonly Refusal VoteGate = new("vote.gate", "到会人数不足，不能表决。", "Too few voters are present to open the vote.");
    public static readonly Refusal VoteSecret = new("vote.secret", "这个事项须无记名投票。", "This needs a secret vote.");
    public static readonly Refusal VotePhones = new("vote.phones", "手机无记名投票须经上级组织同意，请改用纸质票。", "Secret votes on phones need permission from the level above. Use paper instead.", 403);
    public static readonly Refusal VoteFewPhones = new("vote.few-phones", "手机无记名投票至少要有 5 名有表决权的党员到会，请改用纸质票。", "A secret vote on phones needs at least 5 voters present. Use paper instead.");
    public static readonly Refusal VoteFewBallots = new("vote.few-ballots", "收到的票不足 5 张，公布结果会暴露个人的选择。请继续等待，或作废后改用纸质票。", "With fewer than 5 ballots, a result would give people's choices away. Wait for more, or void the vote and use paper.");
    public static readonly Refusal VoteRepeated = new("vote.repeated", "这个事项已经用手机无记名表决过。再投一次，两次结果之差可能暴露个人的选择。", "This motion has already had a secret vote on phones. The difference between two results could reveal someone's ballot.");
    public static readonly Refusal VoteOnPaper = new("vote.on-paper", "这项表决使用纸质票，由两名监票人确认计票后结束。", "This vote is on paper. It closes when two scrutineers confirm the count.");
    public static readonly Refusal VoteNotPaper = new("vote.not-paper", "这项表决不使用纸质票。", "This vote is not on paper.");
    public static readonly Refusal VoteOver = new("vote.over", "这项表决已经结束。", "This vote has ended.");
    public static readonly Refusal VoteCast = new("vote.cast", "你已经投过票，以第一次为准，不能更改。", "You have already voted. Your first ballot counts and can't be changed.");
    public static readonly Refusal VoteMarks = new("vote.marks", "请为每一项选择赞成、反对或弃权。", "Choose for, against or abstain on every line.", 400);
    public static readonly Refusal VoteOverSeats = new("vote.over-seats", "赞成和另选的人数合计不能超过应选名额。", "You can't choose more people than there are seats, including those you write in.", 400);
    public static readonly Refusal VoteWriteIn = new("vote.write-in", "每投一张不赞成票才能另选一人，另选人须有被选举权，且不能重名或重复。", "You can write in one person for each vote against. Each name must identify one member who can be elected.", 400);
    public static readonly Refusal VoteNotVoter = new("vote.not-voter", "你不在这项表决的投票人之列。", "You are not among the voters in this vote.", 403);
    public static readonly Refusal VoteExcluded = new("vote.excluded", "经上级同意和会议表决，你本次不计入应到人数，不参加表决。", "The meeting has left you out of its voters, with consent from the level above.", 403);
    public static readonly Refusal VoteLost = new("vote.lost", "你的组织关系或身份在开会后发生了变化，不能在本次会议表决。", "Your membership or standing has changed since the meeting opened, so you can't vote in it.", 403);
    public static readonly Refusal VoteGranted = new("vote.granted", "你的表决权经批准取得，只适用于一般决议。", "Your vote was granted by policy and counts in resolutions only.", 403);
    public static readonly Refusal VoteWritten = new("vote.written", "你的书面意见已经计入，不能再次投票。", "Your written opinion counts, so you can't vote again.");
    public static readonly Refusal VoteHands = new("vote.hands", "举手人数合计不能超过在现场且尚未投票的人数；无记名投票不能举手。", "There can't be more hands than voters on site who haven't voted. A secret vote has no show of hands.", 400);
    public static readonly Refusal VoteNumber = new("vote.number", "请填写 0 或正整数。", "Enter a whole number, 0 or more.", 400);
    public static readonly Refusal VoteReason = new("vote.reason", "请填写理由，最多 200 个字。", "Enter a reason of at most 200 characters.", 400);
    public static readonly Refusal VoteScrutineers = new("vote.scrutineers", "请从到会党员中选 2 到 10 名监票人，候选人和当事人不能监票。", "Choose 2 to 10 scrutineers from the members present. Candidates and the person concerned can't be scrutineers.", 400);
    public static readonly Refusal VoteScrutineerOnly = new("vote.scrutineer-only", "计票结果由主持人或监票人录入，由监票人确认。", "The chair or a scrutineer enters the count, and only scrutineers confirm it.", 403);
    public static readonly Refusal VoteScrutineerElected = new("vote.scrutineer-elected", "按这份计票你可能当选，须由另外两名监票人确认。监票人不够的，请作废本次投票，改选监票人后重新投票。", "This count could elect you, so two other scrutineers must confirm it. If there aren't enough, void the vote and hold it again with other scrutineers.", 403);
    public static readonly Refusal VoteRecounted = new("vote.recounted", "计票结果尚未录入或已经改动，请核对后再确认。", "The count is missing or has changed. Check it before you confirm.");
    public static readonly Refusal PaperIssued = new("vote.paper-issued", "发出票数不能多于在现场的投票人数。", "More ballots can't be issued than there are voters on site.", 400);
    public static readonly Refusal PaperReturned = new("vote.paper-returned", "有效票加无效票须等于收回票数。", "Valid and invalid ballots must add up to the ballots returned.", 400);
    public static readonly Refusal PaperLine = new("vote.paper-line", "赞成、不赞成和弃权合计须等于有效票数。", "For, against and abstentions must add up to the valid ballots.", 400);
    public static readonly Refusal PaperAyes = new("vote.paper-ayes", "赞成票合计不能多于应选名额乘以有效票数。", "All votes in favour together can't exceed seats times valid ballots.", 400);
    public static readonly Refusal PaperWriteIns = new("vote.paper-write-ins", "另选人须有被选举权且不重复，每人得票不能多于有效票，合计不能多于不赞成票。", "Write-ins must be different members who can be elected. None can exceed the valid ballots, and together they can't exceed the votes against.", 400);
    public static readonly Refusal OpinionLate = new("vote.opinion-late", "书面意见须在开会前提交。", "A written opinion has to be sent before the meeting opens.");
    public static readonly Refusal PhonesUntil = new("vote.phones-until", "截止日期不能早于今天，最长一年。", "The permission must end between today and a year from now.", 400);
    public static readonly Refusal ExclusionMember = new("exclusion.member", "只能为本组织在册的正式党员申请，且不能重复申请。", "An exclusion is for a registered full member of this organisation who doesn't have one yet.");
    public static readonly Refusal ExclusionDecided = new("exclusion.decided", "这项申请已经办理。", "This request has already been decided.");
    public static readonly Refusal ExclusionOwn = new("exclusion.own", "不能审批自己提出的或关于自己的申请。", "You can't decide a request that you made or that is about you.", 403);
    public static readonly Refusal ExclusionConsent = new("exclusion.consent", "没有经上级同意的不计入应到人员。", "The level above has not consented to any exclusion.");
    public static readonly Refusal ExclusionFirst = new("exclusion.first", "不计入应到的人员须在其他表决之前表决；有选举的，须在第一轮投票开始之前。", "The meeting votes on exclusions first or, in an election, before the first ballot opens.");
    public static readonly Refusal AdmissionReview = new("admission.review", "接收预备党员前，须完成预审并确定两名入党介绍人。", "An admission needs a completed preliminary review and two introducers.");
    public static readonly Refusal AdmissionIntroducers = new("admission.introducers", "请选择两名不同的正式党员作为入党介绍人。", "Choose two different full members as introducers.", 400);
    public static readonly Refusal AdmissionConduct = new("admission.conduct", "请填写本人的主要表现，它将写入决议。", "Describe the person's conduct. It goes into the resolution.", 400);
    public static readonly Refusal AdmissionDecided = new("admission.decided", "这个事项已经表决过、正在表决，或正在等待党委审批。", "This has already been voted on, is being voted on, or is waiting for approval.");
    public static readonly Refusal AdmissionOrder = new("admission.order", "转正未通过才能表决延长预备期；延长也未通过或已延长过，才能表决取消资格。", "An extension follows a failed conversion. Cancellation follows when an extension has failed or was already used.");
    public static readonly Refusal AdmissionLapsed = new("admission.lapsed", "支部大会已过 3 个月，或本人情况已有变化，须由支部大会重新表决。", "Three months have passed since the branch met, or the person's standing has changed. The branch has to vote again.");
    public static readonly Refusal AdmissionByVote = new("admission.by-vote", "接收、转正、延长和取消预备期须经支部大会表决和党委审批；补录历史须填写两次会议的日期和票数。", "This step needs the branch's vote and the committee's approval. To enter history from paper, give the dates and counts of both meetings.");
    public static readonly Refusal AdmissionHistory = new("admission.history", "两次会议应到都不少于 3 人，票数都须达到规定人数；党委须在支部大会后 3 个月内审批。", "Both meetings need at least 3 voters and must have met their gate and majority. The approval must follow within 3 months.", 400);
    public static readonly Refusal AdmissionNotHistory = new("admission.not-history", "只有本人进入系统之前已经审批的事项才能按纸质材料补录。此后召开的会议请用“事后录入”，由监票人确认票数。", "Only what was approved before the person was in the hub can be entered from paper. Enter later meetings as late entries, where scrutineers confirm the count.");
    public static readonly Refusal AdmissionApprover = new("admission.approver", "须由有审批权的党委办理。", "Only the approving committee can do this.", 403);
    public static readonly Refusal LateKind = new("late-entry.kind", "闪聚和联合活动不能事后录入。", "Flash gatherings and joint activities can't be entered afterwards.");
    public static readonly Refusal LateTime = new("late-entry.time", "事后录入的会议须已经结束，且在 7 天以内。", "A meeting entered later must have ended, and begun no more than 7 days ago.", 400);
    public static readonly Refusal LatePeople = new("late-entry.people", "请从应到人员中勾选到会的人；民主生活会须有三分之二以上到会。", "Tick the people who came from among those expected. A democratic life meeting needs two thirds of them.", 400);

    // Policies of the whole organisation
    public static readonly Refusal PolicyOnly = new("right.policy", "只有最上级组织的书记可以决定政策。", "Only the secretary of the topmost organisation sets policies.", 403);
    public static readonly Refusal PolicyReason = new("policy.reason", "请填写理由和依据，各最多 200 个字。", "A reason and a source are needed, each of at most 200 characters.", 400);

    // Privacy
    public static readonly Refusal PrivacyNames = new("privacy.names", "最多填写 20 个姓名，每个最多 40 个字。", "At most 20 names, each of at most 40 characters.", 400);

    // Development
    public static readonly Refusal DevelopmentOrder = new("development.order", "发展党员须逐步进行：申请人、积极分子、发展对象、预备党员、正式党员。", "Development goes step by step: applicant, activist, candidate, probationary member, full member.");
    public static readonly Refusal DevelopmentDay = new("development.day", "日期不能在今天之后，也不能早于上一步的日期。", "The date can't be in the future or before the previous step.", 400);
    public static readonly Refusal DevelopmentJoined = new("development.joined", "预备期不能早于档案中的入党日期。入党日期有误的，请先更正。", "Probation can't begin before the joining date on file. If that date is wrong, have it corrected first.", 400);
    public static readonly Refusal DevelopmentEvidence = new("development.evidence", "请填写依据：会议或闪聚编号，或纸质材料的名称，最多 200 个字。", "Please name the evidence (a meeting, a gathering or a paper) in at most 200 characters.", 400);
    public static readonly Refusal DevelopmentReason = new("development.reason", "请填写理由，最多 200 个字。", "A reason of at most 200 characters is needed.", 400);
    public static readonly Refusal DevelopmentUndated = new("development.undated", "请先补录现阶段的起始日期和依据。", "Please first record when the current stage began, with its evidence.");
    public static readonly Refusal DevelopmentDated = new("development.dated", "现阶段的起始日期已经登记。", "The start of the current stage is already on record.");
    public static readonly Refusal DevelopmentTraining = new("development.training", "积极分子须培养考察满一年，才能列为发展对象。", "An activist must be trained for at least a year before becoming a candidate.");
    public static readonly Refusal DevelopmentProbation = new("development.probation", "预备期为一年，从支部大会通过之日算起；预备期满才能转正。", "Probation lasts one year from the meeting that admitted the member. Full membership comes after that.");
    public static readonly Refusal DevelopmentExtension = new("development.extension", "预备期只能延长一次，延长 6 到 12 个月。", "Probation can be extended only once, by 6 to 12 months.");
    public static readonly Refusal DevelopmentAbove = new("development.above", "接收预备党员及之后的各个步骤须经上级组织批准，由上级组织登记。", "Admission and all later steps need approval from the organisation above, which records them.", 403);
    public static readonly Refusal DevelopmentEarly = new("development.early", "这一天早于此人录入系统的日期，须由上级组织登记。", "This date is before the person was entered here, so the organisation above has to record the step.", 403);
    public static readonly Refusal DevelopmentSelf = new("development.self", "不能办理自己的发展事项。", "You can't handle your own development.", 403);

    // People who declare themselves
    public static readonly Refusal DeclareName = new("declare.name", "请填写真实姓名，最多 40 个字。", "Please give your real name, at most 40 characters.", 400);
    public static readonly Refusal DeclarePlace = new("declare.place", "请填写所在地，最多 100 个字。", "Please say where you are, in at most 100 characters.", 400);
    public static readonly Refusal DeclareText = new("declare.text", "单位和说明最多 200 个字。", "Employer and remarks have at most 200 characters each.", 400);
    public static readonly Refusal DeclarePhone = new("declare.phone", "电话号码格式不对。", "The phone number is malformed.", 400);
    public static readonly Refusal DeclareJoined = new("declare.joined", "入党年月应为 1921 年 7 月到本月。", "Year and month of joining lie between July 1921 and this month.", 400);
    public static readonly Refusal DeclareRegistered = new("declare.registered", "你的正式组织关系在册，请办理转接。", "Your formal membership is registered. Please request a transfer instead.");
    public static readonly Refusal DeclareOnce = new("declare.once", "你已经提交过申报，请等待答复。", "You have already sent a declaration. Please wait for the answer.");
    public static readonly Refusal DeclareSettled = new("declare.settled", "这项申报已经办结。", "This declaration has already been decided.");
    public static readonly Refusal DeclareBranch = new("declare.branch", "请选择本组织或下级组织中的一个支部。", "Please choose a branch of this organisation or below it.", 400);
    public static readonly Refusal DeclareRelation = new("declare.relation", "党员的正式组织关系须通过转接登记，不能在这里登记为在册。", "A member's formal membership can only be registered by a transfer.", 400);
    public static readonly Refusal DeclareAnswer = new("declare.answer", "请填写答复，最多 500 个字。", "An answer of at most 500 characters is needed.", 400);
    public static readonly Refusal DeclareFull = new("declare.full", "等待受理的申报过多，请过几天再试。", "Too many declarations are waiting; please try again in a few days.");
    public static readonly Refusal DeclareNowhere = new("declare.nowhere", "还没有可以受理的组织，请稍后再试。", "No organisation can take this yet; please try again later.");

    public static readonly Refusal TransferRunning = new("transfer.running", "已有一件正在办理的转接，办结或撤回后才能再申请。", "A transfer is already under way. You can start another when it has ended.");
    public static readonly Refusal TransferTarget = new("transfer.target", "请选择要转入的党支部，不能是现在所在的支部。", "Please choose the branch to move to; it cannot be the one you are in.", 400);
    public static readonly Refusal TransferText = new("transfer.text", "单位名称和每项联系方式最多 100 个字，说明最多 200 个字，介绍信编号最多 40 个字符。", "Names and each contact detail can have 100 characters, notes 200 and letter numbers 40.", 400);
    public static readonly Refusal TransferMember = new("transfer.member", "只有党员可以转接组织关系。", "Only Party members can transfer their membership.", 403);
    public static readonly Refusal TransferOwner = new("transfer.owner", "只有本人可以这样做。", "Only the member may do this.", 403);
    public static readonly Refusal TransferHands = new("transfer.hands", "现在不由你办理这一步。", "You can't do this step at the moment.", 403);
    public static readonly Refusal TransferTwice = new(
        "transfer.second-officer", "你已代表转出支部同意，这一步请另一位负责人办理。",
        "You have agreed for the member's branch, so another officer has to take this step.", 403);
    public static readonly Refusal TransferSelf = new("transfer.self", "不能办理自己的转接，请由其他负责人办理。", "You can't decide your own transfer; another officer has to.", 403);
    public static readonly Refusal TransferState = new("transfer.state", "办理进度已有变化，请刷新后再看。", "This transfer has changed in the meantime. Please reload.");
    public static readonly Refusal TransferClosed = new("transfer.closed", "这件转接已经结束。", "The transfer has ended.");
    public static readonly Refusal TransferReason = new("transfer.reason", "退回须写明理由，最多 200 个字。", "Returning it needs a reason of at most 200 characters.", 400);
    public static readonly Refusal TransferLetter = new("transfer.letter", "请填写介绍信编号，最多 40 个字符；有效期为 1 到 90 天。", "Please enter the letter's number (at most 40 characters) and 1 to 90 days of validity.", 400);
    public static readonly Refusal TransferPaper = new("transfer.paper", "照片不存在、不属于你，或这份材料已经核验。", "The picture doesn't exist or isn't yours, or the paper has already been verified.", 400);
    public static readonly Refusal RetentionAmount = new(
        "retention.amount", "数量与现在的不一致，请重新查看后再确认。", "That is not the amount that waits. Please look at it again before you confirm.");
    public static readonly Refusal RetentionPolicy = new("retention.policy", "请填写允许范围内的天数，并写明依据（200 字以内）。", "Give a number of days within the range, and the reason in up to 200 characters.", 400);
    public static readonly Refusal ConsentRequired = new("consent.required", "按照《关于中国共产党党费收缴、使用和管理的规定》，计算党费需要这项信息，不能删除。", "The Provisions on the Collection, Use and Management of Party Dues require this to work out your dues, so it cannot be deleted.");
    public static readonly Refusal PartnerCard = new("partner.card", "这不是另一套系统的名片。请对方运维人员重新复制一次。", "This is not the card of another installation. Ask its operator to copy it again.", 400);
    public static readonly Refusal LetterForged = new("letter.forged", "内容不完整或被改动过。请重新扫码。", "The text is incomplete or has been changed. Scan the code again.", 400);
    public static readonly Refusal LetterStranger = new("letter.stranger", "还不认识签发它的系统。请双方运维人员先在「往来系统」里交换名片。", "This hub doesn't know the one that signed it. Both operators have to exchange cards under Partner hubs first.", 400);
    public static readonly Refusal LetterElsewhere = new("letter.elsewhere", "这份介绍信或回执不是开给本系统的。", "This letter or receipt is meant for another installation.", 400);
    public static readonly Refusal LetterExpired = new("letter.expired", "介绍信已过有效期，请原单位重新开具。", "The letter has expired. The old organisation has to issue a new one.");
    public static readonly Refusal LetterUsed = new("letter.used", "这份介绍信已由另一个党委登记。", "Another committee has already taken this letter.");
    public static readonly Refusal LetterRegistered = new("letter.registered", "这名党员的组织关系已经在本系统在册。", "This member is already registered here.");
    public static readonly Refusal LetterOut = new("letter.out", "介绍信已经开出，不能自行撤回。请联系开具介绍信的党委。", "The letter has been issued, so you can't withdraw the transfer yourself. Ask the committee that issued it.");
    public static readonly Refusal LetterCommittee = new("letter.committee", "介绍信由接收支部的上级党委登记。", "The letter is taken by the committee above the branch.", 403);
    public static readonly Refusal TransferUnit = new("transfer.unit", "整体转接的单位应有 1 到 2000 名党员，且名单没有变化。", "A whole unit can have 1 to 2,000 members, and its roster must not have changed.");
    public static readonly Refusal TransferPocket = new("transfer.pocket", "只有组织关系不在册、或介绍信还没有交到的党员需要联系。", "Only members who are not registered or have not presented their letter can be contacted here.");

    public static readonly Refusal CardHost = new("card.host", "请选择活动所在的党支部，不能是正式组织关系所在的支部。", "Please choose the branch you want to visit; it can't be your own.", 400);
    public static readonly Refusal CardUntil = new("card.until", "活动证有效期不超过 6 个月；连续超过 6 个月请转接组织关系。", "A card is valid for at most 6 months; for a longer stay please transfer your membership.", 400);
    public static readonly Refusal CardRunning = new("card.running", "在这个支部已有活动证或申请。", "There is a card or a request for this branch already.");
    public static readonly Refusal CardState = new("card.state", "活动证的状态已有变化，请刷新后再看。", "The card has changed in the meantime. Please reload.");
    public static readonly Refusal CardDues = new(
        "card.dues", "请填写月份和金额（1 分到 10 万元），每月登记一次。",
        "Please give the month and an amount up to 100,000 yuan; a month is entered once.", 400);
    public static readonly Refusal CardRegistered = new("card.registered", "活动证由正式组织关系所在的支部发给；请先转入组织关系。", "A card is given by the branch that holds your formal membership; please transfer it first.", 403);

    // Dues and funds
    public static readonly Refusal DuesAbroad = new("dues.abroad", "按现行规定，出国期间照常交纳党费。", "Under the current policy, dues are paid as usual while abroad.");
    public static readonly Refusal DuesAmount = new("dues.amount", "金额有误，请填写一个正数，最多两位小数。", "Please enter a positive amount with at most two decimals.", 400);
    public static readonly Refusal DuesAsked = new("dues.asked", "你已经申请过了。", "You have already asked for this.");
    public static readonly Refusal DuesBase = new("dues.base", "请检查类别、基数、币种和起始月份：基数不能为负，月份不能太早，最多提前一年。", "Please check the kind, base, currency and first month. The base can't be negative, and the month can't be too long ago or over a year ahead.", 400);
    public static readonly Refusal DuesCallback = new("dues.callback", "无法验证这条支付通知。", "This payment notice could not be verified.", 400);
    public static readonly Refusal DuesChanged = new("dues.changed", "应缴金额或订单刚刚有变化，请刷新后再交。", "The amount or the order has just changed. Please reload before you pay.");
    public static readonly Refusal DuesChannel = new("dues.channel", "这里不能用这种方式支付，请换一种，或交给财务。", "You can't pay this way here. Choose another way, or pay the finance officer.", 400);
    public static readonly Refusal DuesConsent = new("dues.consent", "逾期超过六个月的党费，要先经书记同意才能补交。", "Months that are over six months late need the secretary's consent first.");
    public static readonly Refusal DuesDispute = new("dues.dispute", "只有 30 天内的现金收据可以提出异议，其他情况请找财务。", "You can object to a cash receipt for 30 days. For anything else, ask the finance officer.");
    public static readonly Refusal DuesFile = new("dues.file", "无法读取这个文件。", "This file can't be read.", 400);
    public static readonly Refusal DuesLink = new("dues.link", "这个代交链接已经用过或已过期。", "This payment link has been used or has expired.", 404);
    public static readonly Refusal DuesLocked = new("dues.locked", "你的登录码经过别人的手。请先找另一位负责人（财务、书记或副书记）确认是你本人，再办理党费和经费。", "An officer has seen your sign-in code. Before you deal with dues or funds, please ask another one (a finance officer, secretary or deputy) to confirm that it's you.", 403);
    public static readonly Refusal DuesNote = new("dues.note", "请写明情况，最多 200 个字。", "Please add a note of at most 200 characters.", 400);
    public static readonly Refusal DuesNothing = new("dues.nothing", "现在没有需要在这里办理的党费。", "There are no dues to deal with here right now.");
    public static readonly Refusal DuesOwnBase = new(
        "dues.own-base", "不能自己录入本人的基数。请在“我的党费”里申报，由另一位负责人确认。",
        "You can't enter your own base. Please submit it under My dues for another officer to confirm.", 403);
    public static readonly Refusal DuesOwnCash = new(
        "dues.own-cash", "不能自己收本人的现金，须由另一位负责人收取或确认。",
        "You can't take your own cash. Another officer has to take it or confirm it.", 403);
    public static readonly Refusal DuesPeriod = new("dues.period", "减免最长 12 个月，可以免交或按 ¼、½、¾ 交；出国最长 60 个月。起始月份须在前后一年内。", "Relief lasts up to 12 months and waives dues or sets them to ¼, ½ or ¾. A stay abroad lasts up to 60. Both start within a year of now.", 400);
    public static readonly Refusal DuesPolicy = new("dues.policy", "新规定须写明依据，最早从下个月起生效，各项数值须在允许范围内。", "A policy needs a source, starts next month at the earliest, and keeps each value within its limits.", 400);
    public static readonly Refusal DuesProvider = new("dues.provider", "支付服务暂时没有响应。稍后再试，或交给财务。", "The payment service isn't answering. Try again later, or pay the finance officer.", 503);
    public static readonly Refusal DuesRate = new("dues.rate", "请填写三位字母的外币代码、月份（最晚下个月）和汇率。", "Please give a three-letter foreign currency code, a month (next month at the latest) and the rate.", 400);
    public static readonly Refusal DuesStatementLate = new("dues.statement-late", "支付机构还没有给出全部对账单，系统会继续获取。", "The provider hasn't delivered every statement yet. Hub will keep trying.");
    public static readonly Refusal DuesVoidOrder = new("dues.void-order", "后来的收据补退过这几个月的差额，请先作废那一张。", "A later receipt adjusted these months. Please void that one first.");
    public static readonly Refusal FundsAccountClosed = new("funds.account-closed", "这个科目已经停用，请另选一个。", "This account is no longer in use. Please choose another.", 400);
    public static readonly Refusal FundsAccounts = new("funds.accounts", "每个科目只能列一次，名称最多 20 个字；只有手工记账的收支科目可以停用；增设的科目须保留名称。", "List each account once, with a name of at most 20 characters. Only income and spending accounts that officers choose can be closed. An added account has to keep a name.", 400);
    public static readonly Refusal FundsCash = new("funds.cash", "盘点的现金与账面不符，请核对后再结账。", "The cash you counted differs from the books. Please check before closing.");
    public static readonly Refusal FundsDecision = new("funds.decision", "支出须有集体决定（已签字的会议记录或决定日期），并上传票据。", "Spending needs a collective decision (signed minutes or its date) and an uploaded document.", 400);
    public static readonly Refusal FundsDocument = new("funds.document", "票据须是图片或 PDF，不超过 10 MB。", "The document must be a picture or a PDF of at most 10 MB.", 400);
    public static readonly Refusal FundsEarmarked = new("funds.earmarked", "专款只能用于指定用途，请选择对应的专款和用途。", "Allocated money pays only for its purpose. Please choose the matching allocation and purpose.");
    public static readonly Refusal FundsFew = new("funds.few", "这个支部交党费的不足 5 人，返还金额会泄露个人收入，请改用下拨专款。", "Fewer than five people paid in this branch, so a return would disclose their income. Please allocate an amount instead.");
    public static readonly Refusal FundsFirstMonth = new("funds.first-month", "起始月份须在过去两年到今后一年之间。", "The first month must be between two years ago and a year from now.", 400);
    public static readonly Refusal FundsLevel = new("funds.level", "账设在党委，经费只在相邻两级之间往来，双方都须已建账。", "Committees keep the books, and money moves only one level up or down, between open books.");
    public static readonly Refusal FundsMonth = new("funds.month", "月份结束后才能结账，并且须按顺序。", "Months are closed in order, after they have ended.");
    public static readonly Refusal FundsNoBooks = new("funds.no-books", "所属党委还没有建账。", "The committee hasn't opened its books yet.");
    public static readonly Refusal FundsNothing = new("funds.nothing", "没有需要办理的款项。", "There is no money to move.");
    public static readonly Refusal FundsPurpose = new("funds.purpose", "组织活动、扶持奖励和增设的科目不能用党费支付。", "Activities, incentives and added accounts can't be paid from dues.", 400);
    public static readonly Refusal FundsShort = new("funds.short", "这项来源或专款的余额不足。", "There isn't enough left in this source or allocation.");
    public static readonly Refusal FundsSigner = new("funds.signer", "这一步须由另一位负责人办理。", "Another officer has to take this step.", 403);
    public static readonly Refusal FundsState = new("funds.state", "这件事刚刚已有变化，请刷新后再看。", "This has changed in the meantime. Please reload.");
    public static readonly Refusal FundsStatements = new("funds.statements", "这个月的对账单还没有全部核对完。", "This month's statements aren't all matched yet.");
    public static readonly Refusal FundsTwice = new("funds.twice", "这件事已经办过，或正在等签字。", "This has been done already, or is waiting for a signature.");
    public static readonly Refusal FundsUnclear = new("funds.unclear", "这个月还有没查清的支付。", "This month still has payments that are unclear.");
    public static readonly Refusal FundsUnsettled = new("funds.unsettled", "请先结清替其他党委代收的款项，再结账。", "Please settle the money you hold for other committees before closing.");
    public static readonly Refusal FundsYear = new("funds.year", "请选择已经结束的年度；返还比例为 1% 到 100%。", "Please choose a year that has ended. A return is between 1% and 100%.", 400);
    public static readonly Refusal FundsYearOpen = new("funds.year-open", "这一年还没有结账。", "This year isn't closed yet.");

    // Virtual branches and life groups
    public static readonly Refusal VirtualId = new("virtual.id", "编号格式有误。", "The id is malformed.", 400);
    public static readonly Refusal VirtualName = new("virtual.name", "请填写名称，最多 40 个字。", "A name is needed, at most 40 characters.", 400);
    public static readonly Refusal VirtualTopic = new("virtual.topic", "请填写主题，最多 40 个字。", "A topic is needed, at most 40 characters.", 400);
    public static readonly Refusal VirtualAbout = new("virtual.about", "介绍最多 500 个字。", "The description has at most 500 characters.", 400);
    public static readonly Refusal VirtualReason = new("virtual.reason", "请写明理由，最多 200 个字。", "A reason is needed, at most 200 characters.", 400);
    public static readonly Refusal VirtualLeader = new("virtual.leader", "虚拟党支部由正式党员创办和主持。", "A virtual branch is founded and led by a full member.", 403);
    public static readonly Refusal VirtualMobile = new("virtual.mobile", "按现行规定，虚拟党支部面向流动党员。", "As the policy stands, virtual branches are for mobile members.", 403);
    public static readonly Refusal VirtualTexts = new("virtual.texts", "请阅读并签署现行版本的规则和公约。", "Please read and sign the rules and the pledge as they stand now.", 400);
    public static readonly Refusal VirtualSign = new("virtual.sign", "规则有了新版本，签署后才能参加下一次活动。", "There is a new version of the rules: sign it before the next session.", 403);
    public static readonly Refusal VirtualTooMany = new("virtual.too-many", "同时加入的数量已达上限，请先退出一个。", "You have reached the limit. Please leave one first.");
    public static readonly Refusal VirtualSuspended = new("virtual.suspended", "已被暂停，暂时不能加入和召集。", "It is suspended. For now, nobody can join it or call a gathering.");
    public static readonly Refusal VirtualNotMember = new("virtual.not-member", "你不是这里的成员。", "You are not a member here.", 403);
    public static readonly Refusal VirtualRequest = new("virtual.request", "没有这份申请，或者已经处理。", "This request doesn't exist or has already been answered.");
    public static readonly Refusal VirtualLeaderOnly = new("virtual.leader-only", "只有书记（组长）可以这样做。", "Only the secretary or leader may do this.", 403);
    public static readonly Refusal VirtualHeir = new("virtual.heir", "只能移交给这里的其他成员。", "It can be handed over only to another member here.", 400);
    public static readonly Refusal VirtualOffer = new("virtual.offer", "没有移交给你，或者移交已经撤回。", "It was not offered to you, or the offer was taken back.");
    public static readonly Refusal VirtualElection = new("virtual.election", "现在没有进行中的选举。", "No election is running.");
    public static readonly Refusal VirtualElecting = new("virtual.electing", "选举正在进行，由成员选出书记。", "An election is running: the members decide who leads.");
    public static readonly Refusal VirtualCandidate = new("virtual.candidate", "请选择一位候选人。", "Please choose one of the candidates.", 400);
    public static readonly Refusal VirtualCandidates = new("virtual.candidates", "候选人已满 50 人。", "There are 50 candidates already.");
    public static readonly Refusal VirtualElector = new("virtual.elector", "你在选举开始以后才加入，不参加这次选举。", "You joined after this election began, so you have no part in it.", 403);
    public static readonly Refusal VirtualVoted = new("virtual.voted", "你已经投过票。", "You have already voted.");
    public static readonly Refusal VirtualCounty = new("virtual.county", "没有这个县（市、区）党委。", "There is no such county committee.", 400);
    public static readonly Refusal VirtualSummon = new("virtual.summon", "这里只有书记可以召集。", "Only the secretary can call a gathering here.", 403);
    public static readonly Refusal VirtualText = new("virtual.text", "文本和标题须有中英文，版本号须接着现行版本。", "A text needs a title and wording in both languages, and the next version number.", 400);
    public static readonly Refusal RightGuestHere = new("right.guest-here", "你在这里没有表决权，请在正式组织关系所在支部行使。", "You can't vote here. You vote in the branch that holds your formal membership.", 403);

    // Coverage targets and demonstration units
    public static readonly Refusal CoverageMeasure = new("coverage.measure", "请选择一项可以设定目标的覆盖指标。", "Please choose a coverage measure that can have a target.", 400);
    public static readonly Refusal CoverageGoal = new("coverage.goal", "目标应在 0.1% 到 100% 之间。", "A target lies between 0.1% and 100%.", 400);
    public static readonly Refusal CoveragePeriod = new("coverage.period", "完成日期最早为明天，最晚为五年后。", "The target date must be between tomorrow and five years from now.", 400);
    public static readonly Refusal CoverageText = new("coverage.text", "请填写依据或理由，最多 200 个字。", "Give the source or the reason, in at most 200 characters.", 400);
    public static readonly Refusal CoverageRunning = new("coverage.running", "这项指标已有正在执行的目标，请先撤销。", "This measure already has a target. Please cancel it first.");
    public static readonly Refusal CoverageEmpty = new("coverage.empty", "这项指标目前没有分母，不能设定目标。", "There is nothing to measure yet, so no target can be set.");
    public static readonly Refusal CoverageOver = new("coverage.over", "这项目标已经结束。", "This target has ended.");
    public static readonly Refusal DemonstrationTitle = new("demonstration.title", "请填写示范称号，最多 60 个字。", "Please enter what it is an example of, in at most 60 characters.", 400);
    public static readonly Refusal DemonstrationPeriod = new("demonstration.period", "有效期最早到明天，最长三年。", "It must end between tomorrow and three years from now.", 400);
    public static readonly Refusal DemonstrationHeld = new("demonstration.held", "该组织已是示范单位，请复核或撤销。", "This organisation is already a demonstration unit. Review or revoke the award instead.");
    public static readonly Refusal DemonstrationOver = new("demonstration.over", "该示范称号已经到期或撤销。", "This award has ended or was revoked.");

    // Censuses
    public static readonly Refusal CensusTitle = new("census.title", "请填写摸排的名称，最多 60 个字。", "Please enter a title of at most 60 characters.", 400);
    public static readonly Refusal CensusClosesAt = new("census.closes-at", "截止时间应在 1 小时到 90 天之内。", "A census runs from one hour to 90 days.", 400);
    public static readonly Refusal CensusClosed = new("census.closed", "摸排已经截止，不再接受答复。", "The census is closed and no longer accepts answers.");
    public static readonly Refusal CensusOpen = new("census.open", "摸排结束后才能更正名册。", "The register can be corrected once the census is closed.");
    public static readonly Refusal CensusChoice = new("census.choice", "请选择 1 到 200 位答复与名册不一致的党员。", "Choose 1 to 200 members whose answer differs from the register.", 400);

    // Import, export, audit, corrections
    public static readonly Refusal DataRolls = new("data.rolls", "只有本组织或上级组织的书记、副书记、组织委员可以导入、导出和更正名册。", "Only the secretary, deputy or organisation officer of this organisation or one above it can import, export and correct its rolls.", 403);
    public static readonly Refusal DataFilings = new("data.filings", "备案由书记、副书记和组织委员查阅。你自己的数字在“我的学习”里。", "Only secretaries, deputies and organisation officers can read filings. Your own figures are under Me.", 403);
    public static readonly Refusal DataNumbers = new("data.numbers", "只有书记和组织委员可以导出登记号码。", "Only the secretary and the organisation officer can export registration numbers.", 403);
    public static readonly Refusal DataAudit = new("data.audit", "只有本组织或上级组织的书记、纪检委员可以查阅审计记录。", "Only the secretary or discipline officer of this organisation or one above it can read its audit.", 403);
    public static readonly Refusal ImportFile = new("import.file", "文件不是可读取的表格。", "The file cannot be read as a table.", 400);
    public static readonly Refusal ImportChanged = new("import.changed", "文件与检查时不同，请重新检查。", "The file has changed since it was checked. Please check it again.");
    public static readonly Refusal ImportRunning = new("import.running", "另一项导入正在进行，请稍后再试。", "Another import is running; please try again shortly.");
    public static readonly Refusal ImportRegion = new("import.region", "地区代码应为 6 位数字，首位不为 0。", "A region code has six digits, of which the first is not 0.", 400);
    public static readonly Refusal ImportCollides = new("import.collides", "检查之后名册有了变化，与文件冲突；没有导入任何内容，请重新检查。", "The rolls have changed since the check and now conflict with the file. Nothing was imported; please check again.");
    public static readonly Refusal ImportTree = new("import.tree", "检查之后，文件涉及的组织或人员有了变动；没有导入任何内容，请重新检查。", "Organisations or people in the file have changed since the check. Nothing was imported; please check again.");
    public static readonly Refusal CorrectionFigure = new("correction.figure", "这个数字超出了可能的范围，或格式不对：次数填整数，学时以 0.5 为单位。", "This figure is out of range or malformed. Counts are whole numbers, and hours go in steps of 0.5.", 400);
    public static readonly Refusal CorrectionValue = new("correction.value", "更正内容的格式不对，例如手机号应为 11 位。", "The corrected value is malformed: a mobile number, for example, has 11 digits.", 400);
    public static readonly Refusal CorrectionReason = new("correction.reason", "请写明理由，最多 500 个字。", "A reason is needed, at most 500 characters.", 400);
    public static readonly Refusal CorrectionPhone = new("correction.phone", "这个手机号已登记在别人名下，要先更正那一条。", "This phone number is on record for somebody else. That entry has to be corrected first.");
    public static readonly Refusal CorrectionSame = new("correction.same", "更正内容与现在的相同。", "This is already the value on record.");
    public static readonly Refusal CorrectionRunning = new("correction.running", "这一项已有更正申请在办理。", "A correction of this field is already in progress.");
    public static readonly Refusal CorrectionDecided = new("correction.decided", "这项更正申请已经办结。", "This correction has already been decided.");
    public static readonly Refusal CorrectionOwn = new("correction.own", "不能办理自己的更正申请，请由另一位负责人办理。", "You can't decide your own correction; another officer has to.", 403);
    public static readonly Refusal CorrectionAbove = new("correction.above", "这一项须由上级组织办理。", "An organisation above has to decide this.", 403);
    public static readonly Refusal CorrectionEntered = new("correction.entered", "这个数字由你登记或答复过，请由另一位负责人办理。", "You entered this figure or have answered about it before; another officer has to decide.", 403);
    public static readonly Refusal CorrectionNamed = new("correction.named", "这条异议提到了你，请由另一位负责人办理。", "This dispute names you; another officer has to decide.", 403);
    public static readonly Refusal CorrectionFinal = new("correction.final", "上一级组织已经答复，这个数字不能再提。", "The organisation above has answered; this figure can't be disputed again.");

    // Study
    public static readonly Refusal StudyPublisher = new("study.publisher", "只有本组织的书记、副书记和宣传委员可以编写和发布学习内容。", "Only the secretary, deputy and publicity officer of the organisation can write and publish study items.", 403);
    public static readonly Refusal StudyOvertaken = new("study.overtaken", "有人刚刚改过这篇，你的改动还没有保存。请先看看差别。", "Somebody has just changed this item, and your changes are not saved yet. Please look at the difference first.");
    public static readonly Refusal StudyStage = new("study.stage", "这篇内容现在的状态不能这样处理，请刷新后再看。", "This can't be done with the item as it is now. Please reload the page.");
    public static readonly Refusal StudyOwn = new("study.own", "自己写的内容须由另一个人审核发布。", "Somebody else has to review and release what you wrote.", 403);
    public static readonly Refusal StudyTitle = new("study.title", "请填写标题，最多 60 个字。", "A title is needed, at most 60 characters.", 400);
    public static readonly Refusal StudyText = new("study.text", "请填写正文，最多 20000 个字。", "A text is needed, at most 20,000 characters.", 400);
    public static readonly Refusal StudyNews = new("study.news", "动态最多 300 个字。", "News have at most 300 characters.", 400);
    public static readonly Refusal StudyLink = new("study.link", "链接要以 https:// 开头；“专业常识链接”一栏必须有链接。", "Links have to begin with https://, and the column of links needs one.", 400);
    public static readonly Refusal StudySource = new("study.source", "转载须注明来源和作者，标题不能改动。", "A reprint names its source and author, and keeps its title.", 400);
    public static readonly Refusal StudyQuestion = new("study.question", "每道题要有题目、至少 2 个不同的选项、正确答案和解释，每项最多 200 个字；一篇最多 10 道题。", "Each question needs a text, at least 2 different options, the right answer and why it is right, each at most 200 characters. An item has at most 10 questions.", 400);
    public static readonly Refusal StudyReason = new("study.reason", "请写明原因，最多 200 个字。", "A reason is needed, at most 200 characters.", 400);
    public static readonly Refusal StudyFull = new("study.full", "这一栏这一周已有 5 篇，请换一栏或换一周。", "This column has 5 items that week already. Choose another column or week.");
    public static readonly Refusal StudyNewsFull = new("study.news-full", "这一天已有 3 条动态，请换一天。", "That day has 3 pieces of news already. Choose another day.");
    public static readonly Refusal StudyUrgentReason = new("study.urgent-reason", "紧急发布须写明理由，至少 10 个字。", "An emergency needs a reason of at least 10 characters.", 400);
    public static readonly Refusal StudyUrgentFull = new("study.urgent-full", "今天已经紧急发布 2 次，其他内容请按平常的程序发布。", "Two emergencies were published today. Everything else goes the usual way.");
    public static readonly Refusal StudyImportType = new("study.import-type", "读不了这个文件。请选 Word（.docx）、Markdown、HTML 文件或图片；旧版或加密的 Word 文件请先另存为 .docx。", "This file can't be read. Choose a Word (.docx), Markdown or HTML file, or a picture. Save an old or locked Word file as .docx first.", 415);
    public static readonly Refusal StudyImportSize = new("study.import-size", "文件不能超过 20 MB，解压后不能超过 100 MB。", "A file can be up to 20 MB, and up to 100 MB unpacked.", 413);
    public static readonly Refusal StudyImportLength = new("study.import-length", "文件太长或太复杂。一次最多导入 20000 个字、50 张图片，请分成几篇。", "This file is too long or too complex. Split it into parts of up to 20,000 characters and 50 pictures.", 413);
    public static readonly Refusal StudyPicture = new("study.picture", "正文里有一张图片不属于这一篇。请删掉那一行，重新插入图片。", "A picture in the text doesn't belong to this item. Delete its line and add the picture again.", 400);
    public static readonly Refusal StudyNotOpen = new("study.not-open", "只有已经发布、向所有人开放的内容才能发到其他平台。", "Only a released item that is open to everyone can go to other platforms.");
    public static readonly Refusal StudyNoPlatforms = new("study.no-platforms", "还没有接入其他平台，请联系系统管理员。", "No other platforms are connected. Ask your system administrator.");
    public static readonly Refusal StudyPolicy = new("study.policy", "审核人数为 1 到 3 人，只有支部可以不设审核。", "There are 1 to 3 reviewers. Only a branch may go without.", 400);
    public static readonly Refusal StudyChoices = new("study.choices", "最多选 10 个主题，关注 20 个组织。", "Choose at most 10 topics and 20 organisations.", 400);
    public static readonly Refusal StudyArticles = new("study.articles", "你有 5 篇投稿还在等答复，请稍后再投。", "Five of your articles still wait for an answer. Please send the next one later.");

    // Training
    public static readonly Refusal TrainingText = new("training.text", "请填写名称，最多 60 个字；课程最多 10000 个字，其余每项最多 2000 个字。", "Enter a title of up to 60 characters. The curriculum can have 10,000 characters, and each other field 2,000.", 400);
    public static readonly Refusal TrainingFiveFields = new("training.five-fields", "课程、师资、经费、实施、认证五项都填好后才能开班。", "Fill in curriculum, teachers, funding, delivery and certification before you open the class.", 400);
    public static readonly Refusal TrainingHalfDays = new("training.half-days", "请安排 1 到 60 个半天，每个 30 分钟到 6 小时，互不重叠；最后一个要在今后两年内。", "Schedule 1 to 60 half-days of 30 minutes to 6 hours that don't overlap. The last one must end within the next two years.", 400);
    public static readonly Refusal TrainingPlaces = new("training.places", "名额为 1 到 2000 人，且不能少于已有名额的人数。", "Set 1 to 2,000 places, and no fewer than are already taken.", 400);
    public static readonly Refusal TrainingQuestions = new("training.questions", "考试限时 1 到 180 分钟，最多 50 道题；每道题要有题目、2 到 6 个不同的选项、正确答案和解释，每项最多 200 个字。", "An exam lasts 1 to 180 minutes and has up to 50 questions. Each needs a text, 2 to 6 different options, the right answer and an explanation, each up to 200 characters.", 400);
    public static readonly Refusal TrainingCourse = new("training.course", "网络课程要有学习内容和至少 1 道题，学时为 0.5 到 32，以 0.5 为单位。", "An online course needs material, at least one question, and 0.5 to 32 hours in steps of 0.5.", 400);
    public static readonly Refusal TrainingReason = new("training.reason", "请填写原因，最多 200 个字。", "Enter a reason of up to 200 characters.", 400);
    public static readonly Refusal TrainingMembers = new("training.members", "请至少选择一位本支部的党员。", "Choose at least one Party member, and only from your own branch.", 400);
    public static readonly Refusal TrainingPolicy = new("training.policy", "学时目标为 32 到 500，证书有效期为 1 到 10 年，生效日期不能早于今天。", "Set a target of 32 to 500 hours, a validity of 1 to 10 years, and a start date of today or later.", 400);
    public static readonly Refusal TrainingBase = new("training.base", "请填写基地名称（最多 60 个字）、地址（最多 200 个字）和 1 到 20 位接待人；介绍最多 2000 个字。", "A base needs a name (up to 60 characters), an address (up to 200) and 1 to 20 hosts. The description can have 2,000 characters.", 400);
    public static readonly Refusal TrainingVisit = new("training.visit", "请选择今后两年内的时间和本基地的一位接待人。", "Choose a time within the next two years and one of the base's hosts.", 400);
    public static readonly Refusal TrainingVisitFull = new("training.visit-full", "这一场的名额不够了，请减少人数或换一场。", "There aren't enough places left. Book for fewer people or choose another time.");
    public static readonly Refusal TrainingVersion = new("training.version", "有人刚刚改过，请刷新后再试。", "Someone has just changed this. Reload and try again.");
    public static readonly Refusal TrainingStarted = new("training.started", "已有学员签到或答题，或者已经取消，不能再改。", "This can't be changed: it was cancelled, or people have already checked in or taken the exam.");
    public static readonly Refusal TrainingClosed = new("training.closed", "现在不开放：尚未发布、已经过时或已取消。", "This isn't open: it is unpublished, over or cancelled.");
    public static readonly Refusal TrainingNoPlace = new("training.no-place", "要先报名并获得名额。", "This needs a place in the class.");
    public static readonly Refusal TrainingAttended = new("training.attended", "已经签过到，不能再取消报名。", "An enrolment can't be cancelled after checking in.");
    public static readonly Refusal TrainingCheckInTime = new("training.check-in-time", "现在不能签到。每个半天开始前 30 分钟开放签到。", "Check-in isn't open. It opens 30 minutes before each half-day.");
    public static readonly Refusal TrainingCode = new("training.code", "签到码不对或已过期，请输入大屏上现在的 6 位数字。", "That code is wrong or has expired. Enter the 6 digits that are on the screen now.", 400);
    public static readonly Refusal TrainingCodeTries = new("training.code-tries", "尝试次数太多，请找工作人员为你签到。", "Too many tries. Ask the organiser to check you in by name.");
    public static readonly Refusal TrainingOwn = new("training.own", "不能为自己登记，请另一位负责人办理。", "You can't record this for yourself. Ask another officer.", 403);
    public static readonly Refusal TrainingCertified = new("training.certified", "这位学员已有证书，要先撤销证书才能取消签到。", "Revoke this person's certificate before you undo a check-in.");
    public static readonly Refusal TrainingExaminer = new("training.examiner", "你出过题或看过答案，不能作答。", "You wrote these questions or saw the key, so you can't answer them.", 403);
    public static readonly Refusal TrainingExamTime = new("training.exam-time", "考试从最后一个半天开始，到结课后 7 天为止。", "The exam is open from the last half-day until 7 days after the class ends.");
    public static readonly Refusal TrainingAttempts = new("training.attempts", "次数用完了。结业考试共 2 次，课程测验每天 3 次。", "You have no attempts left. An exam allows 2, and a course quiz 3 a day.");
    public static readonly Refusal TrainingPassed = new("training.passed", "你已经通过了。", "You have already passed.");
    public static readonly Refusal TrainingHandedIn = new("training.handed-in", "已经交卷，不能再改答案。", "The exam has been handed in, so answers can't be changed.");

    // Cases and appeals
    public static readonly Refusal CaseText = new("case.text", "请填写内容，最多 4000 个字。", "Write something, in at most 4,000 characters.", 400);
    public static readonly Refusal CaseSubject = new("case.subject", "请用一句话写明是什么事，最多 100 个字。", "Say what it is about, in at most 100 characters.", 400);
    public static readonly Refusal CaseReaders = new("case.readers", "请选择这段话给谁看。", "Choose who reads this text.", 400);
    public static readonly Refusal CaseAnswer = new("case.answer", "答复须写明结论、查明的情况、决定、依据和下一步可以怎么做，每项最多 4000 个字。", "An answer needs its outcome, the findings, the decision, the rule and what the filer can do next, each in at most 4,000 characters.", 400);
    public static readonly Refusal CaseDecline = new("case.decline", "不予受理须写明理由，以及应当找哪个单位。", "Declining needs a reason and the name of the body that is responsible.", 400);
    public static readonly Refusal CasesOpen = new("case.too-many", "同一类事项最多同时办 5 件，请等其中一件办结。", "You can have 5 open cases of a kind. Wait until one of them is closed.");
    public static readonly Refusal CaseFull = new("case.full", "你在这件事里的留言已满 100 条。", "You have written 100 texts in this case, which is the limit.");
    public static readonly Refusal CaseNoDesk = new("case.no-desk", "系统内没有与此事无关的负责人可以办理。请向上一级党委或纪委反映，或拨打 12388。", "Everybody in the hub who could handle this is involved. Turn to the Party committee or the discipline inspection commission above, or call 12388.");
    public static readonly Refusal CaseDeskOnly = new("case.desk-only", "这一步由承办方来做。", "This step is for those who handle the case.", 403);
    public static readonly Refusal CaseFilerOnly = new("case.filer-only", "这一步只有提出的人能做。", "Only the person who filed the case can do this.", 403);
    public static readonly Refusal CaseCodeOfficer = new("case.code-officer", "查询码和专用链接只能由本人使用。经办人员请从工作台办理；如果你就是本人，请先退出登录。",
        "A code or personal link is for its holder alone. Officers work from the desk; if it is your own, sign out first.", 403);
    public static readonly Refusal CaseTaken = new("case.taken", "这件事已由另一位同志接手。", "Another officer has taken this case.");
    public static readonly Refusal CaseMovedOn = new("case.moved-on", "现在不能做这一步，请看最新进展。", "This can't be done now. Look at where the case stands.");
    public static readonly Refusal AppealDecision = new("appeal.decision", "请选择决定的种类、作出决定的组织和日期，日期不能晚于今天。", "Choose the kind of decision, the body that made it and its date, which cannot be after today.", 400);
    public static readonly Refusal AppealExtend = new("appeal.extend", "只能在到期前延期一次；对处分的申诉不能延期。", "The limit can be extended once, before it ends, and never for an appeal against a sanction.");
    public static readonly Refusal AppealUndo = new("appeal.undo", "情况已经变化，原状无法恢复，比如职务已另有人担任，或已有新的申请在办。请改为退回重新处理。", "Things have changed, so the decision cannot be undone: somebody else may hold the post, or a new request may be running. Send it back instead.");
    public static readonly Refusal AppealAnnulled = new("appeal.annulled", "原决定已经撤销，不能再恢复。", "The decision has been annulled and cannot be brought back.");
    public static readonly Refusal CaseLimitValues = new("case.limit-values", "时限为 1 至 365 天，最早明天、最晚两年内生效，并写明依据（500 字以内）。", "Choose 1 to 365 days and a start from tomorrow and within two years, and name the source in at most 500 characters.", 400);

    // Confidential reports
    public static readonly Refusal DisclosureText = new("disclosure.text", "请填写内容，最多 4000 个字。", "A text of up to 4,000 characters is needed.", 400);
    public static readonly Refusal DisclosureWhom = new("disclosure.whom", "请填写单位。最多写 5 个人，每项不超过 100 个字。", "Name the unit. You can name up to 5 people, and each line can have up to 100 characters.", 400);
    public static readonly Refusal DisclosureNoReader = new("disclosure.no-reader", "本系统里没有可以受理的纪检委员，内容没有保存。请拨打全国举报电话 12388。", "Nobody in this hub may read this report, so nothing was stored. Please call the national hotline, 12388.");
    public static readonly Refusal DisclosurePicture = new("disclosure.picture", "只能上传 JPEG、PNG 或 WebP 图片。文件会带上作者的名字，请拍照后上传。", "Only JPEG, PNG and WebP pictures are taken. Document files name their author, so photograph them instead.", 400);
    public static readonly Refusal DisclosurePictures = new("disclosure.pictures", "最多 20 张图片。", "A report can have up to 20 pictures.");
    public static readonly Refusal DisclosureCrowded = new("disclosure.crowded", "现在收不了更多图片。文字已经保存，请过了下一个整点再凭查询码补传。", "No more pictures can be taken right now. Your text is stored. Add them with your code after the next full hour.");
    public static readonly Refusal DisclosureFull = new("disclosure.full", "往来已经有 100 条，不能再写了。", "There are 100 messages already, so no more can be added.");
    public static readonly Refusal DisclosurePassphrase = new("disclosure.passphrase", "口令或恢复码不对。", "The passphrase or recovery code is wrong.", 400);
    public static readonly Refusal DisclosureWeak = new("disclosure.weak", "口令至少 14 个字符，不能容易猜到，也不能和登录密码相同。可以用几个不相干的词。", "A passphrase needs at least 14 characters, must be hard to guess and must differ from your password. Try a few unrelated words.", 400);
    public static readonly Refusal DisclosureUnconfirmed = new(
        "disclosure.unconfirmed", "你的登录码是别人发的。请先让另一位干部确认账号在你本人手里，再设置口令。",
        "An officer issued your sign-in code. Another officer has to confirm that it's you before you can set a passphrase.", 403);
    public static readonly Refusal DisclosureLocked = new("disclosure.locked", "已经锁定，请重新输入口令。", "This is locked. Enter your passphrase again.", 403);
    public static readonly Refusal DisclosureState = new("disclosure.state", "现在不能做这一步，可能有同事刚办过。请重新打开看看。", "This step isn't possible now. A colleague may just have acted, so open it again.");
    public static readonly Refusal DisclosureBarred = new("disclosure.barred", "不能转给被举报人所在或者管得到的组织。", "It can't go to a body that the accused belongs to or is above.");
    public static readonly Refusal DisclosureNoDesk = new("disclosure.no-desk", "那个组织没有可以看这一件的纪检委员，请另选一个。", "That body has no discipline inspector who may read this. Choose another.");
    public static readonly Refusal DisclosureQuoted = new("disclosure.quoted", "摘要里有举报人的姓名、联系方式或者原话。请用自己的话重写。", "The fact sheet has the reporter's name, contact or own words in it. Put it in your own words.", 400);
    public static readonly Refusal DisclosureSheet = new("disclosure.sheet", "原件不能打印或转出，请先写事实摘要。", "The original can't be printed or sent out. Write the fact sheet first.");
    public static readonly Refusal DisclosureChanged = new("disclosure.changed", "刚刚有过改动，请刷新后再试。", "This has just been changed. Reload and try again.");
    public static readonly Refusal DisclosurePolicy = new("disclosure.policy", "间隔的小时数要能整除 24，保存 1 到 30 年，最早从明天起生效。", "The hours have to divide 24, keys are kept for 1 to 30 years, and a change applies from tomorrow at the earliest.", 400);

    // The service desk
    public static readonly Refusal AgencyKeeper = new("agency.keeper", "只有本组织的班子成员可以修改办事目录。", "Only the committee of this organisation can change its directory.", 403);
    public static readonly Refusal AgencyValues = new("agency.values", "名称最多 40 个字，材料最多 20 项，通常用时 1 到 365 天，会办部门须在目录里。", "A name has up to 40 characters, and a service up to 20 papers, a usual time of 1 to 365 days and partners from the directory.", 400);
    public static readonly Refusal AgencyFull = new("agency.full", "最多 50 项，请先删去不用的。", "There can be 50 at most. Remove one that is no longer needed.");
    public static readonly Refusal ServiceCounter = new("service.counter", "只有班子成员可以替没有账号的人登记。", "Only members of a committee can file for somebody without an account.", 403);
    public static readonly Refusal ServiceVisitor = new("service.visitor", "请填写来访人的姓名，并生成查询码。", "Enter the visitor's name, and make a code for them.", 400);
    public static readonly Refusal ServiceUnit = new("service.unit", "这项服务由所属单位的班子成员为本单位预订。", "This is ordered for an attached unit, by a member of its committee.", 403);
    public static readonly Refusal PartAgencies = new("part.agencies", "请从目录里选部门，一件事最多同时交给 16 个。", "Choose agencies from the directory, up to 16 for one request.", 400);
    public static readonly Refusal PartNamed = new("part.named", "申请人没有同意把姓名告诉部门，请从文字里删去姓名。", "The filer has not agreed that agencies see their name. Take it out of the text.", 400);
    public static readonly Refusal PartAnswer = new("part.answer", "请选择答复。除了「同意」，都要写明条件、理由或应当找谁，最多 4000 个字。", "Choose an answer. Unless it is a plain yes, say on what condition, why not or whom to ask, in at most 4,000 characters.", 400);
    public static readonly Refusal PartCall = new("part.call", "请填写是谁、什么时候答复的。时间不能晚于现在，也不能早于申请或该部门上一次答复。", "Say who answered and when. That cannot be in the future, or before the request or the agency's last answer.", 400);
    public static readonly Refusal PartRefused = new("part.refused", "「不同意」只能由该部门改为同意。", "A no is lifted only by a yes from the same agency.");
    public static readonly Refusal PartAnswered = new("part.answered", "只能撤下还没有答复的部门。「不同意」只能由该部门改为同意。", "Only a part without an answer can be dropped. A no is lifted only by a yes from the same agency.");
    public static readonly Refusal PartsDisagree = new("part.not-all-yes", "至少问过一个部门，且每个部门都同意后，才能答复「同意」。没有答复的部门可以写明理由后撤下。", "You can approve only when at least one agency was asked and every one has said yes. One that has not answered can be dropped, with a reason.");

    // Mediation, the forum and secretaries who help each other
    public static readonly Refusal CasePromise = new("case.promise", "请写明哪天前办好，最晚在一年以内。已办结的事不能再定期限。", "Say by which day it will be done, within a year. A closed case gets no new date.", 400);
    public static readonly Refusal AccordChanged = new("accord.changed", "文本已有新的一版，请看过再确认。", "There is a newer version. Read it before you accept.");
    public static readonly Refusal AccordFull = new("accord.full", "已经有 50 版，不能再改了。", "There are 50 versions already, which is the limit.");
    public static readonly Refusal MediationSides = new("mediation.sides", "请写明双方是谁，并选择由谁调解。争议发生的日期不能晚于今天。", "Name both sides and choose who mediates. The dispute can't have begun after today.", 400);
    public static readonly Refusal MediationSideOnly = new("mediation.side-only", "这一步只能由当事人自己来做。", "Only a side can take this step.", 403);
    public static readonly Refusal MediationNames = new("mediation.names", "用人单位会看到这段话，而劳动者还没有同意告知姓名。请去掉姓名。", "The employer would read this, and the worker hasn't agreed to be named. Leave the name out.", 400);
    public static readonly Refusal MediationInvite = new("mediation.invite", "请从名单里选一位，或改用查询码。已用账号参加的一方不能更换。", "Choose somebody from the list, or give a code. A side that takes part by account can't be replaced.", 400);
    public static readonly Refusal MediationVisit = new("mediation.visit", "请写明走访了谁、日期（不晚于今天）和情况。最多记 100 次。", "Say who was visited, on which day up to today, and what came of it. A case can have 100 visits.", 400);
    public static readonly Refusal MediationDates = new("mediation.dates", "最多 12 个日期，都在今天起五年内；每个写明要做的事，最多 100 个字。", "Give up to 12 dates within five years from today, each with what is due in at most 100 characters.", 400);
    public static readonly Refusal TopicText = new("topic.text", "请填写标题（100 字以内）和内容（4000 字以内）。", "Write a title of up to 100 characters and a text of up to 4,000.", 400);
    public static readonly Refusal TopicsToday = new("topic.too-many", "24 小时内最多发起 5 个话题，请稍后再发。", "You can open 5 topics in 24 hours. Please try again later.");
    public static readonly Refusal PeerSecretaryOnly = new("peer.secretary-only", "只有书记可以参加。", "Only secretaries can take part.", 403);
    public static readonly Refusal PeerCardFields = new("peer.card", "请写明层级和行业。能提供的和需要的各最多 5 项，每项不超过 30 个字。", "Give your level and industry, and up to 5 offers and 5 needs of at most 30 characters each.", 400);
    public static readonly Refusal PeerCardFirst = new("peer.card-first", "请先填好自己的名片。", "Fill in your own card first.");

    // Duty, appointments and venues
    public static readonly Refusal VenuePlan = new("venue.plan", "请填写名称、地址（各不超过 60 个字）、开放时间和正确的经纬度。", "Fill in a name and an address of at most 60 characters each, the hours, and a valid latitude and longitude.", 400);
    public static readonly Refusal VenuePlace = new("venue.place", "请填写登记地址（不超过 60 个字）和正确的经纬度。", "Fill in the registered address, in at most 60 characters, and a valid latitude and longitude.", 400);
    public static readonly Refusal VenueSystem = new("venue.system", "请说明坐标系：WGS-84、GCJ-02 或 BD-09，它们相差几百米。", "Name the coordinate system: WGS-84, GCJ-02 or BD-09. They are hundreds of metres apart.", 400);
    public static readonly Refusal VenueFile = new("venue.file", "没有导入任何场地。", "No venue was imported.", 400);
    public static readonly Refusal VenueChanged = new("venue.changed", "有人刚刚改过，请看过最新内容再改。", "Somebody has just changed this. Look at it again first.");
    public static readonly Refusal VenueClosure = new("venue.closure", "请从今天或以后选择关闭的日期，并写明原因（不超过 60 个字）。", "Choose days from today on, and give a reason of at most 60 characters.", 400);
    public static readonly Refusal VenueCircle = new("venue.circle", "半径在 100 至 10000 米之间，并请写明依据。", "The radius is between 100 and 10,000 metres, and needs its source.", 400);
    public static readonly Refusal VenuePurpose = new("venue.purpose", "请写明用途，不超过 60 个字。", "Say what it is for, in at most 60 characters.", 400);
    public static readonly Refusal VenueTime = new("venue.time", "请选择今后 90 天内的时间，每次至少 15 分钟。", "Choose times within the next 90 days, each of at least 15 minutes.", 400);
    public static readonly Refusal VenueTaken = new("venue.taken", "没有预订：场地已被占用，请换个时间。", "Nothing was booked, because the venue is taken. Choose another time.");
    public static readonly Refusal VenueClosed = new("venue.closed", "没有预订：场地那时不开放。", "Nothing was booked, because the venue is closed then.");
    public static readonly Refusal VenuesOpen = new("venue.open-most", "一个单位最多有 3 个未结束的预订，请先用完或取消一个。", "A unit can have up to 3 open bookings. Use or cancel one first.");
    public static readonly Refusal VenueDecided = new("venue.decided", "这个申请已经办理、撤回或过期。", "This request has been decided or withdrawn, or has lapsed.");
    public static readonly Refusal VenueOver = new("venue.over", "这个预订已经开始或已取消。", "This booking has begun or was cancelled.");
    public static readonly Refusal RotaHours = new("rota.hours", "请填写地点和今后 90 天内的时间；每个时段至少 5 分钟，且不长于值班时间。", "Fill in the place and a time within the next 90 days. A slot has at least 5 minutes, and fits into the hours.", 400);
    public static readonly Refusal RotaEmpty = new("rota.empty", "办事目录里还没有部门，请先添加。", "The directory has no agencies yet. Add them first.");
    public static readonly Refusal RotaTwice = new("rota.twice", "这个部门那时已经在值班。", "This agency is on duty then already.");
    public static readonly Refusal RotaSwap = new("rota.swap", "只能和别的部门对调还没开始的值班。", "Only days of two different agencies can be swapped, and only before they begin.");
    public static readonly Refusal RotaWho = new("rota.who", "请写明部门里是谁同意的。", "Say who at the agency agreed.", 400);
    public static readonly Refusal DutyOver = new("appointment.over", "这个时间已经过去或已取消，请另选一个。", "This time has passed or was cancelled. Choose another.");
    public static readonly Refusal SlotTaken = new("appointment.taken", "这个时段刚被别人约走了，请另选一个，或等空位通知。", "Somebody has just taken this slot. Choose another, or ask to be told when one is free.");
    public static readonly Refusal AppointmentsOpen = new("appointment.open-most", "最多同时有 2 个预约，请先办完或取消一个。", "You can have up to 2 open appointments. Keep or cancel one first.");
    public static readonly Refusal AppointmentsLimited = new("appointment.limited", "你在 90 天内有 2 次没有到场，暂时只能有 1 个预约。", "After 2 no-shows within 90 days, you can have only 1 open appointment for now.");
    public static readonly Refusal AppointmentOverlaps = new("appointment.overlaps", "你在这个时间已有别的预约。", "You have another appointment at this time.");
    public static readonly Refusal AppointmentService = new("appointment.service", "这个部门不办这项业务，请重新选择。", "This agency does not offer that service. Choose again.", 400);
    public static readonly Refusal AppointmentBegun = new("appointment.begun", "预约已经开始，不能取消了。", "The appointment has begun, and can no longer be cancelled.");
    public static readonly Refusal NoShowDay = new("appointment.no-show-day", "未到场只能在预约开始后的当天登记，且只能登记一次。", "A no-show is entered once, on the same day, after the appointment has begun.");
    public static readonly Refusal NoShowNone = new("appointment.no-show-none", "这个预约没有未到场记录，或记录已经撤销。", "This appointment has no no-show, or it has been lifted.");

    // Activities, projects and volunteering
    public static readonly Refusal ActivityText = new("activity.text", "名称和地点要填写，各不超过 60 个字；说明不超过 4000 个字。", "Fill in the required texts: names and places have at most 60 characters, descriptions at most 4,000.", 400);
    public static readonly Refusal ActivityOptions = new("activity.options", "一个活动有 1 至 3 个任务或场次，每个 1 至 2000 个名额。", "An activity has 1 to 3 tasks or times, each with 1 to 2,000 places.", 400);
    public static readonly Refusal ActivityTime = new("activity.time", "请选择今后一年内的时间；结束要晚于开始，一场最长 7 天。", "Choose a time within the coming year. It has to end after it begins, and lasts 7 days at most.", 400);
    public static readonly Refusal ActivityHousehold = new("activity.household", "救助活动不写受助家庭的姓名、门牌和证件号码，请删去后再提交。", "Households that are helped are never named. Remove their names, flat numbers and identity numbers.", 400);
    public static readonly Refusal ActivityProposals = new("activity.proposals", "你已有 5 个活动提议在等答复，请等答复后再提。", "Five of your proposals are waiting already. Please wait for an answer first.");
    public static readonly Refusal ActivityOver = new("activity.over", "这个活动已经结束或取消。", "This activity is over, or was cancelled.");
    public static readonly Refusal ActivityChanged = new("activity.changed", "别人刚处理过这个活动，请看过最新情况再操作。", "Somebody has just changed this activity. Look at how it stands now.");
    public static readonly Refusal ActivityTaken = new("activity.taken", "已经有人报名：名额不能少于已报人数，也不能改为仅限党员。", "People have signed up, so their places must remain and it cannot become members only.");
    public static readonly Refusal ActivityReason = new("activity.reason", "请写明理由，最多 4000 个字。", "Give a reason, in at most 4,000 characters.", 400);
    public static readonly Refusal ActivityNotOpen = new("activity.not-open", "现在不能报名：还没有承办单位，或已经取消。", "You cannot sign up now: it has no host yet, or was cancelled.");
    public static readonly Refusal ActivityMembersOnly = new("activity.members-only", "这个活动仅限党员参加。", "This activity is for Party members only.", 403);
    public static readonly Refusal ActivityNoUnits = new("activity.no-units", "下面没有可以轮值的单位，请换一种方式。", "No unit below can take a turn. Choose another way.");
    public static readonly Refusal ActivityJoint = new("activity.joint", "合办要 2 至 6 个不同的单位，每个都要有负责人。", "Joint hosting needs 2 to 6 different units, each with an officer.", 400);
    public static readonly Refusal ActivityClaimed = new("activity.claimed", "这个活动已有单位承办，页面上写着是哪一个。", "Another unit hosts this activity already; the page says which.");
    public static readonly Refusal ActivityNotAsked = new("activity.not-asked", "这个活动现在没有请你的单位承办。", "Your unit is not being asked to host this activity.");
    public static readonly Refusal ActivityRoom = new("activity.room", "活动开始前 30 分钟到结束之间，才能开始闪聚。", "The gathering can open from 30 minutes before the activity until its end.");
    public static readonly Refusal BidCriteria = new("bid.criteria", "评分标准要 3 至 6 项，各有名称，权重合计 100。", "Name 3 to 6 criteria, with weights that add up to 100.", 400);
    public static readonly Refusal BidDeadline = new("bid.deadline", "截止时间要晚于现在、早于活动；已定的评分时间只能延后。", "The deadline lies between now and the activity. The time for marking can only be extended.", 400);
    public static readonly Refusal BidClosed = new("bid.closed", "已经截止，不能再提交。", "The deadline has passed.");
    public static readonly Refusal BidUnknown = new("bid.unknown", "请从竞办的单位里选择。", "Choose one of the bidding units.", 400);
    public static readonly Refusal BidJurors = new("bid.jurors", "评委要 3 至 15 位在任的同志，不能来自竞办单位。", "Name 3 to 15 jurors who hold a post, none from a bidding unit.", 400);
    public static readonly Refusal BidMarkRange = new("bid.marks", "每项标准打 0 至 10 的整数分。", "Give each criterion a whole mark from 0 to 10.", 400);
    public static readonly Refusal BidMarked = new("bid.marked", "你已经给这份方案打过分，不能再改。", "You have marked this bid already, and marks are final.");
    public static readonly Refusal BidMarking = new("bid.marking", "还有评委没打完分。请等他们打完，或等评分截止。", "Some jurors are still marking. Wait for them, or for the deadline.");
    public static readonly Refusal BidTooFew = new("bid.too-few", "给全部方案打完分的评委不足 3 位。请增补评委或延长时间。", "Fewer than 3 jurors have marked every bid. Add jurors or extend the time.");
    public static readonly Refusal BidReason = new("bid.reason", "选的不是排第一的方案，请写明理由。所有竞办单位都会收到。", "This bid is not the first. Give the reason; all bidders will get it.", 400);
    public static readonly Refusal ProjectPlaces = new("project.places", "名额是 0 至 2000 个。", "A project has 0 to 2,000 places.", 400);
    public static readonly Refusal ProjectSteps = new("project.steps", "节点最多 60 个，各有名称，日期不重复，在明天起的 5 年内。", "Give up to 60 steps, each with a name and a date of its own, from tomorrow and within 5 years.", 400);
    public static readonly Refusal ProjectClaimed = new("project.claimed", "别的单位先认领了，页面上写着是哪一个。", "Another unit claimed it first; the page says which.");
    public static readonly Refusal ProjectChanged = new("project.changed", "这个项目的情况刚有变化，请看过再操作。", "This project has just changed. Look at how it stands now.");
    public static readonly Refusal ProjectsOpen = new("project.open", "一个单位最多同时有 3 个项目。请先完成或退回一个。", "A unit can have 3 projects at a time. Finish or return one first.");
    public static readonly Refusal ProjectReport = new("project.report", "请写明进展（最多 4000 个字），并附 1 至 9 张照片。", "Describe the progress in at most 4,000 characters, and add 1 to 9 pictures.", 400);
    public static readonly Refusal ProjectFull = new("project.full", "名额已满。", "All places are taken.");
    public static readonly Refusal StintFacts = new("stint.facts", "请写明做了什么（最多 60 个字）、过去一年内的日期，以及不含路途的时长（最多 16 小时）。", "Say what was done in at most 60 characters, on a day of the past year, and for how long without travel (16 hours at most).", 400);
    public static readonly Refusal StintHost = new("stint.host", "请选择组织这次服务的单位。", "Choose the unit that hosted it.", 400);
    public static readonly Refusal StintTwice = new("stint.twice", "这次服务已经登记过了。", "This stint has been entered already.");
    public static readonly Refusal StintsOpen = new("stint.open", "你已有 5 次服务在等确认，请等确认后再登记。", "Five of your stints are waiting to be confirmed. Please wait for those first.");
    public static readonly Refusal StintOwn = new("stint.own", "自己的服务要由别的负责人确认。", "Another officer has to confirm your own stint.", 403);
    public static readonly Refusal StintPeople = new("stint.people", "请从有名额的人里选择。", "Choose among the people who had a place.", 400);
    public static readonly Refusal StintDecided = new("stint.decided", "这次服务刚有人处理过，请看最新情况。", "Somebody has just dealt with this stint. Look at how it stands now.");
    public static readonly Refusal QuotaFigures = new("quota.figures", "每年 0 至 24 次，每次至少 0.5 至 8 小时，并写明依据（60 个字以内）。", "Choose 0 to 24 stints a year and a least length of 0.5 to 8 hours, and name the source in at most 60 characters.", 400);
    public static readonly Refusal QuotaYear = new("quota.year", "修改从明年起生效。只有还没有定额的单位，可以从今年算起。", "A change applies from next year. Only a unit without a quota can begin with this one.", 400);
    public static readonly Refusal QuotaChanged = new("quota.changed", "别人刚改过这项规定，请看过新的一版再改。", "Somebody has just changed this. Look at the new version first.");

    // Settings
    public static readonly Refusal SettingLocked = new("setting.locked", "这项设置只能在服务器上修改。", "This setting can only be changed on the server.");
    public static readonly Refusal SettingChanged = new("setting.changed", "这项设置刚被别人改过，请先看看现在的值。", "Somebody else has just changed this setting. Look at its new value first.");
    public static readonly Refusal SettingValue = new("setting.value", "这个值的格式不对，或者超出了范围。", "That value is in the wrong form or out of range.", 400);
    public static readonly Refusal SettingIncomplete = new("setting.incomplete", "这一组设置要一起填写，或者全部留空，否则系统无法启动。", "Fill in this group's settings together, or leave them all empty. The hub would not start otherwise.", 400);

    // Search
    public static readonly Refusal SearchShort = new("search.short", "每个词至少两个字。", "Each Chinese word needs at least two characters.", 400);
    public static readonly Refusal SearchLong = new("search.long", "要找的内容最多 100 个字。", "Search for at most 100 characters.", 400);

    // Duties, and members who were not seen
    public static readonly Refusal DutiesMost = new("duty.most", "一次会议最多计为三项任务。", "One gathering serves at most three duties.", 400);
    public static readonly Refusal DutyNotNamed = new("duty.not-named", "只能计为会议类型、主题、议程或记录里写到的任务。", "A gathering serves only the duties that its kind, topic, agenda or notes name.", 400);
    public static readonly Refusal DutyKind = new("duty.kind", "只能改为应到人员相同、你有权召集的类型；有表决的会议和在线开的生活会不能改。", "The kind can change only to one that expects the same people and that you may call. A meeting with votes keeps its kind, and so does a life meeting held in Hub.", 400);
    public static readonly Refusal DutyNoGathering = new("duty.no-gathering", "这项任务现在不需要安排会议。", "This duty needs no gathering to be planned now.");
    public static readonly Refusal GatheringTwice = new("gathering.twice", "这个时间已经有一场同类的会议。", "There already is a meeting of this kind at that time.");
    public static readonly Refusal DutyNotMissed = new("duty.not-missed", "只有未完成的任务才需要说明原因。", "Only a missed duty takes a reason.");
    public static readonly Refusal DutyReasonGiven = new("duty.reason-given", "已经有人先说明了原因，页面上写着是谁。", "Somebody has given a reason first. The page says who.");
    public static readonly Refusal DutySelf = new("duty.self", "关于你自己的记录，要由别人来记。", "Somebody else has to record what is about you.", 403);
    public static readonly Refusal TalkDenied = new("duty.talk-denied", "对方已否认今天的谈话。", "The other person has denied today’s talk.");
    public static readonly Refusal ReviewText = new("duty.review-text", "请写下考察意见，最多 500 个字。", "Write the review, in at most 500 characters.", 400);
    public static readonly Refusal UnseenOver = new("unseen.over", "这条记录已经结束，不用再处理。", "This line has ended. Nothing needs doing.");
    public static readonly Refusal UnseenAnswered = new("unseen.answered", "已经有人先答复了，页面上写着是谁。", "Somebody has answered first. The page says who.");
    public static readonly Refusal UnseenLeave = new("unseen.leave", "请选一个从今天起两年以内的日期。", "Choose a day from today, within two years.", 400);
    public static readonly Refusal SeenPolicyOwn = new("unseen.policy-own", "这由本支部的书记或副书记决定。", "The branch’s own secretary or deputy decides this.", 403);
    public static readonly Refusal DutyPolicyVersion = new("duty.policy-version", "别人刚改过这项规定，请看过新的一版再改。", "Somebody has just changed this policy. Look at the new version first.", 409);
    public static readonly Refusal DutyPolicySource = new("duty.policy-source", "请写明依据，最多 500 个字。", "Name the source, in at most 500 characters.", 400);
    public static readonly Refusal DutyPolicyStart = new("duty.policy-start", "修改从某月 1 日起生效，最早下个月，最晚两年内。", "A change starts on the first of a month: next month at the earliest, and within two years.", 400);
    public static readonly Refusal DutyPolicyFigures = new("duty.policy-figures", "时长 5 至 240 分钟，签署 1 至 30 天，比例 1 至 100，月数 1 至 24，且提醒不晚于待处理。", "Length: 5 to 240 minutes. Signing: 1 to 30 days. Share: 1 to 100. Months: 1 to 24, and the line comes no later than the case.", 400);
    public static readonly Refusal DutyPolicyList = new("duty.policy-list", "清单有 1 至 30 项，名称 2 至 40 个字，不能重复；党费按月，换届按任期。", "The list has 1 to 30 duties, each with a name of its own of 2 to 40 characters. Dues go by the month, elections by the term.", 400);

    // Coverage, pocket members and instructors
    public static readonly Refusal CoveragePolicyValues = new("coverage.policy-values", "每人联系 1 至 100 家，每类至少 0 至 10 家，群团组织计 0 至 60 个月，并写明依据（500 字以内）。", "Choose 1 to 100 enterprises a person, 0 to 10 ties of each kind and 0 to 60 months, and name the source in at most 500 characters.", 400);
    public static readonly Refusal CoveragePolicyChanged = new("coverage.policy-changed", "刚才已有人修改了规则，请刷新后再看。", "Somebody has just changed the policy. Please reload.");
    public static readonly Refusal MassFounded = new("mass.founded", "请选择工会、共青团或妇联，成立日期不能晚于今天。", "Choose a union, youth league or women’s federation, founded no later than today.", 400);
    public static readonly Refusal MassEntered = new("mass.entered", "这家企业已经登记了这类组织。日期有误的，请先撤回再登记。", "The enterprise has one of this kind already. If its date is wrong, withdraw it first.");
    public static readonly Refusal PocketSoon = new("pocket.soon", "30 天内已有人邀请或寻访过这位党员，名单上写着是谁。每 30 天最多一次。", "Somebody has invited or visited this member in the last 30 days; the list says who. Once in 30 days is the limit.");
    public static readonly Refusal TiePost = new("tie.post", "请选择你所管组织里在任的指导员或委员。", "Choose a serving instructor or committee member of an organisation whose files you keep.", 400);
    public static readonly Refusal TieHeld = new("tie.held", "这位同志已经在联系这家企业。", "This person looks after the enterprise already.");
    public static readonly Refusal TieOffer = new("tie.offer", "这家企业现在不需要你接手：已有人接手，或附近有人联系得更少。", "This enterprise is not offered to you now: somebody has taken it over, or has fewer than you.");
    public static readonly Refusal VisitOver = new("visit.over", "只能撤回本期的走访。", "Only a visit of the running period can be withdrawn.");
    public static readonly Refusal WorkerMember = new("worker.member", "请选择你所管组织里的党员。", "Choose a Party member of an organisation whose files you keep.", 400);
    public static readonly Refusal WorkerPlaced = new("worker.placed", "这位同志已在一处任专职，请先在那里结束。", "This person works full time in one place already. End that first.");

    // Reports, bulletins and results
    public static readonly Refusal PutOffDays = new("desk.put-off-days", "最多暂缓 7 天。", "A line can be put off for 7 days at most.", 400);
    public static readonly Refusal PutOffLate = new("desk.put-off-late", "这件事已经到期，不能再暂缓。", "This is past its deadline and cannot be put off.");
    public static readonly Refusal FormIssuer = new("form.issuer", "报表由支部的上级下发。", "Forms are issued by the levels above the branches.");
    public static readonly Refusal FormText = new("form.text", "请写明名称、依据和用途；每项和每个问题最多 500 字。", "Give a title, a basis and a purpose. Each of them, and each question, can have 500 characters at most.", 400);
    public static readonly Refusal FormDeadline = new("form.deadline", "截止日期不能已经过去，不能早于报告期，也不能晚于一年后。", "The deadline cannot be in the past, before the period begins, or more than a year away.", 400);
    public static readonly Refusal FormEmpty = new("form.empty", "请至少选一项指标，或提一个问题。", "Choose at least one figure, or ask a question.", 400);
    public static readonly Refusal FormQuestions = new("form.questions", "一份报表最多提 5 个问题。", "A form can have 5 questions at most.", 400);
    public static readonly Refusal FormKnown = new("form.known", "有一个问题问的是系统里已有的数字，请改选对应的指标。", "One of the questions asks for a figure that Hub already has. Choose that figure instead.", 400);
    public static readonly Refusal FormProof = new("form.proof", "不得要求照片或笔记作为佐证（为基层减负若干规定）。", "A form may not ask for photos or notes as proof (2024 rules on easing the burden on branches).", 400);
    public static readonly Refusal ReportSent = new("report.sent", "这份报表已经报送，之后的变化会列为调整。", "This report has already been sent. Later changes are listed as adjustments.");
    public static readonly Refusal ReportOwn = new("report.own", "报表由支部自己报送。", "A branch sends its report itself.", 403);
    public static readonly Refusal ReportAnswer = new("report.answer", "请按要求回答每个问题，文字最多 500 字。", "Answer each question in the form it asks for, in 500 characters at most.", 400);
    public static readonly Refusal ReportChanged = new("report.changed", "数字刚有变化，请再看一遍后报送。", "A figure has just changed. Look at it again before you send the report.");
    public static readonly Refusal BulletinTitle = new("bulletin.title", "请写一个不含人名的标题，最多 100 字。", "Write a title of at most 100 characters that names nobody.", 400);
    public static readonly Refusal BulletinChanged = new("bulletin.changed", "别人刚改过这份草稿。请先复制你的文字，再重新打开。", "Somebody has just changed this draft. Copy your words, then open it again.");
    public static readonly Refusal BulletinPublished = new("bulletin.published", "已经发布，不能再改。可以撤回后重新起草。", "It has been published and cannot be changed. You can withdraw it and draft another.");
    public static readonly Refusal ResultTitle = new("result.title", "请写成果名称，最多 500 字。", "Give the result a title of at most 500 characters.", 400);
    public static readonly Refusal ResultDay = new("result.day", "请填取得成果的日期，不能晚于今天。", "Give the day of the result. It cannot be in the future.", 400);
    public static readonly Refusal ResultLink = new("result.link", "只能填一个以 https:// 开头的链接。", "Give one link that begins with https://.", 400);
    public static readonly Refusal ResultPeople = new("result.people", "只能选本组织的同志，最多 50 人。", "Choose at most 50 people, all of this organisation.", 400);
    public static readonly Refusal ResultsWaiting = new("result.waiting", "你已有 20 项成果等待确认，请稍后再登记。", "You have 20 results waiting to be confirmed. Enter more later.");
    public static readonly Refusal ResultSecretary = new("result.secretary", "成果由书记或副书记确认。", "Results are confirmed by the secretary or a deputy.", 403);
    public static readonly Refusal ResultDecided = new("result.decided", "这项成果已经有人处理了。", "Somebody has already decided on this result.");
    public static readonly Refusal ResultReason = new("result.reason", "请写明退回的原因，最多 500 字。", "Say why you return it, in 500 characters at most.", 400);

    // Assessment, task books and goals
    public static readonly Refusal AssessmentText = new("assessment.text", "请把文字填写完整，每项最多 500 个字。", "Fill in each text, with at most 500 characters.", 400);
    public static readonly Refusal AssessmentSecond = new("assessment.second", "别人刚刚先办了这一步，页面上写着是谁。你的操作没有生效。", "Somebody else took this step first, and the page says who. Yours was not saved.");
    public static readonly Refusal SchemeWeights = new("assessment.weights", "权重须是正整数，合计正好 100。", "Weights are whole numbers above 0 that sum to exactly 100.", 400);
    public static readonly Refusal SchemeMeasured = new("assessment.measured", "由系统计量的指标，权重合计不能少于 60。", "Criteria that are measured must make up at least 60 of the 100.", 400);
    public static readonly Refusal SchemeCriteria = new("assessment.criteria", "每项指标要有不重复的名称（最多 20 个字），所依据的数字须在目录里，最多 3 个。", "Each criterion needs a name of its own of up to 20 characters, and at most 3 figures from the catalogue.", 400);
    public static readonly Refusal SchemeTooMany = new("assessment.too-many", "属地考核最多 10 项指标，条线考核最多 6 项。", "The territorial line has at most 10 criteria, and an office on the sector line at most 6.", 400);
    public static readonly Refusal SchemeStars = new("assessment.stars", "二星到五星的分数线须在 1 到 100 之间，并且逐级提高。", "The scores for two to five stars lie between 1 and 100, each above the one before.", 400);
    public static readonly Refusal SchemeNamed = new("assessment.named", "只能点名本条线上的党组织，最多 200 个。", "Name at most 200 organisations, all of them on your sector line.", 400);
    public static readonly Refusal JudgementScore = new("assessment.score", "评分须在 0 到 100 之间。", "A score lies between 0 and 100.", 400);
    public static readonly Refusal JudgementOwn = new("assessment.own", "你在这个组织任职，不能给它评分。", "You hold a post in this organisation, so you cannot judge it.", 403);
    public static readonly Refusal AssessmentPeriod = new("assessment.period", "只能评本期和上一期，只能确认刚结束的半年。", "You can judge this half-year and the last, and confirm only the last.");
    public static readonly Refusal AssessmentConfirmed = new("assessment.confirmed", "这一期已经确认，页面上写着是谁确认的。", "This half-year has been confirmed, and the page says by whom.");
    public static readonly Refusal AuditorInside = new("branch-audit.auditor-inside", "审核员在过去 12 个月里不能在这个组织任职，也不能是它的成员。", "The auditor must have had no post or membership in this organisation for 12 months.", 400);
    public static readonly Refusal AuditorUnknown = new("branch-audit.auditor", "请从你所辖组织的干部和指导员中选择审核员。", "Choose the auditor from the officers and instructors of your organisations.", 400);
    public static readonly Refusal AuditDay = new("branch-audit.day", "审核须提前 3 个工作日通知，日期在半年之内。", "An audit is announced 3 working days before, and takes place within six months.", 400);
    public static readonly Refusal AuditRunning = new("branch-audit.running", "这个组织已经有一次审核在进行。", "An audit of this organisation is already under way.");
    public static readonly Refusal AuditEarly = new("branch-audit.early", "还没到通知的审核日期。", "The announced day of the audit has not come yet.");
    public static readonly Refusal AuditOver = new("branch-audit.over", "这次审核已经结束。", "This audit is over.");
    public static readonly Refusal AuditFindings = new("branch-audit.findings", "已经记下问题的审核不能取消，一次审核最多记 50 个问题。", "An audit with findings cannot be cancelled, and has at most 50 of them.");
    public static readonly Refusal AuditorOnly = new("branch-audit.auditor-only", "这一步由审核员来办。", "This step is for the auditor.", 403);
    public static readonly Refusal FindingOwn = new("finding.own", "支部不能自己认可整改计划，也不能自己销号。", "A branch never agrees to its own plan or closes its own finding.", 403);
    public static readonly Refusal FindingParty = new("finding.party", "这一步不由你来办。", "This step is not yours to take.", 403);
    public static readonly Refusal FindingStage = new("finding.stage", "这个问题现在不在这一步。", "The finding is not at this step now.");
    public static readonly Refusal FindingDispute = new("finding.dispute", "异议须在 5 个工作日内提出，每个结论只能提一次。", "A dispute is raised once, within 5 working days.");
    public static readonly Refusal StarLoss = new("finding.star", "只有严重问题两次复核未通过，才能降一颗星；每半年最多一次，一星不再降。", "A star is taken only for a major finding that failed two re-audits, once a half-year at most, and never the last one.");
    public static readonly Refusal DeadlinePast = new("task.deadline", "期限不能早于今天，最多在 5 年之内。", "A deadline cannot be in the past, or more than 5 years ahead.", 400);
    public static readonly Refusal DemonstrationCriteria = new("demonstration.criteria", "示范单位在最近一次确认的考核中，六项指标都要达到 60 分。", "A demonstration unit needs 60 or more in all six criteria of its last confirmed assessment.");
    public static readonly Refusal DemonstrationFinding = new("demonstration.finding", "还有严重问题没有销号，不能评为示范单位。", "An organisation with an open major finding cannot be a demonstration unit.");
    public static readonly Refusal DemonstrationProgramme = new("demonstration.programme", "在本企业之外授予称号，须填写获批的创建示范活动项目编号（最多 60 个字）。", "Outside the branch's own enterprise, the title needs the number of the approved programme, in up to 60 characters.", 400);
    public static readonly Refusal TaskPost = new("task.post", "牵头和配合岗位须是本组织或下级组织的岗位，配合岗位最多 10 个。", "Leading and supporting posts belong to this organisation or one below it, with at most 10 supporting.", 400);
    public static readonly Refusal TaskProof = new("task.proof", "请选择凭据：目录里的比率和 0.1% 到 100% 的目标，或者 1 到 999 次的事实，或者书面说明。", "Choose a proof: a ratio from the catalogue with a target from 0.1 to 100 %, a fact that happens 1 to 999 times, or a written account.", 400);
    public static readonly Refusal TaskBookSize = new("task.size", "一本任务书最多 500 项举措。", "A task book has at most 500 measures.", 400);
    public static readonly Refusal TaskFile = new("task.file", "读不了这个文件。", "This file cannot be read.", 400);
    public static readonly Refusal IssuerOnly = new("task.issuer-only", "只有下达任务的人可以这样做。", "Only the issuer can do this.", 403);
    public static readonly Refusal TaskOwnerOnly = new("task.owner-only", "只有牵头人可以提交说明。", "Only the holder of the leading post can hand in an account.", 403);
    public static readonly Refusal TaskOwnAccount = new("task.own-account", "自己提交的说明须由别人认定。", "Somebody else has to accept an account that you handed in.", 403);
    public static readonly Refusal TaskStage = new("task.stage", "这项举措现在不在这一步。有事实为凭的举措不用提交说明。", "The measure is not at this step now. One that a fact proves takes no account.");
    public static readonly Refusal GoalTime = new("goal.time", "目标在一月商定（十二月可以先提出；新任职的在 31 天内），在十二月评定（最迟次年一月）。", "Goals are agreed in January, or in the December before, or within 31 days of taking the post. They are marked in December, or in January at the latest.");
    public static readonly Refusal GoalsMost = new("goal.most", "一年最多 5 项目标。", "There are at most 5 goals a year.");
    public static readonly Refusal GoalParty = new("goal.party", "目标由一方提出、另一方同意；由上级评定，由本人回应。", "One side proposes a goal and the other agrees. The level above marks it, and its holder replies.", 403);
    public static readonly Refusal GoalStage = new("goal.stage", "这项目标现在不在这一步。", "The goal is not at this step now.");
    public static readonly Refusal DebriefEarly = new("debrief.early", "述职报告在 12 月 1 日起草。", "The debrief is drafted on 1 December.");
    public static readonly Refusal FileOwnOnly = new("secretary-file.own-only", "只有本人可以这样做。", "Only the person whose file this is can do that.", 403);
    public static readonly Refusal ObjectionOpen = new("secretary-file.objection", "这个数字已经报过有误，正在等答复。", "You have already objected to this figure, and the answer is still to come.");
    public static readonly Refusal ObjectionAtRoot = new("secretary-file.root", "你的上级党组织不在本系统内，请直接向上级反映。", "The level above you isn't in this hub. Please take it up with them directly.");
    public static readonly Refusal ObjectionEntered = new("secretary-file.entered", "这个数字有你录入的内容，须由别人答复。", "You entered part of this figure, so somebody else has to answer.", 403);

    // Enterprise contacts
    public static readonly Refusal LinkInvalid = new("link.invalid", "这个链接无效或已失效。请向给你链接的人再要一个。", "This link is not valid, or no longer valid. Ask whoever gave it to you.", 404);
    public static readonly Refusal ContactName = new("contact.name", "请填写姓名，最多 40 个字。", "Enter a name of up to 40 characters.", 400);
    public static readonly Refusal ContactText = new("contact.text", "请填写内容，最多 500 个字。", "Write a text of up to 500 characters.", 400);
    public static readonly Refusal ContactYear = new("contact.year", "链接最多有效一年，最后一天不能早于今天。", "A link is valid for at most one year, and its last day can't be in the past.", 400);
    public static readonly Refusal ContactThere = new("contact.there", "这家企业已经有联系人。请先看看是谁发的链接；要换人，先撤销。", "This enterprise already has a contact. See who gave the link, and revoke it before you give another.");
    public static readonly Refusal ContactGone = new("contact.gone", "这个链接已经撤销或到期。", "This link has already been revoked or has expired.");
    public static readonly Refusal ContactPolicy = new("contact.policy", "合格分是 1 到 100，答复期限是 1 到 60 个工作日，生效日不能早于今天。", "The pass mark is 1 to 100, the time to answer 1 to 60 working days, and the start can't be in the past.", 400);
    public static readonly Refusal ContractFields = new("contract.fields", "请选择变动类型和一年以内的生效日，并写明内容，最多 500 个字。", "Choose the kind of change and a day within a year, and describe it in up to 500 characters.", 400);
    public static readonly Refusal ContractSecretary = new("contract.secretary", "只有书记本人和企业联系人可以备案。", "Only the secretary and the enterprise's contact can file a change.", 403);
    public static readonly Refusal ContractFiled = new("contract.filed", "这项变动已经备案，正在等上级答复。", "This change has already been filed and is waiting for an answer.");
    public static readonly Refusal ContractsOpen = new("contract.open-most", "已经有 5 项备案在等答复，请等上级答复后再报。", "Five filings are waiting already. Wait for an answer before you file another.");
    public static readonly Refusal ContractOwn = new("contract.own", "关于你本人的备案，要由上级的其他同志答复。", "Somebody else at the level above has to answer a filing about you.", 403);
    public static readonly Refusal ContractAnswered = new("contract.answered", "这项备案已经有人答复，答复和答复人见列表。", "Somebody has already answered this filing. The list shows who, and what they said.");
    public static readonly Refusal ContractAnswer = new("contract.answer", "提出异议要写明理由，最多 500 个字。", "An objection needs a reason of up to 500 characters.", 400);
    public static readonly Refusal ContractHold = new("contract.hold", "这位书记的劳动合同变动已经备案。上级答复之前，不能因此结束其职务、撤回申报或转出。", "A change to this secretary's contract has been filed. Until the level above answers, it can't end their post or declaration, or move them elsewhere.");
    public static readonly Refusal SelectionOrganisation = new("selection.organisation", "这家企业还没有单建或联建的党组织，请先组建。", "This enterprise has no branch of its own and no joint branch. Found one first.");
    public static readonly Refusal SelectionPost = new("selection.post", "请填写岗位名称（最多 100 个字）和说明（最多 500 个字）。", "Give the post a title of up to 100 characters and a description of up to 500.", 400);
    public static readonly Refusal SelectionDays = new("selection.days", "岗位至少公开 10 天，最多 180 天。", "A post is public for at least 10 days, and at most 180.", 400);
    public static readonly Refusal SelectionRunning = new("selection.running", "这家企业已经有一项选聘在进行。", "A selection is already under way for this enterprise.");
    public static readonly Refusal SelectionClosed = new("selection.closed", "报名已经截止。", "Applications have closed.");
    public static readonly Refusal SelectionFull = new("selection.full", "报名人数已满，请联系发布岗位的党组织。", "No more applications can be taken. Please contact the organisation that offers the post.");
    public static readonly Refusal SelectionEntered = new("selection.entered", "已经报名或被推荐过了。", "This person has already applied or been recommended.");
    public static readonly Refusal SelectionSelf = new("selection.self", "负责这项选聘的人和考官不能参选，也不能推荐自己。", "Those who run or examine a selection can't be candidates in it, and nobody recommends themselves.", 403);
    public static readonly Refusal SelectionExaminer = new("selection.examiner", "考官要由不同的人担任，参选的人不能当考官。", "Each examiner is a different person, and none of them is a candidate.");
    public static readonly Refusal SelectionStep = new("selection.step", "这一步已经有人办过，或者还没轮到。请看最新的进展。", "This step has been taken already, or is not due yet. Look at how things stand now.");
    public static readonly Refusal SelectionAnswers = new("selection.answers", "请回答每一道题。", "Please answer every question.", 400);
    public static readonly Refusal SelectionScore = new("selection.score", "分数是 0 到 100 的整数。", "A score is a whole number from 0 to 100.", 400);
    public static readonly Refusal SelectionOwnScore = new("selection.own-score", "这个分数是你录入的，要由别人答复。", "You entered this score, so somebody else has to answer.", 403);
    public static readonly Refusal SelectionPublic = new("selection.public", "公开报名还没有截止，截止后才能确定人选。", "The post is still public. Nobody can be chosen before applications close.");
    public static readonly Refusal SelectionYeses = new("selection.yeses", "人选要通过考试和考察，并且企业和党组织都同意。", "The person has to pass the test, be examined, and get a yes from both the enterprise and the committee.");
    public static readonly Refusal SelectionRoster = new("selection.roster", "人选还不在这个党组织的名册上，或者姓名与报名时不同。请先办理组织关系转接。", "The person is not on this organisation's roster, or has another name than the applicant. Transfer them first.");
    public static readonly Refusal AttestationFields = new("attestation.fields", "请填写一家银行（最多 40 个字）和一项用途（最多 100 个字）；有效期 1 到 90 天。", "Name one bank (up to 40 characters) and one purpose (up to 100). It is valid for 1 to 90 days.", 400);
    public static readonly Refusal AttestationSecretary = new("attestation.secretary", "证明要由这个党组织的书记同意或撤销；没有书记时由副书记，再由上级。", "The organisation's secretary consents or revokes. Without one it is the deputy, and then the level above.", 403);
    public static readonly Refusal AttestationContact = new("attestation.contact", "这家企业还没有联系人，请先发联系人链接。", "This enterprise has no contact. Give somebody a link first.");
    public static readonly Refusal AttestationWaiting = new("attestation.waiting", "同样的证明已经在等对方同意，或者已有 5 份在等。", "The same attestation is already waiting for consent, or five are.");
    public static readonly Refusal AttestationAnswered = new("attestation.answered", "这份证明已经办过或已失效，请看最新的状态。", "This attestation has been dealt with or has ended. Look at its state now.");
    public static readonly Refusal AttestationRestored = new("attestation.restored", "这套系统是从备份恢复的，管理员确认之前不能出具证明。", "This hub was restored from a backup. It signs nothing until an operator confirms it.");

    /// <summary>All rules, ordered by id. The last field, because the others have to be there first.</summary>
    public static readonly IReadOnlyList<Refusal> All =
    [
        .. typeof(Rulebook).GetFields(BindingFlags.Public | BindingFlags.Static).Where(static f => f.FieldType == typeof(Refusal))
            .Select(static f => (Refusal)f.GetValue(null)!).OrderBy(static r => r.Rule, StringComparer.Ordinal),
    ];
}
