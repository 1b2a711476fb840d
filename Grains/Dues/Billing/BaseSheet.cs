using System.Globalization;
using System.Text.RegularExpressions;
using Dapper;
using Grains.Organisation;

namespace Grains.Dues;

/// <param name="Income">Of their latest base; null where they have none.</param>
[method: ExplicitConstructor]
public sealed record BasePerson(
    string Id,
    string Number,
    string Name,
    string Path,
    Relation Relation,
    IncomeKind? Income = null
);

/// <summary>
/// Reads the bases in a table, and adds what is wrong to its problems. A problem never repeats what a cell holds.
/// </summary>
public sealed partial class BaseSheet(
    TableReading reading,
    IReadOnlyList<BasePerson> people,
    DuesPolicy policy,
    DateOnly today,
    Actor officer,
    IReadOnlyList<DuesBase> officersBases,
    DateTimeOffset now
)
{
    /// <summary>Of the template.</summary>
    public static readonly string[] Columns = ["登记号码", "组织路径", "姓名", "类别", "基数", "币种", "起始月份"];

    private static readonly (IncomeKind Kind, string[] Words)[] Kinds =
    [
        (IncomeKind.Retired, ["退休", "离休", "养老金"]),
        (IncomeKind.Annual, ["年薪"]),
        (IncomeKind.SelfEmployed, ["个体", "自由职业", "灵活就业"]),
        (IncomeKind.Farmer, ["农民"]),
        (IncomeKind.Student, ["学生"]),
        (IncomeKind.Jobless, ["失业", "下岗"]),
        (IncomeKind.OnRelief, ["低保"]),
        (IncomeKind.Monthly, ["月薪", "在职", "在岗"]),
    ];

    private static readonly TableField Base = new(
        "base",
        "基数",
        "base",
        "(月|每月)?(党费)?(计算|交纳|缴纳|交费|缴费|核定|计费)*基数元?|base",
        ".*基数.*"
    )
    {
        Unless = ["原", "上年", "调整前", "社保基数", "公积金基数"],
        Prefers = ["合计", "小计", "总额", "调整后", "新"],
        NeedsChoice = true,
    };

    private static readonly TableField Income = new(
        "income",
        "类别",
        "kind of income",
        "(收入|交费|缴费|薪酬)(类别|类型)|kind|income",
        "(人员|党员)?(类别|类型|身份|性质|状态)|(在职|在岗)(状态|情况)|在职或?退休"
    )
    {
        Fits = static cell => KindIn(cell) is not null,
    };

    private static readonly TableField Retired = new("retired", "是否退休", "retired", "是否已?离?退休");

    private static readonly TableField Currency = new("currency", "币种", "currency", "币种|币别|货币(种类)?|currency");

    private static readonly TableField Since = new(
        "since",
        "起始月份",
        "first month",
        "(起始|开始|生效|执行|起算|起交|起缴|启用)(月份?|年月|日期|时间)|since",
        "(所属|交费|缴费|交纳|缴纳|党费)?(月份|年月|所属期)|month"
    );

    private static readonly TableField[] Others = [RosterColumn.Path, Income, Retired, Currency, Since];

    public static readonly TableKind Kind = new(
        50_000,
        new TableShape([RosterColumn.Name, Base], [RosterColumn.Number, .. Others]),
        new TableShape([RosterColumn.Number, Base], Others)
    );

    private readonly Dictionary<string, BasePerson> _byNumber = people.ToDictionary(static it => it.Number);
    private readonly ILookup<string, BasePerson> _byName = people.ToLookup(static it => NameKey(it.Name));
    private readonly HashSet<(string, DateOnly)> _seen = [];
    private BaseUnit _unit = new(1, null, false);
    private int _line = 1;

    public List<DuesBase> Bases { get; } = [];

    public BaseSheet Read()
    {
        reading.Problems.AddRange(
            reading
                .Sheets.Where(static it => !it.Has(Since) && MonthOf(it) is null)
                .Select(static it => TableProblem.MissingColumn(it.HeadingLine, Since) with { Sheet = it.Name })
        );
        foreach (var sheet in reading.Sheets)
        {
            _unit = BaseUnit.Of(sheet.HeadingOf(Base), sheet.Titles);
            if (_unit.IsYearly)
            {
                reading.Problems.Add(
                    new TableProblem(
                        sheet.HeadingLine,
                        "yearly",
                        "表头写的是按年的金额，而基数按月计，请换算后再导入。",
                        "The heading names a yearly amount, but a base is monthly. Please convert it first."
                    )
                    {
                        Sheet = sheet.Name,
                    }
                );
            }

            foreach (var row in reading.Records(sheet))
            {
                _line = row.Line;
                Read(row);
            }
        }

        _line = 1;
        Check(Bases.Count + reading.Problems.Count > 0, "empty", null, "文件里没有填写基数。", "No base is filled in.");
        return this;
    }

    private void Read(TableRecord row)
    {
        // A row of the template that was left as it came.
        if ((row.Plain(Income), row.Plain(Base)) is ("", ""))
        {
            row.PassOver();
            return;
        }

        var before = reading.Problems.Count;
        var person = Person(row);
        var kind = KindOf(row, person);
        var (fen, since) = (Amount(row, kind), FirstMonth(row));
        if (reading.Problems.Count > before)
        {
            return;
        }

        var currency = row.Plain(Currency).ToUpperInvariant() switch
        {
            "" => _unit.Currency ?? Money.Currency,
            "人民币" or "RMB" or "元" => Money.Currency,
            var word => BaseUnit.CodeIn(word) ?? word,
        };
        if (currency != Money.Currency)
        {
            reading.Note("currency", $"{{n}} 个基数的币种是 {currency}", $"Bases in {currency}: {{n}}", person!.Name);
        }

        var read = new DuesBase(person!.Id, since!.Value.FirstOfMonth(), kind, fen, currency, officer.Name, now);
        if (
            Check(Pricing.IsValid(read, policy, today), "base", null, DuesRefusals.Base.Zh, DuesRefusals.Base.En)
            && Check(
                read.Member != officer.Member || !BaseService.IsNew(officersBases, read),
                "own-base",
                Base,
                DuesRefusals.OwnBase.Zh,
                DuesRefusals.OwnBase.En
            )
            && Check(
                _seen.Add((read.Member, read.Since)),
                "person-twice",
                null,
                "同一个人、同一个月份出现了两次。",
                "This person appears twice for the same month."
            )
        )
        {
            Bases.Add(read);
        }
    }

    private BasePerson? Person(TableRecord row)
    {
        var (number, name) = (TableText.Compact(row.Plain(RosterColumn.Number)), NameKey(row.Text(RosterColumn.Name)));
        if (number.Length > 0)
        {
            var holder = _byNumber.GetValueOrDefault(number);
            return
                Check(
                    holder is not null || !CutByExcel().IsMatch(number),
                    "rounded",
                    RosterColumn.Number,
                    "登记号码被 Excel 截成了 15 位，请把该列设为文本。",
                    "Excel cut the number to 15 digits. Please format the column as text."
                )
                && IsInBooks(holder is not null, RosterColumn.Number)
                && Check(
                    name.Length == 0 || name == NameKey(holder!.Name),
                    "name",
                    RosterColumn.Name,
                    "姓名与登记号码不符。",
                    "The name does not match the number."
                )
                ? holder
                : null;
        }

        // 岑溪（退休）
        List<BasePerson> named = [.. _byName.Contains(name) ? _byName[name] : _byName[name.Split('(')[0]]];
        var path = row.Text(RosterColumn.Path);
        var place =
            path.Length > 0 || named.Count < 2
                ? path
                : Captions
                    .Organisations([.. row.Sheet.Sections.TakeLast(1), row.Sheet.Name, .. row.Sheet.Titles])
                    .FirstOrDefault()
                    ?? "";
        var found = named.FindAll(it => place.Length == 0 || IsIn(it, place));
        found = found.FindAll(it => it.Path == path) is { Count: > 0 } exact ? exact : found;
        return
            Check(name.Length > 0, "blank", RosterColumn.Name, "没有填写姓名。", "The name is not filled in.")
            && IsInBooks(named.Count > 0, RosterColumn.Name)
            && Check(
                found.Count > 0,
                "person-elsewhere",
                RosterColumn.Path,
                "账里有这个姓名，但不在表格写的那个组织。",
                "Your books have this name, but not in the organisation that the table names."
            )
            && Check(
                found.Count == 1,
                "namesakes",
                RosterColumn.Name,
                "有同名的党员，请填写所在支部或登记号码。",
                "Several members have this name. Please add the branch or the registration number."
            )
            ? found[0]
            : null;
    }

    private bool IsInBooks(bool holds, TableField field) =>
        Check(holds, "person-unknown", field, "你负责的账里没有这位党员。", "This member is not in your books.");

    /// <summary>Every level that the cell names is on the person's path, in any of its spellings.</summary>
    private static bool IsIn(BasePerson person, string place)
    {
        var levels = RosterPath.Split(person.Path).Select(static it => RosterPath.Likeness(it.Name)).ToHashSet();
        return TableText
                .Squeeze(person.Path)
                .Replace("/", "", StringComparison.Ordinal)
                .EndsWith(TableText.Squeeze(place), StringComparison.Ordinal)
            || RosterPath
                .Split(place)
                .All(it =>
                    levels.Contains(RosterPath.Likeness(it.Name))
                    || levels.Contains(RosterPath.Likeness($"{it.Name}党支部"))
                );
    }

    private IncomeKind KindOf(TableRecord row, BasePerson? person)
    {
        var cell = row.Plain(Income);
        // 正式党员 says nothing about income.
        if (KindIn(cell) is not null || (cell.Length > 0 && RosterWords.ToCategory(cell) is null))
        {
            Check(
                KindIn(cell) is not null,
                "word",
                Income,
                "类别应为月薪、年薪、个体、退休、农民、学生、失业或低保。",
                "The kind must be 月薪, 年薪, 个体, 退休, 农民, 学生, 失业 or 低保."
            );
            return KindIn(cell) ?? IncomeKind.Monthly;
        }

        // Sheets and titles also name branches, as in 学生处党支部.
        var told = row
            .Sheet.Sections.TakeLast(1)
            .Append(row.Sheet.Name)
            .Concat(row.Sheet.Titles.Take(1))
            .Select(static it =>
                KindOfPeople().Matches(TableText.Squeeze(it)) is [var only] ? KindIn(only.Value) : null
            )
            .Prepend(
                TableText.IsYes(row.Plain(Retired))
                || row.Row.Cells.Any(static it => SaysRetired().IsMatch(TableText.Squeeze(it)))
                    ? IncomeKind.Retired
                : row.Plain(Retired) == "否" ? IncomeKind.Monthly
                : null
            )
            .Append(person?.Income is { } stored and not IncomeKind.Monthly && !Pricing.IsFlat(stored) ? stored : null)
            .FirstOrDefault(static it => it is not null);
        var word = Array.Find(Kinds, it => it.Kind == (told ?? IncomeKind.Monthly)).Words[0];
        reading.Note(
            "income",
            $"没有注明类别的 {{n}} 人按“{word}”导入{(told is null ? "" : "，依据是备注、标题、工作表的名称或原来的类别")}",
            $"People without a kind of income who are taken for {word}: {{n}}",
            told is null ? null : row.Text(RosterColumn.Name)
        );
        return told ?? IncomeKind.Monthly;
    }

    private long Amount(TableRecord row, IncomeKind kind)
    {
        var cell = row.Plain(Base);
        long?[] parts = [.. cell.Split('/', '、').Select(it => Money.Parse(Yuan(it.Trim(), _unit.Times)))];
        // An unquoted 12,345.50 has moved its second half into the next column.
        var isSplit =
            row.Sheet.IsDelimited && Thousands().IsMatch($"{cell},{row.Row[row.Sheet.ColumnOf(Base) + 1].Trim()}");
        if (
            !Check(
                !isSplit,
                "width",
                Base,
                "基数里的逗号被当成了分隔符，请去掉逗号。",
                "The comma in the base was taken for a separator. Please remove it."
            )
            || (Pricing.IsFlat(kind) && cell.Length == 0)
            || !Check(
                !parts.Contains(null) && (parts.Length == 1 || (parts.Length == 3 && kind == IncomeKind.SelfEmployed)),
                "amount",
                Base,
                "基数应为金额，不能为空或负数，最多两位小数。",
                "The base is an amount that is not empty or negative, with at most two decimals."
            )
        )
        {
            return 0;
        }

        if (_unit.Times > 1)
        {
            reading.Note(
                "unit",
                $"{{n}} 个基数按表格注明的单位乘以 {_unit.Times}",
                $"Bases that are multiplied by {_unit.Times}, as the table's unit says: {{n}}"
            );
        }
        else if (Money.Parse(row.Unrounded(Base)) is { } exact && exact != parts[0])
        {
            reading.Note(
                "as-shown",
                "{n} 个基数按表格里显示的数导入，单元格里还有没显示的小数",
                "Bases that are taken as shown, without the decimals that their cell hides: {n}",
                row.Text(RosterColumn.Name)
            );
        }

        return Pricing.IsFlat(kind) ? 0 : Pricing.Average([.. parts.Select(static it => it!.Value)]);
    }

    private DateOnly? FirstMonth(TableRecord row)
    {
        if (!row.Sheet.Has(Since) && MonthOf(row.Sheet) is { } month)
        {
            reading.Note(
                "since",
                $"{{n}} 个基数从 {month.Year} 年 {month.Month} 月起算，依据是标题",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Bases that begin in {month:yyyy-MM}, as the title says: {{n}}"
                )
            );
            return month;
        }

        var before = reading.Problems.Count;
        var date = row.Date(Since, reading.Problems);
        Check(
            date is { IsInOneMonth: true } || reading.Problems.Count > before,
            "date",
            Since,
            "起始月份请写成 2026-01。",
            "Write the first month as 2026-01."
        );
        return date?.First;
    }

    /// <summary>The month that the title names, as in 2026年9月党费收缴明细表; a day there is when the table was made.</summary>
    private static DateOnly? MonthOf(TableSheet sheet) =>
        sheet
            .Titles.Take(1)
            .Append(sheet.Name)
            .Select(static it => TableDate.Read(Month().Match(TableText.Squeeze(it)).Value)?.First)
            .FirstOrDefault(static it => it is not null);

    private static IncomeKind? KindIn(string cell) =>
        Kinds
            .Where(it => it.Words.Any(word => cell.Contains(word, StringComparison.Ordinal)))
            .Select(static it => (IncomeKind?)it.Kind)
            .FirstOrDefault();

    private static string NameKey(string name) => RosterWords.ToName(TableText.Tidy(name)) ?? TableText.Tidy(name);

    /// <summary>Some programs write 3000.01 as 3000.0100000000002, and some people 12000 as 1.2万.</summary>
    private static string Yuan(string cell, int times)
    {
        var (number, factor) = cell.TrimEnd('元') is [.. var digits, '万'] ? (digits, 10_000) : (cell, times);
        var isNumber =
            decimal.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var exact)
            && exact < Money.Most;
        return isNumber && (cell.Length > 15 || factor > 1)
                ? decimal.Round(exact * factor, 7).ToString(CultureInfo.InvariantCulture)
            : factor > 1 ? ""
            : cell;
    }

    private bool Check(bool holds, string kind, TableField? field, string zh, string en)
    {
        if (!holds)
        {
            reading.Problems.Add(new TableProblem(_line, kind, zh, en) { Field = field?.Id });
        }

        return holds;
    }

    [GeneratedRegex(@"^(\d{15}(0000)?|\d(\.\d+)?[eE]\+?\d+)$")]
    private static partial Regex CutByExcel();

    [GeneratedRegex(@"^[¥￥]?[0-9]{1,3},[0-9]{3}(\.[0-9]+)?元?$")]
    private static partial Regex Thousands();

    [GeneratedRegex(@"(^|\()已?(离?退休|离休)($|\))")]
    private static partial Regex SaysRetired();

    [GeneratedRegex("(?<!含)(离?退休|离休|在职|年薪制?|学生|农民)(?=党员|人员|职工|干部|$)")]
    private static partial Regex KindOfPeople();

    [GeneratedRegex("20[0-9]{2}年([0-9]{1,2}月(?![0-9]{1,2}[日号])|第?[1-4一二三四]季度)")]
    private static partial Regex Month();
}
