using System.Globalization;
using Modules.Registry;

namespace Modules.Study;

/// <summary>Disputes about a month's figures.</summary>
internal sealed class MonthCorrections(MonthLines months) : IFeature, ICorrectable
{
    public CorrectionField Field => CorrectionField.Figure;

    public bool KeepsGrowing => false;

    public async Task<DisputedFigure?> Find(string member, string? about)
    {
        if (
            about?.Split(MonthDispute.Sign) is not [var text, var name]
            || months.Shown(text) is not { } month
            || MonthLines.FigureOf(name) is not { } figure
        )
        {
            return null;
        }

        var count = (await months.Count(member, month))?[(int)figure]?.ToString(CultureInfo.InvariantCulture);
        return new DisputedFigure(
            MonthDispute.Name(month, figure),
            count,
            await months.EnteredBy(member, month, figure)
        );
    }

    public bool IsPossible(string about, double value) =>
        double.IsInteger(value) && value <= MonthDispute.Maximum(about);
}
