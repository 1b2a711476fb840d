using Platform.Storage;

namespace Platform.Organisation;

/// <summary>What the pages of branches, clubs and points need to know about gatherings.</summary>
public interface IGatheringHistory
{
    /// <summary>Clubs that the branch has taken on, with what counts for it since the moment given.</summary>
    Task<IReadOnlyList<LinkedClub>> Clubs(
        string branch,
        DateTimeOffset since,
        CancellationToken cancellation = default
    );

    /// <summary>
    /// Gatherings of the branch, those below it among them, and of its clubs while they were linked, opened since the
    /// moment given.
    /// </summary>
    Task<(int Own, int ByClubs)> Activity(
        string branch,
        string path,
        DateTimeOffset since,
        CancellationToken cancellation = default
    );

    /// <summary>Whether the organisation, or one below it, has ever been summoned.</summary>
    Task<bool> HasGathered(NodeRow node, CancellationToken cancellation);

    /// <summary>
    /// The latest moment after <paramref name="since"/> at which the member entered a gathering of the node; null:
    /// none.
    /// </summary>
    Task<DateTimeOffset?> LastAttended(string node, string member, DateTimeOffset since);

    /// <summary>A condition: the gathering was voided at this very moment.</summary>
    Sql WasVoidedAt(Sql id, Sql at);

    /// <summary>Selects the <see cref="GatheringType"/> of a gathering.</summary>
    Sql TypeOf(Sql id);
}
