using System.Text.Json.Serialization;
using Modules.Registry;

namespace Modules.Supervision;

/// <param name="Until">The last day of a leave.</param>
internal sealed record AnswerUnseen(string? RequestId, UnseenAnswer? Answer, [Optional] DateOnly? Until);

internal sealed record RequestContact(string? RequestId);

/// <summary>Whether a branch declines to count its members' presence in virtual branches and clubs, from a moment on.</summary>
[method: ExplicitConstructor]
internal sealed record SeenPolicy(long Version, bool Declines, string Source, DateTimeOffset Since);

/// <summary>It applies from the next month.</summary>
/// <param name="Version">The last version that the officer has seen; 0 for none.</param>
internal sealed record SetSeenPolicy(
    string? RequestId,
    long Version,
    [property: JsonRequired] bool Declines,
    [Text(500)] string? Source
);

/// <summary>Answers about members who were not seen. None of them changes a standing.</summary>
internal sealed class UnseenService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    UnseenQueries queries,
    TransferService transfers,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int MaxLeaveYears = 2;
    private static readonly TimeSpan Quiet = TimeSpan.FromDays(30);

    public Task<Refusal?> Answer(Actor actor, string member, AnswerUnseen request) =>
        commands.Run(actor.Member, request.RequestId, $"unseen {member} {request.Answer}", async now =>
        {
            var today = calendar.DateOf(now);
            if (await Find(actor, member) is not var (_, branch))
            {
                return CommonRefusals.NotFound;
            }

            var line = await queries.One(member, now);
            return Approval.Bars(actor, member) ? DutyRefusals.Self
                : request.Answer is not (UnseenAnswer.Contacted or UnseenAnswer.Leave or UnseenAnswer.Searching)
                    ? CommonRefusals.Invalid
                : request.Answer == UnseenAnswer.Leave
                && !(request.Until >= today && request.Until <= today.AddYears(MaxLeaveYears))
                    ? UnseenRefusals.Leave
                : line is { QuietUntil: not null } && line.Answer == request.Answer ? UnseenRefusals.Answered
                : line is null && (await queries.Absent([branch], now)).All(it => it.Member != member)
                    ? UnseenRefusals.Over
                : (
                    await Record(
                        actor,
                        member,
                        branch,
                        request.Answer.Value,
                        now,
                        request.Answer == UnseenAnswer.Leave
                            ? calendar.At(request.Until!.Value, TimeOnly.MaxValue).WholeMilliseconds()
                            : now + Quiet
                    )
                ).Audit(UnseenActions.Answer, member, $"{request.Answer}");
        });

    /// <summary>The count goes on as if the leave had never been entered.</summary>
    public Task<Refusal?> WithdrawLeave(Actor actor, string member, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw-leave {member}", async now =>
        {
            if (await Find(actor, member) is not var (_, branch))
            {
                return CommonRefusals.NotFound;
            }

            // Only the last answer can go, because the next one is numbered by their count.
            Sql last = $"select max(id) from unseen_answer where member = {member}";
            var leave = await database.First<(string Id, DateTimeOffset Until)?>(
                $"select id, until from unseen_answer where id = ({last}) and answer = 'Leave' and until > {now}"
            );
            return Approval.Bars(actor, member) ? DutyRefusals.Self
                : leave is not var (id, until) ? AmendmentRefusals.Nothing
                : Changed(member, branch)
                    .TouchDuties(branch)
                    .Must($"delete from unseen_answer where id = {id} and id = ({last})")
                    .Audit(UnseenActions.WithdrawLeave, member)
                    .Then(
                        new DecisionRecord(AmendmentKind.Leave, member, calendar.DateOf(until).Text())
                        {
                            Members = [member],
                        }.By(actor, request.Reason, now)
                    );
        });

    /// <summary>联系我. It wakes a line that was quiet; asking again adds nothing.</summary>
    public Task<Refusal?> RequestContact(Actor actor, RequestContact request) =>
        commands.Run(actor.Member, request.RequestId, "contact me", async now => await queries.One(actor.Member, now)
                is not { } line
                ? UnseenRefusals.Over
            : line.Answer == UnseenAnswer.ContactMe ? new Changes()
            : await Record(actor, actor.Member, line.Node, UnseenAnswer.ContactMe, now, now));

    /// <summary>Drafts the member's transfer, which they send off or withdraw.</summary>
    public async Task<Refusal?> Move(Actor actor, string member, BeginTransfer request) =>
        await Find(actor, member) is not var (person, branch) ? CommonRefusals.NotFound
        : Approval.Bars(actor, member) ? DutyRefusals.Self
        : await queries.One(member, clock.Now()) is null ? UnseenRefusals.Over
        : await transfers.Draft(actor, person, request) ?? await commands.Run(Changed(member, branch), actor.Member);

    /// <summary>The last version, which may not apply yet.</summary>
    public Task<SeenPolicy?> Policy(string branch) =>
        database.First<SeenPolicy>(
            $"select version, declines, source, since from seen_policy where node = {branch} order by version desc limit 1"
        );

    public Task<Refusal?> Set(Actor actor, NodeRow branch, SetSeenPolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"seen-policy {branch.Id} {request.Version}", async now =>
        {
            var source = Texts.Required(() => request.Source);
            return !Rights.LeadsDesk(actor, branch.Id) || branch.Kind is not (NodeKind.Branch or NodeKind.JointBranch)
                    ? UnseenRefusals.SeenPolicyOwn
                : source is null ? DutyRefusals.PolicySource
                : request.Version != ((await Policy(branch.Id))?.Version ?? 0) ? DutyRefusals.PolicyVersion
                : new Changes()
                    .Audit(UnseenActions.Policy, branch.Id, $"version {request.Version + 1}")
                    .Must(
                        $"""
                        insert into seen_policy (node, version, declines, source, since)
                        values ({branch.Id}, {request.Version + 1}, {request.Declines}, {source},
                            {Period.From(Cycle.Month, calendar.DateOf(now)).Ends(calendar)})
                        """
                    );
        });

    private static Changes Changed(string member, string branch) =>
        new Changes()
            .Push(member, PersonalDuties.Notice, member)
            .NotifyPage(branch, DutyReckoner.Notice, branch)
            .NotifyWorklist(branch);

    // Answers are numbered, so of two at once the second is decided again.
    private async Task<Changes> Record(
        Actor actor,
        string member,
        string branch,
        UnseenAnswer answer,
        DateTimeOffset now,
        DateTimeOffset until
    )
    {
        var id =
            $"{member}/{await database.First<long>($"select count(*) from unseen_answer where member = {member}"):000000}";
        return Changed(member, branch)
            .TouchDuties(branch)
            .Must(
                $"insert into unseen_answer (id, member, answer, at, until, actor) values ({id}, {member}, {answer}, {now}, {until}, {actor.Member})"
            );
    }

    private async Task<(Actor Person, string Branch)?> Find(Actor actor, string member) =>
        await organisation.Actor(member, default) is { } person
        && await organisation.Node(person.Node, default) is { } home
        && Rights.AuthorizePersonnel(actor, person.Path) is null
            ? (person, home.Kind == NodeKind.Group ? home.Parent! : home.Id)
            : null;
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class UnseenActions
{
    public const string Answer = "unseen.answer";
    public const string Look = "unseen.look";
    public const string Policy = "unseen.policy";
    public const string WithdrawLeave = "unseen.withdraw-leave";
}
