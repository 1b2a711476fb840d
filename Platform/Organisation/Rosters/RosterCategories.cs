using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>What a person's category rests on, the firmest first.</summary>
internal enum CategorySource
{
    /// <summary>The column of categories.</summary>
    Stated,

    /// <summary>Another cell, a section or the title.</summary>
    Told,

    /// <summary>Dates that may be out of date, so they take no membership from somebody on the roster.</summary>
    Inferred,

    /// <summary>The file says nothing, and the importer has chosen one.</summary>
    Chosen,

    /// <summary>Nothing speaks against 正式党员.</summary>
    Usual,

    /// <summary>Something does, and the file does not say what else they are.</summary>
    Unclear,
}

/// <summary>Finds the category of each person of one sheet. 正式党员 is the default only where nothing contradicts it.</summary>
internal sealed class RosterCategories(SideColumns side, DateOnly today, Category? chosen)
{
    /// <summary>Probation lasts a year and can be extended by one; a roster may lag behind by another.</summary>
    internal const int MaxProbationYears = 3;
    private const int MaxCell = 200;

    private static readonly Category[] Way =
    [
        Category.Applicant,
        Category.Activist,
        Category.Candidate,
        Category.Probationary,
        Category.Full,
    ];

    /// <summary>It follows people on their way to membership.</summary>
    private readonly bool _isLedger =
        side.Steps.Any(static it => it.Reached is Category.Activist or Category.Candidate)
        || Ledger.IsMatch(TableText.Squeeze($"{side.Sheet.Name}/{side.Sheet.Title}"));

    /// <summary>Its title or its column of categories names people who are no members.</summary>
    private readonly bool _listsOthers =
        NoMember.IsMatch(TableText.Squeeze(side.Sheet.Title))
        || side.Sheet.FirstRows.Any(it =>
            RosterWords.ToCategory(TableText.Tidy(it[side.Sheet.ColumnOf(RosterColumn.Category)])) is { } category
            && !RosterWords.HasJoined(category)
        );

    /// <param name="stated">What the column of categories says.</param>
    public (Category Category, CategorySource Source) Get(TableRecord row, Category? stated, TableDate? joined)
    {
        // 政治面貌 says 群众 or 共青团员 of somebody on the way to membership.
        if (stated == Category.Guest)
        {
            return (Named(row) ?? LastStep(row)) is { } stage && !RosterWords.HasJoined(stage) && stage != stated
                ? (stage, CategorySource.Inferred)
                : (Category.Guest, CategorySource.Stated);
        }

        if (stated is { } definite && !IsVague(row.Plain(RosterColumn.Category), definite))
        {
            return (definite, CategorySource.Stated);
        }

        var isMember =
            stated is not null
            || row.Plain(RosterColumn.Joined).Length > 0
            || TableText.IsYes(row.Plain(RosterColumn.InParty));
        if (FindStatedCategory(row, isMember, joined) is { } told)
        {
            return (told, CategorySource.Told);
        }

        return Implied(row, isMember, joined)
            ?? (
                stated is not null ? (Category.Full, CategorySource.Stated) : Default(IsDoubted(row, isMember), joined)
            );
    }

    /// <summary>中共党员 alone is also what offices write for somebody on probation.</summary>
    private static bool IsVague(string cell, Category category) => category == Category.Full && !cell.Contains('正');

    private (Category, CategorySource) Default(bool isDoubted, TableDate? joined) =>
        chosen is { } category && (joined is null || RosterWords.HasJoined(category))
            ? (category, CategorySource.Chosen)
            : (Category.Full, isDoubted ? CategorySource.Unclear : CategorySource.Usual);

    /// <summary>By a cell that says it.</summary>
    private Category? FindStatedCategory(TableRecord row, bool isMember, TableDate? joined)
    {
        if (
            TableText.IsYes(row.Plain(RosterColumn.Probation))
            || row.Row.Cells.Any(static it => it.Length <= Table.MaxCell && Probationary.IsMatch(TableText.Squeeze(it)))
        )
        {
            return Category.Probationary;
        }

        if (Named(row) is { } named)
        {
            return named;
        }

        var onTheWay = LastStep(row) is { } step && !RosterWords.HasJoined(step) ? step : (Category?)null;
        if (
            row.Plain(RosterColumn.InParty) is var inParty && (TableText.IsNo(inParty) || inParty == "非党员")
            || (!isMember && side.All.Any(it => IsOfToday(it.Heading) && Public.IsMatch(row.Plain(it.Column))))
        )
        {
            return onTheWay ?? Category.Guest;
        }

        return IsConfirmed(row) switch
        {
            true => Category.Full,
            false => isMember ? Category.Probationary : onTheWay ?? Category.Probationary,
            // An empty cell beside an older date is a gap in the file.
            null => row.Sheet.Has(RosterColumn.Confirmed) && IsRecent(joined) ? Category.Probationary : null,
        };
    }

