using System.Text.Json;
using System.Text.Json.Serialization;

namespace Modules.Elections;

/// <summary>Hands out the secret form, after members have assessed themselves and each other aloud.</summary>
/// <param name="Elsewhere">Mobile members who are evaluated at their other branch.</param>
/// <param name="HeldOn">The day of an evaluation on paper. Its people are those of that day, and otherwise today's.</param>
internal sealed record StartEvaluation(
    string? RequestId,
    int Year,
    [property: JsonRequired] bool OnPaper,
    [Optional] string[]? Elsewhere,
    DateOnly? HeldOn = null
);

/// <summary>A secret form: a grade for each person on it, by member id.</summary>
internal sealed record RateMembers(string? RequestId, Dictionary<string, Grade>? Grades);

/// <summary>Ends the rating. Figures are given for paper forms only.</summary>
/// <param name="Counts">For each line of the evaluation, how often each of the four grades was given.</param>
/// <param name="Uncounted">Closes paper forms without any figures.</param>
public sealed record CloseForms(
    string? RequestId,
    [Optional] int? Forms,
    [Optional] int[][]? Counts,
    bool Uncounted = false
);

/// <summary>Sets a grade, or answers its dispute with the same grade or another.</summary>
internal sealed record SetGrade(
    string? RequestId,
    string? Member,
    Grade? Grade,
    [Text(200)] string? Reason,
    FieldValues? Was = null
) : IEdit;

