using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Opens a node's coverage. Figures are for its officers and those above it on either line; lists are for those who keep
/// its files, or those of a node above it on the territorial line.
/// </summary>
public sealed class CoverageAccess(IOrganisationStore organisation, StatisticsAccess figures, Showing showing)
    : IWebFeature
{
    /// <param name="node">
    /// Null: the highest on which the officer keeps files, else the highest on which they hold a post.
    /// </param>
    public async Task<(NodeRow? Top, Refusal? Refusal)> Figures(
        Actor actor,
        string? node,
        CancellationToken cancellation
    )
    {
        var highest = actor
            .Offices.Where(static it =>
                Rights.IsOfficer(it.Role) && it.Path.StartsWith("/b-", StringComparison.Ordinal)
            )
            .OrderBy(it => Rights.AuthorizePersonnel(actor, it.Path) is not null)
            .ThenBy(static it => it.Path.Length)
            .FirstOrDefault();
        return highest is null ? (null, RightRefusals.OfficerOnly)
            : await organisation.Node(string.IsNullOrEmpty(node) ? highest.Node : node, cancellation) is { } top
            && (
                Rights.IsOfficerOf(actor, top.Path)
                || await figures.OpenAsync(top.Id, actor.Member, Line.Sector, cancellation) is { Officer: true }
            )
                ? (top, null)
            : (null, CommonRefusals.NotFound);
    }

    /// <summary>A look that the route declares is noted at the node.</summary>
    public async Task<Answer<T>> List<T>(
        Actor actor,
        string? node,
        Func<NodeRow, Task<T>> read,
        CancellationToken cancellation
    )
        where T : class
    {
        var (top, refusal) = await Figures(actor, node, cancellation);
        refusal ??= Rights.AuthorizePersonnel(actor, top!.Path);
        return refusal is not null ? refusal : showing.WithAccessLog(await read(top!), top!.Id);
    }
}
