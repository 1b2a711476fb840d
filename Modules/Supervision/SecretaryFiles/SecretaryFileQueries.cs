using Modules.Elections;
using Modules.Study;

namespace Modules.Supervision;

/// <summary>
/// 一人一档. Nothing is copied into a file: it is read from the facts, and each goes to whoever held the post that day.
/// </summary>
internal sealed class SecretaryFileQueries(
    HubDatabase database,
    FileTerms terms,
    FileDuties duties,
    Goals goals,
    Hours hours,
    SecretBoxes boxes,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private DateOnly Today => calendar.DateOf(clock.Now());

    public async Task<SecretaryFile?> Read(
        Actor actor,
        string member,
        int? requested,
        CancellationToken cancellation = default
    )
    {
        var all = await terms.GetAll(actor, member);
        var years = Years(all);
        var year = requested ?? years.FirstOrDefault(it => it <= Today.Year);
        if (!years.Contains(year))
        {
            return null;
        }

        var (held, period) = (In(all, year), Period.From(Cycle.Year, new DateOnly(year, 1, 1)));
        FileTerm[] led = [.. held.Where(static it => it.Role == Role.Secretary)];
        string[] nodes = [.. led.Select(static it => it.Node).Distinct()];
        bool Led(string node, DateOnly day) => led.Any(it => it.Node == node && it.Holds(day, calendar));
        var studied = led.Length == 0 ? null : await hours.Get(member, year);
        var visits = await database.Query<FileVisit>(
            $"""
            select e.name as enterprise, v.day from enterprise_visit v join enterprise e on e.id = v.enterprise
            where v.member = {member} and v.day >= {period.First} and v.day <= {period.Last} order by v.day desc, e.name
            """,
            cancellation
        );
        var audits = await database.Query<BranchAudit>(
            BranchAuditQueries.Select(
                $"a.node in {nodes} and a.cancelled_at is null and a.day >= {period.First} and a.day <= {period.Last} order by a.day desc"
            ),
            cancellation
        );
        return new SecretaryFile(
            member,
            all[0].Name,
            year,
            years,
            clock.Now(),
            member == actor.Member,
            led.Length > 0,
            all,
            [.. (await duties.Gatherings(nodes, period, cancellation)).Where(it => Led(it.Node, it.Day))],
            await duties.Get(led, period, cancellation),
            studied?.Hours ?? 0,
            studied?.Target,
            [.. visits.Where(it => held.Any(term => term.Holds(it.Day, calendar)))],
            [.. audits.Where(it => Led(it.Node, it.Day))],
            await Ratings(member, year, led),
            await goals.GetAll(actor, all, year, cancellation),
            [.. all.Where(it => goals.IsAgreeing(it, year))],
            led.Length > 0 && IsDrafted(year) ? await Words(member, year) : null,
            [
                .. (await Objections($"j.member = {member} and j.year = {year}")).Where(it =>
                    all.Any(term => term.Node == it.Node)
                ),
            ]
        );
    }

    internal bool IsDrafted(int year) => Today >= new DateOnly(year, 12, 1);

    internal FileTerm[] In(FileTerm[] all, int year) =>
        [
            .. all.Where(it =>
                calendar.DateOf(it.Since).Year <= year
                && (it.Until is not { } end || calendar.DateOf(end).AddDays(-1).Year >= year)
            ),
        ];

    /// <summary>The latest first. In December the next year is there too, for its goals.</summary>
    internal int[] Years(FileTerm[] all) =>
        all.Length == 0
            ? []
            :
            [
                .. Enumerable
                    .Range(0, Math.Max(0, Today.AddMonths(1).Year - calendar.DateOf(all[0].Since).Year + 1))
                    .Select(back => Today.AddMonths(1).Year - back)
                    .Where(year => In(all, year).Length > 0),
            ];

    internal Task<IReadOnlyList<FileObjection>> Objections(Sql which) =>
        database.Query<FileObjection>(
            $"""
            select j.id, j.member, j.node, j.year, j.figure, j.text, j.at, j.due_at, j.answer, m.name as answered_by
            from file_objection j left join member m on m.id = j.answered_by where {which} order by j.at desc, j.id
            """
        );

    private async Task<DebriefWords[]> Words(string member, int year)
    {
        var written = await database.Query<(string Part, string Text)>(
            $"select part, text from debrief_part where member = {member} and year = {year}"
        );
        return Array.ConvertAll(Enum.GetValues<DebriefPart>(), part => new DebriefWords(
            part,
            written.FirstOrDefault(it => it.Part == part.ToString()).Text ?? ""
        ));
    }

    /// <summary>
    /// Counted for this person alone: nobody rates themselves, so five forms may hold only four ballots on them.
    /// </summary>
    private async Task<FileRating[]> Ratings(string member, int year, FileTerm[] led)
    {
        var ratings = new List<FileRating>();
        foreach (
            var (id, node, place) in await database.Query<(string, string, int)>(
                $"""
                select e.id, e.node, g.place from evaluation_grade g join evaluation e on e.id = g.evaluation
                where g.member = {member} and g.year = {year} and e.stage in ({EvaluationStage.Review},
                    {EvaluationStage.Announced})
                """
            )
        )
        {
            if (
                led.FirstOrDefault(it => it.Node == node) is { } term
                && (await boxes.Find(id))?.Counts?.ElementAtOrDefault(place) is { } counts
                && counts.Sum() >= EvaluationRules.MinForms
            )
            {
                ratings.Add(new FileRating(term.NodeName, counts.Sum(), counts));
            }
        }

        return [.. ratings];
    }
}
