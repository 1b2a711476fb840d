namespace Platform.Organisation;

/// <summary>
/// Reads the people of a roster one by one into new members, updates and posts, and adds what is wrong to the problems.
/// </summary>
internal sealed class RosterReader
{
    /// <summary>What an export writes for a name that its member does not show.</summary>
    private const string Withheld = "(不公开)";

    private readonly StoredRoster _book;
    private readonly RosterOptions _options;
    private readonly RosterTree _tree;
    private readonly RosterPlaces _places;
    private readonly TableReading _reading;
    private readonly RosterCells _cells;
    private readonly RosterGroups _groups;
    private readonly RosterNumbers _numbers;
    private readonly RosterMatches _matches;
    private readonly RosterUpdates _updates;
    private readonly RosterOffices _offices;
    private readonly RosterLeavers _leavers;
    private readonly LeaverPlaces _leaverPlaces;
    private readonly RosterPastReader _past;

    /// <summary>Null where one sheet lists all people, so that no line has to wait for another.</summary>
    private readonly SheetTwins? _twins;

    /// <summary>Where each person stood first: new ones by their key, the others by their id.</summary>
    private readonly Dictionary<string, SheetLine> _listed = new(StringComparer.Ordinal);

    /// <summary>Lines that may correct somebody. A later line may be that person for certain.</summary>
    private readonly List<(ListedPerson Line, List<(RosterPerson Person, int Agreements)> Likely)> _undecided = [];
    private readonly List<(int Member, SheetLine At, DateOnly Month)> _unnumbered = [];

    public RosterReader(
        StoredRoster stored,
        RosterOptions options,
        RosterTree tree,
        RosterPlaces places,
        TableReading reading
    )
    {
        (_book, _options, _tree, _places, _reading) = (stored, options, tree, places, reading);
        (_cells, _numbers, _matches) = (
            new(reading, options.Today),
            new(stored.Numbers, options.Region),
            new(stored.People)
        );
        (_updates, _offices) = (new(options, tree, _matches, reading), new(stored, options, reading));
        (_groups, _leavers) = (new(tree, reading), new(stored, options, tree, reading));
        (_leaverPlaces, _past) = (new(tree, options, places, _groups, reading), new(stored, options, tree, reading));
        _twins = reading.Sheets.Count(static it => it.Shape == RosterColumn.People) > 1 ? new(reading) : null;
    }

    public List<RosterMember> Members { get; } = [];

    public List<RosterOffice> Offices => _offices.Given;

    public List<RosterUpdate> Updates => _updates.Found;

    public List<NamesakeQuestion> Namesakes { get; } = [];

    public List<string> ListedAgain { get; } = [];

    public RosterPast Past { get; private set; } = RosterPast.None;

    public int Rows { get; private set; }

    public void Read(TableRecord row)
    {
        if (row.Plain(RosterColumn.Name) == Withheld)
        {
            row.PassOver();
            return;
        }

        var gone = _cells.WhyGone(row);
        if (gone is not null && _cells.Leaver(row, gone) is { } leaver)
        {
            Rows++;
            _leaverPlaces.Add(leaver);
            return;
        }

        if (gone is not null && _cells.PassesOver(row, gone))
        {
            return;
        }

        Rows++;
        var (lineage, isPlaced) =
            _twins?.PlaceOf(row) is { } listed && _places.IsSilent(row.Sheet) ? (listed, false) : _places.Get(row);
        var grouped = lineage is null ? null : _groups.Get(row, lineage);
        lineage = grouped ?? lineage;
        if (lineage is not null && !_options.MayTouch(lineage[^1]))
        {
            _reading.Problems.Add(RosterProblem.PathScope(row.Line));
        }

        if (_cells.Read(row, lineage, isPlaced) is not { } line)
        {
            return;
        }

        if (
            TableNames.IsMarked(line.Name)
            && !_matches.Namesakes(line).Any()
            && _matches.Namesakes(line with { Name = TableNames.Bare(line.Name) }).Any(MayUpdate)
            && _reading.Doubt(
                row,
                new DoubtCause(
                    "namesake-digit",
                    "名册上已有不带数字的同名党员；如果是同一个人，请去掉数字",
                    "the roster has this name without the digit; if it is the same person, remove the digit"
                )
            )
        )
        {
            return;
        }

        // Somebody on the roster keeps what is known of them, so only a newcomer's line is asked about.
        if (line.Doubt is { } doubt && !_matches.Namesakes(line).Any() && _reading.Doubt(row, doubt))
        {
            return;
        }

        line = grouped is null ? line : line with { IsGroupApart = true };
        if (_twins is null)
        {
            Take(line);
        }
        else
        {
            _twins.Add(line);
        }
    }

