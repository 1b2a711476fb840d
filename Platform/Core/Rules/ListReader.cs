namespace Platform.Core;

/// <summary>Who reads an answer with people in it, and whose list it is.</summary>
/// <param name="Place">The path of the organisation that the answer is about, if there is one.</param>
public sealed record ListReader(Actor Actor, string? Place = null)
{
    /// <summary>The place is above branches, so its officers are nobody's own but those on its own roster.</summary>
    public bool IsAboveBranches { get; init; }

    /// <summary>As in a meeting or an election: everybody counts as standing on the place's roster, the reader too.</summary>
    public bool IsOneRoster { get; init; }

    /// <summary>The reader answers for this very list, such as a meeting's attendance, and sees everybody on it.</summary>
    public bool KeepsList { get; init; }

    /// <summary>See <see cref="SaidInRoomAttribute"/>.</summary>
    public bool WasInRoom { get; init; }

    /// <summary>The route shows names on another ground than the members' choice.</summary>
    public bool HasOtherPurpose { get; init; }

    /// <summary>The reader as the rule of <see cref="Privacy"/> is asked about them.</summary>
    public Actor Viewer => IsOneRoster ? Actor with { Path = Place! } : Actor;

    /// <summary>On which roster somebody counts as standing. Whoever has left the place is still known there as one of its people.</summary>
    public string RosterOf(string home)
    {
        if (Place is null || (!IsOneRoster && home.StartsWith(Place, StringComparison.Ordinal)))
        {
            return home;
        }

        return IsAboveBranches && !IsOneRoster ? $"{Place}former/" : Place;
    }
}
