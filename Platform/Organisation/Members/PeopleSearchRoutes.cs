using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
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
                async (FindPeople asked, Acting by, PeopleSearch search, CancellationToken cancellation) =>
                    await search.Find(by, asked, cancellation)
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
    public async Task<Answer<MemberLine[]>> Find(Actor by, FindPeople asked, CancellationToken cancellation)
    {
        var words = PlainText.Clean(asked.Words);
        if (words.Length == 0 || PlainText.CodePoints(words) > MemberFinder.MaxWords)
        {
            return showing.Look(Array.Empty<MemberLine>(), subject: null);
        }

        var paths = DeskScope.PathsOf(by, DataRights.AskRolls);
        if (asked.Node is not null)
        {
            if (
                !Shape.Id(asked.Node)
                || await organisation.Node(asked.Node, cancellation) is not { } node
                || DataRights.AskRolls(by, node.Path) is not null
            )
            {
                return Rulebook.NotFound;
            }

            paths = [node.Path];
        }

        var files = paths is [] ? [] : await showing.Of(await finder.InFiles(paths, words, cancellation));
        showing.LookAt(
            paths
                .Where(path => files.Any(it => it.Path.StartsWith(path, StringComparison.Ordinal)))
                .Select(static path => NodePaths.Upwards(path)[0])
        );

        var comrades = asked.Node is null ? await finder.InBranch(by.Branch, words, cancellation) : [];
        return (await members.WithStanding(files, clock.Now(), cancellation))
            .UnionBy(comrades.Select(static it => it with { Category = null, Relation = null }), static it => it.Member)
            .ToArray();
    }
}
