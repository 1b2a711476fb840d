using Modules.Registry;

namespace Modules.Services;

/// <summary>Disputes about a year's 一线 stints.</summary>
internal sealed class StintCorrections(StintQueries stints) : IFeature, ICorrectable
{
    public CorrectionField Field => CorrectionField.Stints;

    public bool KeepsGrowing => true;

    public Task<DisputedFigure?> Find(string member, string? about) => stints.Figure(member, about);

    public bool IsPossible(string about, double value) => double.IsInteger(value) && value <= StintQueries.MaxYear;
}
