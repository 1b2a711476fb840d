using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>
/// Names the organisation: a <see cref="NodeKind.Branch"/> on its own, or a <see cref="NodeKind.Committee"/> with branches.
/// </summary>
public sealed record NameOrganisation([Text(RosterPath.MaxName)] string? Name, NodeKind? Kind);

/// <summary>Somebody who may become the first secretary.</summary>
/// <param name="IsNamed">The roster names them as the organisation's secretary.</param>
/// <param name="HasPhone">They will sign in by phone number; otherwise by registration number.</param>
[method: ExplicitConstructor]
public sealed record FirstCandidate(string Member, string Name, string Branch, bool IsNamed, bool HasPhone);

/// <summary>
/// The steps of a set-up. Each is stored when it is taken, so that a set-up goes on where it was left.
/// </summary>
public sealed class SetupService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    IEnumerable<IBranchSetup> features,
    TimeProvider clock
) : IFeature
{
    private const int MaxCandidates = 50;

    /// <summary>Null before the first step.</summary>
    public Task<NodeRow?> Root() =>
        database.First<NodeRow>(
            $"select n.id, n.parent, n.kind, n.name, n.path from setup s join node n on n.id = s.node"
        );

    public Task<long> People() => database.First<long>($"select count(*) from member");

    /// <summary>Founds the root. Until something stands in it, it can be named anew.</summary>
    public async Task<Refusal?> Name(NameOrganisation request)
    {
        if (request.Kind is not (NodeKind.Branch or NodeKind.Committee))
        {
            return CommonRefusals.Invalid;
        }

        if (TreeRules.Name(request.Name) is not { Length: > 0 } name)
        {
            return TreeRefusals.Name;
        }

        if (await People() > 0)
        {
            return SetupRefusals.People;
        }

        var there = await database.First<string>(
            $"select id from node where parent is null and substr(path, 1, 3) = '/b-'"
        );
        var (id, now) = (there ?? Ids.New("b-"), clock.Now());
        var path = $"/{id}/";
        Sql found =
            $"insert into node (id, kind, name, path, created_at) values ({id}, {request.Kind}, {name}, {path}, {now})";
        Sql rename = $"""
            update node set name = {name},
                kind = case when exists (select 1 from node c where c.parent = {id}) then kind else {request.Kind} end
            where id = {id} and not exists (select 1 from member)
            """;
        // Of two at once, the second finds the row of `setup` taken and is decided again.
        return await commands.Run(
            new Changes()
                .Must(there is null ? found : rename)
                .Must(
                    $"insert into setup (id, node) values (1, {id}) on conflict (id) do update set node = setup.node where setup.node = {id}"
                )
                .Must($"update organisation_tree set version = version + 1 where id = 1")
                .Must(
                    $"""
                    insert into organisation_change (at, kind, subject, version, cause, source, actor)
                    select {now}, 'Recount', {id}, version, 'import', '', 'hub' from organisation_tree where id = 1
                    """
                )
                .Then(there is null ? FirstParts.Changes() : new Changes())
                .Audit(SetupActions.Organisation, id)
        );
    }

    /// <summary>
    /// Those who may stand for a post: whom the roster names as secretary first, then others with a post.
    /// </summary>
    /// <param name="search">A part of the name; empty for everybody.</param>
    public Task<IReadOnlyList<FirstCandidate>> Candidates(string search) =>
        database.Query<FirstCandidate>(
            $"""
            select m.id as member, m.name, n.name as branch,
                case when exists (
                    select 1 from office o join setup s on s.node = o.node where o.member = m.id
                        and o.role = 'Secretary'
                        and o.ended_at is null)
                then 1 else 0 end as is_named,
                case when (select count(*) from member p where p.phone = m.phone) = 1 then 1 else 0 end as has_phone
            from member m join node n on n.id = m.node
            where m.category = 'Full' and m.relation = 'Registered' and m.name like {Like.Word(search)} escape '!'
            order by is_named desc, case when exists (select 1 from office o where o.member = m.id) then 0 else 1 end,
                m.name, m.id
            limit {MaxCandidates}
            """
        );

    /// <summary>
    /// Makes the member the root's secretary with this password, and ends the set-up: all of it or nothing.
    /// </summary>
    public async Task<Refusal?> Finish(string member, string hash)
    {
        if (await Root() is not { } root || await organisation.Actor(member, default) is not { } first)
        {
            return CommonRefusals.NotFound;
        }

        var now = clock.Now();
        var refusal = await commands.Run(
            new Changes()
                .Must($"update setup set ended_at = {now}, founder = {member} where {SetupLinks.Open}")
                .May($"delete from setup_link")
                .Then(await Secretaries.Appointment(database, first, root, now))
                .Then(Joining.Open(member, hash, officer: null, now))
                .Then(root.Kind == NodeKind.Branch ? Prepare(root.Id, now) : new Changes())
                .Audit(SetupActions.Finish, member)
        );
        return refusal == CommonRefusals.Overtaken ? SetupRefusals.Link : refusal;
    }

    private Changes Prepare(string branch, DateTimeOffset now) =>
        features.Aggregate(new Changes(), (changes, feature) => changes.Then(feature.Prepare(branch, now)));
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class SetupActions
{
    public const string Organisation = "import.setup-begin";
    public const string Finish = "import.setup-end";
}
