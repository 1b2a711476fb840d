using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>Appoints a member to a post of a node for a term.</summary>
/// <param name="Years">1 to 5: 3 as a rule, 5 in villages and communities (rules §2).</param>
/// <param name="Reason">Required for a post that is normally elected.</param>
/// <param name="BeganOn">The real start of a term that is running already. Its end follows from it; rights begin now.</param>
/// <param name="Replaces">The secretary whose post ends in the same step.</param>
/// <param name="OtherCause">As in <see cref="EndOffice"/>, for the secretary who is replaced.</param>
public sealed record Appoint(
    string? RequestId,
    string? Member,
    Role? Role,
    int Years,
    [Optional, Text(200)] string? Reason,
    DateOnly? BeganOn = null,
    string? Replaces = null,
    bool? OtherCause = null
);

/// <summary>Ends a running post: the holder resigns, or who may appoint dismisses with a reason.</summary>
/// <param name="OtherCause">It has nothing to do with a change of contract that waits for an answer.</param>
public sealed record EndOffice(
    string? RequestId,
    string? Member,
    Role? Role,
    [Optional, Text(200)] string? Reason,
    [Optional] bool OtherCause
);

/// <summary>A post with its holder and term; times are Unix milliseconds.</summary>
/// <param name="Elected">Otherwise it is an appointment (任命), as every imported post is.</param>
/// <param name="Reason">Why the holder was appointed.</param>
[method: ExplicitConstructor]
public sealed record OfficeLine(
    string Member,
    string Name,
    Role Role,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] NodeKind Kind,
    bool Elected,
    string? Reason,
    long Since,
    long? Until,
    string? EndedWhy
)
{
    /// <summary>The term's real start, where that was entered. <see cref="Since"/> is when it took effect in the hub.</summary>
    public DateOnly? BeganOn { get; init; }
}

/// <summary>An officer who keeps the files of a node.</summary>
[method: ExplicitConstructor]
public sealed record Keeper(string Node, string Member);

