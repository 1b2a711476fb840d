namespace Modules.Supervision;

/// <summary>
/// The one list of a year's duties, for the year's page, the committee's table, the ledger and the handbook. Periods that
/// began before Hub had the branch are worked out when they are read, so a year of which nothing is known takes no rows.
/// </summary>
internal sealed class DutyList(
    HubDatabase database,
    DutyUpdater books,
    DutyQueries duties,
    DutyPolicies policies,
    YearReader reader,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <param name="lines">Of one branch and year.</param>
    public static Ratio Done(IReadOnlyCollection<DutyLine> lines) =>
        new(
            DutyQueries.Duties,
            lines.Count(static it => it.State == DutyState.Done),
            Counted(lines).Count(static it => it.IsOwed)
        );

    /// <summary>
    /// Unrecorded duties keep a figure from reaching 100 %. Where nothing is done, the year is unknown and they do not count. So a
    /// province that is entered in December need not store millions of them.
    /// </summary>
    internal static IEnumerable<DutyLine> Counted(IReadOnlyCollection<DutyLine> lines) =>
        lines.Any(static it => it.State == DutyState.Done)
            ? lines
            : lines.Where(static it => !it.IsUnrecorded || it.Duty == DutyIds.Dues);

    /// <summary>
    /// Whether the node <c>n</c> was a branch at some time between these moments. One that ended and never had anybody was
    /// entered by mistake.
    /// </summary>
    internal static Sql Ran(DateTimeOffset from, DateTimeOffset to) =>
        $"""
            n.kind in ('Branch', 'JointBranch') and (n.created_at < {to} or not {RosterAsItWas.BeganInHub})
            and (n.dissolved_at is null or (n.dissolved_at > {from} and (
                exists (select 1 from organisation_change c where c.subject = n.id and {NodeArchive.HandsOver})
                or exists (select 1 from node part join membership s on s.node = part.id
                    where (part.id = n.id or part.parent = n.id) and {RosterAsItWas.IsReal($"s.member")}))))
            """;

    /// <summary>Of the periods that have begun, the earliest end first. A duty without a line is not owed.</summary>
    public async Task<List<DutyLine>> GetAll(string[] nodes, Period year)
    {
        await books.Settle(nodes);
        var versions = await policies.Versions();
        DutyNode[] enteredLater =
        [
            .. await database.Query<DutyNode>(
                $"{DutyNode.Select} where n.id in {nodes} and n.created_at > {year.Begins(calendar)}"
            ),
        ];
        var stored = await duties.Lines([.. nodes.Except(enteredLater.Select(static it => it.Id))], year);
        var years = enteredLater is [] ? [] : await reader.Read(enteredLater, year, versions, clock.Now());
        return
        [
            .. stored
                .Concat(years.SelectMany(static it => it.Lines()))
                .Where(it => versions.Applies(it.Duty))
                .OrderBy(static it => it.EndsAt),
        ];
    }
}
