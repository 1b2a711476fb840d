using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>How many members opened an item, and how many read it to the end.</summary>
[method: ExplicitConstructor]
internal sealed record ItemFigures(string Item, long Opened, long Read);

/// <summary>An organisation directly below the desk's.</summary>
/// <param name="Readers">How many of its members opened one of the week's items; absent below 5.</param>
internal sealed record BranchFigures(string Id, string Name, long? Readers);

/// <summary>What officers learn about reading: sums, and none so small that it points to a person.</summary>
internal sealed class StudyFigures(HubDatabase database) : IFeature
{
    private const int MinShown = 5;

    /// <summary>In thousandths of the text, as on the reader's own list.</summary>
    private const int ReadFrom = 900;

    public static long? Shown(long? figure) => figure >= MinShown ? figure : null;

    public async Task<IReadOnlyDictionary<string, ItemFigures>> OfItems(
        string[] items,
        CancellationToken cancellation = default
    ) =>
        (
            await database.Query<ItemFigures>(
                $"""
                select item, count(*) as opened, count(case when place >= {ReadFrom} then 1 end) as read
                    from study_opened where item in {items} group by item
                """,
                cancellation
            )
        ).ToDictionary(static it => it.Item);

    /// <summary>Sorted by name, never by the figure.</summary>
    public async Task<BranchFigures[]> Below(string node, string[] items, CancellationToken cancellation = default)
    {
        var readers = await database.Query<(string Path, long Members)>(
            $"""
            select n.path, count(distinct o.member) as members from study_opened o join member m on m.id = o.member
                join node n on n.id = m.node
            where o.item in {items} group by n.path
            """,
            cancellation
        );
        var below = await database.Query<(string Id, string Name, string Path)>(
            $"""
            select id, name, path from node where parent = {node} and dissolved_at is null and kind <> {NodeKind.Group}
                order by name, id limit {Paging.Max}
            """,
            cancellation
        );
        return
        [
            .. below.Select(child => new BranchFigures(
                child.Id,
                child.Name,
                Shown(
                    readers
                        .Where(it => it.Path.StartsWith(child.Path, StringComparison.Ordinal))
                        .Sum(static it => it.Members)
                )
            )),
        ];
    }
}
