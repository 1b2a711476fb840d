using System.Text.Json;
using Platform.Http;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>Something that was found: never a person.</summary>
/// <param name="Line">What stands under the name: the organisation above, a topic, an industry.</param>
/// <param name="Sort">Kind of node where it is one; else a word of the source.</param>
/// <param name="Opens">Whether its own page is there for the reader, as a member or an officer; to the others its card is.</param>
public sealed record FoundView(string Id, string Name, string Sort, string? Line, string? Region, bool Opens);

/// <summary>A page of what was found, the best match first; <paramref name="Next"/> is the <c>after</c> of the next page, absent at the end.</summary>
public sealed record FoundPageView(FoundView[] Items, string? Next);

/// <summary>An organisation on a card: the steps above it, or what stands below.</summary>
public sealed record FoundStepView(string Id, string Name, string Sort);

/// <summary>What anyone signed in may know of an organisation or an enterprise, and what they can do about it.</summary>
/// <param name="Line">Where it stands, from the top down; of an enterprise down to the organisation that is there for its people.</param>
/// <param name="Below">What stands right below, at most 200.</param>
/// <param name="MayMove">The reader may ask for their relation to be moved here; <paramref name="MayVisit"/>: for an activity card.</param>
public sealed record FoundCardView(
    string Id,
    string Name,
    string Sort,
    string? Industry,
    string? Region,
    FoundStepView[] Line,
    FoundStepView[] Below,
    bool Opens,
    bool MayMove,
    bool MayVisit
);

/// <summary>Finding an organisation by name, place, industry or topic, and what it is.</summary>
[Tags("Find")]
[OpenToUnconfirmed]
public sealed class FindRoutes : IRoutes
{
    private const int Page = 30;
    private const int MaxRegion = 6;
    private const string Enterprise = "enterprise";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/find", Find);
        api.MapLazyGet("/find/{id}", Card);
    }

    private static async Task<Answer<FoundPageView>> Find(
        Acting acting,
        FindQueries find,
        IInterests readers,
        string? kind,
        string? q,
        string? region,
        string? after,
        CancellationToken cancellation
    )
    {
        var (place, last) = (region ?? "", LastOf(after));
        if (place.Length > MaxRegion || !place.All(char.IsAsciiDigit) || (last is null && !string.IsNullOrEmpty(after)))
        {
            return CommonRefusals.Invalid;
        }

        var search = new FindSearch(Shape.Short(q).Trim(), place, acting.Actor.Path, last, Page)
        {
            Topics = await readers.Interests(acting, cancellation),
        };
        var hits = (kind ?? "organisation") switch
        {
            "organisation" => await find.Organisations(search, cancellation),
            "virtual" => await find.Founded(NodeKind.Virtual, search, cancellation),
            "club" => await find.Founded(NodeKind.LifeGroup, search, cancellation),
            "enterprise" => await find.Enterprises(search, cancellation),
            _ => null,
        };
        return hits is null
            ? CommonRefusals.Invalid
            : new FoundPageView(
                [
                    .. hits.Select(hit => new FoundView(
                        hit.Id,
                        hit.Name,
                        hit.Kind is { } sort ? Word(sort) : Enterprise,
                        hit.Line,
                        hit.Region,
                        Opens(acting, hit)
                    )),
                ],
                // The page after a full one begins behind its last hit, which is told by its place in the order.
                hits.Count == Page
                    ? $"{hits[^1].Fit}{hits[^1].Far}{hits[^1].Id}"
                    : null
            );
    }

    // The one page of what members founded shows a stranger what it is and how to join.
    private static bool Opens(Actor actor, Hit hit) =>
        hit.Kind switch
        {
            null => Rights.IsOfficerOf(actor, hit.Path),
            NodeKind.Virtual or NodeKind.LifeGroup => true,
            _ => NodeAccess.Opens(actor, hit.Path),
        };

    private static async Task<Answer<FoundCardView>> Card(
        string id,
        Acting acting,
        TreeQueries tree,
        EnterpriseRegistry enterprises,
        CancellationToken cancellation
    )
    {
        if (await enterprises.One(id, cancellation) is { State: EnterpriseState.Active } enterprise)
        {
            return new FoundCardView(
                enterprise.Id,
                enterprise.Name,
                Enterprise,
                enterprise.Industry,
                enterprise.Region,
                [.. await LineAsync(enterprise.NodePath)],
                [],
                Rights.IsOfficerOf(acting, enterprise.NodePath),
                false,
                false
            );
        }

        if (await tree.One(id, cancellation) is not { } node || node.Id == OutsideFounded.Node)
        {
            return CommonRefusals.NotFound;
        }

        var actor = acting.Actor;
        var below = await tree.Children(id, sector: false, null, null, Paging.Max, cancellation);
        var (joins, here) = (
            Rights.IsPartyMember(actor.Category) && TreeRules.TakesMembers(node.Kind),
            actor.Branch.Id == id || (node.Kind == NodeKind.Group && actor.Branch.Id == node.Parent)
        );
        var registered = actor.Relation == Relation.Registered;
        return new FoundCardView(
            node.Id,
            node.Name,
            Word(node.Kind),
            null,
            node.Region,
            [.. (await LineAsync(node.Path)).SkipLast(1)],
            [.. below.Select(static item => new FoundStepView(item.Id, item.Name, Word(item.Kind)))],
            NodeAccess.Opens(actor, node.Path),
            joins && !(here && registered),
            joins && !here && registered
        );

        async Task<IEnumerable<FoundStepView>> LineAsync(string path) =>
            (await tree.Line(path, cancellation)).Select(static step => new FoundStepView(
                step.Id,
                step.Name,
                Word(step.Kind)
            ));
    }

    private static string Word(NodeKind kind) => JsonNamingPolicy.CamelCase.ConvertName(kind.ToString());

    private static Found? LastOf(string? after) =>
        after is { Length: > 2 } && Shape.Id(after) && char.IsAsciiDigit(after[0]) && char.IsAsciiDigit(after[1])
            ? new Found(after[0] - '0', after[1] - '0', after[2..])
            : null;
}
