using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Whom a request waits for: some posts of one organisation, or nobody, and then the way on.</summary>
public sealed record WaitsFor(string? Node, string? NodeName, Role[] Posts, Recourse? WayOn)
{
    public static WaitsFor Nobody(Flow flow) => new(Node: null, NodeName: null, [], flow.Rule().IfNobody);
}

/// <param name="IsWithdrawn">The decision on an admission was recorded by mistake.</param>
[method: ExplicitConstructor]
public sealed record OutsideDecisionLine(
    Flow Flow,
    DateOnly Day,
    string Reference,
    string ByName,
    DateTimeOffset At,
    bool IsWithdrawn
);

/// <summary>A feature that knows more about who decides than its <see cref="FlowRule"/> can say.</summary>
public interface IFlowDeciders
{
    Flow Flow { get; }

    /// <summary>Null: as the rule says.</summary>
    Task<WaitsFor?> WaitsFor(Actor asker, NodeRow node);
}

/// <summary>Says whom a request would wait for, so that a page can say it before anything is typed.</summary>
public sealed class FlowQueries(
    HubDatabase database,
    IOrganisationStore organisation,
    IEnumerable<IFlowDeciders> features
) : IFeature
{
    /// <param name="node">Where the request is made; null for the asker's own branch.</param>
    public async Task<WaitsFor?> WaitsFor(Flow flow, Actor asker, string? node)
    {
        if (await organisation.Node(node ?? asker.Branch.Id, default) is not { } place)
        {
            return null;
        }

        if (
            features.FirstOrDefault(it => it.Flow == flow) is { } feature
            && await feature.WaitsFor(asker, place) is { } known
        )
        {
            return known;
        }

        var desk = flow.DeskOf($"{place.Id}", $"{asker.Member}");
        return await Holders(database, flow, $"o.node = {desk} and {flow.Decides($"o", $"{asker.Member}")}");
    }

    /// <summary>The latest first. Null for anybody but the root's officers.</summary>
    public async Task<IReadOnlyList<OutsideDecisionLine>?> OutsideDecisions(Actor actor) =>
        actor.TrustedOffices.Any(static it => Rights.IsOfficer(it.Role) && Rights.IsRoot(it.Path))
            ? await database.Query<OutsideDecisionLine>(
                $"""
                select d.flow, d.day, d.reference, m.name as by_name, d.at, d.is_withdrawn
                from outside_decision d join member m on m.id = d.actor
                order by d.at desc, d.id limit {Paging.Max}
                """
            )
            : null;

    /// <summary>The lowest organisation among the posts <c>o</c> that meet a condition.</summary>
    public static async Task<WaitsFor> Holders(HubDatabase database, Flow flow, Sql condition)
    {
        var posts = await database.Query<(string Node, string Name, Role Role)>(
            $"select n.id, n.name, o.role from office o join node n on n.id = o.node where {condition} order by n.path desc"
        );
        return posts is [var (node, name, _), ..]
            ? new WaitsFor(
                node,
                name,
                [.. posts.Where(it => it.Node == node).Select(static it => it.Role).Distinct().Order()],
                WayOn: null
            )
            : Platform.Organisation.WaitsFor.Nobody(flow);
    }
}
