namespace Platform.Core;

/// <summary>A preview as lines of text, for a terminal.</summary>
public sealed class PreviewText(TablePreview preview, bool chinese)
{
    private const int LinesListed = 20;

    /// <summary>Sheets, columns, what was passed over, the notes and the doubts.</summary>
    public IEnumerable<string> Reading() =>
        preview
            .Sheets.SelectMany(Sheet)
            .Concat(preview.Notes.SelectMany(Note))
            .Concat((preview.Doubts ?? []).Select(Doubt));

    /// <summary>One line for each kind.</summary>
    public IEnumerable<string> Problems() => preview.Problems.Select(Problem);

    private string Say(string zh, string en) => chinese ? zh : en;

    private IEnumerable<string> Sheet(SheetPreview sheet)
    {
        var name =
            sheet.Name.Length == 0 ? Say("表格", "the table") : Say($"工作表“{sheet.Name}”", $"sheet {sheet.Name}");
        yield return sheet.Skipped is { } skip
            ? Say($"{name}：不读取，{Why(skip)}", $"{name}: not read, because {Why(skip)}")
            : Say($"{name}：读到 {sheet.Records} 行", $"{name}: {sheet.Records} line(s) read");
        if (sheet.Skipped is not (null or SheetSkip.Headings))
        {
            yield break;
        }

        var columns = sheet.Columns.ToLookup(static it => it.Field is not null);
        if (columns[true].Any())
        {
            yield return Say("  读取的列：", "  columns read: ")
                + string.Join(Say("，", ", "), columns[true].Select(it => $"{Heading(it)} → {Field(it.Field!)}"));
        }

        if (columns[false].Any())
        {
            yield return Say("  不导入的列：", "  columns not read: ")
                + string.Join(Say("，", ", "), columns[false].Select(Heading));
        }

        foreach (var line in sheet.Passed)
        {
            yield return Say(
                $"  跳过第 {line.Line} 行（{Why(line.Kind)}）{line.Text}",
                $"  line {line.Line} passed over ({Why(line.Kind)}) {line.Text}"
            );
        }

        if (sheet.PassedCount - sheet.Passed.Length is var more and > 0)
        {
            yield return Say($"  另外还跳过 {more} 行", $"  {more} more line(s) passed over");
        }
    }

    private IEnumerable<string> Note(TableNote note) =>
        [
            Say(note.Zh, note.En),
            .. note.Items.Select(static it => $"  {it}"),
            .. note.Items.Length > 0 && note.Count > note.Items.Length
                ? [$"  … +{note.Count - note.Items.Length}"]
                : Array.Empty<string>(),
        ];

    private string Doubt(TableDoubt doubt) =>
        new TableProblem(doubt.Line, doubt.Kind, doubt.Zh, doubt.En) { Sheet = doubt.Sheet }.Sentence(chinese)
        + doubt.Taken switch
        {
            true => Say("；已指定导入", "; taken as asked"),
            false => Say("；这一行不导入，除非用 --take 指定", "; left out, unless --take names it"),
            null => "",
        };

    private string Problem(ProblemGroup group)
    {
        if (group.Places is not [var first, ..])
        {
            return Say(group.Zh, group.En);
        }

        var sentence = new TableProblem(first.Line, group.Kind, group.Zh, group.En) { Sheet = first.Sheet }.Sentence(
            chinese
        );
        var others =
            string.Join(
                Say("、", ", "),
                group
                    .Places.Skip(1)
                    .Take(LinesListed)
                    .Select(it => TableProblem.Place(it.Sheet == first.Sheet ? "" : it.Sheet, it.Line, chinese))
            ) + (group.Count > LinesListed + 1 ? " …" : "");
        return group.Count == 1
            ? sentence
            : Say(
                $"{sentence}（共 {group.Count} 处，还有{others}）",
                $"{sentence} ({group.Count} times; also {others})"
            );
    }

    private string Heading(ColumnPreview column) =>
        column.Heading.Length > 0 ? column.Heading : Say($"第 {column.Column + 1} 列", $"column {column.Column + 1}");

    private string Field(string id) => preview.Fields.Where(it => it.Id == id).Select(it => Say(it.Zh, it.En)).First();

    private string Why(SheetSkip skip) =>
        skip switch
        {
            SheetSkip.Empty => Say("它是空的", "it is empty"),
            SheetSkip.Hidden => Say("它是隐藏的", "it is hidden"),
            SheetSkip.Named => Say(
                "从名称或标题看不是要导入的内容",
                "its name or title says that it lists something else"
            ),
            SheetSkip.Headings => Say("没有找到需要的表头", "it lacks the headings that are needed"),
            _ => Say("已指定跳过", "it was left out"),
        };

    private string Why(LineKind kind) =>
        kind switch
        {
            LineKind.Title => Say("标题", "title"),
            LineKind.Headings => Say("重复的表头", "headings again"),
            LineKind.Section => Say("小标题", "section"),
            LineKind.Unfilled => Say("没有填写", "not filled in"),
            LineKind.Total => Say("合计", "total"),
            LineKind.Signature => Say("签名", "signature"),
            LineKind.Aside => Say("已离开，或在不导入的小标题下", "has left, or is in a section that is not imported"),
            LineKind.Note => Say("说明", "note"),
            _ => Say("已指定跳过", "left out"),
        };
}
