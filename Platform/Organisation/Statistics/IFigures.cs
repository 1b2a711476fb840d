namespace Platform.Organisation;

/// <summary>What one node adds to a figure by itself, without the nodes below it.</summary>
[method: ExplicitConstructor]
public sealed record NodeShare(string Node, string Path, long Numerator, long Denominator)
{
    /// <summary>The share adds to a figure that others make measurable, and to nothing without them.</summary>
    public bool Unmeasured { get; init; }

    public static (long Numerator, long Denominator) Sum(IEnumerable<NodeShare> shares) =>
        shares.ToList() is var all && all.TrueForAll(static it => it.Unmeasured)
            ? (0, 0)
            : (all.Sum(static it => it.Numerator), all.Sum(static it => it.Denominator));
}

/// <summary>
/// A feature that counts figures of a period. Reports and assessments ask every feature that offers this; there is no
/// list to keep.
/// </summary>
public interface IFigures
{
    /// <summary>Lists show the figures of lower positions first.</summary>
    int Position { get; }

    IReadOnlyList<Definition> Defines { get; }

    /// <summary>
    /// False where a subtree's figure is not the sum of its districts'. Such a feature is always asked for a whole
    /// subtree.
    /// </summary>
    bool AddsUp => true;

    /// <summary>
    /// The shares of the nodes in a stretch. Nodes with nothing to count are left out; no share at all means 未计量.
    /// </summary>
    Task<IReadOnlyList<NodeShare>> Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    );
}
