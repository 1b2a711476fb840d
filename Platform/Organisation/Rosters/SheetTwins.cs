namespace Platform.Organisation;

/// <summary>
/// Gathers the people of a file with several sheets. Lines on different sheets with one name and branch are one person,
/// unless a value contradicts.
/// </summary>
internal sealed class SheetTwins(TableReading reading)
{
    private readonly List<ListedPerson> _people = [];

    /// <summary>Places in <see cref="People"/>, each with the last sheet that listed the person.</summary>
    private readonly Dictionary<string, List<(int At, string Sheet)>> _byName = [];

    public IReadOnlyList<ListedPerson> People => _people;

    /// <summary>The organisation in which the other sheets list this name; null where there is none, or several.</summary>
    public RosterNode[]? PlaceOf(TableRecord row) =>
        _byName
            .GetValueOrDefault(RosterWords.ToName(row.Text(RosterColumn.Name)) ?? "", [])
            .Where(it => _people[it.At].At.Sheet != row.Sheet.Name)
            .Select(it => _people[it.At])
            .DistinctBy(static it => it.Branch.Id)
            .ToList()
            is [var only]
            ? only.Lineage
            : null;

    /// <summary>The sheets come one after the other.</summary>
    public void Add(ListedPerson line)
    {
        var named = _byName.TryGetValue(line.Name, out var known) ? known : _byName[line.Name] = [];
        var twins = named.FindAll(it => it.Sheet != line.At.Sheet && _people[it.At].Branch.Id == line.Branch.Id);
        var fitting = twins.FindAll(it => Contradiction(_people[it.At], line) is null);
        switch (fitting.FindAll(it => SharesKey(_people[it.At], line)) is { Count: > 0 } sure ? sure : fitting)
        {
            case [var twin]:
                _people[twin.At] = Joined(_people[twin.At], line);
                named[named.IndexOf(twin)] = (twin.At, line.At.Sheet);
                reading.Note(
                    "twins",
                    "{n} 行与前面的工作表里是同一个人，合并导入",
                    "Lines that list somebody of an earlier sheet again, and are joined with that line: {n}",
                    line.Name
                );
                return;
            case [_, _, ..]:
                reading.Problems.Add(RosterProblem.TwinUnclear(line.At.Line) with { Sheet = line.At.Sheet });
                return;
        }

        if (twins is [var other, ..])
        {
            reading.Note(
                "twins-apart",
                "{n} 人与另一个工作表里的人同名，但资料不一致，按两个人导入；如果是同一个人，请更正单元格",
                "People who have the name of somebody on another sheet but other details, and count as two; if they are one, correct the cell: {n}",
                $"{line.Name}：{Contradiction(_people[other.At], line)!.Zh}（{Place(_people[other.At])}、{Place(line)}）"
            );
        }

        named.Add((_people.Count, line.At.Sheet));
        _people.Add(line);
    }

    private static string Place(ListedPerson line) => TableProblem.Place(line.At.Sheet, line.At.Line, chinese: true);

    private static bool SharesKey(ListedPerson one, ListedPerson other) =>
        (one.Phone is not null && one.Phone == other.Phone)
        || (one.StaffNumber is not null && one.StaffNumber == other.StaffNumber)
        || (one.Number.Length > 0 && one.Number == other.Number);

    private static TableField? Contradiction(ListedPerson one, ListedPerson other) =>
        Differ(one.Phone, other.Phone) ? RosterColumn.Phone
        : Differ(one.StaffNumber, other.StaffNumber) ? RosterColumn.StaffNumber
        : Differ(TableText.Compact(one.Number), TableText.Compact(other.Number)) ? RosterColumn.Number
        : one.Joined?.First > other.Joined?.Last || one.Joined?.Last < other.Joined?.First ? RosterColumn.Joined
        : one.Node != one.Branch && other.Node != other.Branch && one.Node.Id != other.Node.Id ? RosterColumn.Group
        : CategoriesDiffer(one, other) || CategoriesDiffer(other, one) ? RosterColumn.Category
        : one.SaysRelation && other.SaysRelation && one.Relation != other.Relation ? RosterColumn.Relation
        : !SharesKey(one, other) && Differ(one.Department, other.Department) ? RosterColumn.Department
        : null;

    private static bool Differ(string? one, string? other) =>
        !string.IsNullOrEmpty(one) && !string.IsNullOrEmpty(other) && one != other;

    private static bool CategoriesDiffer(ListedPerson one, ListedPerson other) =>
        one.CategorySource < CategorySource.Inferred
        && (
            (other.CategorySource < CategorySource.Inferred && one.Category != other.Category)
            || (other.Joined is not null && !RosterWords.HasJoined(one.Category))
        );

    private static ListedPerson Joined(ListedPerson one, ListedPerson other)
    {
        var joined =
            one.Joined is null || (other.Joined?.IsDay == true && !one.Joined.Value.IsDay) ? other.Joined : one.Joined;
        // A day of joining on one sheet outdates the steps on the other. Without one, a doubt counts more than a default.
        var categorised = new[] { one, other }
            .Where(it => joined is null || RosterWords.HasJoined(it.Category))
            .MinBy(it =>
                it.CategorySource == CategorySource.Usual && joined is null ? int.MaxValue : (int)it.CategorySource
            )
            ?? one;
        return one with
        {
            Lineage = other.Lineage.Length > one.Lineage.Length ? other.Lineage : one.Lineage,
            IsGroupApart = one.IsGroupApart || other.IsGroupApart || one.Lineage.Length != other.Lineage.Length,
            Category = categorised.Category,
            CategorySource = categorised.CategorySource,
            Relation = one.SaysRelation ? one.Relation : other.Relation,
            SaysRelation = one.SaysRelation || other.SaysRelation,
            IsPlaced = one.IsPlaced || other.IsPlaced,
            Phone = one.Phone ?? other.Phone,
            Joined = joined,
            Arrived = one.Arrived ?? other.Arrived,
            Confirmed = one.Confirmed ?? other.Confirmed,
            Past = one.Past?.With(other.Past) ?? other.Past,
            IsJoinedUnknown = one.IsJoinedUnknown || other.IsJoinedUnknown,
            Number = one.Number.Length > 0 ? one.Number : other.Number,
            StaffNumber = one.StaffNumber ?? other.StaffNumber,
            Department = one.Department ?? other.Department,
            Kept = KeptValue.Merged(other.Kept, one.Kept),
            Posts =
                one.Posts is { } first && other.Posts is { } second
                    ? new RosterPosts(
                        [.. first.Posts, .. second.Posts],
                        [.. first.Others, .. second.Others],
                        [.. first.Unknown, .. second.Unknown]
                    )
                    : one.Posts ?? other.Posts,
            IsPartyColumn = (one.Posts is null || one.IsPartyColumn) && (other.Posts is null || other.IsPartyColumn),
        };
    }
}
