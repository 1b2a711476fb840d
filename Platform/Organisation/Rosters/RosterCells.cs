using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>Reads the cells of a person's line, and adds what is wrong with any of them to the problems.</summary>
internal sealed class RosterCells(TableReading reading, DateOnly today)
{
    private const int MaxName = 50;
    private const int MaxDepartment = 100;

    private readonly List<TableProblem> _problems = reading.Problems;

    private (SideColumns Side, RosterCategories Categories, KeptCells Kept, PastCells Past)? _ofSheet;

    /// <summary>The words of the line that say that the person has left; null where none do.</summary>
    public string? WhyGone(TableRecord row) => FormerMembers.Why(row, Get(row.Sheet).Side, today);

    /// <summary>True where the line of somebody who has left has been passed over.</summary>
    public bool PassesOver(TableRecord row, string why)
    {
        if (row.Sheet.TakesFormer)
        {
            return false;
        }

        reading.NoteFormer(row, why);
        row.PassOver(LineKind.Aside);
        return true;
    }

    /// <summary>
    /// The line of a Party member who has left on a known day of this year or the last, when meetings can still be entered.
    /// Nothing in it is a problem, because such lines are often out of date.
    /// </summary>
    public ListedLeaver? Leaver(TableRecord row, string words)
    {
        var (side, _, _, past) = Get(row.Sheet);
        var stated = RosterWords.ToCategory(row.Plain(RosterColumn.Category)) ?? Category.Full;
        if (
            FormerMembers.Departure(row, side) is not var (left, why)
            || left.First.Year < today.Year - 1
            || left.First > today
            || !RosterWords.HasJoined(stated)
            || row.Text(RosterColumn.Name) is not { Length: <= MaxName } cell
            || TableText.HasHidden(cell)
            || RosterWords.ToName(cell) is not { Length: > 0 } name
        )
        {
            return null;
        }

        var joined =
            TableDate.Read(row.Plain(RosterColumn.Joined)) is { IsInOneMonth: true } day
            && day.First <= left.Last
            && day.First >= RosterWords.Earliest
                ? day
                : (TableDate?)null;
        var posts = RosterPost.Read(
            PastCells.WithoutDays(TableText.Shorten(row.Plain(RosterColumn.Post), Table.MaxCell)),
            row.Sheet.IsExact(RosterColumn.Post)
        );
        var line = new ListedPerson(new SheetLine(row.Sheet.Name, row.Line), [], name, stated, Relation.Registered)
        {
            Phone = RosterWords.ToPhone(row.Plain(RosterColumn.Phone)),
            StaffNumber = row.Plain(RosterColumn.StaffNumber) is { Length: > 0 } staffNumber
                ? RosterWords.ToStaffNumber(staffNumber)
                : null,
            Joined = joined,
            Confirmed = past.Confirmed(row, stated, joined),
            Arrived = FormerMembers
                .Arrivals(row, side)
                .Select(TableDate.Read)
                .Where(it => it is { IsInOneMonth: true } && it.Value.First <= left.First)
                .MaxBy(static it => it!.Value.First),
            Past = past.Read(row, null, posts),
            Posts = posts,
        };
        return new ListedLeaver(line, row, words, left, why);
    }

