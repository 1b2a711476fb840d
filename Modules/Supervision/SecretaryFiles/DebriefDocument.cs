using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;

namespace Modules.Supervision;

/// <summary>
/// The debrief 述职报告 as a Word document. It is protected, and only the secretary's own words are left open to editing.
/// The level above fetches the same document from the hub, so a copy with other figures convinces nobody.
/// </summary>
internal static class DebriefDocument
{
    public const string ContentType = WordWriter.ContentType;
    private static readonly string[] Grades = ["优秀", "合格", "基本合格", "不合格"];

    /// <param name="prompts">An unwritten part gets an opening line.</param>
    public static byte[] Write(SecretaryFile file, HubCalendar calendar, bool prompts)
    {
        var posts = file.Terms.Where(it =>
            it.Role == Role.Secretary
            && calendar.DateOf(it.Since).Year <= file.Year
            && !(it.Until < calendar.At(new DateOnly(file.Year, 1, 1), default))
        );
        var body = new Body(
            Heading($"{file.Year} 年度抓党建工作述职报告", title: true),
            Line($"{string.Join('、', posts.Select(static it => it.NodeName).Distinct())}书记　{file.Name}"),
            Heading("一、基本情况")
        );
        body.Append(Figures(file).Select(Line));
        body.Append(
            Line(
                $"以上数字由系统据实生成，只计本人任职期间，截至 {calendar.DateOf(file.AsOf):yyyy-MM-dd} {calendar.TimeOf(file.AsOf)}。"
            )
        );
        foreach (var (nth, words) in file.Debrief!.Index())
        {
            var (heading, draft) = words.Part switch
            {
                DebriefPart.Work => ("二、主要做法", "一年来，我履行抓党建第一责任人的职责，主要做了以下工作。"),
                DebriefPart.Problems => ("三、存在的问题", "对照上面的数字和上级的要求，还有以下不足。"),
                _ => ("四、下一步打算", "明年，我打算着重做好以下几件事。"),
            };
            body.Append(
                Heading(heading),
                new PermStart { Id = nth + 1, EditorGroup = RangePermissionEditingGroupValues.Everyone }
            );
            body.Append((words.Text.Length > 0 || !prompts ? words.Text : draft).Split('\n').Select(Line));
            body.Append(new PermEnd { Id = nth + 1 });
        }

        using var stream = new MemoryStream();
        using (var document = WordprocessingDocument.Create(stream, WordprocessingDocumentType.Document))
        {
            var main = document.AddMainDocumentPart();
            main.Document = new Document(body);
            main.AddNewPart<DocumentSettingsPart>().Settings = new Settings(
                new DocumentProtection { Edit = DocumentProtectionValues.ReadOnly, Enforcement = true }
            );
        }

        return stream.ToArray();
    }

    private static IEnumerable<string> Figures(SecretaryFile file) =>
        [
            $"有效组织生活 {file.Gatherings.Length} 次"
                + string.Concat(
                    file.Gatherings.SelectMany(static it => it.CountsAs)
                        .CountBy(static it => it)
                        .Select(static it => $"，{it.Key.Word()} {it.Value} 次")
                )
                + "（含参加上级或联合举办的；一次活动兼作几项的，各计一次）。",
            $"年度任务：应完成 {file.Duties.Denominator} 项，已完成 {file.Duties.Numerator} 项，完成率 {Percent(file.Duties.Tenths)}。",
            FormattableString.Invariant(
                $"本人学时 {file.Hours}{(file.HoursTarget is { } target ? $"，目标 {target}" : "")}。"
            ),
            $"走访企业 {file.Visits.Length} 次。",
            $"接受审核 {file.Audits.Length} 次，发现问题 {file.Audits.Sum(static it => it.Findings)} 个，其中 {file.Audits.Sum(static it => it.OpenFindings)} 个尚未销号。",
            .. file.Ratings.Select(static it =>
                $"民主评议 {it.Ballots} 票：{string.Join('，', Grades.Zip(it.Counts, static (grade, count) => $"{grade} {count} 票"))}。"
            ),
            .. file
                .Goals.Where(static it => it.AgreedBy is not null)
                .Select(static it => $"年度目标“{it.Text}”：{Mark(it.Mark)}。"),
        ];

    private static string Mark(GoalMark? mark) =>
        mark switch
        {
            GoalMark.Reached => "已达到",
            GoalMark.Partly => "部分达到",
            GoalMark.Missed => "未达到",
            _ => "上级尚未评定",
        };

    private static string Percent(int? tenths) => tenths is { } value ? $"{value / 10}.{value % 10}%" : "—";

    private static Paragraph Heading(string text, bool title = false) =>
        new(
            new ParagraphProperties(
                new SpacingBetweenLines { Before = "240", After = "120" },
                new Justification { Val = title ? JustificationValues.Center : JustificationValues.Left }
            ),
            new Run(new RunProperties(new Bold(), new FontSize { Val = title ? "40" : "30" }), TextOf(text))
        );

    private static Paragraph Line(string text) =>
        new(
            new ParagraphProperties(
                new SpacingBetweenLines { Line = "360", LineRule = LineSpacingRuleValues.Auto },
                new Indentation { FirstLine = "560" }
            ),
            new Run(new RunProperties(new FontSize { Val = "28" }), TextOf(text))
        );

    private static Text TextOf(string text) =>
        new(CellText.ForXml(text)) { Space = SpaceProcessingModeValues.Preserve };
}
