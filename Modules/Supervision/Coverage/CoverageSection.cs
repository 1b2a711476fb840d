using System.Globalization;

namespace Modules.Supervision;

/// <summary>Coverage targets and demonstration units in the export of figures.</summary>
internal sealed class CoverageSection(CoverageService coverage, HubCalendar calendar) : IWebFeature, IStatisticsSection
{
    public async Task<IEnumerable<object[]>> Rows(StatisticsPlace place, CancellationToken cancellation) =>
        await coverage.Targets(place.Actor, place.Node, cancellation) is { } targets
            ? Rows(targets).Concat(Rows(await coverage.Demonstrations(place.Actor, place.Node, cancellation)))
            : [];

    /// <summary>Targets with both figures at the beginning and now.</summary>
    private IEnumerable<object[]> Rows(CoverageTargets targets)
    {
        yield return [];
        yield return
        [
            "覆盖目标",
            "起",
            "止",
            "目标",
            "起点分子",
            "起点分母",
            "起点",
            "现分子",
            "现分母",
            "现值",
            "还差",
            "状态",
            "截至",
            "依据",
        ];
        foreach (var it in targets.Targets)
        {
            yield return
            [
                Definitions.All.First(definition => definition.Id == it.Measure).Zh,
                $"{it.Since:yyyy-MM-dd}",
                $"{it.Until:yyyy-MM-dd}",
                StatisticsTable.Percent(it.Goal),
                it.Base.Numerator,
                it.Base.Denominator,
                StatisticsTable.Percent(it.Base.Tenths),
                it.Now.Numerator,
                it.Now.Denominator,
                StatisticsTable.Percent(it.Now.Tenths),
                it.Remaining,
                NameOf(it.State),
                Moment(it.NowAt),
                it.Source,
            ];
        }
    }

    /// <summary>Demonstration units that run, since when and until when.</summary>
    private IEnumerable<object[]> Rows(DemonstrationList units)
    {
        yield return [];
        yield return ["示范单位", "示范称号", "自", "至", "复核", "依据"];
        foreach (var it in units.Units)
        {
            yield return
            [
                it.NodeName,
                it.Title,
                Moment(it.Since),
                Moment(it.Until),
                it.ReviewedAt is { } at ? Moment(at) : "",
                it.Reason,
            ];
        }

        yield return ["示范单位合计", units.Total];
    }

    private string Moment(long ms) =>
        DateTimeOffset
            .FromUnixTimeMilliseconds(ms)
            .ToOffset(calendar.Offset)
            .ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    private static string NameOf(CoverageState state) =>
        state switch
        {
            CoverageState.Reached => "已完成",
            CoverageState.OnTrack => "进度正常",
            CoverageState.Behind => "进度滞后",
            CoverageState.Missed => "到期未完成",
            _ => "已撤销",
        };
}
