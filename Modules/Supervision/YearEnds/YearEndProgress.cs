namespace Modules.Supervision;

/// <summary>In the order of the page, which begins with <see cref="People"/>.</summary>
internal enum YearEndStep
{
    Records,
    Talks,
    Life,
    Evaluation,
    Rectification,
    Summary,
    Plan,
    People,
}

internal enum YearEndState
{
    NotBegun,
    Begun,
    Done,

    /// <summary>The list of duties does not ask it of this branch in this year.</summary>
    NotOwed,
}

/// <param name="Have">Signed meetings, people talked with, lines of the 整改清单, written parts, or planned meetings.</param>
/// <param name="Lacks">Duties without a record, people, open lines, parts, or meetings still to plan.</param>
internal sealed record YearEndLine(YearEndStep Step, YearEndState State, int Have, int Lacks)
{
    /// <summary>The id of the 组织生活会 or of the evaluation.</summary>
    public string? Subject { get; init; }

    /// <summary>When the 组织生活会 is held, or the people were confirmed.</summary>
    public DateTimeOffset? At { get; init; }
}

/// <summary>How far branches are with closing a year. Nothing is ticked off: each step is read from its facts.</summary>
internal sealed class YearEndProgress(
    HubDatabase database,
    DutyList list,
    DutyQueries duties,
    YearTexts texts,
    YearPlanQueries plans,
    HubCalendar calendar
) : IFeature
{
    /// <summary>These have a step of their own, or are not done in a meeting.</summary>
    private static readonly string[] NoRecords =
    [
        DutyIds.Life,
        DutyIds.Evaluation,
        DutyIds.Talks,
        DutyIds.Dues,
        DutyIds.Reviews,
        DutyIds.Bulletin,
        DutyIds.Election,
    ];

    public async Task<Dictionary<string, YearEndLine[]>> Get(IReadOnlyList<NodeRow> branches, Period year)
    {
        string[] ids = [.. branches.Select(static it => it.Id)];
        var owed = (await list.GetAll(ids, year)).Where(static it => it.IsOwed).ToLookup(static it => it.Node);
        var held = (await duties.Gatherings(ids, year)).ToLookup(static it => it.Node);
        var (lives, evaluations) = (await Lives(ids, year), await Evaluations(ids, year));
        var (rectified, written) = (await Rectifications(ids, year), await WrittenParts(ids, year));
        var planned = await plans.Get(branches, year.Next.First.Year);
        var found = new Dictionary<string, YearEndLine[]>();
        foreach (var branch in branches)
        {
            var lines = owed[branch.Id].ToLookup(static it => it.Duty);
            var talks = lines[DutyIds.Talks].ToList();
            var (life, evaluation) = (lives[branch.Id].FirstOrDefault(), evaluations[branch.Id].FirstOrDefault());
            var (parts, plan) = (written[branch.Id], planned[branch.Id]);
            found[branch.Id] =
            [
                Records(owed[branch.Id], [.. held[branch.Id]]),
                new(
                    YearEndStep.Talks,
                    StateOf(talks, talks.Exists(static it => it.Have > 0)),
                    talks.Sum(static it => it.Have),
                    talks.Sum(static it => it.Needs - it.Have)
                ),
                new(YearEndStep.Life, StateOf([.. lines[DutyIds.Life]], life.Id is not null), 0, 0)
                {
                    Subject = life.Id,
                    At = life.At,
                },
                new(YearEndStep.Evaluation, StateOf([.. lines[DutyIds.Evaluation]], evaluation is not null), 0, 0)
                {
                    Subject = evaluation,
                },
                // The step is to make the list. Its deadlines lie in the next year.
                Counting(YearEndStep.Rectification, rectified[branch.Id].Count(), 0) with
                {
                    Lacks = rectified[branch.Id].Count(static isOpen => isOpen),
                },
                Counting(YearEndStep.Summary, parts, (2 * Enum.GetValues<DebriefPart>().Length) - parts),
                branch.EndedAt is null
                    ? Counting(YearEndStep.Plan, plan.Meetings.Length, plan.Unplanned)
                    : new(YearEndStep.Plan, YearEndState.NotOwed, 0, 0),
            ];
        }

        return found;
    }

    private static YearEndLine Records(IEnumerable<DutyLine> owed, HeldGathering[] held)
    {
        var lines = owed.Where(static it => !NoRecords.Contains(it.Duty)).ToList();
        return new(
            YearEndStep.Records,
            StateOf(lines, held.Length > 0),
            held.Count(static it => it.Signed),
            lines.Count(static it => it.State != DutyState.Done)
        );
    }

    private static YearEndState StateOf(List<DutyLine> lines, bool isBegun) =>
        lines is [] ? YearEndState.NotOwed
        : lines.TrueForAll(static it => it.State == DutyState.Done) ? YearEndState.Done
        : isBegun ? YearEndState.Begun
        : YearEndState.NotBegun;

    private static YearEndLine Counting(YearEndStep step, int have, int lacks) =>
        new(
            step,
            have == 0 ? YearEndState.NotBegun
                : lacks == 0 ? YearEndState.Done
                : YearEndState.Begun,
            have,
            lacks
        );

    /// <summary>Each branch's 组织生活会, the latest first.</summary>
    private async Task<ILookup<string, (string? Id, DateTimeOffset? At)>> Lives(string[] branches, Period year) =>
        (
            await database.Query<(string Branch, string? Id, DateTimeOffset? At)>(
                $"""
                select part.branch, g.id, g.opens_at from ({TreeAsItWas.PartsOfEach(
                    branches
                )}) part cross join node n cross join gathering g
                where n.id = part.node and g.node_path = n.path and g.voided = 0
                    and g.type = {GatheringType.OrganisationalLife} and g.state || '' in ('Planned', 'Open', 'Closed', 'Signed')
                    and {CountedYear.Is(year, $"g.opens_at", $"g.for_year", calendar)}
                order by g.opens_at desc, g.id
                """
            )
        ).ToLookup(static it => it.Branch, static it => (it.Id, it.At));

    private async Task<ILookup<string, string>> Evaluations(string[] branches, Period year) =>
        (
            await database.Query<(string Branch, string Id)>(
                $"select node, id from evaluation where node in {branches} and year = {year.First.Year}"
            )
        ).ToLookup(static it => it.Branch, static it => it.Id);

    /// <summary>For each line of a branch's 整改清单, whether it is open.</summary>
    private async Task<ILookup<string, bool>> Rectifications(string[] branches, Period year) =>
        (
            await database.Query<(string Branch, string State)>(
                $"select node, state from rectification where node in {branches} and year = {year.First.Year} and state <> 'Withdrawn'"
            )
        ).ToLookup(static it => it.Branch, static it => it.State == "Open");

    /// <summary>Of the summary and the 述职. After a handover, one secretary's 述职 is enough.</summary>
    private async Task<Dictionary<string, int>> WrittenParts(string[] branches, Period year) =>
        (
            await database.Query<(string, int)>(
                $"""
                select branch.id, (select count(*) from year_text
                    where node = branch.id and year = {year.First.Year} and paper = {YearPaper.Summary} and text <> '')
                    + coalesce((select count(*) from debrief_part d where d.year = {year.First.Year} and d.text <> ''
                        and d.member in (select o.member from office o where o.node = branch.id and {texts.Reports(
                    year
                )})
                        group by d.member order by 1 desc limit 1), 0)
                from node branch where branch.id in {branches}
                """
            )
        ).ToDictionary();
}
