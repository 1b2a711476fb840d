using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Elections;

/// <summary>A branch's evaluations, newest first.</summary>
/// <param name="OpenYears">The years for which the reader can start one.</param>
/// <param name="Mobile">Mobile members, who can be evaluated elsewhere instead. For the committee only.</param>
public sealed record EvaluationsView(IReadOnlyList<Evaluation> Evaluations, int[] OpenYears, Nominee[] Mobile);

/// <summary>An evaluation as one person sees it.</summary>
/// <param name="Form">The people whom the reader is to rate.</param>
/// <param name="Lines">Everybody's grade, for the committee and the level above.</param>
/// <param name="Own">The reader's grade, once it is released.</param>
/// <param name="Excellent">The announcement.</param>
public sealed record EvaluationView(
    Evaluation Evaluation,
    string NodeName,
    bool Leads,
    int Participants,
    int Forms,
    int MaxExcellent,
    OwnBallot Ballot,
    Nominee[] Form,
    GradeLine[] Lines,
    GradeLine? Own,
    Nominee[] Excellent
)
{
    /// <summary>Counts of the paper forms that have been replaced.</summary>
    public EarlierCount[] EarlierCounts { get; init; } = [];

    /// <summary>The day on which it was held, if Hub knows it.</summary>
    public DateOnly? Day { get; init; }

    /// <summary>
    /// The people of the lines, and the probationary members. Other readers find only themselves, once the forms are closed.
    /// </summary>
    public EvaluatedPerson[] People { get; init; } = [];

    /// <summary>How many lines the level above does not get, because those members hide their names from it.</summary>
    public int Withheld { get; init; }

    /// <summary>How many people are missing from the caller's form because they withhold their name from the caller.</summary>
    public int? OffForm { get; init; }

    [JsonIgnore]
    public Dictionary<string, NamesakeHint> Namesakes { get; init; } = [];
}

/// <summary>An evaluation with its lines, opened for one person.</summary>
internal sealed record EvaluationFile(Evaluation Evaluation, Constituency Branch, IReadOnlyList<GradeLine> Lines)
{
    /// <summary>The reader records their own grade: the branch is the root, or Hub has no other officer who could.</summary>
    public bool StandsIn { get; init; }

    public GradeLine? LineOf(string? member) => Lines.FirstOrDefault(it => it.Member == member);

    /// <summary>
    /// The level above can grade too, because a secretary without a committee can't grade themselves.
    /// </summary>
    public Refusal? ValidateGrader(GradeLine line) =>
        ValidateHands(line)
        ?? (EvaluationRules.IsOpen(Evaluation, line) ? CheckReleased(line) : ElectionRefusals.Stage);

    /// <summary>While a grade can still be set, it needs no new version.</summary>
    public Refusal? ValidateReviser(GradeLine line) =>
        ValidateHands(line)
        ?? (
            Evaluation.Stage < EvaluationStage.Review || EvaluationRules.IsOpen(Evaluation, line)
                ? ElectionRefusals.Stage
            : line.Grade is null ? EvaluationRefusals.Annulled
            : CheckReleased(line)
        );

    /// <summary>An officer of the root who has recorded her own grade cannot also change it once it is released.</summary>
    private Refusal? CheckReleased(GradeLine line) =>
        Evaluation.Stage < EvaluationStage.Review || Branch.Actor.Colleagues is null
            ? null
            : Flow.Grade.Check(Branch.Actor, officer => !(Branch with { Actor = officer }).Organises
                    ? ElectionRefusals.Committee
                : Approval.Bars(officer, line.Member) ? EvaluationRefusals.Own
                : null);

    private Refusal? ValidateHands(GradeLine line) =>
        Branch switch
        {
            { Organises: false } => ElectionRefusals.Committee,
            _ when !StandsIn && Approval.Bars(Branch.Actor, line.Member) => EvaluationRefusals.Own,
            _ => null,
        };
}

