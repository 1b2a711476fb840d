namespace Platform.Organisation;

/// <summary>
/// Queries about past gatherings, for the pages of branches, clubs and points. A club is a life group that is linked to
/// a branch. The project Grains implements this interface, because this project cannot reference the gatherings.
/// </summary>
public interface IGatheringHistory
{
    /// <summary>
    /// Returns the branch's clubs, each with the number of gatherings it has held while linked and since the given
    /// time.
    /// </summary>
    Task<IReadOnlyList<LinkedClub>> Clubs(
        string branch,
        DateTimeOffset since,
        CancellationToken cancellation = default
    );

    /// <summary>
    /// Counts the gatherings opened since the given time: those of the branch and the organisations below it, and those
    /// that its clubs held while they were linked to it.
    /// </summary>
    Task<(int Own, int ByClubs)> Activity(
        string branch,
        string path,
        DateTimeOffset since,
        CancellationToken cancellation = default
    );

    /// <summary>Whether a gathering has ever been summoned for the organisation or one below it.</summary>
    Task<bool> HasGathered(NodeRow node, CancellationToken cancellation);

    /// <summary>
    /// Returns when the member last entered or left a gathering of the organisation after <paramref name="since"/>, or
    /// null if never.
    /// </summary>
    Task<DateTimeOffset?> LastAttended(string node, string member, DateTimeOffset since);

    /// <summary>Returns an SQL condition that is true if the gathering was voided at exactly this time.</summary>
    Sql WasVoidedAt(Sql id, Sql at);

    /// <summary>Returns an SQL query for the <see cref="GatheringType"/> of a gathering.</summary>
    Sql TypeOf(Sql id);
}