    /// <summary>
    /// Decides the lines that had to wait, and mints the missing numbers once every given one is known; answers how
    /// many.
    /// </summary>
    public int Finish()
    {
        foreach (var line in _twins?.People ?? [])
        {
            Take(line);
        }

        DecideWaiting();
        foreach (var (member, at, month) in _reading.Problems.Count == 0 ? _unnumbered : [])
        {
            if (_numbers.Mint(month) is { } number)
            {
                Members[member] = Members[member] with { Number = number };
            }
            else
            {
                _reading.Problems.Add(RosterProblem.NumbersSpent(at.Line) with { Sheet = at.Sheet });
            }
        }

        Past = _past.Finish(_leaverPlaces.Finish(), Listed, _numbers);
        return _reading.Problems.Count == 0 ? _unnumbered.Count : 0;
    }

    /// <summary>Everybody whom the file lists as present, as they will be.</summary>
    private IEnumerable<RosterPerson> Listed() =>
        Members
            .Select(PersonOf)
            .Concat(Updates.Select(static it => it.Now))
            .Concat(_book.People.Where(it => !IsUnlisted(it)))
            .DistinctBy(static it => it.Actor.Member);

    private RosterPerson PersonOf(RosterMember added) =>
        new(
            new Actor(added.Id, added.Name, added.Category, added.Relation, added.Node, _tree[added.Node]!.Path, []),
            added.Number,
            added.Phone,
            added.Joined
        )
        {
            StaffNumber = added.StaffNumber,
            Arrived = added.Arrived,
            EnteredOn = _options.Today,
        };

    private void Take(ListedPerson line)
    {
        var at = line.At.Line;
        if (_matches.Certain(line) is { Count: > 0 } certain)
        {
            var own = RosterMatches.Nearest(certain.FindAll(MayUpdate), line);
            if (own is [var kept] && _leavers.LeavesOutAsDuplicateOf(kept, line))
            {
                return;
            }

            if (own is [var person])
            {
                Update(line, person);
            }
            else if (own.Count > 1 || !_leavers.LeavesOut(line))
            {
                Refuse(
                    line,
                    own.Count > 1 ? RosterProblem.PersonThere(at)
                        : line.Number.Length > 0 ? RosterProblem.NumberTaken(at)
                        : RosterProblem.PersonKnown(at)
                );
            }
        }
        else if (_matches.Likely(line).FindAll(it => MayUpdate(it.Person)) is { Count: > 0 } likely)
        {
            // A leaver's line must not pass for a correction of their namesake.
            if (likely[0].Agreements > 1 || !_leavers.LeavesOut(line, onlySure: true))
            {
                _undecided.Add((line, likely));
            }
        }
        else
        {
            Add(line);
        }
    }

    private void DecideWaiting()
    {
        var unmatched = new List<(ListedPerson Line, IEnumerable<RosterPerson> Namesakes)>();
        foreach (var (line, likely) in _undecided.OrderByDescending(static it => it.Likely[0].Agreements))
        {
            switch (likely.FindAll(it => IsUnlisted(it.Person) && !RosterMatches.IsDoubtful(it.Person, line)))
            {
                case [var first, var second, ..] when first.Agreements == second.Agreements:
                    Refuse(line, RosterProblem.PersonThere(line.At.Line));
                    break;
                case [var first, ..]:
                    Update(line, first.Person);
                    break;
                default:
                    unmatched.Add((line, likely.Select(static it => it.Person)));
                    break;
            }
        }

        // Only now is it known whom no other line lists.
        var chosen = _options.Choices.SamePeople.ToHashSet();
        foreach (var (line, namesakes) in unmatched)
        {
            DoubtOrAdd(line, [.. namesakes.Where(IsUnlisted)], chosen);
        }
    }

