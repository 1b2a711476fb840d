namespace Grains.Gatherings;

/// <summary>
/// The grain that owns one comment thread: the reflections (心得) that members write below a study item, or a forum
/// topic. It decides batches of commands one at a time. Its key is the id of the item or topic.
/// </summary>
[Alias("reflections")]
public interface IReflectionsGrain : IGrainWithStringKey
{
    /// <summary>Decides the commands in order, and returns their answers after the commit.</summary>
    /// <param name="node">The web node (server) that sends them.</param>
    /// <param name="id">Identifies a retry. With the default, the batch is decided each time it arrives.</param>
    [Alias("submit")]
    Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id = default);
}

/// <summary>Whether a reflection earns a point, or why not. The names are stored; never rename one.</summary>
public enum Worth
{
    Point,

    /// <summary>It has too few different characters.</summary>
    Short,

    /// <summary>Most of it is copied from the article.</summary>
    Copied,

    /// <summary>It resembles another reflection, whose author is not revealed.</summary>
    Alike,

    /// <summary>It is a voice recording, and too short.</summary>
    Silent,

    /// <summary>Its author's membership carries no right to points, or it was posted in a forum topic.</summary>
    Nothing,
}
