using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>A duty of one period for which no meeting is held or planned.</summary>
/// <param name="Month">The month to propose for it.</param>
internal sealed record MeetingNeed(NodeRow Host, DutyRule Rule, Period Period, Period Month)
{
    public GatheringType Kind => Serving.KindFor(Rule)!.Value;

    /// <summary>The last day on which a meeting can be planned for it.</summary>
    public DateOnly Last =>
        Serving.LooksBack(Rule.Id) && Period.Last.Month == 12 ? ClosingYear.LastDay(Period.Last.Year) : Period.Last;

    public bool Combines => Serving.Within.Any(it => it.Kind == Kind);

    /// <summary>A combined meeting takes the kind of its first duty, and the meetings of one day follow in this order.</summary>
    public int Rank =>
        Rule.Id switch
        {
            // The committee prepares what the members then decide.
            DutyIds.CommitteeMeeting => -1,
            DutyIds.BranchMeeting => 0,
            DutyIds.ThemeDay => 1,
            _ when Combines => 2,
            DutyIds.Life => 3,
            DutyIds.GroupMeeting => 4,
            _ => 5,
        };
}

/// <summary>Finds the meetings that a branch's duties still need in a year, by today's committee and groups.</summary>
internal sealed class YearNeeds(
    HubDatabase database,
    IOrganisationStore organisation,
    DutyUpdater books,
    DutyPolicies policies,
    DutyQueries duties,
    DutyPlans plans,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>The duties of each meeting, in the order of months.</summary>
    internal static IEnumerable<MeetingNeed[]> AsMeetings(IEnumerable<MeetingNeed> needs, bool combine) =>
        needs
            .OrderBy(static it => it.Month.First)
            .ThenBy(static it => it.Rank)
            .GroupBy(it => (it.Month, it.Host.Id, combine && it.Combines ? "" : it.Rule.Id))
            .SelectMany(static together => together.Chunk(Serving.Max));

    /// <summary>Of the periods that have a day left after today.</summary>
    internal async Task<List<MeetingNeed>> GetAll(NodeRow branch, Period year) =>
        [.. (await GetAll([branch], year))[branch.Id]];

    /// <summary>The same by branch.</summary>
    internal async Task<ILookup<string, MeetingNeed>> GetAll(IEnumerable<NodeRow> branches, Period year)
    {
        var now = clock.Now();
        var today = calendar.DateOf(now);
        NodeRow[] running =
        [
            .. branches.Where(it =>
                it is { Kind: NodeKind.Branch or NodeKind.JointBranch, EndedAt: null } && year.Last > today
            ),
        ];
        if (running is [])
        {
            return Array.Empty<MeetingNeed>().ToLookup(static it => it.Host.Id);
        }

        var ids = Array.ConvertAll(running, static it => it.Id);
        await books.Settle(ids);
        var (versions, groupsOf) = (await policies.Versions(), await Groups(ids));
        var withCommittee = await database.Query<string>(
            $"""
            select o.node from office o where o.node in {ids} and {Rosters.CommitteePost} and {Rosters.IsOfficeHeldAt(
                $"{now}"
            )}
            group by o.node having count(distinct o.member) >= {GatheringTypes.MinCommitteeSize}
            """
        );
        var known = (await duties.InOrFor(ids, year))
            .Concat(await plans.GetAll(running.Select(static it => (it.Id, it.Path)), versions, now))
            .ToLookup(static it => it.Node);
        var due = versions
            .Schedule(year)
            .Where(it => it.Rule.Measured && Serving.KindFor(it.Rule) is not null && it.Period.Last > today)
            .ToList();
        return (
            from branch in running
            from it in due
            from host in HostsLacking(branch, it.Rule.Id, it.Period)
            select (
                Branch: branch.Id,
                Need: new MeetingNeed(host, it.Rule, it.Period, MonthFor(it.Rule, it.Period, today))
            )
        ).ToLookup(static it => it.Branch, static it => it.Need);

        List<NodeRow> HostsLacking(NodeRow branch, string duty, Period period)
        {
            var met = known[branch.Id]
                .Where(it => it.Does(duty, period, calendar))
                .Select(static it => it.Host)
                .ToHashSet();
            var groupsLeft = groupsOf[branch.Id].Where(it => !met.Contains(it.Id)).ToList();
            return duty switch
            {
                DutyIds.SecretaryLesson => [],
                DutyIds.CommitteeMeeting when !withCommittee.Contains(branch.Id) => [],
                DutyIds.GroupMeeting => groupsLeft,
                DutyIds.Life when met.Count > 0 && !met.Contains(branch.Id) => groupsLeft,
                _ => met.Count > 0 ? [] : [branch],
            };
        }
    }

    // A lesson comes a month before the members' meeting, so that one afternoon doesn't hold everything.
    private static Period MonthFor(DutyRule rule, Period period, DateOnly today)
    {
        var last = Period.From(Cycle.Month, period.Last);
        return rule is { Id: DutyIds.Lesson, Cycle: not Cycle.Month } && last.Previous.First > today
            ? last.Previous
            : last;
    }

    private async Task<ILookup<string, NodeRow>> Groups(string[] branches)
    {
        var ids = await database.Query<string>(
            $"select id from node where parent in {branches} and kind = 'Group' and dissolved_at is null order by name, id"
        );
        return (await Task.WhenAll(ids.Select(id => organisation.Node(id, default))))
            .OfType<NodeRow>()
            .ToLookup(static it => it.Parent!);
    }
}