    /// <summary>Null where the line has no organisation, name or standing to go on with.</summary>
    public ListedPerson? Read(TableRecord row, RosterNode[]? lineage, bool isPlaced)
    {
        var (side, categories, keptCells, past) = Get(row.Sheet);
        var name = Name(row);
        var staffNumber = HoldsIdentityCard(row, RosterColumn.StaffNumber) ? null : StaffNumber(row);
        var cell = row.Plain(RosterColumn.Category);
        var stated = RosterWords.ToCategory(cell);
        var isWrong = stated is null && !RosterWords.SaysNoCategory(cell);
        var relationCell = RelationCell(row, side);
        var relation = RosterWords.ToRelation(relationCell);
        Add(isWrong ? TableProblem.Word(row.Line, RosterColumn.Category) : null);
        Add(relation is null ? TableProblem.Word(row.Line, RosterColumn.Relation) : null);
        var phone = Phone(row, name);
        var isJoinedUnknown =
            row.Plain(RosterColumn.Joined) is RosterWords.Unknown or "未知" or "不明" or "待查" or "待核实";
        var joined = isJoinedUnknown ? null : Joined(row);
        var (category, source) = categories.Get(row, stated, joined);
        Add(joined is not null && !RosterWords.HasJoined(category) ? RosterProblem.NotJoined(row.Line) : null);
        var posts = Posts(row, side, name);
        var department = HoldsIdentityCard(row, RosterColumn.Department)
            ? null
            : Written(row, RosterColumn.Department, MaxDepartment);
        var kept = keptCells.Read(row);
        if (lineage is null || name is null || isWrong || relation is null)
        {
            return null;
        }

        if (source is CategorySource.Told or CategorySource.Inferred && category != stated)
        {
            reading.Note(
                "category-told",
                $"{{n}} 人按{RosterWords.Get(category)}导入，依据是本行的其他内容、日期或标题",
                $"People who are taken for {RosterWords.Get(category)}, by another cell, a date or a title: {{n}}",
                category == Category.Full ? null : name
            );
        }

        if (FormerMembers.Hint(row, side) is { } gone)
        {
            reading.Note(
                "maybe-gone",
                "{n} 人可能已不在本组织，仍会导入；不需要的请跳过那一行",
                "People who may no longer belong here are imported too, unless their line is left out: {n}",
                $"{name}：{TableText.Shorten(TableText.AsWritten(gone), MaxName)}"
            );
        }

        var confirmed = past.Confirmed(row, category, joined);
        if (confirmed is null && past.StatedConfirmation(row) is { } unfit)
        {
            reading.Note(
                "confirmed-unfit",
                "{n} 人的转正日期不导入：它早于入党日期，或者与此人的类别不符",
                "Days of 转正 that are left out, because they lie before joining or do not fit the line's category: {n}",
                $"{name}：{unfit.First:O}"
            );
        }

        var arrived = FormerMembers.Arrival(row, side, reading);
        var doubt =
            category == Category.Full ? past.DoubtProbation(row, source < CategorySource.Inferred, joined) : null;
        // The months of a recent year decide at which meetings somebody was expected.
        if (
            arrived is null
            && FormerMembers.Arrivals(row, side).Any(it => TableDate.Read(it)?.Last.Year >= today.Year - 1)
        )
        {
            doubt ??= new DoubtCause(
                "arrived",
                "转入日期没有写明月份，请补上；勾选后不记转入日期",
                "the day of arrival names no month, so add one; if ticked, no day of arrival is stored"
            );
        }

        if (arrived is { IsDay: false } month && month.Last.Year >= today.Year - 1)
        {
            doubt ??= new DoubtCause(
                "arrived-day",
                "转入日期只写到月份，请补上是哪一天；勾选后按当月 1 日转入",
                "the day of arrival names only a month, so add the day; if ticked, they arrived on its first"
            );
        }

        return new ListedPerson(new SheetLine(row.Sheet.Name, row.Line), lineage, name, category, relation.Value)
        {
            IsPlaced = isPlaced,
            CategorySource = source,
            SaysRelation = relationCell.Length > 0,
            Phone = phone,
            Joined = joined,
            Arrived = arrived,
            Confirmed = confirmed,
            Doubt = doubt,
            Past = past.Read(row, arrived, posts),
            IsJoinedUnknown = isJoinedUnknown,
            Number = row.Plain(RosterColumn.Number),
            StaffNumber = staffNumber,
            Department = department,
            Kept = kept,
            Posts = posts,
            IsPartyColumn = row.Sheet.IsExact(RosterColumn.Post),
        };
    }

    private static string RelationCell(TableRecord row, SideColumns side) =>
        row.Plain(RosterColumn.Relation) is { Length: > 0 } cell ? cell
        : side.Registered.Any(it => TableText.IsNo(row.Plain(it))) ? "非在册"
        : "";

    private (SideColumns Side, RosterCategories Categories, KeptCells Kept, PastCells Past) Get(TableSheet sheet)
    {
        if (_ofSheet?.Side.Sheet != sheet)
        {
            var side = new SideColumns(sheet);
            _ofSheet = (
                side,
                new RosterCategories(side, today, reading.Choices.Category),
                new KeptCells(sheet, reading),
                new PastCells(side, today)
            );
        }

        return _ofSheet!.Value;
    }

    private void Add(TableProblem? problem)
    {
        if (problem is not null)
        {
            _problems.Add(problem);
        }
    }

    private bool HoldsIdentityCard(TableRecord row, TableField column)
    {
        var holds = IdentityCard.IsWholeIn(row.Text(column));
        if (holds)
        {
            KeptCells.NoteIdentityCard(reading, row, column.Zh);
        }

        return holds;
    }

    private string? Written(TableRecord row, TableField column, int max)
    {
        var cell = row.Text(column);
        var problem =
            cell.Length > max && cell.EnumerateRunes().Count() > max ? RosterProblem.TooLong(row.Line, column, max)
            : TableText.HasHidden(cell) ? RosterProblem.Hidden(row.Line, column)
            : null;
        Add(problem);
        return cell.Length > 0 && problem is null ? cell : null;
    }

