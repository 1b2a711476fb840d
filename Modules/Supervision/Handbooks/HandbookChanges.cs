using System.Text.Json.Serialization;

namespace Modules.Supervision;

internal enum PeopleChangeKind
{
    Came,
    Left,

    /// <summary>They were added to a roster that Hub had already, and nobody knows when they came.</summary>
    Entered,

    /// <summary>入党</summary>
    Joined,

    /// <summary>转正</summary>
    Confirmed,

    /// <summary>A whole branch went into another.</summary>
    Merged,
    TookPost,
    LeftPost,
}

/// <summary>Something that changed who belonged to a branch, or as what. For a departure, the day is the last one.</summary>
/// <param name="Member">Empty for a merge.</param>
internal sealed record HandbookChange(
    DateOnly Day,
    string Member,
    [property: NameOf("Member", Also = ["Place"])] string Name,
    PeopleChangeKind Kind
)
{
    /// <summary>Of a departure.</summary>
    public EndReason? Why { get; init; }

    /// <summary>Of a post.</summary>
    public Role? Role { get; init; }

    /// <summary>The branch that they came from or went to, or the group that they led.</summary>
    public string? Place { get; init; }

    /// <summary>In the handbook's words.</summary>
    [JsonIgnore]
    public string What =>
        Kind switch
        {
            PeopleChangeKind.Came => "转入",
            PeopleChangeKind.Left => (Why ?? EndReason.TransferredOut).Word(),
            PeopleChangeKind.Entered => "录入名册",
            PeopleChangeKind.Joined => "入党",
            PeopleChangeKind.Confirmed => "转正",
            PeopleChangeKind.Merged => $"并入{Place}",
            PeopleChangeKind.TookPost => "任职",
            _ => "离任",
        };
}

/// <summary>Who came to a branch and left it without a transfer in Hub, and who joined or was confirmed there. It checks no right.</summary>
internal sealed class HandbookChanges(HubDatabase database, HubCalendar calendar) : IFeature
{
    public async Task<HandbookChange[]> GetAll(NodeRow branch, HandbookSpan span)
    {
        var people = await People(branch);
        HandbookChange[] all =
        [
            .. await Departures(branch),
            .. await Stays(branch, people),
            .. people.Where(static it => it.BeganHere).Select(Coming).OfType<HandbookChange>(),
            .. await Steps(branch, span, people),
            .. await Merges(branch),
        ];
        return [.. all.Where(it => span.Holds(it.Day)).DistinctBy(static it => (it.Day, it.Member, it.Name, it.Kind))];
    }

    private Task<IReadOnlyList<Person>> People(NodeRow branch)
    {
        var firstHome = RosterAsItWas.NodeOf($"m", $"m.created_at - 1");
        return database.Query<Person>(
            $"""
            select m.id, m.name, m.created_at, m.came_later, m.arrived_on, m.joined_on,
                case when m.category <> 'Probationary' then m.confirmed_on end as confirmed_on,
                case when {TreeAsItWas.WasPartOf(
                branch.Id,
                firstHome,
                $"m.created_at"
            )} then 1 else 0 end as began_here,
                (select {BranchName($"home", $"m.created_at")} from node home where home.id = {firstHome}) as first_branch
            from member m
            where m.id in ({RosterAsItWas.EverOn(TreeAsItWas.Parts(branch.Id))}) and {RosterAsItWas.IsReal($"m.id")}
            order by m.number
            """
        );
    }

    private static Sql BranchName(Sql node, Sql at) =>
        $"case when {node}.kind = 'Group' then (select name from node where id = {TreeAsItWas.ParentOf(node, at)}) else {node}.name end";

    private async Task<IEnumerable<HandbookChange>> Departures(NodeRow branch)
    {
        var ended = await database.Query<(DateOnly Day, string Member, string Name, EndReason Why)>(
            $"""
            select c.day, m.id, m.name, c.wanted from roster_change c join member m on m.id = c.member
            join organisation_change o on o.subject = c.member and o.source = c.id and o.from_node in ({TreeAsItWas.Parts(
                branch.Id
            )})
            where c.kind = 'End' and c.state = 'Done' and {TreeAsItWas.WasPartOf(branch.Id, $"o.from_node", $"o.at")}
            order by m.number, c.id
            """
        );
        return ended.Select(static it => new HandbookChange(it.Day, it.Member, it.Name, PeopleChangeKind.Left)
        {
            Why = it.Why,
        });
    }

