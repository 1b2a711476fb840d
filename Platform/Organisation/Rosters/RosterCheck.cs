namespace Platform.Organisation;

/// <summary>What a roster is checked with. <paramref name="Today"/>: the day in the hub's calendar.</summary>
/// <param name="Region">Region of minted numbers, 100000–999999.</param>
/// <param name="MintNode">Ids for new nodes, <c>b-…</c>.</param>
/// <param name="MintMember">Ids for new members, <c>m-…</c>.</param>
public sealed record RosterOptions(int Region, DateOnly Today, Func<string> MintNode, Func<string> MintMember)
{
    /// <summary>As the running hub imports: random ids, and today in its calendar.</summary>
    public static RosterOptions Now(int region) =>
        new(
            region,
            new HubCalendar().DateOf(ProcessClock.Current.GetUtcNow()),
            static () => Ids.New("b-"),
            static () => Ids.New("m-")
        );

    /// <summary>
    /// The officer who imports, bound by the rights that bind officers everywhere else; null: the hub's operator.
    /// </summary>
    public Actor? Actor { get; init; }

    /// <summary>The members who hide from that officer. A preview gives away nothing that is stored about them.</summary>
    public HashSet<string> Withheld { get; init; } = [];

    public TableChoices Choices { get; init; } = TableChoices.None;

    internal bool MayTouch(RosterNode node) => Actor is null || DataRights.AuthorizeRolls(Actor, node.Path) is null;
}

/// <summary>What a check found: a plan, or problems in the order of sheets and lines. Never both.</summary>
/// <param name="Rows">People in the file.</param>
/// <param name="Minted">Numbers the check has minted.</param>
public sealed record RosterVerdict(
    RosterPlan? Plan,
    IReadOnlyList<TableProblem> Problems,
    int Rows,
    int Minted,
    TablePreview Preview
)
{
    public IReadOnlyList<NamesakeQuestion> Namesakes { get; init; } = [];
}

/// <summary>
/// Judges a whole file of people, organisations and enterprises in one pass and finds every problem in it; a plan is made only
/// of a file without any. Pure: the same file, book and options give the same verdict, up to the ids minted.
/// </summary>
public static class RosterCheck
{
    /// <summary>Progress is told this often, in records.</summary>
    private const int Stride = 1_000;

    /// <param name="reportProgress">Told the share of the text that is read, 0–1.</param>
    public static RosterVerdict Run(
        string text,
        StoredRoster stored,
        RosterOptions options,
        Action<double>? reportProgress = null
    )
    {
        using var file = TableFile.From(text);
        return Run(file, stored, options, reportProgress);
    }

    /// <summary>The verdict on a file that has too many lines, which needs no book; null for any other.</summary>
    public static RosterVerdict? TooLong(TableFile file, TableChoices choices) =>
        file.Tables.Sum(static it => (long)it.Count) > RosterColumn.Roster.MaxRows
        && new TableReading(file, RosterColumn.Roster, choices) is { Problems: [{ Kind: "too-many" }] } reading
            ? new RosterVerdict(null, reading.Problems, 0, 0, reading.Preview())
            : null;

    /// <param name="reportProgress">Told the share of the file that is read, 0–1.</param>
    public static RosterVerdict Run(
        TableFile file,
        StoredRoster stored,
        RosterOptions options,
        Action<double>? reportProgress = null
    )
    {
        var reading = new TableReading(file, RosterColumn.Roster, options.Choices);
        var problems = reading.Problems;
        var tree = new RosterTree(stored.Nodes, options.MintNode);
        var places = new RosterPlaces(tree, options, reading) { Merged = stored.Merged };
        var people = new RosterReader(stored, options, tree, places, reading);
        var nodes = new RosterNodes(stored, options, tree, places, problems);
        var enterprises = new RosterEnterprises(stored, options, places, problems);
        var rows = 0;
        // Organisations first: a path that they declare needs no name that tells its kind. Sheets that name no
        // organisation come last, and find their people on the others.
        foreach (
            var record in reading
                .Sheets.OrderBy(static it => it.Shape != RosterColumn.Organisations)
                .ThenBy(static it => !it.Has(RosterColumn.Path))
                .SelectMany(reading.Records)
        )
        {
            if (record.Sheet.Shape == RosterColumn.People)
            {
                people.Read(record);
            }
            else if (record.Sheet.Shape == RosterColumn.Organisations)
            {
                nodes.Read(record);
            }
            else
            {
                enterprises.Read(record);
            }

            if (++rows % Stride == 0)
            {
                reportProgress?.Invoke(reading.Share);
            }
        }

        nodes.Finish();
        enterprises.Finish();
        var minted = people.Finish();
        if (problems.Count == 0 && people.Rows + nodes.Rows + enterprises.Rows == 0)
        {
            problems.Add(RosterProblem.Empty());
        }

        tree.Added.ForEach(node =>
            reading.Note("new-organisation", "新建 {n} 个组织", "New organisations: {n}", tree.PathOf(node))
        );
        reportProgress?.Invoke(1);
        var plan =
            problems.Count > 0
                ? null
                : Plan(
                    stored,
                    new RosterPlan(tree.Added, people.Members, people.Offices)
                    {
                        Enterprises = enterprises.Added,
                        Updates = people.Updates,
                        ListedAgain = people.ListedAgain,
                        Past = people.Past,
                    }
                );
        return new RosterVerdict(plan, reading.OrderedProblems(), people.Rows, minted, reading.Preview())
        {
            Namesakes = people.Namesakes,
        };
    }

    private static RosterPlan Plan(StoredRoster stored, RosterPlan plan)
    {
        var roots = plan.Roots();
        return plan with
        {
            Tree = stored.Tree,
            Paths = stored
                .Nodes.Where(node => roots.Contains(node.Id))
                .ToDictionary(static node => node.Id, static node => node.Path),
        };
    }
}