    private string? Name(TableRecord row)
    {
        if (Written(row, RosterColumn.Name, MaxName) is not { } cell)
        {
            Add(row.Plain(RosterColumn.Name).Length == 0 ? TableProblem.Blank(row.Line, RosterColumn.Name) : null);
            return null;
        }

        if (TwoNames.IsMatch(row.Plain(RosterColumn.Name)))
        {
            Add(RosterProblem.TwoNames(row.Line));
            return null;
        }

        var name = RosterWords.ToName(cell[^1] is ')' or '）' ? OnProbation.Replace(cell, "") : cell);
        Add(name is null ? RosterProblem.Name(row.Line) : null);
        if (name is [.., ')' or '）'])
        {
            reading.Note(
                "name-bracket",
                "{n} 人的姓名带有括号，照原样作为姓名导入；职务请写在“党内职务”一列",
                "Names that keep a word in brackets as a part of them; a post belongs under 党内职务: {n}",
                name
            );
        }

        return name;
    }

    private string? StaffNumber(TableRecord row)
    {
        var cell = row.Plain(RosterColumn.StaffNumber);
        var staffNumber = cell.Length == 0 ? null : RosterWords.ToStaffNumber(cell);
        Add(
            staffNumber is not null || cell.Length == 0 ? null
            : TableText.IsRounded(cell) ? TableProblem.Rounded(row.Line, RosterColumn.StaffNumber)
            : RosterProblem.StaffNumber(row.Line)
        );
        return staffNumber;
    }

    private string? Phone(TableRecord row, string? name)
    {
        var cell = row.Plain(RosterColumn.Phone);
        if (cell.Length == 0)
        {
            return null;
        }

        // The column may have the format of an amount.
        if ((RosterWords.ToPhone(cell) ?? RosterWords.ToPhone(Decimals.Replace(cell, ""))) is { } whole)
        {
            return whole;
        }

        if (cell.Length <= Table.MaxCell && RosterWords.ToPhones(cell) is [var first, ..])
        {
            reading.Note(
                "phone-first",
                "{n} 人的电话栏里不止一个号码或另有文字，只取一个，手机号优先",
                "Phone cells that hold more than one number; the mobile is taken: {n}",
                $"{name} {first}"
            );
            return first;
        }

        Add(
            TableText.IsRounded(cell)
                ? TableProblem.Rounded(row.Line, RosterColumn.Phone)
                : RosterProblem.Phone(row.Line, cell)
        );
        return null;
    }

    private TableDate? Joined(TableRecord row)
    {
        if (row.Date(RosterColumn.Joined, _problems) is not { } joined)
        {
            return null;
        }

        var problem =
            !joined.IsInOneMonth ? RosterProblem.NoMonth(row.Line)
            : joined.First > today ? RosterProblem.Future(row.Line)
            : joined.First < RosterWords.Earliest ? RosterProblem.Early(row.Line)
            : null;
        Add(problem);
        return problem is null ? joined : null;
    }

    private RosterPosts? Posts(TableRecord row, SideColumns side, string? name)
    {
        var leads = RosterGroups.Leads(row, side, name);
        if (!row.Sheet.Has(RosterColumn.Post) && side.Posts.Length == 0 && !leads)
        {
            return null;
        }

        var (cell, isParty) = (row.Plain(RosterColumn.Post), row.Sheet.IsExact(RosterColumn.Post));
        var isTicks = side.Posts.Any(it => it.Column == row.Sheet.ColumnOf(RosterColumn.Post));
        var posts =
            isTicks || cell.Length is 0 or > Table.MaxCell
                ? new RosterPosts([], [], [])
                : RosterPost.Read(PastCells.WithoutDays(cell), isParty);
        Add(
            cell.Length > Table.MaxCell ? RosterProblem.TooLong(row.Line, RosterColumn.Post, Table.MaxCell)
            : isParty && posts.Unknown.Count > 0 ? RosterProblem.PostWord(row.Line, posts.Unknown[0])
            : null
        );
        posts.Posts.AddRange(
            side.Posts.Where(it => TableText.IsYes(row.Plain(it.Column))).Select(static it => it.Post)
        );
        posts.Posts.AddRange(leads ? [new RosterPostWord("党小组长", Role.GroupLeader, null, null)] : []);
        return posts;
    }

    /// <summary>Not 欧阳 知秋, and not a name that is aligned character by character.</summary>
    private static Regex TwoNames =>
        field ??= Regexes.Compile(
            @"^(?!(欧阳|司马|上官|诸葛|司徒|东方|皇甫|尉迟|公孙|慕容|长孙|宇文|令狐|夏侯|端木|闻人|南宫|轩辕|独孤|申屠) \S+$)"
                + @"\p{IsCJKUnifiedIdeographs}{2,3}( +\p{IsCJKUnifiedIdeographs}{2,3})+$"
        );

    private static Regex OnProbation => field ??= Regexes.Compile(@"(?<=.)\s*[(（]预备(党员)?[)）]$");

    private static Regex Decimals => field ??= Regexes.Compile(@",(?=[0-9]{3})|\.0+$");
}