/// <summary>The steps of the yearly evaluation. The audit never holds a grade.</summary>
[PartOf(OptionalPart.Elections)]
internal sealed class EvaluationService(
    CommandRunner commands,
    HubDatabase database,
    EvaluationQueries queries,
    EvaluationPeople people,
    HubCalendar calendar,
    Constituencies constituencies,
    SecretBoxes boxes,
    IGrainFactory factory,
    OfficeService offices,
    WorkingDays workingDays
) : IFeature, IJob, INodeEnds
{
    public JobInfo Info { get; } = new("evaluations", "公布民主评议结果", "Announce evaluation results");

    public Task<CommandOutcome> Start(Actor actor, string node, StartEvaluation request) =>
        commands.RunFor(actor.Member, request.RequestId, $"evaluate {node} {request.Year}", async now =>
            await constituencies.Find(actor, node) switch
            {
                null or { Sees: false } => CommonRefusals.NotFound,
                { IsOnCommittee: false } => ElectionRefusals.Committee,
                { IsBranch: false } => ElectionRefusals.Branch,
                var branch when !(await queries.OpenYears(branch.Node)).Contains(request.Year) =>
                    EvaluationRefusals.Year,
                var branch => await HandOut(branch, request, now),
            }
        );

    public async Task<Refusal?> Rate(Actor actor, string id, RateMembers request)
    {
        if (await queries.Open(actor, id) is not var (evaluation, branch, lines))
        {
            return CommonRefusals.NotFound;
        }

        if (evaluation.OnPaper)
        {
            return EvaluationRefusals.OnPaper;
        }

        var others = lines.Select(static it => it.Member).Where(member => member != actor.Member).ToHashSet();
        others.ExceptWith(await constituencies.Hidden(branch, others));
        if (request.Grades is not { } grades || !others.SetEquals(grades.Keys) || !grades.Values.All(Enum.IsDefined))
        {
            return EvaluationRefusals.Form;
        }

        int[] choices =
        [
            .. lines.Select(line => grades.TryGetValue(line.Member, out var grade) ? (int)grade : SecretBox.Skipped),
        ];
        var refusal = await factory.GetGrain<ISecretBoxGrain>(id).Cast(actor, request.RequestId, choices);
        if (refusal is null)
        {
            factory
                .GetGrain<IBranchGrain>(evaluation.Node)
                .QueueNotice(new Notice(ElectionNotices.Changed, id))
                .Ignore();
        }

        return refusal;
    }

    public Task<Refusal?> Close(Actor actor, string id, CloseForms request) =>
        Lead(
            actor,
            id,
            request.RequestId,
            EvaluationActions.Close,
            static it => it.Stage == EvaluationStage.Rating,
            async (file, now) =>
            {
                var changes = Save(
                        file.Evaluation with
                        {
                            Stage = EvaluationStage.Grading,
                            Uncounted = request.Uncounted,
                        }
                    )
                    .May(ElectionNotices.Withdraw(id));
                if (request.Uncounted)
                {
                    return file.Evaluation.OnPaper && request is { Forms: null, Counts: null }
                        ? changes.Must(SecretBoxes.CountedOnPaper(id, 0, null, now))
                        : EvaluationRefusals.Uncounted;
                }

                if (!file.Evaluation.OnPaper)
                {
                    // Closing twice does no harm, so this may happen before the commit. One of the forms can be the rated member's own.
                    return await factory
                        .GetGrain<ISecretBoxGrain>(id)
                        .Close(EvaluationRules.MinForms, minAnswers: EvaluationRules.MinForms - 1, skipsOwn: true)
                        ?? changes;
                }

                var result =
                    request.Forms >= EvaluationRules.MinForms ? JsonSerializer.Serialize(request.Counts) : null;
                return actor.CheckOwner()
                    ?? EvaluationRules.ValidateCount(request, (await boxes.Find(id))!.Voters, file.Lines.Count)
                    ?? changes.Must(SecretBoxes.CountedOnPaper(id, request.Forms, result, now));
            }
        );

    /// <summary>
    /// On phones only before any counts are known, so that two results can never be compared. On paper until the release.
    /// </summary>
    public Task<Refusal?> Cancel(Actor actor, string id, Proceed request) =>
        Lead(
            actor,
            id,
            request.RequestId,
            EvaluationActions.Cancel,
            static it => it is { Stage: EvaluationStage.Rating } or { Stage: EvaluationStage.Grading, OnPaper: true },
            (file, now) => Task.FromResult(Discard(file.Evaluation, now))
        );

    public Task<Refusal?> Set(Actor actor, string id, SetGrade request) =>
        commands.Run(actor.Member, request.RequestId, $"grade {id} {request.Member}", async now =>
        {
            if (await queries.Open(actor, id) is not { } file || file.LineOf(request.Member) is not { } line)
            {
                return CommonRefusals.NotFound;
            }

            var refusal = file.ValidateGrader(line);
            // Whoever may not grade learns nothing of the stored grade.
            var stored = refusal is null ? request with { Grade = line.Grade, Reason = line.Reason } : request;
            if (Edits.Merge(request, stored, out var edit) is { } clash)
            {
                return clash;
            }

            if (
                edit.Grade is not { } grade
                || !Enum.IsDefined(grade)
                || Texts.Required(() => edit.Reason) is not { } reason
            )
            {
                return EvaluationRefusals.Grade;
            }

            var changes = Save(file.Evaluation).Then(StoreGrade(file.Evaluation, line, grade, reason, now));
            return refusal ?? EvaluationRules.ValidateGrade(file.Lines, line.Member, grade) ?? changes;
        });

    public Task<Refusal?> Release(Actor actor, string id, Proceed request) =>
        Lead(
            actor,
            id,
            request.RequestId,
            EvaluationActions.Release,
            static it => it.Stage == EvaluationStage.Grading,
            (file, now) =>
                Task.FromResult(
                    file.Lines.Any(static it => it.IsUndecided) || file.Lines.All(static it => it.Exempt)
                        ? EvaluationRefusals.Ungraded
                        : Save(
                                file.Evaluation with
                                {
                                    Stage = EvaluationStage.Review,
                                    ReviewEndsAt = workingDays.EndOf(now, EvaluationRules.DisputeDays),
                                }
                            )
                            .Then(
                                ElectionNotices.Send(
                                    ElectionNews.Graded,
                                    id,
                                    file.Evaluation.Node,
                                    file.Lines.Select(static it => it.Member),
                                    now
                                )
                            )
                )
        );

    public Task<Refusal?> Dispute(Actor actor, string id, GiveReason request) =>
        commands.Run(actor.Member, request.RequestId, $"dispute {id}", async now =>
        {
            if (await queries.Open(actor, id) is not { } file || file.LineOf(actor.Member) is not { } line)
            {
                return CommonRefusals.NotFound;
            }

            if (file.Evaluation.ReviewEndsAt is not { } end || now >= end || line.Dispute is not null)
            {
                return EvaluationRefusals.Dispute;
            }

            var desks = (await offices.Committee(file.Evaluation.Node, now)).Aggregate(new Changes(), (all, post) =>
                all.Push(post.Member, ElectionNotices.Changed, id)
            );
            return Texts.Required(() => request.Reason) is not { } reason
                ? ElectionRefusals.Reason
                : desks
                    .Must(
                        $"update evaluation_grade set dispute = {reason}, disputed_at = {now} where evaluation = {id} and member = {actor.Member} and dispute is null"
                    )
                    .Audit(EvaluationActions.Dispute, actor.Member, id)
                    .NotifyPage(file.Evaluation.Node, ElectionNotices.Changed, id);
        });

    public Task RecountDeadlines()
    {
        Sql graded = $"(select min(n.at) from election_notice n where n.subject = evaluation.id and n.news = 'Graded')";
        return new StoredDeadline($"evaluation", $"review_ends_at", graded, $"stage = 'Review'").Recount(
            database,
            workingDays,
            EvaluationRules.DisputeDays
        );
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var reviewed = await database.Query<Evaluation>(
            $"select * from evaluation where stage = 'Review' and review_ends_at <= {now} limit 50",
            cancellation
        );
        await JobTurn.Each(reviewed, async due =>
        {
            var members = await database.Query<string>(
                $"select member from evaluation_grade where evaluation = {due.Id}",
                cancellation
            );
            await commands.Run(
                Save(due with { Stage = EvaluationStage.Announced })
                    .Then(ElectionNotices.Send(ElectionNews.Announced, due.Id, due.Node, members, now))
            );
        });

        // A dissolved branch can't finish, and its members must be free to be evaluated at their next one.
        var abandoned = await database.Query<Evaluation>($"select * from evaluation where abandoned = 1", cancellation);
        await JobTurn.Each(abandoned, async orphan => await commands.Run(Discard(orphan, now)));
    }

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May($"update evaluation set abandoned = 1 where node = {node} and review_ends_at is null");

    private async Task<Changes> HandOut(Constituency branch, StartEvaluation request, DateTimeOffset now)
    {
        if (request.HeldOn is { } day && (!request.OnPaper || day.Year < request.Year || day > calendar.DateOf(now)))
        {
            return EvaluationRefusals.HeldOn;
        }

        var (today, elsewhere) = (await people.Today(branch.Node), request.Elsewhere ?? []);
        var all = request.HeldOn is null ? today : await people.At(branch.Node, people.MomentOf(request.HeldOn, now));
        if (!elsewhere.All(member => all.Concat(today).Any(it => it.Member == member && it.Mobile)))
        {
            return EvaluationRefusals.Mobile;
        }

        string[] raters = [.. all.Select(static it => it.Member).Except(elsewhere)];
        if (!request.OnPaper && await PresentAmong(raters, branch.Node.Id) < SecretBoxes.MinVoters)
        {
            return EvaluationRefusals.Present;
        }

        var done = await database.Query<string>(
            $"select member from evaluation_grade where year = {request.Year} and member in {raters}"
        );
        var graded = StrokeOrder.Sort(
            [
                .. all.Where(static it => it.Category != Category.Probationary)
                    .ExceptBy(elsewhere.Concat(done), static it => it.Member),
            ],
            static it => it.Name
        );
        var id = Ids.New("ev-");
        return graded.Length == 0
            ? EvaluationRefusals.Nobody
            : new Changes()
                .Must(
                    $"insert into evaluation (id, node, year, on_paper, stage, at, held_on) values ({id}, {branch.Node.Id}, {request.Year}, {request.OnPaper}, {EvaluationStage.Rating}, {now}, {request.HeldOn})"
                )
                .TouchDuties(branch.Node.Id, request.Year)
                .Insert($"evaluation_grade (evaluation, year, place, member)", graded.Index(), it =>
                    $"{id}, {request.Year}, {it.Index}, {it.Item.Member}"
                )
                .Then(SecretBoxes.Open(id, graded.Length, EvaluationRules.Grades, raters))
                .Then(ElectionNotices.Send(ElectionNews.Rate, id, branch.Node.Id, request.OnPaper ? [] : raters, now))
                .Audit(EvaluationActions.Start, branch.Node.Id, id)
                .NotifyPage(branch.Node.Id, ElectionNotices.Changed, id)
                .Answer(id);
    }

    /// <summary>How many of these people are in a 组织生活会 of the branch or its groups right now.</summary>
    private Task<int> PresentAmong(string[] people, string branch) =>
        database.First<int>(
            $"""
            select count(distinct member) from attendance_mark where inside = 1 and id in (
                select max(a.id) from node n join gathering g on g.node = n.id
                    join attendance_mark a on a.gathering = g.id
                where (n.id = {branch} or n.parent = {branch}) and g.state = 'Open'
                    and g.type = {GatheringType.OrganisationalLife} and a.member in {people}
                group by a.gathering, a.member)
            """
        );

    /// <summary>Runs a step that the committee takes at one stage.</summary>
    private Task<Refusal?> Lead(
        Actor actor,
        string id,
        string? request,
        string action,
        Func<Evaluation, bool> isAtStage,
        Func<EvaluationFile, DateTimeOffset, Task<Changes>> decide
    ) => commands.Run(actor.Member, request, $"{action} {id}", async now => await queries.Open(actor, id) switch
            {
                null => CommonRefusals.NotFound,
                { Branch.IsOnCommittee: false } => ElectionRefusals.Committee,
                var file when !isAtStage(file.Evaluation) => ElectionRefusals.Stage,
                var file => (await decide(file, now)).Audit(action, file.Evaluation.Node, id),
            });

    private static Changes Discard(Evaluation evaluation, DateTimeOffset now) =>
        Save(evaluation)
            .May($"delete from evaluation_grade where evaluation = {evaluation.Id}")
            .Must($"delete from evaluation where id = {evaluation.Id}")
            .May(ElectionNotices.Withdraw(evaluation.Id))
            .Then(SecretBoxes.Discard(evaluation.Id, now));

    /// <param name="grade">Null exempts the member.</param>
    internal static Changes StoreGrade(
        Evaluation evaluation,
        GradeLine line,
        Grade? grade,
        string reason,
        DateTimeOffset now
    )
    {
        var id = evaluation.Id;
        var changes = new Changes()
            .Audit(EvaluationActions.Grade, line.Member, id)
            .Must(
                $"update evaluation_grade set grade = {grade}, reason = {reason} where evaluation = {id} and member = {line.Member}"
            );
        if (line.Dispute is not null)
        {
            changes.Must(
                $"update evaluation_grade set answered_at = {now} where evaluation = {id} and member = {line.Member}"
            );
        }

        var news = line.Dispute is null ? ElectionNews.Graded : ElectionNews.GradeReviewed;
        return evaluation.Stage < EvaluationStage.Review
            ? changes
            : changes.Then(ElectionNotices.Send(news, id, evaluation.Node, [line.Member], now));
    }

    internal static Changes Save(Evaluation next) =>
        new Changes()
            .Must(
                $"update evaluation set stage = {next.Stage}, review_ends_at = {next.ReviewEndsAt}, uncounted = {next.Uncounted}, version = version + 1 where id = {next.Id} and version = {next.Version}"
            )
            .TouchDuties(next.Node, next.Year)
            .NotifyPage(next.Node, ElectionNotices.Changed, next.Id);
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class EvaluationActions
{
    public const string Look = "evaluation.look";
    public const string Cancel = "evaluation.cancel";
    public const string Close = "evaluation.close";
    public const string Dispute = "evaluation.dispute";
    public const string Export = "evaluation.export";
    public const string Grade = "evaluation.grade";
    public const string Recount = "evaluation.recount";
    public const string Release = "evaluation.release";
    public const string Revise = "evaluation.revise";
    public const string Start = "evaluation.start";
}
