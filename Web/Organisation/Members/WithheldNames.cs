using Grains.Organisation;

namespace Web.Organisation;

/// <summary>
/// Whose names a list withholds from its reader: the one rule of <see cref="Privacy"/>, for every list of people. Where the
/// lines add up to a figure, the line stays without the name (ADR 14).
/// </summary>
public sealed class WithheldNames(PrivacyService privacy) : IFeature
{
    /// <summary>Ids of those whom <paramref name="viewer"/> may not see by name.</summary>
    public async Task<IReadOnlySet<string>> AmongAsync(
        Actor viewer,
        IReadOnlyCollection<Subject> people,
        CancellationToken cancellation
    )
    {
        var chosen = await privacy.OfAsync([.. people.Select(static one => one.Member).Distinct()], cancellation);
        return people
            .Where(one => !Privacy.Shows(viewer, one, chosen.GetValueOrDefault(one.Member, PrivacySettings.Default)))
            .Select(static one => one.Member)
            .ToHashSet(StringComparer.Ordinal);
    }
}
