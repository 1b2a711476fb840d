namespace Grains.Gatherings;

/// <summary>
/// Announces to the web nodes that a gathering was planned, opened, closed or signed, or that its absent members were
/// summoned again. The nodes pass it on to the open pages of the members concerned.
/// </summary>
/// <param name="Kind">One of <c>planned</c>, <c>opened</c>, <c>again</c>, <c>closed</c>, <c>signed</c>.</param>
/// <param name="Only">The ids of the recipients, such as the absent members. Null for everybody who is invited.</param>
[GenerateSerializer, Immutable, Alias("gathering-news")]
public sealed record GatheringNews(
    [property: Id(0)] string Kind,
    [property: Id(1)] GatheringBrief Gathering,
    [property: Id(2)] string[]? Only
) : INews;
