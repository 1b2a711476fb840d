using Storage;

namespace Grains.Gatherings;

/// <summary>
/// A feature whose gatherings have a roster of their own. Rooms use it while they decide, so it has no dependencies.
/// </summary>
public interface IRosterSource
{
    /// <summary>A condition on the gathering <c>g</c> and the member <c>m</c>: the member may come.</summary>
    Sql Invites { get; }

    /// <summary>
    /// The lines of <see cref="Rosters.Lines"/> with their <c>tie</c>; null for a gathering of another kind.
    /// </summary>
    Sql? Lines(GatheringCharter charter);
}
