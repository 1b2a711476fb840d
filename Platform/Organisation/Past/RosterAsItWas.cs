namespace Platform.Organisation;

/// <summary>
/// Who belonged where, as what, at a moment: the parts from which every statement about past people is made. It goes by the
/// day on which something happened, not by when it was entered, and what was undone never happened. For the time before
/// Hub, the stays and posts that were entered count, and otherwise a branch's first roster. docs/office/past.md has the rules.
/// </summary>
public static class RosterAsItWas
{
    /// <summary>A branch has at least three members, so with fewer Hub doesn't have its roster yet.</summary>
    private const int SmallestRoster = 3;

    /// <summary>For so long, what is entered about a new person or branch completes its first entry.</summary>
    public static readonly TimeSpan FirstDays = TimeSpan.FromDays(RosterUpdates.MistakeDays);

    private static long FirstDaysMs => (long)FirstDays.TotalMilliseconds;

    /// <summary>Selects those who stood on the roster of one of these nodes, with the columns of <see cref="People"/>.</summary>
    /// <param name="nodes">Selects their ids.</param>
    public static Sql OnRoster(Sql nodes, DateTimeOffset at) =>
        $"select listed.* from ({People(EverOn(nodes), at)}) listed where listed.node in ({nodes})";

    /// <summary>
    /// Selects those of these people who were on a roster: <c>id</c>, <c>name</c>, <c>node</c>, <c>category</c>,
    /// <c>relation</c>, and <c>assumed</c> where only the first roster says so.
    /// </summary>
    /// <param name="members">Selects their ids.</param>
    public static Sql People(Sql members, DateTimeOffset at)
    {
        var day = HubCalendar.Usual.DateOf(at);
        Sql people = $"""
            select who.id, who.name, {NodeOf($"who", $"{at}")} as node, {CategoryOf($"who", at)} as category,
                {ValueThen($"who", $"relation", $"{at}")} as relation,
                case when who.created_at > {at} and who.arrived_on is null then 1 else 0 end as assumed
            from member who
            where who.id in ({members}) and (who.created_at <= {at} or {WasThereBefore(at, day)})
                and not exists (select 1 from roster_change gone
                    where gone.member = who.id and gone.state = 'Done' and gone.decided_at > {at}
                        and (gone.kind in ('Remove', 'Merge') or (gone.kind = 'End' and gone.day < {day})))
            """;
        return people;
    }

    /// <summary>Selects everybody who has ever stood on the roster of one of these nodes.</summary>
    public static Sql EverOn(Sql nodes) =>
        $"""
            select ever.member from membership ever where ever.node in ({nodes}) and ever.kind = 'Home'
            union all select earlier.member from past_stay earlier where earlier.node in ({nodes})
            """;

    /// <summary>Selects the <c>member</c> and <c>kind</c> of those who took part there by a card, or in a virtual branch.</summary>
    public static Sql Visitors(Sql nodes, DateTimeOffset at) =>
        $"select visit.member, visit.kind from membership visit where visit.node in ({nodes}) and {IsVisit(at)}";

    /// <summary>Selects each <c>member</c> of these with every <c>node</c> where they were such a visitor.</summary>
    public static Sql VisitsOf(string[] members, DateTimeOffset at) =>
        $"select visit.member, visit.node from membership visit where visit.member in {members} and {IsVisit(at)}";

    /// <summary>The node on whose roster somebody stood. A wrong branch that was corrected was never theirs.</summary>
    /// <param name="member">The name under which the statement knows its row of <c>member</c>.</param>
    public static Sql NodeOf(Sql member, Sql at) =>
        $"""
            coalesce(case when {member}.created_at > {at} then (
                select earlier.node from past_stay earlier
                where earlier.member = {member}.id and earlier.since <= {at} and earlier.until > {at}
                order by earlier.until limit 1) end, {FirstOrLaterHome(member, at)})
            """;

    /// <summary>The branch of <see cref="NodeOf"/>; null for anybody who stood above the branches.</summary>
    /// <param name="member">Their id.</param>
    public static Sql BranchOf(Sql member, DateTimeOffset at) =>
        $"""
            select case when home.kind = 'Group' then {TreeAsItWas.ParentOf($"home", $"{at}")} else home.id end
            from member who join node home on home.id = {NodeOf($"who", $"{at}")}
            where who.id = {member} and home.kind in ('Branch', 'JointBranch', 'Group')
            """;

