using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>Somebody on a branch's roster on the handbook's last day.</summary>
/// <param name="Group">Empty for somebody who was in none.</param>
/// <param name="Path">Where they stand today.</param>
[method: ExplicitConstructor]
internal sealed record HandbookPerson(
    string Member,
    [property: NameOf(
        "Member",
        Also = ["JoinedOn", "ConfirmedOn", "Department", "Path"],
        Line = WithheldLine.GoesLast,
        KeepsId = true
    )]
        string Name,
    Category Category,
    Relation Relation,
    DateOnly? JoinedOn,
    DateOnly? ConfirmedOn,
    string? Department,
    string Node,
    string Group,
    string Path
);

/// <summary>A post of the branch or of one of its groups.</summary>
[method: ExplicitConstructor]
internal sealed record HandbookPost(
    string Member,
    string Name,
    Role Role,
    string Node,
    DateTimeOffset Since,
    DateOnly? BeganOn,
    DateTimeOffset? Until
)
{
    public DateOnly? HandedOverOn { get; init; }

    /// <summary>When the term would have ended by itself.</summary>
    [JsonIgnore]
    public DateTimeOffset? TermEnd { get; init; }

    /// <summary>The day of a handover belongs to the successor.</summary>
    public static HandbookPost? SecretaryOn(IEnumerable<HandbookPost> posts, DateOnly day, HubCalendar calendar) =>
        posts.LastOrDefault(it =>
            it.Role == Role.Secretary && (it.Until is not { } until || calendar.DateOf(until) >= day)
        );
}

/// <summary>The people of a branch as they were in a span of time. It checks no right.</summary>
internal sealed class HandbookPeople(HubDatabase database, HubCalendar calendar, TimeProvider clock) : IFeature
{
    /// <summary>The span's last moment, or the branch's.</summary>
    public DateTimeOffset MomentOf(NodeRow branch, HandbookSpan span) =>
        new[] { span.Ends(calendar).AddMilliseconds(-1), branch.EndedAt?.AddMilliseconds(-1) ?? clock.Now() }.Min();

    /// <summary>The day on which the branch was entered, if the span began before it. Hub has not seen the time until then.</summary>
    public async Task<DateOnly?> SeenFrom(NodeRow branch, HandbookSpan span) =>
        await database.First<DateTimeOffset?>(
            $"select n.created_at from node n where n.id = {branch.Id} and not {RosterAsItWas.BeganInHub}"
        )
            is { } entered
        && calendar.DateOf(entered) > span.From
            ? calendar.DateOf(entered)
            : null;

    public Task<IReadOnlyList<HandbookPerson>> Roster(NodeRow branch, DateTimeOffset at) =>
        database.Query<HandbookPerson>(
            $"""
            select p.id as member, p.name, p.category, p.relation, m.joined_on,
                case when m.category <> 'Probationary' then m.confirmed_on end as confirmed_on, m.department, p.node,
                case when n.kind = 'Group' then n.name else '' end as "group", home.path
            from
                ({RosterAsItWas.OnRoster(TreeAsItWas.IdsOfPartsAt([branch.Id], at), at)}) p join member m on m.id = p.id
            join ({TreeAsItWas.Nodes(at)}) n on n.id = p.node join node home on home.id = m.node order by m.number
            """
        );

    /// <summary>The further columns that the office's roster had, by member.</summary>
    public async Task<Dictionary<string, KeptValue[]>> KeptColumns(string[] members) =>
        KeptRows.ByMember(
            await database.Query<(string, string, string)>(
                $"select member, heading, text from member_column where member in {members} order by member, place, heading"
            )
        );

    /// <summary>Those held at some time of the span, or at the moment of its roster.</summary>
    public async Task<IReadOnlyList<HandbookPost>> Posts(NodeRow branch, HandbookSpan span, DateTimeOffset at)
    {
        var posts = await database.Query<HandbookPost>(
            $"""
            select o.member, m.name, o.role, o.node, o.since, o.began_on, o.until,
                {RosterAsItWas.HandedOverOn} as handed_over_on,
                    case when o.ended_why in ('dismissed', 'dissolved', 'transfer') then o.term_until else o.until end as term_end
                from office o join member m on m.id = o.member
            where o.node in ({TreeAsItWas.Parts(branch.Id)}) and {RosterAsItWas.IsReal($"m.id")}
                and ({HeldAt(at)} or (o.since <= {at} and o.until > {span.Begins(calendar)})
                    or ({HeldAt(span.Begins(calendar))} and {RosterAsItWas.HandedOverOn} is not null))
            order by o.since, m.id
            """
        );
        var former = await FormerPosts(branch, span, at);

        // A branch had a committee before Hub, but not necessarily a 财务 or a 党务干事.
        return
        [
            .. former,
            // A post whose end was taken back goes on in a second row of the same term.
            .. posts
                .GroupBy(static it => (it.Member, it.Node, it.Role, it.BeganOn, it.TermEnd))
                .Select(static term =>
                    term.First() with
                    {
                        Until = term.Last().Until,
                        HandedOverOn = term.Last().HandedOverOn,
                    }
                )
                .Where(it => Rights.IsOfficer(it.Role) || it.BeganOn is not null || it.Since <= at)
                .Select(EndedByHandover)
                .Select(it => AfterPredecessor(it, former))
                .Where(it => !(it.Until <= span.Begins(calendar))),
        ];

        static Sql HeldAt(DateTimeOffset moment) =>
            $"({RosterAsItWas.HeldPost(moment)} and exists ({RosterAsItWas.People($"o.member", moment)}))";
    }

    /// <summary>Their <c>Since</c> is now, like that of any post that is entered after its end.</summary>
    private async Task<List<HandbookPost>> FormerPosts(NodeRow branch, HandbookSpan span, DateTimeOffset at)
    {
        var rows = await database.Query<(
            string Member,
            string Name,
            Role Role,
            string Node,
            long Since,
            DateTimeOffset Until
        )>(
            $"""
            select o.member, m.name, o.role, o.node, o.since, o.until from past_post o join member m on m.id = o.member
            where o.node in ({TreeAsItWas.Parts(branch.Id)}) and {RosterAsItWas.IsReal($"m.id")}
                and o.since <= {at} and o.until > {span.Begins(calendar)}
            order by o.until, m.id
            """
        );
        var posts = new List<HandbookPost>();
        foreach (var (member, name, role, node, since, until) in rows)
        {
            var post = new HandbookPost(
                member,
                name,
                role,
                node,
                clock.Now(),
                since > 0 ? calendar.DateOf(since.Moment()) : null,
                until.AddMilliseconds(-1)
            );
            posts.Add(AfterPredecessor(post, posts));
        }

        // One without a start may have begun only after the span.
        return posts.FindAll(it => !(it.BeganOn > calendar.DateOf(at)));
    }

    private HandbookPost AfterPredecessor(HandbookPost post, List<HandbookPost> former) =>
        post.BeganOn is null
        && RosterAsItWas.HasOneHolder(post.Role)
        && former.FindLast(it => (it.Node, it.Role) == (post.Node, post.Role) && it.Until < post.Since)
            is { Until: { } end }
            ? post with
            {
                BeganOn = calendar.DateOf(end).AddDays(1),
            }
            : post;

    private HandbookPost EndedByHandover(HandbookPost post) =>
        post.HandedOverOn is { } day && calendar.At(day, TimeOnly.MinValue) is var end && !(post.Until < end)
            ? post with
            {
                Until = end,
            }
            : post;
}
