namespace Modules.Admin;

/// <summary>An entry as IT may know it: with ids for people. Of a confidential kind there is only the position and the hash.</summary>
/// <param name="Actor"><c>operator:</c> and a name, <c>hub</c>, or a member's id.</param>
/// <param name="Detail">Only of what was done to the installation itself.</param>
[method: ExplicitConstructor]
internal sealed record TrailEntry(
    long Position,
    string Hash,
    DateTimeOffset? At,
    string? Action,
    string? Actor,
    string? Subject,
    string? Detail
);

/// <summary>The audit for operators and for their log servers.</summary>
internal sealed class AuditTrail(HubDatabase database) : IFeature
{
    private const int Page = 50;

    /// <summary>Even the fact that these happened, and when, could give somebody away.</summary>
    private static readonly string[] Confidential =
    [
        "case",
        "consultation",
        "privacy",
        "dues",
        "funds",
        "evaluation",
        "report",
    ];

    private static Sql Entries =>
        $"""
            select a.id as position, a.hash, a.at, a.action, coalesce('operator:' || o.name, a.actor) as actor,
                a.subject,
                case when o.id is not null or a.action like 'operator.%' or a.action like 'audit.%'
                    then a.detail end as detail
            from audit a left join operator o on o.id = a.actor
            """;

    /// <summary>Newest first.</summary>
    /// <param name="operators">Only what operators did, or was done to them.</param>
    public async Task<TrailEntry[]> Before(long? before, bool operators, CancellationToken cancellation) =>
        Veiled(
            await database.Query<TrailEntry>(
                $"""
                {Entries}
                where a.id < {before ?? long.MaxValue}
                    and ({operators} = 0 or o.id is not null or a.action like 'operator.%')
                order by a.id desc limit {Page}
                """,
                cancellation
            )
        );

    /// <summary>
    /// Oldest first. Positions are given inside the commit that holds the chain, so none can turn up later.
    /// </summary>
    internal async Task<TrailEntry[]> After(long after, int count) =>
        Veiled(await database.Query<TrailEntry>($"{Entries} where a.id > {after} order by a.id limit {count}"));

    private static TrailEntry[] Veiled(IEnumerable<TrailEntry> entries) =>
        [
            .. entries.Select(static it =>
                Confidential.Contains(it.Action!.Split('.')[0])
                    ? new TrailEntry(it.Position, it.Hash, null, null, null, null, null)
                    : it
            ),
        ];
}
