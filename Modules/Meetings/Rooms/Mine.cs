using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>How a member stands to a gathering; <paramref name="Presence"/> is null where it is not known here.</summary>
public sealed record Mine(bool Expected, Presence? Presence, bool Officer)
{
    /// <summary>In the room now, on whatever device; told over HTTP alone.</summary>
    public bool? Inside { get; init; }

    /// <summary>Hidden messages for which the member has appealed; told of one gathering that is over.</summary>
    public long[]? Appealed { get; init; }

    /// <summary>How the member has voted; told of one gathering that is over.</summary>
    public OwnVote[]? Voted { get; init; }
}