[PartOf(OptionalPart.Elections)]
public sealed class EvaluationQueries(
    HubDatabase database,
    Constituencies constituencies,
    SecretBoxes boxes,
    EvaluationPeople people,
    RosterEntries roster,
    NamesakeHints namesakes,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    public async Task<EvaluationsView?> List(Actor actor, string node)
    {
        if (await constituencies.FindOnRecord(actor, node) is not { Sees: true } branch)
        {
            return null;
        }

        var mayRead = branch.Organises || Rights.IsPartyMember(actor.Category);
        var all = mayRead
            ? await database.Query<Evaluation>(
                $"select * from evaluation where node = {branch.Node.Id} order by year desc limit {Paging.Default}"
            )
            : [];
        if (branch is not { IsBranch: true, IsOnCommittee: true, HasEnded: false })
        {
            return new EvaluationsView(all, [], []);
        }

        Nominee[] mobile =
        [
            .. (await people.Today(branch.Node))
                .Where(static it => it.Mobile)
                .Select(static it => new Nominee(it.Member, it.Name)),
        ];
        var hidden = await constituencies.Hidden(branch, mobile.Select(static it => it.Member));
        return new EvaluationsView(
            all,
            await OpenYears(branch.Node),
            Array.FindAll(mobile, it => !hidden.Contains(it.Member))
        );
    }

    public async Task<EvaluationView?> Read(Actor actor, string id)
    {
        if (await Open(actor, id, onRecord: true) is not { } file || await boxes.Find(id) is not { } box)
        {
            return null;
        }

        var (evaluation, branch, lines) = file;
        var (ballot, counts) = (await boxes.Own(id, actor.Member), branch.IsOnCommittee ? box.Counts : null);
        // While forms come in, every member's page reads this again after each of them.
        var everybody = branch.Organises || evaluation.Stage > EvaluationStage.Rating ? await people.GetAll(file) : [];
        var hidden = await constituencies.Hidden(
            branch,
            lines.Select(static it => it.Member).Union(everybody.Select(static it => it.Member))
        );
        var named = Array.FindAll(everybody, it => it.Member == actor.Member || !hidden.Contains(it.Member));
        var offForms =
            branch.Organises && !evaluation.OnPaper
                ? await constituencies.HiddenFromMembers(branch, lines.Select(static it => it.Member))
                : [];
        var versions = await EvaluationVersions.Read(database, id);
        var shown = lines
            .Select(
                (line, place) =>
                    line with
                    {
                        Counts = counts?[place],
                        IsOwn = line.Member == actor.Member,
                        IsOffForms = offForms.Contains(line.Member) ? true : null,
                        MayGrade = file.ValidateGrader(line).LeavesOpen(),
                        MayRevise = file.ValidateReviser(line).LeavesOpen(),
                        Earlier = versions.GradesOf(line.Member),
                        EarlierCounts = branch.IsOnCommittee ? versions.CountsAt(place) : [],
                    }
            )
            .Where(it => !hidden.Contains(it.Member))
            .ToArray();
        var rates = evaluation is { Stage: EvaluationStage.Rating, OnPaper: false } && ballot == OwnBallot.Due;
        return new EvaluationView(
            evaluation,
            branch.Node.Name,
            branch.IsOnCommittee,
            box.Voters,
            box.Ballots,
            EvaluationRules.MaxExcellent(lines.Count(it => !(it.Exempt && branch.Organises))),
            ballot,
            Form: Names(shown.Where(it => rates && it.Member != actor.Member)),
            Lines: branch.Organises ? shown : [],
            Own: evaluation.Stage >= EvaluationStage.Review && file.LineOf(actor.Member) is { } own
                ? own with
                {
                    IsOwn = true,
                    Earlier = versions.GradesOf(actor.Member),
                }
                : null,
            Excellent: Names(
                shown.Where(it => evaluation.Stage == EvaluationStage.Announced && it.Grade == Grade.Excellent)
            )
        )
        {
            EarlierCounts = versions.Counts,
            Day = evaluation.OnPaper ? evaluation.HeldOn : calendar.DateOf(evaluation.At),
            People = Array.FindAll(named, it => branch.Organises || it.Member == actor.Member),
            Withheld = branch.Organises ? lines.Count - shown.Length : 0,
            OffForm = rates && lines.Count > shown.Length ? lines.Count - shown.Length : null,
            Namesakes = await namesakes.Among(Constituencies.ReaderOf(branch), named.Select(static it => it.Member)),
        };
    }

    /// <summary>
    /// Grades to set and disputes to answer. One that nobody on the committee may decide waits for the level above.
    /// </summary>
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] own =
        [
            .. officer.TrustedOffices.Where(static it => !Rights.IsPostOfWork(it.Role)).Select(static it => it.Node),
        ];
        string[] committee = [.. Rights.CommitteeRoles.Select(static it => it.ToString())];
        var waiting = await database.Query<WaitingRow>(
            $"""
            select e.id, n.name, min(coalesce(g.disputed_at, e.at)) as since
            from node n join evaluation e on e.node = n.id join evaluation_grade g on g.evaluation = e.id
            where n.dissolved_at is null and g.member <> {Flow.Grade.Barred(officer)} and (e.stage = 'Grading'
                or (g.dispute is not null and g.answered_at is null))
                and (n.id in {own} or (n.id in ({OfficerScope.Near(
                OfficerScope.NodesOf(officer)
            )}) and (g.reason is null
                    or g.dispute is not null) and not exists (
                    select 1 from office o where o.node = n.id and o.member <> g.member and o.role in {committee}
                        and o.ended_at is null)))
            group by e.id, n.name order by since limit {Paging.Max}
            """,
            cancellation
        );
        return waiting.Select(static it => new WorkItem(WorkItemKind.Evaluation, it.Id, it.Name, it.Since, null));
    }

    /// <summary>Null for a stranger. A member who has left the branch can still read and dispute their grade.</summary>
    internal async Task<EvaluationFile?> Open(Actor actor, string id, bool onRecord = false)
    {
        if (
            await database.First<Evaluation>($"select * from evaluation where id = {id}") is not { } evaluation
            || await (
                onRecord
                    ? constituencies.FindOnRecord(actor, evaluation.Node)
                    : constituencies.Find(actor, evaluation.Node)
            )
                is not { } branch
        )
        {
            return null;
        }

        var file = new EvaluationFile(
            evaluation,
            branch,
            await database.Query<GradeLine>(
                $"""
                select g.member, m.name, g.grade, g.reason, g.dispute, g.answered_at
                from evaluation_grade g join member m on m.id = g.member where g.evaluation = {id} order by g.place
                """
            )
        )
        {
            StandsIn = branch.Organises && await StandsIn(branch),
        };
        return
            branch.Organises
            || (branch.Sees && Rights.IsPartyMember(actor.Category))
            || file.LineOf(actor.Member) is not null
            ? file
            : null;
    }

    /// <summary>Many branches evaluate a year in the first months of the next.</summary>
    internal async Task<int[]> OpenYears(NodeRow branch)
    {
        var year = calendar.DateOf(clock.Now()).Year;
        return
        [
            .. new[] { year, year - 1 }.Except(
                await database.Query<int>($"select year from evaluation where node = {branch.Id}")
            ),
        ];
    }

    private async Task<bool> StandsIn(Constituency branch) =>
        branch.Node.Parent is null
        || !(await roster.OfficersOver(branch.Node.Path)).Any(it =>
            it.Member != branch.Actor.Member && (branch with { Actor = it }).Organises
        );

    private static Nominee[] Names(IEnumerable<GradeLine> lines) =>
        [.. lines.Select(static it => new Nominee(it.Member, it.Name))];

    [method: ExplicitConstructor]
    private sealed record WaitingRow(string Id, string Name, DateTimeOffset Since);
}
