namespace Platform.Organisation;

/// <summary>
/// Keeps the membership statistics of the whole organisation tree in memory, so that no request scans a roster. It
/// applies the database's change log four times a second; reads interleave with that but never see a partial change. A
/// "line" is the hierarchy to sum along, territorial or sector. Its key is <see cref="Key"/>.
/// </summary>
[Alias("counts-grain")]
public interface ICountsGrain : IGrainWithStringKey
{
    const string Key = "counts";

    /// <summary>The figures of a node and its direct children, or null if there is no such node.</summary>
    [Alias("read"), AlwaysInterleave, ResponseTimeout(LongCalls.MaxDuration)]
    Task<NodeCounts?> Read(string node, Line line);

    /// <summary>Whether the node is one of these nodes, or a descendant of one in the given hierarchy.</summary>
    [Alias("is-below"), AlwaysInterleave, ResponseTimeout(LongCalls.MaxDuration)]
    Task<bool> IsBelow(string node, string[] above, Line line);

    /// <summary>How far the change log has been applied, which bounds the age of the counts.</summary>
    [Alias("where"), AlwaysInterleave, ResponseTimeout(LongCalls.MaxDuration)]
    Task<CountsPosition> GetPosition();

    /// <summary>For 30 s, notifies viewers of the node's page of changes, at most once a second.</summary>
    [Alias("watch"), AlwaysInterleave]
    Task Watch(string node);

    /// <summary>Applies committed changes now instead of at the next tick, and waits for that.</summary>
    [Alias("poke"), AlwaysInterleave]
    Task CatchUp();

    /// <summary>
    /// Starts a full recount, which is compared with the current counts and then replaces them. If one is running, it
    /// returns that one. It returns at once; poll <see cref="GetRecountState"/> for progress.
    /// </summary>
    [Alias("recount"), AlwaysInterleave]
    Task<RecountState> Recount();

    /// <summary>The running or latest recount, or null if none has run in this activation.</summary>
    [Alias("recounted"), AlwaysInterleave]
    Task<RecountState?> GetRecountState();
}

/// <summary>A position in the log of changes.</summary>
/// <param name="Seq">The last change that is counted.</param>
/// <param name="AsOf">When the log was last read to its end: every change committed before is counted.</param>
/// <param name="Kilobytes">The counts' memory use, estimated from the number of nodes.</param>
[GenerateSerializer, Immutable, Alias("counts-position")]
public sealed record CountsPosition(
    [property: Id(0)] long Seq,
    [property: Id(1)] DateTimeOffset AsOf,
    [property: Id(2)] int Nodes,
    [property: Id(3)] int Kilobytes
);

/// <summary>A node's figures in one hierarchy.</summary>
[GenerateSerializer, Immutable, Alias("node-counts")]
public sealed record NodeCounts(
    [property: Id(0)] string Id,
    [property: Id(1)] string Name,
    [property: Id(2)] NodeKind Kind,
    [property: Id(3)] Line Line,
    [property: Id(4)] CountsPosition Position,
    [property: Id(5)] CountCell[] Cells,
    [property: Id(6)] KindCount[] Kinds,
    [property: Id(7)] ChildCounts[] Children,
    [property: Id(8)] NodeName[] Above
);

/// <summary>A node by name.</summary>
[GenerateSerializer, Immutable, Alias("node-name")]
public sealed record NodeName([property: Id(0)] string Id, [property: Id(1)] string Name);

/// <summary>The totals of a direct child, including its whole subtree.</summary>
/// <param name="Members">The Party's members.</param>
/// <param name="Registered">Those of them whose formal relation is there.</param>
/// <param name="People">Everybody on the rosters, activists, applicants and others among them.</param>
/// <param name="Organisations">Committees, general branches, branches and joint branches.</param>
[GenerateSerializer, Immutable, Alias("child-counts")]
public sealed record ChildCounts(
    [property: Id(0)] string Id,
    [property: Id(1)] string Name,
    [property: Id(2)] NodeKind Kind,
    [property: Id(3)] int Members,
    [property: Id(4)] int Registered,
    [property: Id(5)] int Activists,
    [property: Id(6)] int People,
    [property: Id(7)] int Organisations
)
{
    public int Unregistered => Members - Registered;

    public int? RegisteredTenths => new Ratio(Definitions.Registered, Registered, Members).Tenths;
}

/// <summary>A recount, running or done.</summary>
/// <param name="Progress">0–1; 1: done.</param>
/// <param name="Differences">How many figures differed. It should be 0.</param>
/// <param name="Where">The first nodes with a difference.</param>
/// <param name="Failed">The database could not be read, so the old counts were kept.</param>
[GenerateSerializer, Immutable, Alias("recount-state")]
public sealed record RecountState(
    [property: Id(0)] DateTimeOffset StartedAt,
    [property: Id(1)] DateTimeOffset? EndedAt,
    [property: Id(2)] double Progress,
    [property: Id(3)] long Seq,
    [property: Id(4)] int Nodes,
    [property: Id(5)] int People,
    [property: Id(6)] int Differences,
    [property: Id(7)] string[] Where,
    [property: Id(8)] bool Failed
)
{
    /// <summary>None has run since the counts began.</summary>
    public static readonly RecountState None = new(DateTimeOffset.UnixEpoch, null, 0, 0, 0, 0, 0, [], false);

    public bool Running => EndedAt is null && StartedAt != DateTimeOffset.UnixEpoch;
}
