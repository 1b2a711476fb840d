using Grains.Cases;
using Grains.Elections;
using Grains.Gatherings;
using Grains.Organisation;
using Grains.Registry;
using Grains.Services;
using Grains.Study;
using Grains.Supervision;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Organisation;

/// <summary>What ended or was decided for the reader: the event <c>notice</c> says that it changed, this is how it is read back.</summary>
[Tags("Offices")]
public sealed class NoticeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapGet("/me/notices", async (Acting by, OwnNotices own, CancellationToken cancellation) => Answers.Ok(await own.Read(by, cancellation)));
}

/// <summary>Collects a member's notices from the features that have some.</summary>
public sealed class OwnNotices(
    NoticeQueries notices, BulletinQueries bulletins, LessonQueries lessons, TrainingNotices training, CorrectionService corrections,
    ActivityNotices activityNotices, ActivityQueries activities,
    Admissions admissions, VoteQueries votes, PlanQueries plans, AgendaProposals proposals, ElectionNotices elections, TaskReminders tasks, BranchAuditQueries audits,
    ContactNotices contacts, DisclosureMatters disclosures,
    LateEntries lateEntries, PersonalDuties duties, UnseenQueries unseen, Invitations invitations, TimeProvider clock) : IFeature
{
    /// <summary>How long a notice is shown.</summary>
    private static readonly TimeSpan Shown = TimeSpan.FromDays(30);

    public async Task<NoticesView> Read(Actor by, CancellationToken cancellation)
    {
        var (member, since) = (by.Member, clock.Now() - Shown);
        NoticeView[] views =
        [
            .. (await notices.Hidden(member, since, cancellation)).Select(Of),
            .. (await lessons.WonBy(member, since, cancellation)).DistinctBy(static it => it.Lesson).Select(static it =>
                new NoticeView(NoticeKind.BestLesson, it.Lesson, it.Node, it.NodeName, it.At) { Title = it.Title }),
            .. (await lessons.WithdrawnFrom(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.LessonWithdrawn, it.Id, "", "", it.WithdrawnAt!.Value) { Title = it.Title }),
            .. (await bulletins.Namings(member)).Where(it => it.Agreed is null && it.At > since).Select(static it =>
                new NoticeView(NoticeKind.Naming, it.Id, "", it.NodeName, it.At) { Title = it.Title }),
            .. (await corrections.AnsweredDisputes(member, since, cancellation)).Select(static it =>
                new NoticeView(it.Meeting is null ? NoticeKind.DisputeAnswered : NoticeKind.MarkAnswered, it.Meeting is null ? it.Id : $"{it.About}/{it.Id}",
                    "", "", DateTimeOffset.FromUnixTimeMilliseconds(it.DecidedAt!.Value)) { Name = it.DecidedBy, Why = it.Answer, Title = it.Meeting }),
            .. (await notices.Terms(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.Term, $"{it.Node}/{it.Role}/{it.Until.ToUnixTimeMilliseconds()}", it.Node, it.NodeName, it.Until) { Role = it.Role }),
            .. (await training.Of(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.Training, $"{it.Subject}/{it.Kind}", "", "", it.At) { Title = it.Title, Training = it.Kind }),
            .. (await activityNotices.Of(member, since, cancellation)).Concat((await activities.Offers(by)).Where(it => it.At > since).DistinctBy(static it => it.Activity)
                .Select(static it => new ActivityNotice(ActivityNews.Offered, it.Activity, it.Title, it.Enterprise, it.At))).Select(static it =>
                new NoticeView(NoticeKind.Activity, $"{it.Subject}/{it.News}", "", "", it.At) { Title = it.Title, Why = it.Why, Activity = it.News }),
            .. (await contacts.Of(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.Contact, $"{it.Id}/{it.News}", "", "", it.At) { Title = it.Title, Contact = it.News }),
            .. (await admissions.Decided(member, since)).Select(static it =>
                new NoticeView(it.State == AdmissionState.Approved ? NoticeKind.Approved : NoticeKind.NotApproved, it.Id, "", it.NodeName, it.DecidedAt!.Value)),
            .. (await tasks.Of(member, since, cancellation)).Select(static it =>
                new NoticeView(it.Kind == TaskReminder.Soon ? NoticeKind.TaskSoon : it.Kind == TaskReminder.Overdue ? NoticeKind.TaskOverdue : NoticeKind.TaskAbove,
                    $"{it.Book}/{it.Measure}/{it.At.ToUnixTimeMilliseconds()}", "", it.NodeName, it.At) { Title = it.Title }),
            .. (await audits.AnnouncedTo(by, since, cancellation)).Select(static it => new NoticeView(NoticeKind.BranchAudit, it.Id, it.Node, it.NodeName, it.AnnouncedAt)),
            .. (await votes.ToConfirm(member, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.Count, it.Gathering, "", "", it.At) { Title = it.Vote.Title }),
            .. (await plans.Notices(member, clock.Now(), cancellation)).Select(static it =>
                new NoticeView(it.CancelReason is null ? NoticeKind.Invited : NoticeKind.Cancelled, it.Id, "", "", it.At) { Title = it.Topic, OpensAt = it.OpensAt, Why = it.CancelReason }),
            .. (await proposals.Answered(member, since)).Select(static it =>
                new NoticeView(NoticeKind.ProposalAnswered, $"{it.Gathering}/{it.Id}", "", "", it.DecidedAt!.Value) { Title = it.Title }),
            .. (await elections.Of(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.Election, it.Subject, it.Node, it.NodeName, it.At) { Election = it.News }),
            .. (by.Relation == Relation.Registered ? null : await invitations.Open(member, clock.Now(), cancellation)) is { Answer: null } invitation && invitation.At > since
                ? [new NoticeView(NoticeKind.TransferInvitation, invitation.Transfer, "", "", invitation.At) { Title = invitation.TargetName }] : Array.Empty<NoticeView>(),
            .. (await lateEntries.Listing(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.EnteredLate, it.Id, "", "", it.At) { Title = it.Topic, OpensAt = it.HeldAt }),
            .. (await duties.Talks(member, cancellation)).Where(it => it is { Entered: false, Denied: false } && it.At > since).Select(static it =>
                new NoticeView(NoticeKind.Talk, it.Id, "", "", it.At) { Name = it.With }),
            .. new[] { await unseen.One(member, clock.Now()) }.OfType<UnseenMember>().Select(static it =>
                new NoticeView(NoticeKind.Unseen, it.Node, it.Node, it.NodeName, it.LineAt)),
            .. (await notices.AccountChanges(member, since, cancellation)).Select(static it =>
                new NoticeView(KindOf(it), $"{it.Id}", it.Node, it.NodeName, it.At) { Name = it.ByName }),
            .. (await notices.FactorDue(member, cancellation)).Select(static due =>
                new NoticeView(NoticeKind.FactorDue, "factor", "", "", due - FactorDuty.Grace) { OpensAt = due }),
            .. (await notices.NoPassword(member, cancellation)).Select(static at => new NoticeView(NoticeKind.NoPassword, "password", "", "", at)),
            .. (await notices.Devices(member, since, cancellation)).Select(static it =>
                new NoticeView(NoticeKind.Device, $"{it.At.ToUnixTimeMilliseconds()}", "", "", it.At) { Name = it.Name }),
        ];
        var unread = await notices.Unread(member, cancellation);
        var waits = (await notices.Waits(member, clock.Now(), cancellation)).Select(static it =>
            new NoticeView(KindOf(it), it.Id, "", "", it.At) { New = it.New, Title = it.Title, Name = it.Name, OpensAt = it.Urgency == Urgency.Meeting ? it.OpensAt : null });
        // It has no time of its own, and stays until the report is opened.
        NoticeView[] sealedOnes = await disclosures.Unread(by, clock.Now(), cancellation) is > 0 and var count
            ? [new NoticeView(NoticeKind.Sealed, "sealed", "", "", clock.Now()) { New = true, Title = $"{count}" }] : [];
        return new NoticesView([.. views.Select(view => view with { New = unread.Contains(view.At) }).Concat(waits).Concat(sealedOnes).OrderByDescending(static v => v.At).ThenBy(static v => v.Id, StringComparer.Ordinal)]);
    }

    private static NoticeKind KindOf(AccountChange it) => it.Action switch
    {
        AccountActions.Reset => NoticeKind.Reset,
        AccountActions.StaffNumber => NoticeKind.StaffNumber,
        FactorActions.Change => NoticeKind.Factor,
        FactorActions.Remove => NoticeKind.FactorRemoved,
        _ => NoticeKind.Code,
    };

    private static NoticeKind KindOf(Waiting it) =>
        it.Urgency == Urgency.Meeting ? it.IsMoved ? NoticeKind.Moved : NoticeKind.Meeting
        : it.Place.StartsWith("cs-", StringComparison.Ordinal) ? NoticeKind.Case
        : it.Place.StartsWith("t-", StringComparison.Ordinal) ? NoticeKind.Transfer
        : it.Place.StartsWith("c-", StringComparison.Ordinal) ? NoticeKind.Census
        : it.Name is null ? NoticeKind.Late
        : it.Answers ? NoticeKind.Answer
        : it.IsNotice ? NoticeKind.Announcement
        : NoticeKind.Mention;

    private static NoticeView Of(HiddenMessage it) =>
        new(NoticeKind.Hidden, $"{it.Gathering}/{it.Seq}", it.Node, it.NodeName, it.DecidedAt ?? it.HiddenAt)
        {
            Title = it.Topic,
            Verdict = it.Restored switch
            {
                true => VerdictState.Restored,
                false => VerdictState.Denied,
                null => it.Appealed ? VerdictState.Appealed : VerdictState.Hidden,
            },
            Why = it.Why,
        };
}

