using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>
/// The columns of a sheet of people that hold none of a roster's values, but whose cells may contradict a default: dates of
/// steps, ticks below a post, a category under any heading. A heading only says what its column is about; the cell decides.
/// </summary>
internal sealed class SideColumns
{
    public SideColumns(TableSheet sheet)
    {
        Sheet = sheet;
        All = [.. sheet.OtherColumns().Where(static it => !RosterColumn.Category.Excludes(it.Heading))];
        // A remark that is kept as text is a remark still.
        Remarks =
        [
            .. sheet.ColumnsOf(RosterColumn.Remark),
            .. All.Where(static it => RosterColumn.Remark.Rank(it.Heading) is not null).Select(static it => it.Column),
        ];
        Steps =
        [
            .. from it in All let step = StepOf(it.Heading) where step is not null select (it.Column, step.Value),
            (sheet.ColumnOf(RosterColumn.Probation), Category.Probationary),
        ];
        Posts =
        [
            // Below 党内职务, each post may have a column of ticks.
            .. from column in All.Select(static it => it.Column).Append(sheet.ColumnOf(RosterColumn.Post))
            from post in PostsIn(
                sheet.HeadingAt(column).Split(' ') is [.., { Length: > 1 } last] ? last : sheet.HeadingAt(column)
            )
            select (column, post),
        ];
        Registered = [.. All.Where(static it => AsksRegistered.IsMatch(it.Heading)).Select(static it => it.Column)];
    }

    public TableSheet Sheet { get; }

    /// <summary>Without those about somebody else, and those that were left out in the preview.</summary>
    public (int Column, string Heading)[] All { get; }

    public int[] Remarks { get; }

    /// <summary>With the category that the step leads to.</summary>
    public (int Column, Category Reached)[] Steps { get; }

    public (int Column, RosterPostWord Post)[] Posts { get; }

    /// <summary>是否在册.</summary>
    public int[] Registered { get; }

    /// <summary>Null where the heading names no step that has been taken.</summary>
    public static Category? StepOf(string heading) =>
        IsAboutOtherTimes(heading) ? null
        : Confirmation.IsMatch(heading) ? Category.Full
        : heading.Contains("预备", StringComparison.Ordinal) && !heading.Contains('役') ? Category.Probationary
        : heading.Contains("发展对象", StringComparison.Ordinal) ? Category.Candidate
        : heading.Contains("积极分子", StringComparison.Ordinal) ? Category.Activist
        : Application.IsMatch(heading) ? Category.Applicant
        : null;

    /// <summary>入党前政治面貌 and 拟发展时间 say nothing about today.</summary>
    public static bool IsAboutOtherTimes(string heading) => OtherTimes.IsMatch(heading);

    public static bool IsDateOrTick(string cell) =>
        TableText.IsYes(cell) || TableText.IsNo(cell) || TableDate.Read(cell) is not null;

    /// <summary>Most of its cells are categories, and not only words that are jobs as well: 职工, 指导员.</summary>
    public static bool HoldsCategories(string heading, IReadOnlyList<string> cells) =>
        !IsAboutOtherTimes(heading)
        && cells.Count(static it => RosterWords.ToCategory(it) is not null) * 2 > cells.Count
        && cells.Any(static it => RosterWords.ToCategory(it) is { } category && RosterWords.IsStage(category));

    public static bool HoldsPost(string heading, IReadOnlyList<string> cells) =>
        PostsIn(heading).Any(post => cells.Any(TableText.IsYes) || (post.Role == Role.GroupLeader && cells.Count > 0));

    // 学术委员 and 销售组长 are no posts.
    private static IEnumerable<RosterPostWord> PostsIn(string heading) =>
        RosterPost
            .Read(Question.Replace(TableText.Squeeze(heading), ""), isParty: false)
            .Posts.Where(static it => it.Name is null);

    private static Regex OtherTimes =>
        field ??= Regexes.Compile("^原|入党前|入党时(?!间)|拟|计划|预计|目标|下一?步|延[长期]|按期|取消|期满|应转正");

    private static Regex Confirmation =>
        field ??= Regexes.Compile("转正(?!申请)|正式党员|^是否(为|是)?正式$|^(类别)?正式$");

    private static Regex Application =>
        field ??= Regexes.Compile("入党申请|申请入党|^(?!.*转正).*申请[书人]|^(递交|提交)?申请的?(日期|时间)");

    private static Regex Question => field ??= Regexes.Compile(@"^(党内职务)?(是否(为|是|担任|兼任|任)?)?|\(.*\)$");

    private static Regex AsksRegistered =>
        field ??= Regexes.Compile("^(组织关系)?是否(在册(党员)?|在本(支部|单位|组织))$");
}
