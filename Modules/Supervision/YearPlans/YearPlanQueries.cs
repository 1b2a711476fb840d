using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>A meeting that was planned ahead.</summary>
/// <param name="Host">The name of the branch or group.</param>
/// <param name="InYearPlan">It came with an accepted plan, and was not planned by itself.</param>
internal sealed record PlannedMeeting(
    string Id,
    GatheringType Kind,
    string Topic,
    DateTimeOffset At,
    string Host,
    GatheringState State,
    bool InYearPlan
);

/// <param name="Meetings">The earliest first.</param>
/// <param name="Unplanned">How many more meetings the duties need in the periods that are not over.</param>
/// <param name="HolidaysKnown">False while Hub has only the year's statutory days.</param>
internal sealed record YearPlan(PlannedMeeting[] Meetings, int Unplanned, bool HolidaysKnown);

/// <summary>What a branch has planned for a year.</summary>
internal sealed class YearPlanQueries(HubDatabase database, YearNeeds needs, WorkingDays days, HubCalendar calendar)
    : IFeature
{
    public async Task<YearPlan> Get(NodeRow branch, int year) => (await Get([branch], year))[branch.Id];

    /// <summary>By branch.</summary>
    public async Task<Dictionary<string, YearPlan>> Get(IReadOnlyList<NodeRow> branches, int year)
    {
        var period = Period.From(Cycle.Year, new DateOnly(year, 1, 1));
        var meetings = (
            await database.Query<Row>(
                $"""
                select part.branch, g.id, g.type as kind, g.topic, g.opens_at as at, g.node_name as host, g.state, g.in_year_plan
                from ({TreeAsItWas.PartsOfEach([
                    .. branches.Select(static it => it.Id),
                ])}) part cross join node n cross join gathering g
                where n.id = part.node and g.node_path = n.path
                    and {CountedYear.Is(period, $"g.opens_at", $"g.for_year", calendar)}
                    and g.opens_at > g.summoned_at and g.state <> 'Cancelled' and g.voided = 0 and g.type <> 'Flash'
                order by g.opens_at, g.node_name, g.id
                """
            )
        ).ToLookup(
            static it => it.Branch,
            static it => new PlannedMeeting(it.Id, it.Kind, it.Topic, it.At, it.Host, it.State, it.InYearPlan)
        );
        var open = await needs.GetAll(branches, period);
        return branches.ToDictionary(
            static it => it.Id,
            it => new YearPlan(
                [.. meetings[it.Id]],
                YearNeeds.AsMeetings(open[it.Id], combine: true).Count(),
                !days.ProvisionalYears.Contains(year)
            )
        );
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Branch,
        string Id,
        GatheringType Kind,
        string Topic,
        DateTimeOffset At,
        string Host,
        GatheringState State,
        bool InYearPlan
    );
}
