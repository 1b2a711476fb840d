using System.Globalization;
using System.Text.RegularExpressions;
using Dapper;
using Grains.Organisation;
using Grains.Payments;
using Grains.Rules;

namespace Grains.Dues;

[method: ExplicitConstructor]
public sealed record BasePerson(string Id, string Number, string Name, string Path, Relation Relation);

/// <summary>It never repeats what the cell holds.</summary>
public sealed record BaseProblem(int Line, string Zh, string En);

/// <summary>Reads a sheet of bases and collects every problem with its line. Other columns are not read.</summary>
public sealed partial class BaseSheet(IReadOnlyList<BasePerson> people, DuesPolicy policy, DateOnly today, Actor officer, IReadOnlyList<DuesBase> officersBases, DateTimeOffset now)
{
    public static readonly string[] Columns = ["登记号码", "组织路径", "姓名", "类别", "基数", "币种", "起始月份"];

    private const int RowsMost = 50_000;
    private static readonly string[] MonthFormats = ["yyyy-M", "yyyy/M", "yyyy.MM", "yyyyMM", "yyyy年M月", "yyyy-M-d", "yyyy/M/d"];
    private static readonly Dictionary<string, IncomeKind> Kinds = new()
    {
        [""] = IncomeKind.Monthly, ["月薪"] = IncomeKind.Monthly, ["在职"] = IncomeKind.Monthly, ["年薪"] = IncomeKind.Annual, ["个体"] = IncomeKind.SelfEmployed,
        ["退休"] = IncomeKind.Retired, ["离退休"] = IncomeKind.Retired, ["农民"] = IncomeKind.Farmer, ["学生"] = IncomeKind.Student, ["失业"] = IncomeKind.Jobless,
        ["低保"] = IncomeKind.OnRelief,
    };

    private readonly Dictionary<string, BasePerson> _byNumber = people.ToDictionary(static it => it.Number);
    private readonly ILookup<(string, string), BasePerson> _byName = people.ToLookup(static it => (RosterText.Tidy(it.Path), RosterText.Tidy(it.Name)));
    private readonly HashSet<(string, DateOnly)> _seen = [];
    private int _line = 1;

    public List<DuesBase> Bases { get; } = [];

    public List<BaseProblem> Problems { get; } = [];

    public BaseSheet Read(IEnumerable<RosterRow> rows)
    {
        int[]? places = null;
        foreach (var (nth, row) in rows.Where(static it => !it.IsBlank).Index())
        {
            _line = row.Line;
            if (!Check(nth <= RowsMost, "一个文件最多 5 万行。", "A file can have at most 50,000 rows."))
            {
                break;
            }

            if (places is not null)
            {
                ReadRow([.. places.Select(it => RosterText.Tidy(row.Cells.ElementAtOrDefault(it) ?? ""))]);
            }
            else if (row.Cells.Select(RosterText.Tidy).ToList() is var head && head.Contains("基数"))
            {
                places = [.. Columns.Select(it => head.IndexOf(it))];
            }
        }

        Check(Bases.Count + Problems.Count > 0, "文件里没有基数，请按模板填写。", "The file has no bases. Please fill in the template.");
        return this;
    }

    private void ReadRow(string[] cells)
    {
        // A row of the template that was left as it came.
        if (cells is not [var number, var path, var name, var kindText, var amount, var currency, var monthText] || (kindText, amount) is ("", ""))
        {
            return;
        }

        var before = Problems.Count;
        var person = Person(RosterText.Compact(number), path, name);
        Check(Kinds.TryGetValue(kindText, out var kind), "类别应为月薪、年薪、个体、退休、农民、学生、失业或低保。", "The kind must be 月薪, 年薪, 个体, 退休, 农民, 学生, 失业 or 低保.");
        long?[] parts = [.. amount.Split('/', '、').Select(static it => Money.Parse(WithoutNoise(it.Trim())))];
        Check(
            (Pricing.IsFlat(kind) && amount.Length == 0) || (!parts.Contains(null) && (parts.Length == 1 || (parts.Length == 3 && kind == IncomeKind.SelfEmployed))),
            "基数不能为空或负数，最多两位小数。", "The base can't be empty or negative, and has at most two decimals.");
        Check(DateOnly.TryParseExact(monthText, MonthFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var since), "起始月份请写成 2026-01。", "Write the first month as 2026-01.");
        if (Problems.Count > before)
        {
            return;
        }

        var read = new DuesBase(
            person!.Id, since.FirstOfMonth(), kind, Pricing.IsFlat(kind) ? 0 : Pricing.Average([.. parts.Select(static it => it!.Value)]),
            currency.ToUpperInvariant() switch { "" or "人民币" or "RMB" => Money.Currency, "美元" => "USD", var code => code }, officer.Name, now);
        if (Check(Pricing.IsValid(read, policy, today), Rulebook.DuesBase.Zh, Rulebook.DuesBase.En)
            && Check(read.Member != officer.Member || !Pricing.MayLower(read, officersBases), Rulebook.DuesOwnBase.Zh, Rulebook.DuesOwnBase.En)
            && Check(_seen.Add((read.Member, read.Since)), "同一个人、同一个月份出现了两次。", "This person appears twice for the same month."))
        {
            Bases.Add(read);
        }
    }

    private BasePerson? Person(string number, string path, string name)
    {
        BasePerson[] found = number.Length == 0 ? [.. _byName[(path, name)]] : _byNumber.TryGetValue(number, out var one) ? [one] : [];
        return Check(found.Length > 0 || !CutByExcel().IsMatch(number), "登记号码被 Excel 截成了 15 位，请把该列设为文本。", "Excel cut the number to 15 digits. Please format the column as text.")
            && Check(found.Length > 0, "你负责的账里没有这位党员。", "This member is not in your books.")
            && Check(found.Length == 1, "有同名的党员，请填写登记号码。", "Several members have this name. Please add the registration number.")
            && Check(name.Length == 0 || name == RosterText.Tidy(found[0].Name), "姓名与登记号码不符。", "The name does not match the number.")
            ? found[0] : null;
    }

    private bool Check(bool holds, string zh, string en)
    {
        if (!holds)
        {
            Problems.Add(new BaseProblem(_line, zh, en));
        }

        return holds;
    }

    /// <summary>A workbook stores 3000.01 as 3000.0100000000002.</summary>
    private static string WithoutNoise(string cell) => cell.Length > 15 && decimal.TryParse(cell, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var exact)
        ? decimal.Round(exact, 7).ToString(CultureInfo.InvariantCulture) : cell;

    [GeneratedRegex(@"^(\d{15}(0000)?|\d(\.\d+)?[eE]\+?\d+)$")]
    private static partial Regex CutByExcel();
}