    private async Task<List<HandbookChange>> Stays(NodeRow branch, IReadOnlyList<Person> people)
    {
        var parts = TreeAsItWas.Parts(branch.Id);
        var stays = await database.Query<Stay>(
            $"""
            select s.member, s.since, s.until, s.next_at, {BranchName($"n", $"s.until")} as branch,
                case when {TreeAsItWas.WasPartOf(branch.Id, $"n.id", $"s.until")} then 1 else 0 end as is_here
            from past_stay s join node n on n.id = s.node where s.member in ({RosterAsItWas.EverOn(
                parts
            )}) order by s.until
            """
        );
        var byMember = stays.ToLookup(static it => it.Member);
        return [.. people.SelectMany(it => ChangesOf(it, [.. byMember[it.Id]]))];
    }

    private IEnumerable<HandbookChange> ChangesOf(Person person, Stay[] stays)
    {
        foreach (var (nth, stay) in stays.Index())
        {
            var (next, nextDay) = (stays.ElementAtOrDefault(nth + 1), calendar.DateOf(stay.NextAt));
            var goesHere = next?.IsHere ?? person.BeganHere;
            if (stay is { IsHere: true, Since: > 0 })
            {
                yield return new(calendar.DateOf(stay.Since.Moment()), person.Id, person.Name, PeopleChangeKind.Came);
            }

            if (stay.IsHere)
            {
                var target = goesHere ? null : next?.Branch ?? person.FirstBranch;
                yield return new(calendar.DateOf(stay.Until).AddDays(-1), person.Id, person.Name, PeopleChangeKind.Left)
                {
                    Place = target,
                };
            }

            if (goesHere && next is not { Since: > 0 })
            {
                var day = next is null && person.ArrivedOn >= nextDay.AddDays(-1) ? person.ArrivedOn.Value : nextDay;
                yield return new(day, person.Id, person.Name, PeopleChangeKind.Came)
                {
                    Place = stay.IsHere ? null : stay.Branch,
                };
            }
        }
    }

    private HandbookChange? Coming(Person it) =>
        it switch
        {
            // Somebody who joined the Party in this branch came from nowhere.
            { ArrivedOn: { } arrived } when arrived == it.JoinedOn => null,
            { ArrivedOn: { } arrived } => new(arrived, it.Id, it.Name, PeopleChangeKind.Came),
            { CameLater: true } => new(calendar.DateOf(it.CreatedAt), it.Id, it.Name, PeopleChangeKind.Entered),
            _ => null,
        };

    /// <summary>A step belongs to the branch in which the person was on its day.</summary>
    private async Task<List<HandbookChange>> Steps(NodeRow branch, HandbookSpan span, IReadOnlyList<Person> people)
    {
        var steps =
            from it in people
            from step in new[]
            {
                (Day: it.JoinedOn, Kind: PeopleChangeKind.Joined),
                (Day: it.ConfirmedOn, Kind: PeopleChangeKind.Confirmed),
            }
            where step.Day is { } day && span.Holds(day)
            select new HandbookChange(step.Day!.Value, it.Id, it.Name, step.Kind);
        var own = new List<HandbookChange>();
        foreach (var step in steps)
        {
            var noon = calendar.At(step.Day, new TimeOnly(12, 0));
            Sql there =
                $"select p.id from ({RosterAsItWas.People($"{step.Member}", noon)}) p where {TreeAsItWas.WasPartOf(branch.Id, $"p.node", $"{noon}")}";
            if (await database.First<string>(there) is not null)
            {
                own.Add(step);
            }
        }

        return own;
    }

    private async Task<IEnumerable<HandbookChange>> Merges(NodeRow branch)
    {
        var merges = await database.Query<(DateTimeOffset At, string From, string Into)>(
            $"""
            select c.at, n.name, heir.name from organisation_change c join node n on n.id = c.subject
            join node heir on heir.id = c.source
            where (c.subject = {branch.Id} or c.source = {branch.Id}) and n.kind <> 'Group' and {NodeArchive.HandsOver}
            """
        );
        return merges.Select(it => new HandbookChange(
            calendar.DateOf(it.At),
            "",
            $"{it.From}全体党员",
            PeopleChangeKind.Merged
        )
        {
            Place = it.Into,
        });
    }

    /// <param name="BeganHere">Hub got them in this branch.</param>
    [method: ExplicitConstructor]
    private sealed record Person(
        string Id,
        string Name,
        DateTimeOffset CreatedAt,
        bool CameLater,
        DateOnly? ArrivedOn,
        DateOnly? JoinedOn,
        DateOnly? ConfirmedOn,
        bool BeganHere,
        string FirstBranch
    );

    [method: ExplicitConstructor]
    private sealed record Stay(
        string Member,
        long Since,
        DateTimeOffset Until,
        DateTimeOffset NextAt,
        string Branch,
        bool IsHere
    );
}