/// <summary>Kinds of what is read back.</summary>
public enum NoticeKind
{
    Term, Hidden,
    /// <summary>Somebody gave the member a new sign-in code.</summary>
    Code,
    /// <summary>The member's password was reset with a code sent to their phone.</summary>
    Reset,
    /// <summary>An officer changed the member's 工号.</summary>
    StaffNumber,
    /// <summary>The member changed their second factors, somebody removed them all, or the member's office requires one.</summary>
    Factor, FactorRemoved, FactorDue,
    /// <summary>The member signs in through the company alone.</summary>
    NoPassword,
    /// <summary>Somebody signed in as the member on a device that was not known.</summary>
    Device,
    /// <summary>The committee has voted on the branch's resolution about the member.</summary>
    Approved, NotApproved,
    /// <summary>The member is asked to confirm a paper count.</summary>
    Count,
    /// <summary>A measure of a task book is due in 7 days, overdue, or still overdue 10 working days later.</summary>
    TaskSoon, TaskOverdue, TaskAbove,
    /// <summary>An audit was announced.</summary>
    BranchAudit,
    /// <summary>Somebody answered the member in a chat or gathering.</summary>
    Answer,
    Mention,
    /// <summary>A bulletin would like to name the member.</summary>
    Naming,
    BestLesson, LessonWithdrawn, DisputeAnswered,
    /// <summary>A notice was put on top of a chat.</summary>
    Announcement,
    Invited,
    Cancelled,
    ProposalAnswered,
    MarkAnswered,
    /// <summary>A gathering opens soon.</summary>
    Meeting,
    /// <summary>A planned gathering has a new time.</summary>
    Moved,
    /// <summary>News about a class, a certificate or a visit to a training base.</summary>
    Training,
    /// <summary>News about an activity, a project or a stint.</summary>
    Activity,
    /// <summary>News about a contract change, a selection or an attestation.</summary>
    Contact,
    /// <summary>News about an election or an evaluation.</summary>
    Election,
    /// <summary>Something happened in a case. It has no title, because the reader may have lost sight of the case since.</summary>
    Case,
    /// <summary>The member's transfer came to an end, or a paper of it is wanted anew.</summary>
    Transfer,
    /// <summary>The branch asks the member to transfer in.</summary>
    TransferInvitation,
    /// <summary>A census waits for the member's answer.</summary>
    Census,
    /// <summary>A consultation waits for the officer, or the member's own has waited beyond the limit.</summary>
    Late,
    /// <summary>A gathering that was entered later lists the member as present.</summary>
    EnteredLate,
    /// <summary>An officer has recorded a talk with the member.</summary>
    Talk,
    /// <summary>The member has not been seen at organisational life for a long time.</summary>
    Unseen,
    /// <summary>「1 件待办」 for a 纪检委员. The title is the number.</summary>
    Sealed,
}