    /// <summary>
    /// The category that was on file. Before Hub, probation lasted from the day of joining to the day of 转正, or else for a year.
    /// A meeting decides both steps, so each holds only once its day is over.
    /// </summary>
    public static Sql CategoryOf(Sql member, DateTimeOffset at)
    {
        var (onFile, over) = (
            CategoryOnFile(member, $"{at}"),
            HubCalendar.Usual.DateOf(at.AddMilliseconds(1)).AddDays(-1)
        );
        Sql category = $"""
            case when {member}.created_at > {at}
                and ({member}.joined_on > {over} or {member}.confirmed_on > {over}
                    or ({member}.confirmed_on is null and {member}.joined_on > {over.AddYears(-1)}))
                and {onFile} in ('Full', 'Probationary')
            then case when {member}.joined_on > {over} then 'Candidate' else 'Probationary' end
            else {onFile} end
            """;
        return category;
    }

    public static Sql CategoryOnFile(Sql member, Sql at) => ValueThen(member, $"category", at);

    /// <summary>Selects the <c>member</c>, <c>node</c>, <c>role</c> and <c>since</c> of the posts that were held.</summary>
    /// <param name="which">A condition on the first three, as columns of <c>o</c>.</param>
    public static Sql Posts(Sql which, DateTimeOffset at) =>
        $"""
            select o.member, o.node, o.role, o.since from office o where {which} and {HeldPost(at)}
            union all
            select o.member, o.node, o.role, o.since from past_post o where {which} and o.since <= {at} and o.until > {at}
                and (o.since > 0 or not {HadEarlierHolder(at, $"and earlier.until < o.until")})
            """;

    /// <summary>
    /// Whether the row <c>o</c> of <c>office</c> was held. One whose start is not known, as when it came with a roster,
    /// also stands for the time before Hub: from when its holder came and their predecessor went.
    /// </summary>
    public static Sql HeldPost(DateTimeOffset at)
    {
        var day = HubCalendar.Usual.DateOf(at);
        Sql held = $"""
            (o.until is null or o.until > {at})
            and (o.ended_at is null or (o.ended_at > {at} and coalesce({HandedOverOn}, {DateOnly.MaxValue}) > {day}))
            and (o.since <= {at} or (not {HadEarlierHolder(at, $"")} and (o.began_on <= {day}
                or (o.began_on is null and o.election is null and o.is_new_term = 0
                    and exists (select 1 from node host where host.id = o.node and host.created_at > {at}
                        and (o.appointed_by is null or o.since < host.created_at + {FirstDaysMs}))
                    and not exists (select 1 from past_stay away where away.member = o.member and away.next_at > {at})
                    and not exists (select 1 from office other where other.node = o.node and other.role = o.role
                        and other.member <> o.member and {IsReal($"other.member")}
                        and (other.ended_at <= o.since or (o.ended_at <= other.since and other.began_on <= {day})))))))
            """;
        return held;
    }

    /// <summary>An organisation has one holder of it at a time, so a holder's end is their successor's start.</summary>
    public static bool HasOneHolder(Role role) =>
        role is Role.Secretary or Role.Organisation or Role.Publicity or Role.Discipline or Role.GroupLeader;

    /// <summary>The day on which the successor to the post <c>o</c> began, if one was entered with such a day.</summary>
    public static Sql HandedOverOn =>
        $"""
            (select min(other.began_on) from office other where other.node = o.node and other.role = o.role
                and other.member <> o.member and {IsReal($"other.member")}
                and (o.ended_at = other.since or (o.role = 'Secretary' and o.ended_at < other.since)))
            """;

    /// <summary>Selects, in order, the <c>node</c>, <c>category</c> and <c>relation</c> that each <c>member</c> had <c>until</c> a change.</summary>
    public static Sql EarlierStandings(string[] members) =>
        $"""
            select subject as member, at as until, from_category as category, from_relation as relation,
                coalesce((select fix.wanted from {BranchFixes} order by fix.version desc limit 1), from_node) as node
            from organisation_change step
            where subject in {members} and kind = 'Standing' and from_node is not null and {Stands}
            order by subject, version
            """;

    /// <summary>The record is neither a mistake nor a duplicate.</summary>
    public static Sql IsReal(Sql member) =>
        $"""
            not exists (select 1 from roster_change wrong
                where wrong.member = {member} and wrong.kind in ('Remove', 'Merge') and wrong.state = 'Done')
            """;

