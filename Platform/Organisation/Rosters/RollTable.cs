namespace Platform.Organisation;

/// <summary>
/// Tree and rolls as the tables that an import reads: what is exported here can be imported into an empty hub and gives
/// the same organisations and people.
/// </summary>
public static class RollTable
{
    public const string NodeSheet = "组织";
    public const string PeopleSheet = "党员";
    public const string EnterpriseSheet = "企业";

    /// <summary>Stands for a name that its member does not show to whoever exports.</summary>
    public const string Withheld = Privacy.Withheld;

    public static readonly string[] NodeHeader = ["组织路径", "组织类别", "地区代码", "条线上级"];

    public static readonly string[] EnterpriseHeader =
    [
        "组织路径",
        "企业名称",
        "行业",
        "所在地区",
        "职工人数",
        "覆盖方式",
        "申报党员",
        "单位类型",
        "规模以上",
    ];

    private static readonly string[] Header = ["组织路径", "姓名", "类别", "手机", "入党日期", "组织关系", "职务"];

    public static string[] PeopleHeader(bool numbers) =>
        numbers ? [.. Header, "登记号码", "工号", "部门"] : [.. Header, "工号", "部门"];

    /// <summary>Further columns follow those of <see cref="PeopleHeader"/>.</summary>
    public static IEnumerable<string> KeptHeader(IEnumerable<string> headings) =>
        headings.Select(static it => $"{KeptValue.Mark}：{it}");

    /// <summary>They come last, so that the kept columns stay where programs expect them.</summary>
    public static readonly string[] DayHeader = ["转正日期", "转入日期", "任职日期"];

    /// <summary>Posts that began on different days have a day each, in the order of 职务.</summary>
    public static string[] DayCells(
        ExportPerson person,
        IReadOnlyList<ExportOffice> offices,
        IReadOnlyDictionary<string, ExportNode> nodes
    )
    {
        string[] starts =
        [
            .. offices
                .Where(it => PostOf(it, person, nodes).Length > 0)
                .Select(static it => $"{it.BeganOn ?? DayOf(it.BeganAt):O}"),
        ];
        return
        [
            RosterWords.HasJoined(person.Category) ? $"{person.ConfirmedOn:O}" : "",
            $"{DayOf(person.MovedAt) ?? person.ArrivedOn:O}",
            starts.Distinct().Count() > 1
                ? string.Join('、', starts.Select(static it => it.Length > 0 ? it : RosterWords.Unknown))
                : starts.FirstOrDefault() ?? "",
        ];

        static DateOnly? DayOf(DateTimeOffset? at) => at is { } known ? HubCalendar.Usual.DateOf(known) : null;
    }

    public static IEnumerable<string> KeptCells(ExportPerson person, IEnumerable<string> headings) =>
        headings.Select(heading => person.Kept.FirstOrDefault(it => it.Heading == heading)?.Text ?? "");

    public static object[] Cells(ExportNode node, IReadOnlyDictionary<string, ExportNode> nodes) =>
        [
            PathOf(node.Path, nodes),
            RosterWords.Get(node.Kind),
            node.Region ?? "",
            node.Sector is { } sector && nodes.TryGetValue(sector, out var above) ? PathOf(above.Path, nodes) : "",
        ];

    /// <summary>
    /// An enterprise of the registry. Whose seat it is and which of the declared are the hub's members is in no file:
    /// that would name members.
    /// </summary>
    public static object[] Cells(
        ExportEnterprise enterprise,
        IEnumerable<RosterDeclared> declared,
        IReadOnlyDictionary<string, ExportNode> nodes
    ) =>
        [
            PathOf(enterprise.Path, nodes),
            enterprise.Name,
            enterprise.Industry,
            enterprise.Region,
            enterprise.Staff == 0 ? "" : (int)enterprise.Staff,
            EnterpriseWords.Get(enterprise.Cover),
            EnterpriseWords.Get(declared),
            EnterpriseWords.Get(enterprise.Kind),
            enterprise.Large ? "是" : "",
        ];

    /// <param name="guarded">
    /// The number is led by an apostrophe, so that spreadsheets do not round it out of a text file.
    /// </param>
    public static object[] Cells(
        ExportPerson person,
        IReadOnlyList<ExportOffice> offices,
        IReadOnlyDictionary<string, ExportNode> nodes,
        bool numbers,
        bool guarded
    )
    {
        var posts = string.Join(
            '、',
            offices.Select(office => PostOf(office, person, nodes)).Where(static post => post.Length > 0)
        );
        object[] cells =
        [
            PathOf(person.Path, nodes),
            person.Name,
            RosterWords.Get(person.Category),
            person.Phone ?? "",
            !RosterWords.HasJoined(person.Category) || person.Name == Withheld
                ? ""
                : person.JoinedOn?.ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture)
                    ?? RosterWords.Unknown,
            RosterWords.Get(person.Relation),
            posts,
        ];
        object[] number = numbers ? [guarded && person.Number.Length > 0 ? $"'{person.Number}" : person.Number] : [];
        return
        [
            .. cells,
            .. number,
            guarded && person.StaffNumber is ['0', ..] ? $"'{person.StaffNumber}" : person.StaffNumber ?? "",
            person.Department ?? "",
        ];
    }

    /// <summary>An example of each sheet, for those who fill one in.</summary>
    public static readonly object[] NodeExample = ["示例集团党委/研发党支部", "党支部", "110108", ""];

    public static readonly object[] EnterpriseExample =
    [
        "示例集团党委/研发党支部",
        "示例科技有限公司",
        "软件",
        "海淀区",
        120,
        "区域兜底",
        "李小红(正式党员)、周青(预备党员)",
        "非公企业",
        "是",
    ];

    public static readonly object[] PersonExample =
    [
        "示例集团党委/研发党支部",
        "王小明",
        "正式党员",
        "13800000000",
        "2016-07-01",
        "在册",
        "书记",
    ];

    private static string PathOf(string path, IReadOnlyDictionary<string, ExportNode> nodes) =>
        string.Join(
            '/',
            path.Split('/', StringSplitOptions.RemoveEmptyEntries)
                .Select(id => nodes.TryGetValue(id, out var node) ? RosterPath.AsLevel(node.Name) : id)
        );

    // A post on a node that is not on the member's path cannot be told by a path; the file leaves it out.
    private static string PostOf(
        ExportOffice office,
        ExportPerson person,
        IReadOnlyDictionary<string, ExportNode> nodes
    )
    {
        var word = RosterPost.Word(office.Role);
        return office.Path == person.Path ? word
            : person.Path.StartsWith(office.Path, StringComparison.Ordinal)
            && nodes.TryGetValue(office.Node, out var node)
                ? node.Name + word
            : "";
    }
}
