using Grains.Time;

namespace Grains.Statistics;

/// <summary>What one node adds to a figure by itself, without the nodes below it.</summary>
public sealed record NodeShare(string Node, string Path, long Numerator, long Denominator);

/// <summary>A feature that counts figures of a period. Reports and assessments ask every feature that offers this; there is no list to keep.</summary>
public interface IFigures
{
    IReadOnlyList<Definition> Defines { get; }

    /// <summary>The shares of the nodes at and below a path. Nodes with nothing to count are left out; no share at all means 未计量.</summary>
    Task<IReadOnlyList<NodeShare>> Shares(Definition figure, string path, Period period, CancellationToken cancellation);
}