/// <summary>
/// The posts of nodes: who holds what, appointing and ending, terms that run out. That a node has one secretary the
/// database holds by an index.
/// </summary>
public sealed class OfficeService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    IOfficeGuard guard,
    HubCalendar calendar
) : IFeature, IJob, INodeEnds, IWorklistSource
{
    public const int MinYears = 1;
    public const int MaxYears = 5;

    /// <summary>Terms that end within this time stand on the due list.</summary>
    public static readonly TimeSpan DueAhead = TimeSpan.FromDays(90);
    private const int MaxLines = 200;
    private const int MaxPast = 50;

    /// <summary>Terms that are ended at one turn of the clock; the others wait for the next.</summary>
    private const int EndedAtOnce = 200;

    public JobInfo Info { get; } = new("terms-of-office", "登记任期届满", "Record expired terms of office");

    public Task<Refusal?> Appoint(Actor actor, string node, Appoint request) =>
        commands.Run(actor.Member, request.RequestId, $"{node}/{request.Role}/{request.Member}", now =>
            Appointment(actor, node, request, now)
        );

    public async Task<Changes> Appointment(Actor actor, string node, Appoint request, DateTimeOffset now)
    {
        var place = await organisation.Node(node, default);
        var holder = await organisation.Actor(request.Member ?? "", default);
        var running = await Running(node, now);
        var refusal = OfficeRules.Validate(actor, request, place, holder, running)
            ?? (
                request.BeganOn is { } day ? OfficeRules.ValidateStart(day, request.Years, calendar.DateOf(now)) : null
            );
        if (refusal is not null)
        {
            return refusal;
        }

        // Nobody stands above the root who could give its new secretary a sign-in code.
        var handsOverRoot = request.Replaces == actor.Member && place!.Parent is null;
        if (handsOverRoot && !await KeepsWayIn(holder!.Member, node))
        {
            return OfficeRefusals.Successor;
        }

        var vacated = request.Replaces is null
            ? new Changes()
            : await Ending(
                actor,
                running.First(static it => it.Role == Role.Secretary),
                request.OtherCause == true,
                now
            );
        if (vacated.Refusal is not null)
        {
            return vacated;
        }

        var until = request.BeganOn is { } began
            ? calendar.At(began.AddYears(request.Years), TimeOnly.MinValue)
            : now.AddYears(request.Years);
        var reason = PlainText.Clean(request.Reason) is { Length: > 0 } given ? given : null;
        // The root's outgoing secretary vouches for her successor's account while she still holds the post.
        var promotion = Promotion.Get(holder!.Member, node, request.Role!.Value);
        return (handsOverRoot ? promotion.Then(vacated) : vacated.Then(promotion))
            .Then(Change(OfficeActions.Appoint, node, holder.Member, request.Role.Value))
            .May(new Notification(holder.Member, Urgency.Soon, now).Line)
            .Then(IdentityLock.AfterAppointment(holder.Member, actor.Member, now))
            .May(Expire(node, request.Role.Value, now))
            .Must(
                $"""
                insert into office (member, node, role, since, until, appointed_by, reason, began_on, is_new_term)
                values ({holder.Member}, {node}, {request.Role}, {now}, {until}, {actor.Member}, {reason},
                    {request.BeganOn}, {request.BeganOn is null})
                """
            );
    }

    /// <summary>An officer's code is no way in yet, because it ends when its holder takes a post.</summary>
    private async Task<bool> KeepsWayIn(string member, string root)
    {
        var isVoided = Promotion.VoidsPassword(member, root, Role.Secretary);
        return await database.First<bool>(
            $"""
            select case when {SignedIn.Ever($"{member}")} and not {isVoided} and not exists (
                select 1 from credential c where c.member = {member} and c.must_change = 1 and c.code_until is not null)
                then 1 else 0 end
            """
        );
    }

    public Task<Refusal?> End(Actor actor, string node, EndOffice request) =>
        commands.Run(actor.Member, request.RequestId, $"{node}/{request.Role}/{request.Member}/end", async now =>
        {
            var place = await organisation.Node(node, default);
            var running = (await Running(node, now)).FirstOrDefault(line =>
                line.Member == request.Member && line.Role == request.Role
            );
            if (OfficeRules.ValidateEnd(actor, request, place, running) is { } refusal)
            {
                return refusal;
            }

            return await Ending(actor, running!, request.OtherCause, now);
        });

    public async Task<Changes> Ending(Actor actor, OfficeLine post, bool otherCause, DateTimeOffset now)
    {
        var own = actor.Member == post.Member;
        return Change(own ? OfficeActions.Resign : OfficeActions.Dismiss, post.Node, post.Member, post.Role)
            .Then(own ? new Changes() : new Changes().May(new Notification(post.Member, Urgency.Soon, now).Line))
            .Must(
                $"""
                update office set term_until = until, until = {now}, ended_at = {now}, ended_by = {actor.Member},
                    ended_why = {(own ? "resigned" : "dismissed")}
                where member = {post.Member} and node = {post.Node} and role = {post.Role} and since = {post.Since}
                    and ended_at is null and (until is null or until > {now})
                """
            )
            .Then(await guard.BeforeEnd(post.Role == Role.Secretary && !own ? post.Member : null, otherCause));
    }

    /// <summary>
    /// Rights ended with the term itself. This puts the end on record, once, and tells who held the post and who appoints
    /// to it.
    /// </summary>
    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var over = await database.Query<OverRow>(
            $"""
            select o.member, o.node, o.role, o.since, o.until, coalesce(n.path, '') as path
            from office o left join node n on n.id = o.node and n.dissolved_at is null
            where o.ended_at is null and o.until is not null and o.until <= {now} order by o.until, o.node, o.role,
                o.member limit {EndedAtOnce}
            """,
            cancellation
        );
        if (over.Count == 0)
        {
            return;
        }

        var keepers = await Keepers(
            [.. over.SelectMany(static term => NodePaths.Upwards(term.Path)).Distinct()],
            now,
            cancellation
        );
        await JobTurn.All(over, term =>
        {
            var change = Change(OfficeActions.Expired, term.Node, term.Member, term.Role)
                .Must(
                    $"""
                    update office set ended_at = until, ended_why = 'expired'
                    where member = {term.Member} and node = {term.Node} and role = {term.Role}
                        and since = {term.Since} and ended_at is null
                    """
                )
                .May(new Notification(term.Member, Urgency.Soon, term.Until).Line);
            foreach (
                var member in KeeperLine.Nearest(
                    NodePaths.Upwards(term.Path),
                    above: !Rights.IsPostOfWork(term.Role),
                    keepers,
                    term.Member
                )
            )
            {
                change.Push(member, NoticeKinds.Offices, term.Node);
            }

            return commands.Run(change);
        });
    }

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"""
            update office set term_until = until, until = {change.At}, ended_at = {change.At}, ended_why = 'dissolved'
            where node = {node} and since <= {change.At} and (until is null or until > {change.At})
            """
        );

    /// <summary>Posts of the node that run at this moment, the secretary first.</summary>
    public async Task<IReadOnlyList<OfficeLine>> Running(
        string node,
        DateTimeOffset now,
        CancellationToken cancellation = default
    ) =>
        [
            .. (
                await Lines(
                    $"where o.node = {node} and o.since <= {now} and (o.until is null or o.until > {now}) order by m.name, m.id limit {MaxLines}",
                    cancellation
                )
            ).OrderBy(static o => o.Role),
        ];

    public async Task<IReadOnlyList<OfficeLine>> Committee(string node, DateTimeOffset now) =>
        [.. (await Running(node, now)).Where(static line => !Rights.IsPostOfWork(line.Role))];

    /// <summary>The last posts of the node that are over.</summary>
    public Task<IReadOnlyList<OfficeLine>> Past(string node, DateTimeOffset now, CancellationToken cancellation) =>
        Lines(
            $"where o.node = {node} and o.until <= {now} order by o.until desc, o.role, m.id limit {MaxPast}",
            cancellation
        );

    /// <summary>Terms in the subtree that end soon, the first to end first.</summary>
    public Task<IReadOnlyList<OfficeLine>> Due(string path, DateTimeOffset now, CancellationToken cancellation) =>
        Lines(
            $"""
            where n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null
                and o.ended_at is null and o.until is not null and o.until > {now} and o.until <= {now + DueAhead}
            order by o.until, n.path, o.role, m.id limit {MaxLines}
            """,
            cancellation
        );

    /// <summary>Terms that end soon, and those that ran out a while ago where nobody has had the post since.</summary>
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        Sql ending = $"""
            where o.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))}) and o.member <> {officer.Member}
                and (o.ended_at is null or o.ended_why = 'expired') and o.until > {now - DueAhead}
                and o.until <= {now + DueAhead}
                and not exists (select 1 from office later where later.node = o.node and later.role = o.role
                    and later.since >= o.until)
            order by o.until, n.path, o.role, m.id limit {MaxLines}
            """;
        return (await Lines(ending, cancellation))
            .Where(line =>
                Rights.IsPostOfWork(line.Role)
                || Rights.AuthorizeAppoint(officer, line.Role, line.Kind, line.Path) is null
            )
            .Select(static line => new WorkItem(
                WorkItemKind.Term,
                line.Node,
                line.Name,
                null,
                line.Until!.Value.Moment()
            ));
    }

    /// <summary>The running posts of a member.</summary>
    public Task<IReadOnlyList<OfficeLine>> OfMember(
        string member,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        Lines(
            $"""
            where o.member = {member} and o.since <= {now} and (o.until is null or o.until > {now})
                and n.dissolved_at is null order by n.path, o.role
            """,
            cancellation
        );

    /// <summary>
    /// Who keeps the files on each of these nodes at this moment: secretaries, deputies, organisation officers.
    /// </summary>
    public async Task<IReadOnlyList<Keeper>> Keepers(
        string[] nodes,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        nodes.Length == 0
            ? []
            : await database.Query<Keeper>(
                $"""
                select node, member from office
                where node in {nodes} and role in ('Secretary', 'Deputy', 'Organisation') and since <= {now}
                    and (until is null or until > {now}) and not {LeaverRows.IsPaused($"office.member")}
                order by node, member
                """,
                cancellation
            );

    /// <summary>
    /// Whoever moves to another node leaves the posts that do not cover it. Those on a node above go on, and so do those in
    /// what members found themselves: it has no place in the tree. Somebody who was sent in keeps that post while they stay in the tree.
    /// </summary>
    public static RelationWrite Leave(string member, string from, string node, DateTimeOffset at) =>
        new StatementWrite(
            Sql.May(
                $"""
                update office set term_until = until, until = {at}, ended_at = {at}, ended_why = 'transfer'
                where member = {member} and ended_at is null and (until is null or until > {at})
                    and substr(node, 1, 2) = 'b-' and not exists (
                    select 1 from node held join node now on now.id = {node}
                    where held.id = office.node and substr(now.path, 1, length(held.path)) = held.path)
                    and (role = 'Instructor' or substr({node}, 1, 2) <> 'b-' or exists (
                        select 1 from node held join node home on home.id = {from}
                        where held.id = office.node and substr(home.path, 1, length(held.path)) = held.path))
                """
            )
        );

    /// <summary>Ends the old terms and begins the elected ones in the same instant.</summary>
    public static Changes Succeed(
        string node,
        string election,
        IEnumerable<OfficeLine> outgoing,
        IEnumerable<(string Member, Role Role)> incoming,
        int years,
        DateTimeOffset now
    )
    {
        var changes = new Changes();
        foreach (var post in outgoing)
        {
            changes
                .Then(Change(OfficeActions.Succeeded, node, post.Member, post.Role))
                .May(new Notification(post.Member, Urgency.Soon, now).Line)
                .Must(
                    $"""
                    update office set until = {now}, ended_at = {now}, ended_why = 'succeeded'
                    where member = {post.Member} and node = {node} and role = {post.Role} and since = {post.Since}
                        and ended_at is null
                    """
                );
        }

        foreach (var (member, role) in incoming)
        {
            changes
                .Then(Change(OfficeActions.Elected, node, member, role))
                .May(new Notification(member, Urgency.Soon, now).Line)
                .Then(Promotion.Get(member, node, role))
                .May(Expire(node, role, now))
                .Must(
                    $"insert into office (member, node, role, since, until, election) values ({member}, {node}, {role}, {now}, {now.AddYears(years)}, {election})"
                );
        }

        return changes;
    }

    // A term that has run out makes room for the next secretary, even if the clock has not recorded it yet.
    internal static Sql Expire(string node, Role role, DateTimeOffset now) =>
        $"""
            update office set ended_at = until, ended_why = 'expired'
            where node = {node} and role = {role} and ended_at is null and until is not null and until <= {now}
            """;

    /// <summary>Notes who has named the holder of the posts <c>o</c> to call meetings; empty for nobody.</summary>
    public static Sql NamedBy(string officer, Sql posts) =>
        $"update office as o set named_by = {officer} where {posts} and o.ended_at is null";

    private Task<IReadOnlyList<OfficeLine>> Lines(Sql which, CancellationToken cancellation) =>
        database.Query<OfficeLine>(
            $"""
            select o.member, m.name, o.role, o.node, n.name as node_name, n.path, n.kind, o.since, o.until, o.reason,
                o.began_on,
                case when o.election is null then 0 else 1 end as elected,
                coalesce(o.ended_why, case when o.ended_at is not null then 'ended' end) as ended_why
            from office o join member m on m.id = o.member join node n on n.id = o.node
            {which}
            """,
            cancellation
        );

    internal static Changes Change(string action, string node, string holder, Role role) =>
        new Changes()
            .Audit(action, holder, $"{node} {role}")
            .TouchDuties(node)
            .Push(holder, NoticeKinds.Me, holder)
            .NotifyPage(node, NoticeKinds.Offices, node)
            .NotifyWorklist(node);

    [method: ExplicitConstructor]
    private sealed record OverRow(string Member, string Node, Role Role, long Since, DateTimeOffset Until, string Path);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class OfficeActions
{
    public const string Appoint = "office.appoint";
    public const string Dismiss = "office.dismiss";
    public const string Elected = "office.elected";
    public const string Expired = "office.expired";
    public const string Resign = "office.resign";
    public const string Succeeded = "office.succeeded";
    public const string Term = "office.term";
}
