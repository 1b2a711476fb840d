using System.Runtime.CompilerServices;
using Dapper;
using Storage;

namespace Grains.Organisation;

/// <summary>A part of what the hub holds about a member. <paramref name="Title"/> names its sheet.</summary>
/// <param name="Tables">Tables that it reads for the member: a test holds that none is forgotten.</param>
public sealed record MyDataPart(string Key, string Title, string[] Tables, string Sql);

/// <summary>
/// Everything the hub holds about one member and nothing of others: officers' answers come without their names, an
/// anonymous ballot without its choice (the hub does not hold it). Columns named <c>at</c>, <c>since</c>, <c>until</c> or
/// ending in <c>_at</c> are moments in Unix milliseconds. Throws where the database is away.
/// </summary>
public sealed class MyDataQueries(HubDatabase database) : IFeature
{
    /// <summary>A new table that holds something about a member adds its line here.</summary>
    public static readonly MyDataPart[] Parts =
    [
        new("profile", "基本信息", ["member"], """
            select m.number, m.name, m.category, m.relation, m.phone, m.staff_number, m.joined_on, n.name as organisation, m.created_at, m.locale,
                m.department
            from member m join node n on n.id = m.node where m.id = @Member
            """),
        new("standings", "身份变动", ["organisation_change"], """
            select c.at, c.cause, f.name as from_organisation, c.from_category, c.from_relation, t.name as to_organisation, c.to_category, c.to_relation
            from organisation_change c left join node f on f.id = c.from_node left join node t on t.id = c.to_node
            where c.subject = @Member and c.kind = 'Standing' order by c.seq
            """),
        new("memberships", "所属组织", ["membership"], """
            select n.name as organisation, s.kind, s.since, s.until from membership s join node n on n.id = s.node
            where s.member = @Member order by s.since
            """),
        new("offices", "职务", ["office"], """
            select n.name as organisation, o.role, o.since, o.until from office o join node n on n.id = o.node
            where o.member = @Member order by o.since
            """),
        new("talks", "谈心谈话", ["talk"], """
            select day, case when officer = @Member then 1 else 0 end as entered, denied_at from talk where member = @Member or officer = @Member order by at
            """),
        new("activistReviews", "积极分子考察记录", ["activist_review"], """
            select day, text from activist_review where member = @Member order by day
            """),
        new("unseen", "未参加组织生活", ["unseen"], """
            select since, missed, line_at, case_at from unseen where member = @Member
            """),
        new("unseenAnswers", "未参加的答复", ["unseen_answer"], """
            select answer, at, until from unseen_answer where member = @Member order by at
            """),
        new("dutyNotices", "任务未完成的通知", ["duty_notice"], """
            select n.name as organisation, d.month from duty_notice d join node n on n.id = d.node where d.member = @Member order by d.month
            """),
        new("suggestedCandidates", "推荐的人选", ["election_suggestion"], """
            select election, count(*) as names from election_suggestion where member = @Member group by election order by election
            """),
        new("goals", "年度目标", ["goal"], """
            select g.year, n.name as organisation, g.text, g.mark, g.reason, g.reply, g.at from goal g join node n on n.id = g.node where g.member = @Member order by g.at
            """),
        new("debriefs", "述职报告", ["debrief_part"], "select year, part, text, at from debrief_part where member = @Member and text <> '' order by year, part"),
        new("fileObjections", "书记档案有误", ["file_objection"], """
            select year, figure, text, at, answer, answered_at from file_objection where member = @Member order by at
            """),
        new("taskReminders", "任务提醒", ["task_reminder"], """
            select m.title, r.kind, r.deadline, r.at from task_reminder r join task_measure m on m.id = r.measure where r.member = @Member order by r.at
            """),
        new("oversightSteps", "任务和整改记录", ["task_step", "finding_step"], """
            select 'Task' as what, step, text, at from task_step where actor = @Member
            union all select 'Finding', step, text, at from finding_step where actor = @Member order by at
            """),
        new("candidacies", "岗位自荐", ["post_candidate"], """
            select n.name as organisation, e.role, e.at, c.statement from post_candidate c join post_election e on e.id = c.election join node n on n.id = e.node
            where c.member = @Member order by e.at
            """),
        new("secretBallots", "有权参加的岗位选举和测评", ["secret_box_voter"], """
            select box from secret_box_voter where member = @Member order by box
            """),
        new("grades", "民主评议", ["evaluation_grade"], """
            select g.year, g.grade, g.reason, g.dispute, g.disputed_at, g.answered_at from evaluation_grade g join evaluation e on e.id = g.evaluation
            where g.member = @Member and e.review_ends_at is not null order by g.year
            """),
        new("electionNotices", "选举和评议通知", ["election_notice"], """
            select subject, news, at from election_notice where member = @Member order by at
            """),
        new("gatherings", "应到名单", ["roster_line"], """
            select g.topic, g.node_name as organisation, g.opens_at, r.name, r.unit, r.category, r.relation, r.expected, r.eligible,
                case when r.not_joined = 0 then 0 else 1 end as not_joined
            from roster_line r join gathering g on g.id = r.gathering where r.member = @Member order by g.opens_at
            """),
        new("attendance", "进出记录", ["attendance_mark"], """
            select g.topic, a.inside, a.at from attendance_mark a join gathering g on g.id = a.gathering
            where a.member = @Member order by a.id
            """),
        new("struckAttendance", "更正前的出席记录", ["attendance_struck"], """
            select g.topic, s.entry, s.at, c.was, c.wanted, c.decided_at from attendance_struck s join gathering g on g.id = s.gathering join correction c on c.id = s.correction
            where s.member = @Member order by c.decided_at, s.at, s.entry
            """),
        new("excuses", "请假", ["excuse"], """
            select g.topic, e.reason, e.at from excuse e join gathering g on g.id = e.gathering where e.member = @Member order by e.at
            """),
        new("messages", "发言", ["message"], """
            select g.topic, m.seq, m.kind, m.at, m.target, m.body from message m join place g on g.id = m.gathering
            where m.author = @Member and substr(m.gathering, 1, 2) <> 's-' order by m.at
            """),
        new("reactions", "表态", ["reaction"], """
            select g.topic, r.seq, r.emoji, r.at from reaction r join place g on g.id = r.gathering where r.member = @Member order by r.at
            """),
        new("ballots", "投票", ["ballot"], """
            select g.topic, b.poll, b.choices
            from ballot b join gathering g on g.id = b.gathering where b.member = @Member order by b.gathering, b.poll
            """),
        new("exclusions", "不计入应到", ["exclusion"], """
            select n.name as organisation, e.ground, e.state, e.asked_at, e.decided_at, e.reason from exclusion e join node n on n.id = e.node
            where e.member = @Member order by e.asked_at
            """),
        new("admissions", "支部大会决议", ["admission"], """
            select step, day, resolution, state, decided_at from admission where member = @Member order by at
            """),
        new("admissionReview", "预审和介绍人", ["admission_review"], """
            select r.reviewed_on, r.evidence, a.name as first_introducer, b.name as second_introducer
            from admission_review r left join member a on a.id = r.first_introducer left join member b on b.id = r.second_introducer where r.member = @Member
            """),
        new("meetingReplies", "会议回复", ["meeting_reply"], """
            select g.topic, g.opens_at from meeting_reply r join gathering g on g.id = r.gathering where r.member = @Member order by g.opens_at
            """),
        new("agendaProposals", "议题建议", ["agenda_proposal"], """
            select g.topic, p.title, p.at, p.state, p.answer from agenda_proposal p join gathering g on g.id = p.gathering where p.member = @Member order by p.at
            """),
        new("catchUps", "补学", ["catch_up"], """
            select g.topic, c.text, c.at from catch_up c join gathering g on g.id = c.gathering where c.member = @Member order by c.at
            """),
        new("catchUpMaterials", "补学时打开的材料", ["catch_up_opened"], """
            select g.topic, o.material as name from catch_up_opened o join gathering g on g.id = o.gathering where o.member = @Member order by g.opens_at, o.material
            """),
        new("appeals", "申诉", ["appeal"], """
            select g.topic, a.seq, a.text, a.at, a.restored, a.decided_at from appeal a join place g on g.id = a.gathering
            where a.member = @Member order by a.at
            """),
        new("minutes", "签署的纪要", ["minutes"], """
            select g.topic, m.version, m.signed_at from minutes m join gathering g on g.id = m.gathering where m.signed_by = @Member order by m.signed_at
            """),
        new("summons", "召集的闪聚", ["gathering"], """
            select topic, node_name as organisation, opens_at, closed_at from gathering where summoner = @Member
                and trial = 0 order by opens_at
            """),
        new("inbox", "收件箱", ["inbox"], """
            select urgency, place, at, read_at from inbox where member = @Member order by at
            """),
        new("reached", "发到手机的提醒", ["reach"], """
            select channel, at, outcome from reach where member = @Member order by at
            """),
        new("quietHours", "免打扰时段", ["quiet_hours"], """
            select starts, ends from quiet_hours where member = @Member
            """),
        new("contacts", "关联的账号", ["contact"], """
            select channel, address from contact where member = @Member order by channel
            """),
        new("companyAccount", "关联的公司账号", ["oidc_identity"], """
            select address from oidc_identity where member = @Member
            """),
        new("work", "岗位和骨干（本人填写）", ["work_statement"], """
            select family, key_since, key_before_joining, at from work_statement where member = @Member
            """),
        new("results", "成果", ["result", "result_person"], """
            select title, day, link, state, reason, at from result
            where id in (select id from result where entered_by = @Member union select result from result_person where member = @Member) order by at
            """),
        new("bulletinNames", "党务公开中的署名", ["bulletin_name"], """
            select b.title, x.agreed, x.at from bulletin_name x join bulletin b on b.id = x.bulletin where x.member = @Member order by x.at
            """),
        new("activities", "活动报名", ["activity_place"], """
            select a.title, p.choice + 1 as task, p.placed, p.at from activity_place p join activity a on a.id = p.activity where p.member = @Member order by p.at
            """),
        new("proposedActivities", "提议的活动", ["activity"], """
            select title, about, state, reason, at from activity where proposer = @Member order by at
            """),
        new("juries", "竞办评分", ["activity_juror", "activity_mark"], """
            select a.title, n.name as organisation, k.marks, k.at
            from activity_juror j join activity a on a.id = j.activity left join activity_mark k on k.activity = j.activity and k.member = j.member left join node n on n.id = k.node
            where j.member = @Member order by a.at, n.name
            """),
        new("activityNotices", "活动和项目通知", ["activity_notice"], """
            select title, news, at from activity_notice where member = @Member order by at
            """),
        new("projects", "参加的项目", ["project_place"], """
            select j.title, p.at from project_place p join project j on j.id = p.project where p.member = @Member order by p.at
            """),
        new("stints", "志愿服务", ["stint"], """
            select s.day, s.work, n.name as organisation, s.minutes, s.front_line, s.state, s.answer, s.decided_at from stint s join node n on n.id = s.host
            where s.member = @Member order by s.day, s.at
            """),
        new("appointments", "办事预约", ["appointment", "appointment_wait"], """
            select a.name as agency, s.name as service, p.starts_at, p.state, p.ticked, p.at
            from appointment p join agency a on a.id = p.agency left join agency_service s on s.id = p.service where p.member = @Member
            union all select a.name, null, d.starts_at, 'Waiting', '', w.at from appointment_wait w join duty_day d on d.id = w.duty join agency a on a.id = d.agency where w.member = @Member
            order by 3
            """),
        new("venueBookings", "场地预订", ["venue_booking"], """
            select v.name as venue, n.name as organisation, b.purpose, t.starts_at, t.ends_at, t.holds, b.state, b.reason, b.at
            from venue_booking b join venue v on v.id = b.venue join node n on n.id = b.unit join venue_time t on t.booking = b.id where b.member = @Member order by t.starts_at
            """),
        new("putOff", "工作台暂缓的事项", ["desk_put_off"], """
            select kind, until from desk_put_off where member = @Member order by until
            """),
        new("leaver", "离职记录", ["leaver"], """
            select left_at, kept_at from leaver where member = @Member
            """),
        new("unlinked", "取消的关联", ["unlinked"], """
            select provider from unlinked where member = @Member order by provider
            """),
        new("browsers", "接收提醒的浏览器", ["push_browser"], """
            select endpoint, at from push_browser where member = @Member order by at
            """),
        new("codes", "验证码发往的地址", ["address_code"], """
            select channel, address, at from address_code where member = @Member order by at
            """),
        new("consents", "同意的发言规则", ["posting_consent"], """
            select n.name as organisation, c.version, c.at from posting_consent c join node n on n.id = c.node where c.member = @Member order by c.at
            """),
        new("points", "积分", ["ledger", "award_due"], """
            select at, rule, points, local_date, reversal from ledger where member = @Member order by seq
            """),
        new("participation", "参与记录", ["participation"], """
            select kind, key, at from participation where member = @Member order by at
            """),
        new("consultations", "咨询", ["consultation", "consultation_mark"], """
            select id, node_name as organisation, topic, subject, opened_at, state, first_reply_at, closed_at, helped
            from consultation where member = @Member order by opened_at
            """),
        new("threadReaders", "获准查看咨询的人", ["thread_reader"], """
            select r.thread as consultation, m.name as officer
            from consultation c join thread_reader r on r.thread = c.id join member m on m.id = r.member
            where c.member = @Member and r.member <> c.member order by c.opened_at, m.name
            """),
        new("consultationEntries", "咨询往来", ["consultation_entry"], """
            select e.consultation, e.seq, e.kind, e.at, case when e.author = c.member then 'me' else 'organisation' end as side,
                case when e.author = c.member then e.body else '' end as body
            from consultation_entry e join consultation c on c.id = e.consultation where c.member = @Member order by e.consultation, e.seq
            """),
        new("media", "图片与录音", ["media"], """
            select purpose, content_type, bytes, width, height, seconds, created_at from media where owner = @Member order by created_at
            """),
        new("lessons", "微党课", ["lesson", "lesson_award"], """
            select l.title, l.text_author, n.name as organisation, l.at, l.released_at, l.withdrawn_at, l.withdrawn_why
            from lesson l join node n on n.id = l.node where l.member = @Member order by l.at
            """),
        new("lessonShares", "听过和分享的微党课", ["lesson_listener", "lesson_share"], """
            select case when l.withdrawn_at is null then l.title end as title, p.played as played_half, n.name as shared_with, s.at
            from lesson_listener p join lesson l on l.id = p.lesson
            left join lesson_share s on s.lesson = p.lesson and s.member = p.member left join node n on n.id = s.node
            where p.member = @Member order by l.at, s.at
            """),
        new("suggestions", "建议", ["case_suggestion", "suggestion", "suggestion_follower"], """
            select s.text, s.at, c.state, c.due_at, c.answered_at from case_suggestion s join case_file c on c.id = s.file where s.member = @Member order by s.at
            """),
        new("forum", "讨论", ["forum_topic"], """
            select t.title, r.at, r.gone, m.body from reflection r join forum_topic t on t.id = r.item join message m on m.gathering = r.item and m.seq = r.seq
            where r.member = @Member order by r.nth
            """),
        new("peerCard", "书记名片", ["peer_card"], """
            select level, industry, offers, needs, at from peer_card where member = @Member
            """),
        new("cases", "诉求", ["case_file", "case_party", "case_appeal"], """
            select c.kind, c.subject, p.role, c.filed_at, c.state, c.ending, c.closed_at, a.kind as decision, a.state as decision_state
            from case_party p join case_file c on c.id = p.file left join case_appeal a on a.file = c.id
            where p.member = @Member and p.role in ('Owner', 'Party', 'Follower') order by c.filed_at
            """),
        new("caseTexts", "诉求里写的话", ["case_entry"], """
            select c.subject, e.at, e.step, e.text from case_party p join case_file c on c.id = p.file join case_entry e on e.file = p.file and e.side = p.side
            where p.member = @Member and p.role in ('Owner', 'Party') order by e.at, e.seq
            """),
        new("caseAnswers", "诉求的答复", ["case_answer"], """
            select c.subject, a.version, a.at, a.outcome, a.findings, a.decision, a.rule, a.remedy from case_party p join case_file c on c.id = p.file join case_answer a on a.file = p.file
            where p.member = @Member and p.role = 'Owner' order by a.at, a.version
            """),
        new("corrections", "更正申请", ["correction"], """
            select field, about, was, wanted, reason, filed_at, state, answer, decided_at from correction where member = @Member order by filed_at
            """),
        new("study", "学习", ["study_item", "study_opened", "study_choice", "study_writer", "study_review", "reading_reminder"], """
            select 'opened' as what, t.title, '' as text, o.at from study_opened o join study_item i on i.id = o.item join study_text t on t.item = i.id and t.version = i.version where o.member = @Member
            union all select 'reminder', '', '', r.next_at from reading_reminder r where r.member = @Member
            union all select 'article', i.title, i.body, i.edited_at from study_item i where i.member = @Member
            union all select c.kind, coalesce(n.name, c.value), '', null from study_choice c left join node n on n.id = c.value where c.member = @Member
            union all select 'wrote', i.title, '', i.edited_at from study_writer w join study_item i on i.id = w.item where w.member = @Member
            union all select 'reviewed', i.title, '', r.at from study_review r join study_item i on i.id = r.item where r.member = @Member
            """),
        new("reflections", "心得", ["reflection"], """
            select t.title, r.at, r.worth, r.gone, m.body from reflection r join message m on m.gathering = r.item and m.seq = r.seq
            join study_item i on i.id = r.item join study_text t on t.item = i.id and t.version = i.version where r.member = @Member order by r.nth
            """),
        new("reading", "阅读时间", ["reading", "reading_progress"], """
            select r.day, coalesce(t.title, (select l.title from lesson l where l.id = r.item and l.withdrawn_at is null)) as title, r.read_ms / 1000 as read_seconds, r.heard_ms / 1000 as heard_seconds
            from reading r left join study_item i on i.id = r.item left join study_text t on t.item = i.id and t.version = i.version
            where r.member = @Member order by r.day, r.nth
            """),
        new("quiz", "答题", ["quiz_answer", "quiz_mistake", "quiz_due"], """
            select a.day, t.title, a.choice, a.correct, a.at, m.due as comes_back from quiz_answer a left join quiz_question q on q.id = a.question
            left join study_item i on i.id = q.item left join study_text t on t.item = i.id and t.version = i.version
            left join quiz_mistake m on m.member = a.member and m.question = a.question where a.member = @Member order by a.day, a.nth
            """),
        new("months", "每月参与", ["month_line"], """
            select l.month, l.about, l.since as first_day, l.until as last_day, n.name as organisation, l.days, l.columns, l.items, l.reflections, l.articles,
                l.lessons, l.suggestions, l.spoke, l.expected, l.attended
            from month_line l join node n on n.id = l.node where l.member = @Member order by l.month, l.about, l.since
            """),
        new("sessions", "登录设备", ["session"], """
            select device, opened_at, expires_at, seen_at from session where member = @Member order by opened_at
            """),
        new("tokens", "令牌与日历", ["api_token", "calendar_address"], """
            select name, scopes, at, until, used_at from api_token where member = @Member
            union all select '日历订阅', '', at, null, null from calendar_address where member = @Member order by at
            """),
        new("signIn", "登录凭据", ["credential"], """
            select must_change from credential where member = @Member
            """),
        new("invitations", "邀请", ["slip", "account_claim"], """
            select 'slip' as what, until from slip where member = @Member
            union all select 'claim', until from account_claim where member = @Member
            """),
        new("secondFactors", "两步验证", ["authenticator", "passkey", "recovery_code", "factor_duty"], """
            select 'app' as what, '' as name, at from authenticator where member = @Member
            union all select 'passkey', name, at from passkey where member = @Member
            union all select 'recovery code', '', null from recovery_code where member = @Member
            union all select 'required from', '', due_at from factor_duty where member = @Member
            """),
        new("acts", "操作记录", ["audit", "command"], """
            select at, action, detail from audit where actor = @Member order by id
            """),
        new("classes", "培训报名与签到", ["training_enrolment", "training_check_in", "training_code_try"], """
            select c.title, e.at, e.placed, h.starts_at, h.ends_at, k.at as checked_in_at, t.tries as codes_entered
            from training_enrolment e join training_class c on c.id = e.class join training_half_day h on h.class = c.id
            left join training_check_in k on k.class = c.id and k.member = e.member and k.nth = h.nth
            left join training_code_try t on t.class = c.id and t.member = e.member and t.nth = h.nth
            where e.member = @Member order by h.starts_at
            """),
        new("exams", "考试与课程测验", ["training_attempt"], """
            select c.title, a.started_at, a.ends_at, a.answers, a.score from training_attempt a join training_class c on c.id = a.class
            where a.member = @Member order by a.started_at
            """),
        new("examKeys", "出题与查看答案", ["training_examiner"], """
            select c.title from training_examiner e join training_class c on c.id = e.class where e.member = @Member order by c.created_at
            """),
        new("certificates", "培训证书", ["training_certificate"], """
            select t.id, c.title, t.issued_at, t.expires_at, t.revoked_at, t.revoke_reason from training_certificate t join training_class c on c.id = t.class
            where t.member = @Member order by t.issued_at
            """),
        new("hourExemptions", "免学时登记", ["training_exemption"], """
            select year, ground, at from training_exemption where member = @Member order by year
            """),
        new("baseVisits", "基地参观预约", ["training_booking"], """
            select b.name, v.starts_at, v.cancelled_at, k.people, k.at from training_booking k join training_visit v on v.id = k.visit join training_base b on b.id = v.base
            where k.member = @Member order by v.starts_at
            """),
        new("trainingNotices", "培训通知", ["training_notice"], """
            select t.kind, coalesce(c.title, b.name) as title, t.at from training_notice t
            left join training_class c on c.id = t.subject left join training_base b on b.id = t.subject where t.member = @Member order by t.at
            """),
        new("development", "发展历程", ["development", "development_step"], """
            select s.day, s.step, s.evidence, s.reason, s.months, s.at from development_step s where s.member = @Member order by s.version
            """),
        new("transfers", "组织关系转接", ["transfer", "transfer_member"], """
            select t.kind, t.source_name, t.target_name, t.reason, t.note, t.state, t.opened_at, t.submitted_at, t.accepted_at, t.closed_at
            from transfer t where t.member = @Member or t.id in (select x.transfer from transfer_member x where x.member = @Member)
            order by t.opened_at
            """),
        new("transferContact", "转接期间的联系方式", ["transfer_contact"], """
            select c.transfer, c.field, c.text from transfer_contact c join transfer t on t.id = c.transfer where t.member = @Member order by c.transfer, c.field
            """),
        new("transferSteps", "转接经过", ["transfer_step"], """
            select s.transfer, s.seq, s.at, s.action, s.state, s.place, s.note from transfer_step s join transfer t on t.id = s.transfer
            where t.member = @Member order by s.transfer, s.seq
            """),
        new("outreach", "寻访记录", ["outreach"], """
            select o.way, o.note, o.at, o.answer, o.answered_at from outreach o where o.member = @Member order by o.at
            """),
        new("namesakes", "同名同号核实", ["namesake"], """
            select at from namesake where member = @Member order by at
            """),
        new("ties", "联系的企业", ["enterprise_tie"], """
            select e.name as enterprise, t.kind, t.since, t.until from enterprise_tie t join enterprise e on e.id = t.enterprise where t.member = @Member order by t.since
            """),
        new("enterpriseVisits", "企业走访", ["enterprise_visit"], """
            select e.name as enterprise, v.day from enterprise_visit v join enterprise e on e.id = v.enterprise where v.member = @Member order by v.day
            """),
        new("fullTime", "专职党务工作", ["party_worker"], """
            select n.name as organisation, w.since, w.until from party_worker w join node n on n.id = w.node where w.member = @Member order by w.since
            """),
        new("cards", "活动证", ["card"], """
            select home_name, host_name, note, state, asked_at, since, until, ended_at, why from card where member = @Member order by asked_at
            """),
        new("cardDues", "在活动单位交纳的党费", ["card_dues"], """
            select d.month, d.fen, d.at from card_dues d join card c on c.id = d.card where c.member = @Member order by d.month
            """),
        new("duesBases", "党费基数", ["dues_base"], """
            select since as first_month, kind, fen, currency, at from dues_base where member = @Member order by 1
            """),
        new("duesMonths", "每月党费", ["dues_month", "dues_account", "dues_waiting"], """
            select d.month, n.name as organisation, d.fen, d.paid, d.due from dues_month d join node n on n.id = d.node where d.member = @Member order by d.month
            """),
        new("duesOrders", "党费支付", ["dues_order"], """
            select channel, fen, state, at, paid_at from dues_order where member = @Member order by at
            """),
        new("duesReceipts", "党费收据", ["dues_receipt"], """
            select year, number as receipt, branch as organisation, channel, fen, at, voided_at from dues_receipt where member = @Member order by at
            """),
        new("duesRequests", "党费申请", ["dues_request"], """
            select kind, state, since as first_month, until as last_month, fen, note, answer, at, decided_at from dues_request where member = @Member order by at
            """),
        new("duesNotices", "党费通知", ["dues_notice"], """
            select kind, at from dues_notice where member = @Member order by at
            """),
        new("duesLinks", "代交链接", ["dues_link"], """
            select last_month, expires_at from dues_link where member = @Member
            """),
        new("duesRoutes", "党费交纳单位", ["dues_route"], """
            select d.month, n.name as organisation from dues_route d join node n on n.id = d.node where d.member = @Member order by d.month
            """),
        new("signatures", "签署的文书", ["signature"], """
            select document, version, sha256, at from signature where member = @Member order by at
            """),
        new("joinRequests", "加入申请", ["join_request"], """
            select n.name as organisation, j.at from join_request j join node n on n.id = j.node where j.member = @Member order by j.at
            """),
        new("elections", "虚拟党支部选举", ["virtual_candidate"], """
            select n.name as organisation, e.opened_at, e.closed_at, c.at
            from virtual_candidate c join virtual_election e on e.id = c.election join node n on n.id = e.node
            where c.member = @Member order by e.opened_at
            """),
        new("censuses", "组织关系摸排", ["census_line"], """
            select c.title, l.category, l.relation, l.answer, l.evidence, l.answered_at, l.applied_at
            from census_line l join census c on c.id = l.census where l.member = @Member order by c.opened_at
            """),
        new("declared", "单位申报", ["enterprise_member"], """
            select e.name as enterprise, d.name, d.category, d.at, d.ended_at
            from enterprise_member d join enterprise e on e.id = d.enterprise where d.member = @Member order by d.at
            """),
        new("contractFilings", "劳动合同变动备案", ["contract_filing"], """
            select kind, effective_on, text, at, late, state, answer, answered_at from contract_filing where member = @Member order by at
            """),
        new("selections", "书记选聘", ["selection_application"], """
            select s.title, a.phone, a.statement, a.at, a.withdrawn_at, a.enterprise_yes, a.committee_yes, c.part, c.score, d.text as dispute, d.answer
            from selection_application a join selection s on s.id = a.selection
            left join selection_score c on c.application = a.id and (c.part = 'Test' or s.state <> 'Open'
                or (select count(*) from selection_score two where two.application = a.id and two.part in ('First', 'Second')) = 2)
            left join selection_dispute d on d.application = a.id and d.part = c.part
            where a.member = @Member order by a.at, c.at
            """),
        new("declarations", "身份申报", ["declaration"], """
            select name, category, joined, region, place, employer, phone, note, at, state, answer, decided_at
            from declaration where member = @Member order by at
            """),
        new("privacy", "公开范围", ["privacy"], """
            select audience, changed_at from privacy where member = @Member
            """),
        new("conflicts", "不愿公开的对象", ["privacy_conflict"], """
            select name from privacy_conflict where member = @Member order by name
            """),
    ];

    /// <summary>The rows of a part, one after the other: the first is the names of the columns.</summary>
    public async IAsyncEnumerable<object?[]> ReadAsync(
        MyDataPart part, string member, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var locked = part.Key.Contains("dues", StringComparison.OrdinalIgnoreCase) && await IdentityLock.IsOn(database, member);
        locked |= part.Key is "consultations" or "consultationEntries" or "threadReaders" or "cases" or "caseTexts" or "caseAnswers"
            && await ThreadAccess.WithholdsAny(database, member);
        using var lease = await database.ReadAsync(cancellation);
        await using var reader = await lease.Connection.ExecuteReaderAsync(
            new CommandDefinition(part.Sql, new { Member = member }, cancellationToken: cancellation));
        var names = Enumerable.Range(0, reader.FieldCount).Select(reader.GetName).ToArray();
        yield return names;
        while (!locked && await reader.ReadAsync(cancellation))
        {
            var row = new object?[names.Length];
            for (var column = 0; column < row.Length; column++)
            {
                row[column] = await reader.IsDBNullAsync(column, cancellation) ? null : reader.GetValue(column);
            }

            yield return row;
        }
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class MyDataActions
{
    public const string Export = "my-data.export";
}
