using Platform.Http;

namespace Platform.Organisation;

/// <summary>Finds people whose names the caller may see. The words come in the body, because they may be a phone number.</summary>
[Tags("Search")]
[OpenToUnconfirmed]
public sealed class PeopleSearchRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyPost(
                "/search/people",
                async (FindPeople request, Acting acting, PeopleSearch search, CancellationToken cancellation) =>
                    await search.Find(acting, request, cancellation)
            )
            .Shows(Shown.Roster, MemberActions.Look, "search");
}

/// <summary>A part of a name, its pinyin or initials, or for who keeps the files a part of a phone number.</summary>
/// <param name="Node">Only in this organisation and below it.</param>
public sealed record FindPeople(string? Words, [Optional] string? Node);

public sealed class PeopleSearch(
    IOrganisationStore organisation,
    MemberFinder finder,
    MemberQueries members,
    Showing showing,
    TimeProvider clock
) : IWebFeature
{
    public async Task<Answer<MemberLine[]>> Find(Actor actor, FindPeople request, CancellationToken cancellation)
    {
        var words = PlainText.Clean(request.Words);
        if (words.Length == 0 || PlainText.CodePoints(words) > MemberFinder.MaxWords)
        {
            return showing.WithAccessLog(Array.Empty<MemberLine>(), subject: null);
        }

        var paths = OfficerScope.PathsOf(actor, DataRights.AuthorizeRolls);
        if (request.Node is not null)
        {
            if (
                !Shape.Id(request.Node)
                || await organisation.Node(request.Node, cancellation) is not { } node
                || DataRights.AuthorizeRolls(actor, node.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            paths = [node.Path];
        }

        var files = paths is [] ? [] : await showing.Get(await finder.InFiles(paths, words, cancellation));
        showing.LogAccessTo(
            paths
                .Where(path => files.Any(it => it.Path.StartsWith(path, StringComparison.Ordinal)))
                .Select(static path => NodePaths.Upwards(path)[0])
        );

        var comrades = request.Node is null ? await finder.InBranch(actor.Branch, words, cancellation) : [];
        return (await members.WithStanding(files, clock.Now(), cancellation))
            .UnionBy(comrades.Select(static it => it with { Category = null, Relation = null }), static it => it.Member)
            .ToArray();
    }
}
