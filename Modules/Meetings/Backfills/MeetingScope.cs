using System.Text.RegularExpressions;
using static Modules.Meetings.MeetingColumns;

namespace Modules.Meetings;

/// <summary>Finds the lines of a 台账 that are no meetings of this branch: sections, those of others, and those never held.</summary>
/// <param name="own">The name of the branch.</param>
/// <param name="neighbours">The names of the organisations beside it.</param>
internal sealed class MeetingScope(TableReading reading, string own, IEnumerable<string> neighbours)
{
    private readonly string _own = Core(own);
    private readonly HashSet<string> _others = [.. neighbours.Select(Core)];

    public bool Takes(TableRecord line)
    {
        if (
            line.Row.Cells.Count(static it => !string.IsNullOrWhiteSpace(it)) == 1
            && (!MeetingTimes.HasDay(line.Plain(Day)) || IsPeriod(line.Plain(Day)))
        )
        {
            line.PassOver(LineKind.Section);
            return false;
        }

        if (OtherBranch(line) is { } other)
        {
            reading.Doubt(
                line,
                new DoubtCause(
                    "other-branch",
                    $"这是“{other}”的会议，不是{own}的",
                    $"this is a meeting of {other}, not of {own}"
                )
            );
        }

        if (NotHeld(line) is { } words)
        {
            reading.Doubt(
                line,
                new DoubtCause(
                    "not-held",
                    $"表格写着“{words}”，会议可能没有召开",
                    $"the table says “{words}”, so it may not have been held"
                )
            );
        }

        return !line.IsHeld;
    }

    /// <summary>第一季度, 2026年3月: a section that says nothing about kind or branch.</summary>
    public static bool IsPeriod(string caption) =>
        caption.Length > 0 && Period.Replace(TableText.Squeeze(caption), "").Length == 0;

    private static string Core(string name) => RosterPath.Likeness(RosterPath.Split(name)[^1].Name).Split('/')[0];

    private static string? NotHeld(TableRecord line)
    {
        var state = TableText.Squeeze(line.Plain(State));
        if (
            line.Sheet.Has(State)
            && !TableText.IsYes(state)
            && (Against.IsMatch(state) || !Held.IsMatch(state))
            && line.Sheet.FirstRows.Any(it => it[line.Sheet.ColumnOf(State)].Trim().Length > 0)
        )
        {
            return $"{line.Sheet.HeadingOf(State)}：{state}";
        }

        // A topic may be about something else that was called off.
        return line.Sheet.ColumnsOf(Remark).Select(line.Plain).FirstOrDefault(Against.IsMatch)
            ?? line.Row.Cells.Select(TableText.Squeeze)
                .Select(static it => AsAside.Match(it))
                .FirstOrDefault(static it => it.Success)
                ?.Value;
    }

    private string? OtherBranch(TableRecord line)
    {
        if (line.Text(Branch) is { Length: > 0 } cell)
        {
            return IsOwn(cell) ? null : cell;
        }

        var inCells = BranchesIn([line.Text(Topic), line.Text(Sort), .. line.Sheet.ColumnsOf(Remark).Select(line.Text)])
            .Where(it => _others.Contains(Core(it)));
        var above = line
            .Sheet.Captions.Where(static it => it.Length > 0)
            .SelectMany(it => !Core(it).All(char.IsDigit) && _others.Contains(Core(it)) ? [it] : BranchesIn([it]));
        return inCells.Concat(above.Take(1)).FirstOrDefault(it => !IsOwn(it));
    }

    private static IEnumerable<string> BranchesIn(string[] texts) =>
        Captions
            .Organisations(texts.Select(static it => Period.Replace(it, " ")))
            .Where(static it => it.Contains("支部", StringComparison.Ordinal))
            .Select(static it => it[..(it.IndexOf("支部", StringComparison.Ordinal) + 2)]);

    /// <summary>Also with the company's name before it, or without. 第十一支部 is not 第一支部.</summary>
    private bool IsOwn(string name)
    {
        var core = Core(name);
        return core == _own
            || name is "本支部"
            || (
                !_others.Contains(core)
                && (Ends(core, _own) || Ends(_own, core) || name.Contains(own, StringComparison.Ordinal))
            );

        static bool Ends(string whole, string end) =>
            whole.Length > end.Length
            && whole.EndsWith(end, StringComparison.Ordinal)
            && !char.IsDigit(whole[^(end.Length + 1)]);
    }

    private static Regex Period =>
        field ??= Regexes.Compile(
            "20[0-9]{2}年?度?|第?[一二三四1-4]季度|[上下]半年|[0-9一二三四五六七八九十]{1,2}月份?"
        );

    private static Regex Against => field ??= Regexes.Compile($"(?<!按)({MeetingCells.NotHeld})");

    private static Regex AsAside =>
        field ??= Regexes.Compile(
            $@"(?<=^|[(【\[])(本[次月]|会议|活动|因.{{1,6}}|[已尚暂])*({MeetingCells.NotHeld})(召开|[至到].{{1,12}})?(?=[)】\]]|。?$)"
        );

    private static Regex Held =>
        field ??= Regexes.Compile(
            "^(已|按[期时]|按计划|如期|正常|完成|召开|结束|良好|较?好|100%|held|done)",
            RegexOptions.IgnoreCase
        );
}