    /// <summary>Whether the node <c>n</c> began in Hub: it was founded there, and brought no first roster.</summary>
    public static Sql BeganInHub =>
        $"""
            (exists (select 1 from organisation_change made where made.subject = n.id and made.cause = 'founded')
            and not exists (select 1 from node part join membership stay on stay.node = part.id
                join member who on who.id = stay.member
                where part.id in (select n.id union select id from node where parent = n.id and kind = 'Group'
                        union select node from node_history where parent = n.id and kind = 'Group')
                    and n.id in (part.id, {TreeAsItWas.ParentOf($"part", $"stay.since")})
                    and stay.since = who.created_at and who.came_later = 0))
            """;

    /// <summary>Selects those of these nodes whose branch's roster Hub has had for more than a day.</summary>
    internal static Sql HaveRoster(string[] nodes, DateTimeOffset now) =>
        $"""
            select n.id from node n join node b on b.id = case when n.kind = 'Group' then n.parent else n.id end
            where n.id in {nodes} and {SmallestRoster} <= (
                select count(*) from node part join member m on m.node = part.id
                where (part.id = b.id or (part.parent = b.id and part.kind = 'Group'))
                    and m.created_at < {now.AddDays(-1)})
            """;

    private static Sql IsVisit(DateTimeOffset at) =>
        $"visit.kind not in ('Home', 'Seat') and visit.since <= {at} and (visit.until is null or visit.until > {at})";

    private static Sql WasThereBefore(DateTimeOffset at, DateOnly day)
    {
        Sql stays = $"select 1 from past_stay earlier where earlier.member = who.id";
        Sql wasThere = $"""
            ((who.joined_on is null or who.joined_on <= {day})
                and (exists ({stays} and earlier.since <= {at} and earlier.until > {at})
                    or ((who.arrived_on <= {day} or (who.arrived_on is null and (who.came_later = 0 or exists ({stays}))))
                        and not exists ({stays} and earlier.next_at > {at}))))
            """;
        return wasThere;
    }

    /// <summary>Somebody had the post <c>o</c> then or later, and had given it up before Hub. See <see cref="HasOneHolder"/>.</summary>
    private static Sql HadEarlierHolder(DateTimeOffset at, Sql further) =>
        $"""
            exists (select 1 from past_post earlier where earlier.node = o.node and earlier.role = o.role and earlier.until > {at}
                and earlier.role in ('Secretary', 'Organisation', 'Publicity', 'Discipline', 'GroupLeader')
                and {IsReal($"earlier.member")} {further})
            """;

    private static Sql FirstOrLaterHome(Sql member, Sql at) =>
        ValueThen(member, $"node", at, $"and not {Sql.AnyRow(BranchFixes)}");

    // A person's first change since then says what they were before it.
    private static Sql ValueThen(Sql member, Sql column, Sql at, Sql? further = null) =>
        $"""
            coalesce(case when {member}.version > 0 then (
                select step.from_{column} from organisation_change step
                where step.subject = {member}.id and step.kind = 'Standing' and step.at > {at}
                    and step.from_{column} <> step.to_{column} and {Stands} {further ?? (Sql)$""}
                    and not ({member}.created_at > {at} and {CompletesEntry(member)})
                order by step.seq limit 1) end, {member}.{column})
            """;

    private static Sql CompletesEntry(Sql member) =>
        $"""
            step.cause in ('correction', {RosterDraft.Cause}) and step.to_node <> {OutsideFounded.Node}
            and step.at < {member}.created_at + {FirstDaysMs}
            """;

    /// <summary>The change <c>step</c> was not undone, and undoes no other.</summary>
    private static Sql Stands =>
        $"""
            not exists (select 1 from roster_change undone where undone.id = step.source and undone.state = 'Undone'
                and (undone.parent is null or undone.kind = 'Remove'))
            and not exists (select 1 from organisation_change back where back.subject = step.subject
                and back.cause = 'transfer' and back.source like '%/undone'
                and back.source in (step.source, step.source || '/undone'))
            """;

    /// <summary>The corrections of a wrong branch that came with the change <c>step</c>, or after it.</summary>
    private static Sql BranchFixes =>
        $"""
            roster_change fix where fix.member = step.subject and fix.kind = 'Place'
                and fix.reason <> '' and fix.state = 'Done' and fix.version >= step.version - 1
            """;
}
