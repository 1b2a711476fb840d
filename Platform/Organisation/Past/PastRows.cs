namespace Platform.Organisation;

/// <summary>A time before Hub on the roster of a branch or a group. Both days are included.</summary>
/// <param name="FirstDay">Null where nobody knows it.</param>
public sealed record PastStay(string Member, string Node, DateOnly? FirstDay, DateOnly LastDay)
{
    public string Id { get; init; } = Ids.New("ps-");

    /// <summary>When they came to their next branch, or came back. Null for the day after.</summary>
    public DateOnly? NextDay { get; init; }
}

/// <summary>A post that is over. It gives no rights.</summary>
public sealed record PastPost(string Member, string Node, Role Role, DateOnly? FirstDay, DateOnly LastDay)
{
    public string Id { get; init; } = Ids.New("pp-");
}

/// <summary>Somebody who had left before Hub got them. They get no account, and are counted only on earlier days.</summary>
public sealed record PastLeaver(RosterMember Person, DateOnly LastDay, EndReason Why);

/// <summary>The statements that store what happened before Hub, for an import and for an officer's own entry.</summary>
internal static class PastRows
{
    /// <summary>A condition on <c>roster_change c</c>: it is the departure with which a <see cref="PastLeaver"/> was entered.</summary>
    public static Sql IsLeaver =>
        $"""
            c.kind = 'End' and c.state = 'Done'
                and c.decided_at = (select entered.created_at from member entered where entered.id = c.member)
            """;

    /// <summary>0 for an unknown day.</summary>
    public static long StartOf(DateOnly? day) =>
        day is { } known ? HubCalendar.Usual.At(known, TimeOnly.MinValue).Ms() : 0;

    public static long EndOf(DateOnly day) => StartOf(day.AddDays(1));

    public static Changes Store(IEnumerable<PastStay> stays) =>
        new Changes().Insert($"past_stay (id, member, node, since, until, next_at)", stays, static it =>
            $"{it.Id}, {it.Member}, {it.Node}, {StartOf(it.FirstDay)}, {EndOf(it.LastDay)}, {StartOf(it.NextDay ?? it.LastDay.AddDays(1))}"
        );

    public static Changes Store(IEnumerable<PastPost> posts) =>
        new Changes().Insert($"past_post (id, member, node, role, since, until)", posts, static it =>
            $"{it.Id}, {it.Member}, {it.Node}, {it.Role}, {StartOf(it.FirstDay)}, {EndOf(it.LastDay)}"
        );

    /// <summary>
    /// Enters them and ends their membership in one step, so that they are former members like any other. Only the level above
    /// can undo such an end. The caller has the organisations counted again.
    /// </summary>
    public static Changes Store(IReadOnlyList<PastLeaver> leavers, string officer, DateTimeOffset now)
    {
        var people = leavers.Select(static it => it.Person).ToList();
        var changes = new Changes()
            .Insert(
                $"member (id, number, name, category, relation, joined_on, arrived_on, confirmed_on, node, created_at)",
                people,
                it =>
                    $"{it.Id}, {it.Number}, {it.Name}, {it.Category}, {it.Relation}, {it.Joined}, {it.Arrived}, {it.Confirmed}, {it.Node}, {now}"
            )
            .Insert($"membership (member, node, since)", people, it => $"{it.Id}, {it.Node}, {now}");
        var actor = new Actor(officer, "", Category.Guest, Relation.Unknown, "", "", []);
        foreach (var alike in leavers.GroupBy(static it => it.Why))
        {
            RosterChange[] ends = [.. alike.Select(it => DepartureOf(it, officer, now))];
            var step = new RosterStep(Ids.New(""), ends, actor, now, now);
            changes
                .Insert(
                    $"roster_change (id, kind, state, needs, member, node, was, wanted, reason, day, made_by, at, changed_at, decided_at, command, version)",
                    ends,
                    it =>
                        $"{it.Id}, 'End', 'Done', {Confirmation.Above}, {it.Member}, {it.Node}, '', {it.Wanted}, '', {it.Day}, {officer}, {now}, {now}, {now}, {step.Command}, 0"
                )
                .Then(DepartureRows.Leave(step));
        }

        return changes;
    }

    /// <summary>Turns leavers into records that were entered by mistake, which count on no day.</summary>
    /// <param name="which">A condition on <c>roster_change c</c>.</param>
    public static Sql WithdrawLeavers(Sql which, DateTimeOffset now) =>
        $"update roster_change as c set kind = 'Remove', wanted = '', day = null, changed_at = {now} where {which} and {IsLeaver}";

    private static RosterChange DepartureOf(PastLeaver leaver, string officer, DateTimeOffset now) =>
        new(
            Ids.New("u-"),
            RosterChangeKind.End,
            leaver.Person.Id,
            leaver.Person.Node,
            "",
            $"{leaver.Why}",
            "",
            officer,
            now
        )
        {
            Day = leaver.LastDay,
        };
}
