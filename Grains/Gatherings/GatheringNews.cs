namespace Grains.Gatherings;

/// <summary>A gathering was planned, opened, its absent called again, closed or signed.</summary>
/// <param name="Kind">One of <c>planned</c>, <c>opened</c>, <c>again</c>, <c>closed</c>, <c>signed</c>.</param>
/// <param name="Only">
/// Members it is for, where it is for some only (the absent); null: all that the charter covers.
/// </param>
[GenerateSerializer, Immutable, Alias("gathering-news")]
public sealed record GatheringNews(
    [property: Id(0)] string Kind,
    [property: Id(1)] GatheringBrief Gathering,
    [property: Id(2)] string[]? Only
) : INews;