    /// <summary>By the lines above it, and by its dates.</summary>
    private (Category, CategorySource)? Implied(TableRecord row, bool isMember, TableDate? joined)
    {
        // An application alone is also on the line of a member whose day of joining is missing.
        var step = isMember || !_isLedger ? null : LastStep(row);
        return Captions.CategoryOf(row.Sheet) switch
        {
            Category.Probationary when joined?.Last < today.AddYears(-MaxProbationYears) => Default(true, joined),
            { } captioned when step is null || Array.IndexOf(Way, captioned) >= Array.IndexOf(Way, step.Value) => (
                captioned,
                CategorySource.Told
            ),
            _ when step is { } reached => (reached, CategorySource.Inferred),
            _ when IsRecent(joined) => (Category.Probationary, CategorySource.Inferred),
            _ => null,
        };
    }

    private bool IsDoubted(TableRecord row, bool isMember) =>
        (_isLedger && !TableText.IsYes(row.Plain(RosterColumn.InParty)))
        || (
            !isMember
            && (
                _listsOthers
                || LastStep(row) is not null
                || side.All.Any(it => NoMember.IsMatch(TableText.Shorten(row.Plain(it.Column), MaxCell)))
            )
        );

    private bool IsRecent(TableDate? joined) => joined?.Last > today.AddYears(-1);

    private static bool IsOfToday(string heading) => !SideColumns.IsAboutOtherTimes(heading);

    /// <summary>A cell beside the column of categories that is a category and nothing else.</summary>
    private Category? Named(TableRecord row)
    {
        foreach (var (column, heading) in side.All)
        {
            if (
                row.Plain(column) is { Length: > 1 and <= MaxCell } cell
                && RosterWords.ToCategory(cell) is { } category and not Category.Guest
                && !IsVague(cell, category)
                // 用工形式 says 正式 too.
                && (
                    side.Remarks.Contains(column)
                    || (RosterWords.IsStage(category) && cell != "正式" && IsOfToday(heading))
                )
            )
            {
                return category;
            }
        }

        return null;
    }

    /// <summary>Null where no cell says whether the probation is over.</summary>
    private bool? IsConfirmed(TableRecord row) =>
        side
            .Steps.Where(static it => it.Reached == Category.Full)
            .Select(it => row.Plain(it.Column))
            .Prepend(row.Plain(RosterColumn.Confirmed))
            .Select(IsTaken)
            .FirstOrDefault(static it => it is not null);

    private Category? LastStep(TableRecord row) =>
        side
            .Steps.Where(it => IsTaken(row.Plain(it.Column)) == true)
            .Select(static it => (Category?)it.Reached)
            .MaxBy(static it => Array.IndexOf(Way, it!.Value));

    /// <summary>Of the cell below a step; null where it says nothing.</summary>
    private bool? IsTaken(string cell) =>
        cell.Length == 0 ? null
        : TableText.IsYes(cell) ? true
        : TableText.IsNo(cell) ? false
        : TableDate.Read(cell) is { } date ? date.First <= today
        : null;

    /// <summary>Not 预备役, and not 2019年预备党员转正.</summary>
    private static Regex Probationary =>
        field ??= Regexes.Compile(
            @"(^|[(,;、]|现为|系)(中共)?预备(党员|期[内中]?)?($|[),;、。(]|至|到)(?!.*[已期]转正)|^(尚?未|待)转正$"
        );

    private static Regex Public => field ??= Regexes.Compile("^(群众|(共青)?团员|非(中共)?党员)$");

    private static Regex NoMember =>
        field ??= Regexes.Compile("积极分子|发展对象|培养对象|申请人|入党申请|申请入党|申请书|非党员");

    private static Regex Ledger => field ??= Regexes.Compile("发展(党员|工作|情况|台账)|党员发展|入党(流程|进度|台账)");
}
