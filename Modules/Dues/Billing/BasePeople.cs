using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <param name="Income">Of their latest base; null where they have none.</param>
[method: ExplicitConstructor]
internal sealed record BasePerson(
    string Id,
    string Number,
    string Name,
    string Path,
    Relation Relation,
    IncomeKind? Income = null,
    string? StaffNumber = null
);

/// <summary>Finds whom a line of a table of bases means: by 登记号码, 工号 or name, none of which may contradict another.</summary>
internal sealed class BasePeople(IReadOnlyList<BasePerson> people, TableReading reading)
{
    private readonly Dictionary<string, BasePerson> _byNumber = people.ToDictionary(static it => it.Number);
    private readonly ILookup<string, BasePerson> _byName = people.ToLookup(static it => NameKey(it.Name));
    private readonly ILookup<string, BasePerson> _byBareName = people.ToLookup(static it => TableNames.Bare(it.Name));
    private readonly ILookup<string?, BasePerson> _byStaffNumber = people.ToLookup(static it =>
        it.StaffNumber?.TrimStart('0')
    );
    private int _line;

    /// <summary>Null where there is a problem or a doubt, which has been added.</summary>
    public BasePerson? Find(TableRecord row)
    {
        _line = row.Line;
        var (number, name) = (TableText.Compact(row.Plain(RosterColumn.Number)), NameKey(row.Text(RosterColumn.Name)));
        if (number.Length > 0)
        {
            var holder = _byNumber.GetValueOrDefault(number);
            return
                Check(
                    holder is not null || !CutByExcel.IsMatch(number),
                    "rounded",
                    RosterColumn.Number,
                    "登记号码被 Excel 截成了 15 位，请把该列设为文本。",
                    "Excel cut the number to 15 digits. Please format the column as text."
                )
                && IsInBooks(holder is not null, RosterColumn.Number)
                && Check(
                    name.Length == 0 || TableNames.Bare(name) == TableNames.Bare(holder!.Name),
                    "name",
                    RosterColumn.Name,
                    "姓名与登记号码不符。",
                    "The name does not match the number."
                )
                ? holder
                : null;
        }

        // 岑溪（退休）
        List<BasePerson> named =
        [
            .. _byName.Contains(name) ? _byName[name] : _byBareName[TableNames.Bare(name.Split('(')[0])],
        ];
        if (RosterWords.ToStaffNumber(row.Plain(RosterColumn.StaffNumber)) is { } staffNumber)
        {
            if (Holders(staffNumber, name, named) is not { } holders)
            {
                return null;
            }

            (named, name) = (holders, name.Length > 0 ? name : NameKey(holders[0].Name));
        }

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
                "有同名的党员，请填写所在支部、工号或登记号码。",
                "Several members have this name. Please add the branch, the 工号 or the registration number."
            )
            && (
                !TableNames.IsMarked(name)
                || name == NameKey(found[0].Name)
                || path.Length > 0
                || (found[0].StaffNumber is not null && row.Plain(RosterColumn.StaffNumber).Length > 0)
                || !reading.Doubt(
                    row,
                    new DoubtCause(
                        "namesake-digit",
                        "姓名后的数字表示有人同名，而账里只有一位",
                        "the digit after the name marks a namesake, and your books have only one of them"
                    )
                )
            )
            ? found[0]
            : null;
    }

    /// <summary>Those whom a 工号 can mean; null where there is a problem, which has been added.</summary>
    /// <param name="named">Those who have the line's name.</param>
    private List<BasePerson>? Holders(string staffNumber, string name, List<BasePerson> named)
    {
        // A spreadsheet cuts leading zeros off.
        List<BasePerson> alike = [.. _byStaffNumber[staffNumber.TrimStart('0')]];
        var exact = alike.FindAll(it => it.StaffNumber == staffNumber);
        if (name.Length == 0)
        {
            return IsInBooks(alike.Count > 0, RosterColumn.StaffNumber) ? (exact.Count > 0 ? exact : alike) : null;
        }

        var holders = exact.Count > 0 ? exact.FindAll(named.Contains) : alike.FindAll(named.Contains);
        holders = holders.Count + exact.Count > 0 ? holders : named.FindAll(static it => it.StaffNumber is null);
        return
            IsInBooks(named.Count + exact.Count > 0, RosterColumn.Name)
            && Check(
                holders.Count > 0,
                "staff-number",
                RosterColumn.StaffNumber,
                "姓名与工号不符：账里这个姓名的工号不是它，可能是同名的另一个人。",
                "The name does not match the 工号 in your books: this may be a namesake."
            )
            ? holders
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

    private static string NameKey(string name) => RosterWords.ToName(TableText.Tidy(name)) ?? TableText.Tidy(name);

    private bool Check(bool holds, string kind, TableField field, string zh, string en)
    {
        if (!holds)
        {
            reading.Problems.Add(new TableProblem(_line, kind, zh, en).In(field));
        }

        return holds;
    }

    private static Regex CutByExcel => field ??= Regexes.Compile(@"^(\d{15}(0000)?|\d(\.\d+)?[eE]\+?\d+)$");
}