    private void DoubtOrAdd(ListedPerson line, List<RosterPerson> namesakes, HashSet<SamePersonChoice> chosen)
    {
        var (sheet, at) = line.At;
        namesakes.RemoveAll(it => _options.Withheld.Contains(it.Actor.Member));
        if (namesakes.Count > 0)
        {
            var onRoster = namesakes.Select(it => new RosterNamesake(
                it.Actor.Member,
                _tree[it.Actor.Node]!.Name,
                it.Joined!.Value
            ));
            Namesakes.Add(new NamesakeQuestion(sheet, at, line.Name, line.Joined!.Value.First, [.. onRoster]));
        }

        if (namesakes.Find(it => chosen.Contains(new SamePersonChoice(sheet, at, it.Actor.Member))) is { } same)
        {
            Update(line, same);
        }
        else
        {
            Add(line);
        }
    }

    private bool IsUnlisted(RosterPerson person) => !_listed.ContainsKey(person.Actor.Member);

    // Whoever has left stands outside the tree.
    private bool MayUpdate(RosterPerson person) => _tree[person.Actor.Node] is { } node && _options.MayTouch(node);

    private void Update(ListedPerson line, RosterPerson person)
    {
        if (_listed.TryAdd(person.Actor.Member, line.At))
        {
            _listed.TryAdd(KeyOf(line), line.At);
            ListedAgain.Add(person.Actor.Member);
            _reading
                .Showing(line.At.Sheet, line.At.Line)
                ?.Becomes(line.At.Line, new LineResult("已在名册上", "Is on the roster already"));
            var updated = _updates.Take(line, person);
            _offices.Give(line, updated.Actor);
            _past.Take(line, updated);
        }
        else
        {
            Refuse(line, RosterProblem.PersonTwice(line.At, _listed[person.Actor.Member]));
        }
    }

    private void Add(ListedPerson line)
    {
        if (_leavers.LeavesOut(line))
        {
            return;
        }

        var number = Number(line);
        Once(line);

        // Who imports somebody gets the first code to the account: nobody brings votes into the own branch.
        var (node, id) = (line.Node, _options.MintMember());
        var votes =
            line.Relation == Relation.Registered
            || (line.Category == Category.Full && _book.Granting.Overlaps([node.Id, line.Branch.Id]));
        if (
            votes
            && _options.Actor is { } actor
            && _options.MayTouch(node)
            && DataRights.AuthorizeEnrol(actor, node.Kind, node.Path) is not null
        )
        {
            Refuse(line, RosterProblem.MemberAbove(line.At.Line));
        }

        if (number is null)
        {
            // Who has not joined, or nobody knows when, gets the month of being entered.
            _unnumbered.Add((Members.Count, line.At, line.Joined?.First ?? _options.Today));
        }

        Members.Add(
            new RosterMember(
                id,
                number ?? "",
                line.Name,
                line.Category,
                line.Relation,
                node.Id,
                Joined(line, number),
                line.Phone,
                null,
                false
            )
            {
                StaffNumber = line.StaffNumber,
                Department = line.Department,
                Arrived = line.Arrived?.First,
                Confirmed = line.Confirmed?.First,
                Kept = line.Kept,
            }
        );
        _reading.Showing(line.At.Sheet, line.At.Line)?.Becomes(line.At.Line, ResultOf(line, Members[^1]));
        if (line.Past is not null)
        {
            _past.Take(line, PersonOf(Members[^1]));
        }

        if (line.Posts is { } posts && posts.Posts.Count + posts.Others.Count + posts.Unknown.Count > 0)
        {
            _offices.Give(line, new Actor(id, line.Name, line.Category, line.Relation, node.Id, node.Path, []));
        }

        if (line.CategorySource == CategorySource.Unclear)
        {
            Refuse(line, RosterProblem.CategoryUnclear(line.At.Line));
        }
        else if (!line.SaysCategory)
        {
            _reading.Note(
                "category-usual",
                $"没有注明类别的 {{n}} 人按{RosterWords.Get(line.Category)}导入",
                $"People without a category are taken for {RosterWords.Get(line.Category)}: {{n}}"
            );
        }

        if (_matches.Sharing(line).Any(MayUpdate))
        {
            _reading.Note(
                "shared",
                "{n} 人的手机号或工号与名册上的人相同，但姓名不同，按另一个人导入；如果是更正姓名，请加上登记号码一列",
                "People who have the phone or 工号 of somebody on the roster, and are added; to correct a name, add its 登记号码: {n}",
                line.Name
            );
        }

        if (_matches.Namesakes(line).Any(MayUpdate))
        {
            _reading.Note(
                "namesake",
                "{n} 人与名册上的人同名，但其他资料不同，按另一个人导入",
                "People who have the name of somebody on the roster but other details, and are added: {n}",
                line.Name
            );
        }
    }

