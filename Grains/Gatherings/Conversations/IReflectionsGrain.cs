namespace Grains.Gatherings;

/// <summary>
/// Decides in the thread below an item or in a topic of the forum, one batch after the other. Key: its id.
/// </summary>
[Alias("reflections")]
public interface IReflectionsGrain : IGrainWithStringKey
{
    /// <summary>Decides commands in order and answers once what came of them is committed.</summary>
    [Alias("submit")]
    Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id = default);
}

/// <summary>Whether a 心得 earns a point, or why not. The names are stored; never rename one.</summary>
public enum Worth
{
    Point,

    /// <summary>It has too few different characters.</summary>
    Short,

    /// <summary>Most of it stands in the article.</summary>
    Copied,

    /// <summary>It resembles another one: whose is told to nobody.</summary>
    Alike,

    /// <summary>There is too little speech.</summary>
    Silent,

    /// <summary>Its author earns no points.</summary>
    Nothing,
}
