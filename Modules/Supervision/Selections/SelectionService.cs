using System.Text.Json;
using Modules.Elections;
using Modules.Study;
using Platform.Organisation;
using Platform.Storage;

namespace Modules.Supervision;

/// <summary>双荐双考双选: what the committee, the examiners and the enterprise do to find a secretary.</summary>
public sealed class SelectionService(
    CommandRunner commands,
    HubDatabase database,
    SelectionStore store,
    EnterpriseRegistry registry,
    ContactService contacts,
    ContactPolicies policies,
    Parties parties,
    OfficeService offices,
    IOrganisationStore organisation,
    HubCalendar calendar
) : IFeature
{
    private const int MinPublicDays = 10;
    private const int MaxPublicDays = 180;

    public Task<CommandOutcome> Open(Actor by, OpenSelection asked) =>
        commands.RunFor(by.Member, asked.RequestId, $"open-selection {asked.Enterprise}", async now =>
        {
            var (id, today) = (Ids.New("sl-"), calendar.DateOf(now));
            return await registry.One(asked.Enterprise) is not { } enterprise
                || !Rights.IsOfficerOf(by, enterprise.NodePath)
                    ? Rulebook.NotFound
                : !Parties.IsAbove(by, enterprise.NodePath) ? RightRefusals.SuperiorOnly
                : enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
                : !HasOrganisation(enterprise) ? SelectionRefusals.Organisation
                : Texts.Required(() => asked.Title) is not { } title || Texts.Required(() => asked.Text) is not { } text
                    ? SelectionRefusals.Post
                : asked.LastDay is not { } last
                || last < today.AddDays(MinPublicDays)
                || last > today.AddDays(MaxPublicDays)
                    ? SelectionRefusals.Days
                : ClassRules.Clean(asked.Questions ?? []) is not { } questions ? StudyRefusals.Question
                : QuizRules.AskReady(questions) is { } unready ? unready
                : await store.Where($"s.enterprise = {enterprise.Id} and s.state in ('Open', 'Chosen')", 1) is not []
                    ? SelectionRefusals.Running
                : Parties
                    .Tell([by.Member, .. await parties.Above(enterprise.NodePath, null, now)], id)
                    .Audit(SelectionActions.Open, enterprise.Id, id)
                    .Answer(id)
                    .Must(
                        $"""
                        insert into selection (id, enterprise, title, text, questions, pass_mark, at, closes_at, state)
                        values ({id}, {enterprise.Id}, {title}, {text},
                            {(questions.Length == 0 ? "" : JsonSerializer.Serialize(questions))},
                            {(await policies.At(now)).PassMark}, {now},
                            {calendar.At(last.AddDays(1), TimeOnly.MinValue)}, 'Open')
                        """
                    );
        });

    /// <summary>
    /// A region's committee that covers an enterprise for want of anything better does not get its secretary from it.
    /// </summary>
    public static bool HasOrganisation(Enterprise enterprise) =>
        enterprise.Cover != UnitCover.Regional || enterprise.NodeKind == NodeKind.Branch;

    public Task<Refusal?> Name(Actor by, string id, NameExaminer asked) =>
        ByCommittee(by, id, asked.RequestId, $"examiner {asked.Part} {asked.Member}", async (it, now) =>
        {
            string? Examiner(ScorePart part) => part == asked.Part ? asked.Member : it.Examiner(part);
            return it.State != SelectionState.Open ? SelectionRefusals.Step
                : asked.Part is not (ScorePart.First or ScorePart.Second or ScorePart.Third) ? Rulebook.Invalid
                : await organisation.Actor(asked.Member ?? "", default) is not { } examiner
                || Rights.AskPersonnel(by, examiner.Path) is not null
                    ? Rulebook.NotFound
                : it.PartOf(examiner.Member) is not null || await store.HasEntered(examiner.Member, id)
                    ? SelectionRefusals.Examiner
                : (await store.Step(it, null, now))
                    .Then(Parties.Call(examiner.Member, id, now))
                    .Audit(SelectionActions.Examiner, id, examiner.Member)
                    .Must(
                        $"""
                        update selection set first_examiner = {Examiner(ScorePart.First)},
                            second_examiner = {Examiner(ScorePart.Second)},
                            third_examiner = {Examiner(ScorePart.Third)},
                            examiners_at = {now}
                        where id = {id}
                        """
                    );
        });

    /// <summary>The score of a test on paper.</summary>
    public Task<Refusal?> Mark(Actor by, string id, GiveScore asked) =>
        ByCommittee(by, id, asked.RequestId, $"mark {asked.Application}", async (it, now) => await store.Application(
                it,
                asked.Application
            )
                is not { } application
                ? Rulebook.NotFound
            : application.StageIn(it) != CandidateStage.Test || it.Questions.Length > 0 ? SelectionRefusals.Step
            : await Score(by, it, application, ScorePart.Test, asked.Score, now));

    /// <summary>An examiner's score. It is final, because afterwards the other's may be seen.</summary>
    public Task<Refusal?> Examine(Actor by, string id, GiveScore asked) =>
        commands.Run(by.Member, asked.RequestId, $"{id} examine {asked.Application}", async now => await store.One(id)
                is not { } it
            || it.PartOf(by.Member) is not { } part
            || await store.Application(it, asked.Application) is not { } application
                ? Rulebook.NotFound
            : !application.Awaits(it, by.Member) ? SelectionRefusals.Step
            : await Score(by, it, application, part, asked.Score, now));

    public Task<Refusal?> Answer(Actor by, string id, AnswerScoreDispute asked) =>
        ByCommittee(by, id, asked.RequestId, $"dispute {asked.Application} {asked.Part}", async (it, now) =>
            await store.Application(it, asked.Application) is not { } application ? Rulebook.NotFound
            : application.ScoresFor(it, by.Member).FirstOrDefault(given => given.Part == asked.Part)
                is not { IsDisputed: true } score
                ? SelectionRefusals.Step
            : SelectionStore.CheckReviewer(by, it, score) is { } refusal ? refusal
            : Texts.Required(() => asked.Text) is not { } text ? ContactRefusals.Text
            : asked.Score is < 0 or > 100 ? SelectionRefusals.Score
            : (await store.Step(it, null, now))
                .Then(Call(application, now))
                .Audit(SelectionActions.Dispute, id, application.Id)
                .Must(
                    $"update selection_dispute set answer = {text}, answered_by = {by.Member}, answered_at = {now} where application = {application.Id} and part = {score.Part}"
                )
                .Must(
                    $"update selection_score set score = {asked.Score ?? score.Score} where application = {application.Id} and part = {score.Part}"
                )
        );

    public Task<Refusal?> Decide(Actor by, string id, DecideCandidate asked) =>
        ByCommittee(by, id, asked.RequestId, $"decide {asked.Application} {asked.Yes}", async (it, now) =>
            await store.Application(it, asked.Application) is not { } application ? Rulebook.NotFound
            : application.CommitteeYes is not null || !IsShortlisted(it, application) ? SelectionRefusals.Step
            : (await store.Step(it, application.Member, now))
                .Audit(SelectionActions.Decide, id, application.Id)
                .Must($"update selection_application set committee_yes = {asked.Yes} where id = {application.Id}")
        );

    public Task<Refusal?> Choose(ChooseCandidate asked) =>
        contacts.Run(asked, asked.RequestId, $"choose {asked.Application} {asked.Yes}", async (contact, now) =>
            await store.Where($"s.enterprise = {contact.Enterprise} and s.state = 'Open'", 1) is not [var it]
            || await store.Application(it, asked.Application) is not { } application
            || !IsShortlisted(it, application)
                ? Rulebook.NotFound
            : application.EnterpriseYes is not null ? SelectionRefusals.Step
            : (await store.Step(it, application.Member, now))
                .Audit(SelectionActions.Decide, it.Node, application.Id)
                .Must($"update selection_application set enterprise_yes = {asked.Yes} where id = {application.Id}")
        );

    /// <summary>Where the chosen person can take the post or stand at once, that is part of the same commit.</summary>
    public Task<Refusal?> End(Actor by, string id, EndSelection asked) =>
        ByCommittee(by, id, asked.RequestId, $"end {asked.Application} {asked.Result}", async (it, now) =>
        {
            var applications = await store.Applications($"a.selection = {id} and a.withdrawn_at is null");
            var chosen = Array.Find(applications, one => one.Id == asked.Application);
            var refusal =
                it.State is SelectionState.Done or SelectionState.Closed ? SelectionRefusals.Step
                : asked.Application is null ? null
                : now < it.ClosesAt ? SelectionRefusals.Public
                : !it.IsRunning ? EnterpriseRefusals.Ended
                : chosen?.StageIn(it) != CandidateStage.Agreed ? SelectionRefusals.Yeses
                : asked.Result is not (SelectionResult.Appointment or SelectionResult.Candidacy) ? Rulebook.Invalid
                : asked
                    is {
                        Result: SelectionResult.Appointment,
                        Years: null or < OfficeService.MinYears or > OfficeService.MaxYears
                    }
                    ? OfficeRefusals.Term
                : null;
            if (refusal is not null || Texts.Required(() => asked.Answer) is not { } answer)
            {
                return refusal ?? ContactRefusals.Text;
            }

            var ended = it with { Result = chosen is null ? null : asked.Result, Years = asked.Years ?? 0 };
            var installed = chosen is null ? null : await Install(by, ended, chosen, chosen.Member, now);
            var state =
                installed is null ? SelectionState.Closed
                : installed.Refusal is null ? SelectionState.Done
                : SelectionState.Chosen;
            var changes = (await store.Step(it, null, now))
                .Audit(SelectionActions.End, id, chosen?.Id ?? "")
                .Must(
                    $"""
                    update selection set state = {state}, chosen = {chosen?.Id}, result = {ended.Result},
                        years = {ended.Years}, answer = {answer}, ended_at = {now} where id = {id}
                    """
                );
            return applications.Aggregate(
                state == SelectionState.Done ? changes.Then(installed!) : changes,
                (all, one) => all.Then(Call(one, now))
            );
        });

    public Task<Refusal?> Install(Actor by, string id, InstallChosen asked) =>
        ByCommittee(by, id, asked.RequestId, "install", async (it, now) =>
            it.State != SelectionState.Chosen || await store.Application(it, it.Chosen) is not { } chosen
                ? SelectionRefusals.Step
                : (await store.Step(it, chosen.Member, now))
                    .Must($"update selection set state = 'Done' where id = {id}")
                    .Then(await Install(by, it, chosen, chosen.Member ?? asked.Member, now))
        );

    /// <summary>The test and the examiners are behind them, and they are still in.</summary>
    internal static bool IsShortlisted(Selection selection, Application application) =>
        application.StageIn(selection) is CandidateStage.Decision or CandidateStage.Declined or CandidateStage.Agreed;

    /// <summary>
    /// A selection waives no rule of the post: the person has to be on the roster, with the right to stand.
    /// </summary>
    private async Task<Changes> Install(Actor by, Selection it, Application chosen, string? member, DateTimeOffset now)
    {
        if (
            await organisation.Actor(member ?? "", default) is not { } person
            || !person.Path.StartsWith(it.Path, StringComparison.Ordinal)
            || (chosen.Member is null && person.Name != chosen.Name)
        )
        {
            return SelectionRefusals.Roster;
        }

        var changes = new Changes()
            .Audit(SelectionActions.Install, it.Node, person.Member)
            .Must($"update selection_application set member = {person.Member} where id = {chosen.Id}");
        return Approval.Bars(by, person.Member) ? SelectionRefusals.Self
            : it.Result == SelectionResult.Appointment
                ? changes.Then(
                    await offices.Appointment(
                        by,
                        it.Node,
                        new Appoint(null, person.Member, Role.Secretary, it.Years, $"双荐双考双选：{it.Title}"),
                        now
                    )
                )
            : Rights.Ask(person.Category, person.Relation, Right.Stand) is { } refusal ? refusal
            : await database.First<string>(
                $"select id from election where node = {it.Node} and stage not in ('Confirmed', 'Cancelled')"
            )
                is { } election
                ? changes.TellPage(it.Node, ElectionNotices.Changed, election)
            : changes;
    }

    private async Task<Changes> Score(
        Actor by,
        Selection it,
        Application application,
        ScorePart part,
        int score,
        DateTimeOffset now
    ) =>
        score is < 0 or > 100
            ? SelectionRefusals.Score
            : (await store.Step(it, application.Member, now))
                .Audit(SelectionActions.Score, it.Id, application.Id)
                .Must(SelectionStore.Score(application.Id, part, score, by.Member, now));

    private static Changes Call(Application application, DateTimeOffset now) =>
        application.Member is { } member ? Parties.Call(member, application.Selection, now) : new Changes();

    private Task<Refusal?> ByCommittee(
        Actor by,
        string id,
        string? request,
        string subject,
        Func<Selection, DateTimeOffset, Task<Changes>> decide
    ) =>
        commands.Run(by.Member, request, $"{id} {subject}", async now =>
            await store.One(id) is { } it && await store.IsRunBy(by, it)
                ? new Changes().Tell(by.Member, Parties.Notice, id).Then(await decide(it, now))
                : Rulebook.NotFound
        );
}
