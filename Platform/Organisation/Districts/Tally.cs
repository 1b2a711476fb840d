using System.Text.Json;

namespace Platform.Organisation;

/// <summary>A stretch of the tree in the order of its paths. A path by itself stands for its subtree.</summary>
public readonly record struct Stretch(string From, string To)
{
    /// <summary>A condition on the node <c>n</c>, which may be dissolved.</summary>
    public Sql Holds => $"n.path >= {From} and n.path < {To}";

    public static implicit operator Stretch(string path) => FromString(path);

    public static Stretch FromString(string path) => new(path, Paths.End(path));

    /// <summary>
    /// No id begins with anything that sorts before this mark, so the paths below the node are left out.
    /// </summary>
    internal static Stretch Alone(string path) => new(path, path + '!');
}

/// <summary>Something that is counted district by district, and kept.</summary>
/// <param name="Name">Is stored with the count. Give it a new one when the count changes its form.</param>
public abstract record Tally(string Name)
{
    /// <summary>Of a period long past, which seldom changes and is seldom looked at.</summary>
    public bool Settled { get; init; }

    internal abstract Task<string> Body(Stretch stretch, DateTimeOffset now);
}

public sealed record Tally<T>(string Name, Func<Stretch, DateTimeOffset, Task<T>> Count) : Tally(Name)
{
    internal override async Task<string> Body(Stretch stretch, DateTimeOffset now) =>
        JsonSerializer.Serialize(await Count(stretch, now));
}

/// <summary>
/// The counts of a subtree's districts, in tree order. They hold everything that happened before
/// <paramref name="AsOf"/>.
/// </summary>
public sealed record Tallied<T>(DateTimeOffset AsOf, (Stretch Stretch, T Count)[] Parts)
{
    public IEnumerable<T> Counts => Parts.Select(static it => it.Count);
}

/// <summary>A feature whose pages add up a subtree.</summary>
public interface ITallies
{
    /// <summary>Everything that its pages offer, so that it is counted before anybody asks.</summary>
    IEnumerable<Tally> Ready(DateOnly today);

    /// <summary>Selects the nodes whose counts have changed since then without an audit entry.</summary>
    Sql? ChangedSince(DateTimeOffset since) => null;
}
