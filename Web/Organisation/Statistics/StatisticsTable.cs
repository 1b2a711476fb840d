using System.Globalization;
using Grains.Organisation;
using Grains.Supervision;
using Microsoft.AspNetCore.Http;
using Web.Core;
using Web.Gatherings;

namespace Web.Organisation;

/// <summary>Figures as rows of text and whole numbers, the same for every format: who they are of, when, what they mean.</summary>
public sealed class StatisticsTable(
    StatisticsDoor door, StatisticsService statistics, CoverageService targets, Looks looks, HubCalendar calendar) : IFeature
{
    private const string Sheet = "组织统计";

    /// <summary>The figures as a file, for the node's officers; each export is on record.</summary>
    public async Task<IResult> ExportAsync(ExportFile file, string id, string? line, HttpContext context, CancellationToken cancellation)
    {
        if (StatisticsRoutes.LineOf(line) is not { } asked)
        {
            return Answers.Refused(Rulebook.Invalid);
        }

        if (await door.OpenAsync(id, context.User.Member(), asked, cancellation) is not { } place)
        {
            return Answers.Refused(Rulebook.NotFound);
        }

        if (!place.Officer)
        {
            return Answers.Refused(Rulebook.OfficerOnly);
        }

        if (await looks.NoteAsync(place.Actor.Member, file.Action, id, file.Ending) is { } refusal)
        {
            return Answers.Refused(refusal);
        }

        if (await statistics.Figures(place.Actor, place.Node, asked, place.Names, cancellation) is not { } figures
            || await statistics.Coverage(place.Node, cancellation) is not { } coverage
            || await targets.Targets(place.Actor, place.Node, cancellation) is not { } aims)
        {
            return Answers.Refused(Rulebook.NotFound);
        }

        var rows = asked == Line.Territorial
            ? Rows(figures, coverage).Concat(Rows(aims)).Concat(Rows(await targets.Demonstrations(place.Actor, place.Node, cancellation)))
            : Rows(figures, coverage: null);
        // A node has some hundred children at most: the file is small.
        var stream = new MemoryStream();
        if (file.Ending == "csv")
        {
            await using var csv = new CsvWriter(stream);
            foreach (var row in rows)
            {
                await csv.RowAsync(row, cancellation);
            }
        }
        else
        {
            using var book = new WorkbookWriter(stream, Sheet);
            foreach (var row in rows)
            {
                book.Row(row);
            }
        }

        context.Response.Headers.CacheControl = "private, no-store";
        return new Download(Results.File(stream.ToArray(), file.ContentType), $"{file.Name}-{id}.{file.Ending}", place.Node.Name, Sheet);
    }

    private IEnumerable<object[]> Rows(NodeFigures view, NodeCoverage? coverage)
    {
        yield return ["组织", view.Name];
        yield return ["口径", view.Line == Line.Territorial ? "属地" : "行业"];
        yield return ["截至", view.AsOf.ToOffset(calendar.Offset).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)];
        yield return [];
        yield return ["类别", "组织关系", "本级", "含下级"];
        foreach (var cell in view.Cells)
        {
            yield return [AttendanceTable.NameOf(cell.Category), AttendanceTable.NameOf(cell.Relation), cell.Own, cell.Subtree];
        }

        yield return ["党员合计", "", view.OwnMembers, view.Totals.Members];
        yield return [];
        yield return ["组织类型", "数量"];
        foreach (var kind in view.Kinds)
        {
            yield return [RosterWords.Of(kind.Kind), kind.Count];
        }

        yield return ["党组织合计（党委、党总支、党支部含联合党支部）", view.Totals.Organisations];
        yield return [];
        yield return ["指标", "分子", "分母", "百分比", "分子口径", "分母口径"];
        foreach (var ratio in view.Ratios.Concat(coverage?.Ratios ?? []).DistinctBy(static ratio => ratio.Definition))
        {
            yield return
            [
                ratio.Definition.Zh, ratio.Numerator, ratio.Denominator, Percent(ratio.Tenths), ratio.Definition.NumeratorZh,
                ratio.Definition.DenominatorZh,
            ];
        }

        yield return [];
        yield return ["下级组织", "类型", "党员", "在册", "非在册", "积极分子", "名册人数", "党组织", "在册率"];
        foreach (var child in view.Children)
        {
            yield return
            [
                child.Name, RosterWords.Of(child.Kind), child.Members, child.Registered, child.Unregistered, child.Activists, child.People,
                child.Organisations, Percent(child.RegisteredTenths),
            ];
        }
    }

    /// <summary>Targets with both figures at the beginning and now.</summary>
    private IEnumerable<object[]> Rows(CoverageTargets targets)
    {
        yield return [];
        yield return ["覆盖目标", "起", "止", "目标", "起点分子", "起点分母", "起点", "现分子", "现分母", "现值", "还差", "状态", "截至", "依据"];
        foreach (var it in targets.Targets)
        {
            yield return
            [
                Definitions.All.First(definition => definition.Id == it.Measure).Zh, $"{it.Since:yyyy-MM-dd}", $"{it.Until:yyyy-MM-dd}", Percent(it.Goal), it.Base.Numerator,
                it.Base.Denominator, Percent(it.Base.Tenths), it.Now.Numerator, it.Now.Denominator, Percent(it.Now.Tenths),
                it.Remaining, NameOf(it.State), Moment(it.NowAt), it.Source,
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
            yield return [it.NodeName, it.Title, Moment(it.Since), Moment(it.Until), it.ReviewedAt is { } at ? Moment(at) : "", it.Reason];
        }

        yield return ["示范单位合计", units.Total];
    }

    private string Moment(long ms) =>
        DateTimeOffset.FromUnixTimeMilliseconds(ms).ToOffset(calendar.Offset).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    private static string NameOf(CoverageState state) => state switch
    {
        CoverageState.Reached => "已完成",
        CoverageState.OnTrack => "进度正常",
        CoverageState.Behind => "进度滞后",
        CoverageState.Missed => "到期未完成",
        _ => "已撤销",
    };

    private static string Percent(int? tenths) =>
        tenths is { } known ? string.Create(CultureInfo.InvariantCulture, $"{known / 10}.{known % 10}%") : "";
}
