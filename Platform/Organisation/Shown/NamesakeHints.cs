namespace Platform.Organisation;

/// <summary>Tells somebody from the others of the same name in a list.</summary>
/// <param name="Number">Their place among those others, from 1, in the order in which they were entered.</param>
/// <param name="PhoneEnd">The last four digits, if the others' differ. Only for readers who keep the roster.</param>
/// <param name="JoinedIn">The year of joining the Party, if the others' differ.</param>
public sealed record NamesakeHint(int Number, string? PhoneEnd, int? JoinedIn)
{
    /// <summary>Their branch, or their 党小组 with its branch, if the others' differ.</summary>
    public string? Unit { get; init; }

    /// <summary>
    /// A name in a file, with the first thing that tells its bearer apart, as on the pages. What every reader gets comes first, so
    /// that all know them by the same words.
    /// </summary>
    public static string Name(string name, NamesakeHint? hint) =>
        hint switch
        {
            null => name,
            { Unit: { } unit } => $"{name}（{unit}）",
            { JoinedIn: { } year } => $"{name}（{year}年入党）",
            { PhoneEnd: { } end } => $"{name}（尾号{end}）",
            _ => $"{name}（{hint.Number}）",
        };
}

/// <summary>
/// Finds who shares a name with somebody else of a list or of their own branch. People whose names the reader may not see
/// neither get a hint nor cause one.
/// </summary>
public sealed class NamesakeHints(HubDatabase database, NameRule rule) : IFeature
{
    private const int Digits = 4;

    private static Sql Columns =>
        $"""
            m.id as member, m.name, m.phone, m.joined_on, m.created_at, n.path,
            case when n.kind = 'Group' then n.parent else n.id end as branch, {BranchOfGroup.PlaceName($"n")} as unit
            """;

    /// <summary>For ids that a client names, whatever it may see.</summary>
    public async Task<Dictionary<string, NamesakeHint>> Get(Actor actor, string[] members)
    {
        var reader = new ListReader(actor);
        return await Among(reader, members.Except(await rule.Withheld(reader, members)));
    }

    /// <param name="shown">People whose names the reader gets.</param>
    public async Task<Dictionary<string, NamesakeHint>> Among(ListReader reader, IEnumerable<string> shown)
    {
        string[] ids = [.. shown.Distinct()];
        if (ids is [])
        {
            return [];
        }

        var listed = await database.Query<Bearer>(
            $"select {Columns} from member m join node n on n.id = m.node where m.id in {ids}"
        );
        var others = await NamesakesAtHome(listed);
        var hidden = await rule.Withheld(new ListReader(reader.Actor), others.Select(static it => it.Member));
        var alike = listed
            .Concat(others.Where(it => !hidden.Contains(it.Member)))
            .OrderBy(static it => it.CreatedAt)
            .ThenBy(static it => it.Member, StringComparer.Ordinal)
            .ToLookup(static it => it.Name);
        return listed
            .Where(it => alike[it.Name].Count() > 1)
            .ToDictionary(static it => it.Member, it => HintOf(it, [.. alike[it.Name]], reader));
    }

    private async Task<Bearer[]> NamesakesAtHome(IReadOnlyList<Bearer> listed)
    {
        var wanted = listed.Where(static it => it.IsInTree).Select(static it => (it.Branch, it.Name)).ToHashSet();
        string[] branches = [.. wanted.Select(static it => it.Branch).Distinct()];
        string[] names = [.. wanted.Select(static it => it.Name).Distinct()];
        var found = await database.Query<Bearer>(
            $"""
            select {Columns} from node n cross join member m
            where (n.id in {branches} or (n.parent in {branches} and n.kind = 'Group')) and m.node = n.id
                and m.name || '' in {names}
            """
        );
        return
        [
            .. found
                .Where(it => wanted.Contains((it.Branch, it.Name)))
                .ExceptBy(listed.Select(static it => it.Member), static it => it.Member),
        ];
    }

    private static NamesakeHint HintOf(Bearer person, Bearer[] same, ListReader reader)
    {
        var keepsRoster = DataRights.AuthorizeRolls(reader.Actor, reader.RosterOf(person.Path)) is null;
        return new NamesakeHint(
            Array.IndexOf(same, person) + 1,
            keepsRoster ? Unique(static it => it.Phone is { Length: >= Digits } phone ? phone[^Digits..] : null) : null,
            Unique(static it => it.JoinedOn?.Year)
        )
        {
            Unit = person.IsInTree ? Unique(static it => it.Unit) : null,
        };

        T? Unique<T>(Func<Bearer, T> trait) =>
            same.Count(it => Equals(trait(it), trait(person))) == 1 ? trait(person) : default;
    }

    [method: ExplicitConstructor]
    private sealed record Bearer(
        string Member,
        string Name,
        string? Phone,
        DateOnly? JoinedOn,
        DateTimeOffset CreatedAt,
        string Path,
        string Branch,
        string Unit
    )
    {
        public bool IsInTree => Path.StartsWith("/b-", StringComparison.Ordinal);
    }
}
