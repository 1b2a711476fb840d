namespace Modules.Registry;

/// <summary>A feature with a figure about a member, which the member can dispute.</summary>
public interface ICorrectable
{
    CorrectionField Field { get; }

    /// <summary>
    /// The figure grows all year. It is decided as it is at that moment, and can be disputed again once it has changed.
    /// </summary>
    bool KeepsGrowing { get; }

    /// <summary>Null if there is no such figure.</summary>
    Task<DisputedFigure?> Find(string member, string? about);

    /// <summary>Whether a decision can give the figure this value, which is not negative.</summary>
    bool IsPossible(string about, double value);
}

/// <param name="About">The figure's stored name, such as <c>2026-10/Days</c>.</param>
/// <param name="Count">Its value now; null if the member has none.</param>
/// <param name="EnteredBy">The officers who entered it. They don't decide the dispute.</param>
public sealed record DisputedFigure(string About, string? Count, IReadOnlyList<string> EnteredBy);