    private static LineResult ResultOf(ListedPerson line, RosterMember added)
    {
        var place =
            line.Node == line.Branch ? line.Node.Name : BranchOfGroup.PlaceName(line.Branch.Name, line.Node.Name);
        var said = $"{added.Name} · {place} · {RosterWords.Get(added.Category)}";
        var (zh, en) = added.Category == Category.Probationary ? ("预备期满", "probation ends") : ("转正", "confirmed");
        return new LineResult(
            $"新增 {said}{(added.Joined is { } joined ? $" · {joined:O} 入党" : "")}{(added.Confirmed is { } full ? $" · {full:O} {zh}" : "")}{(added.Arrived is { } came ? $" · {came:O} 转入" : "")}",
            $"Adds {said}{(added.Joined is { } since ? $" · joined {since:O}" : "")}{(added.Confirmed is { } confirmed ? $" · {en} {confirmed:O}" : "")}{(added.Arrived is { } arrived ? $" · arrived {arrived:O}" : "")}"
        );
    }

    // Without a registration number, one person is the same name and phone, or, without a phone, the same name, day and 工号 in one node.
    private static string KeyOf(ListedPerson line) =>
        line.Phone is { } phone
            ? StoredRoster.PersonKey(line.Name, phone)
            : $"{line.Name}\n{line.Node.Id}\n{line.Joined?.First.DayNumber}\n{line.StaffNumber}";

    private void Once(ListedPerson line)
    {
        if (line.Number.Length == 0 && KeyOf(line) is var key && !_listed.TryAdd(key, line.At))
        {
            Refuse(line, RosterProblem.PersonTwice(line.At, _listed[key]));
        }
        else if (
            line is { Number.Length: > 0, Phone: not null }
            && _matches.Certain(line with { Number = "" }).Count > 0
        )
        {
            Refuse(line, RosterProblem.OtherNumber(line.At.Line));
        }
    }

    private string? Number(ListedPerson line)
    {
        var number = "";
        var problem =
            line.Number.Length == 0 ? null
            : TableText.IsRounded(line.Number) ? TableProblem.Rounded(line.At.Line, RosterColumn.Number)
            : _numbers.Give(line.Number, line.At, out number);
        if (problem is not null)
        {
            Refuse(line, problem);
        }

        return problem is null && line.Number.Length > 0 ? number : null;
    }

    private DateOnly? Joined(ListedPerson line, string? number)
    {
        var month = number is null ? null : RosterNumbers.MonthOf(number);
        if (line.Joined is { First: var day })
        {
            if (month is { } other && (other.Year, other.Month) != (day.Year, day.Month))
            {
                _reading.Note(
                    "number-month",
                    "{n} 人登记号码里的年月与入党日期不同，两项都照原样导入",
                    "People whose registration number tells another month than their day of joining; both are kept: {n}",
                    line.Name
                );
            }

            return day;
        }

        if (!RosterWords.HasJoined(line.Category))
        {
            return null;
        }

        if (month is null || line.IsJoinedUnknown)
        {
            _reading.Note(
                "joined-unknown",
                "{n} 人没有入党日期，以后可以再导入补上",
                "People without a day of joining, which a later import can add: {n}"
            );
            return null;
        }

        _reading.Note(
            "joined-by-number",
            "{n} 人的入党年月取自登记号码",
            "People whose month of joining is taken from their registration number: {n}"
        );
        return month;
    }

    private void Refuse(ListedPerson line, TableProblem problem) =>
        _reading.Problems.Add(problem with { Sheet = line.At.Sheet });
}