/// <summary>How a hidden message of the reader's own stands: hidden, under appeal, restored, or hidden for good.</summary>
public enum VerdictState { Hidden, Appealed, Restored, Denied }

public sealed record NoticesView(NoticeView[] Notices);

/// <summary>Something that ended or was decided.</summary>
/// <param name="Id">Tells it apart in the list; of a message <c>g-…/17</c>.</param>
public sealed record NoticeView(NoticeKind Kind, string Id, string Node, string NodeName, DateTimeOffset At)
{
    /// <summary>The member has read it on no device.</summary>
    public bool New { get; init; }

    /// <summary>Topic of the gathering or consultation, name of the chat.</summary>
    public string? Title { get; init; }

    /// <summary>Of a planned gathering; from when on a second factor is required.</summary>
    public DateTimeOffset? OpensAt { get; init; }

    /// <summary>What a training notice says.</summary>
    public TrainingNoticeKind? Training { get; init; }

    /// <summary>What a notice about an activity, a project or a stint says.</summary>
    public ActivityNews? Activity { get; init; }

    /// <summary>What a notice about a contract change, a selection or an attestation says.</summary>
    public ContactNews? Contact { get; init; }

    /// <summary>What a notice about an election or evaluation says.</summary>
    public ElectionNews? Election { get; init; }

    /// <summary>Of a term.</summary>
    public Role? Role { get; init; }

    /// <summary>Who gave the code, empty for the operator; the device, as it called itself; who said the message.</summary>
    public string? Name { get; init; }

    /// <summary>Of a hidden message.</summary>
    public VerdictState? Verdict { get; init; }

    /// <summary>Why it was hidden, or the answer to a dispute.</summary>
    public string? Why { get; init; }
}
