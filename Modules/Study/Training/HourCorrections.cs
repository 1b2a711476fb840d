using System.Globalization;
using Modules.Registry;

namespace Modules.Study;

/// <summary>Disputes about a year's 学时.</summary>
internal sealed class HourCorrections(Hours hours) : IFeature, ICorrectable
{
    public CorrectionField Field => CorrectionField.Hours;

    public bool KeepsGrowing => true;

    public async Task<DisputedFigure?> Find(string member, string? about)
    {
        if (hours.ParseFigure(about) is not var (year, kind))
        {
            return null;
        }

        var count = (await hours.Figure(member, year, kind)).Hours.ToString(CultureInfo.InvariantCulture);
        return new DisputedFigure($"{year}/{kind}", count, await hours.EnteredBy(member, year, kind));
    }

    public bool IsPossible(string about, double value) => HourRules.IsWholeOrHalf(value) && value <= HourRules.YearCap;
}
