namespace Platform.Organisation;

/// <summary>
/// Recognises people who are on the roster already. A name alone finds nobody outside of the organisation that is
/// named.
/// </summary>
internal sealed class RosterMatches(IReadOnlyList<RosterPerson> people)
{
    /// <summary>People change groups, so a detail that agrees counts more than a group that does.</summary>
    private const int DetailWeight = 2;

    private readonly Dictionary<string, RosterPerson> _byNumber = people.ToDictionary(static it => it.Number);
    private readonly ILookup<string, RosterPerson> _byName = people.ToLookup(static it => Key(it.Actor.Name));
    private readonly ILookup<string?, RosterPerson> _byPhone = people
        .Where(static it => it.Phone is not null)
        .ToLookup(static it => it.Phone);
    private readonly ILookup<string?, RosterPerson> _byStaffNumber = people
        .Where(static it => it.StaffNumber is not null)
        .ToLookup(static it => it.StaffNumber);

    public IEnumerable<RosterPerson> WithPhone(string phone) => _byPhone[phone];

    /// <summary>
    /// Those who have the line's name and its registration number, or where it gives none, its name and phone.
    /// </summary>
    public List<RosterPerson> Certain(ListedPerson line) =>
        people.Count == 0 ? []
        : RegistrationNumber.Parse(line.Number, out var number) is null
            ? _byNumber.TryGetValue(number, out var holder) && IsHolder(holder, line) ? [holder]
                : []
        : line.Number.Length > 0 || line.Phone is null ? []
        : [.. _byPhone[line.Phone].Where(it => Key(it.Actor.Name) == Key(line.Name))];

    /// <summary>
    /// Those of whom the line may be a correction, if no other line is certain of them; the likeliest first.
    /// </summary>
    public List<(RosterPerson Person, int Agreements)> Likely(ListedPerson line)
    {
        if (people.Count == 0 || line.Number.Length > 0)
        {
            return [];
        }

        var namesakes = _byName[Key(line.Name)]
            .Where(it =>
                IsHere(it, line)
                    ? Compare(it, line) is not (0, > 1)
                    : (it.StaffNumber is not null && it.StaffNumber == line.StaffNumber)
                        || (
                            it.EnteredOn != default
                            && Compare(it, line) is (> 0, 0)
                            && line.Joined is { IsDay: true }
                            && IsNear(it, line)
                        )
            );
        var misspelt = Sharing(line).Where(it => IsHere(it, line) && IsMisspelt(it, line));
        return
        [
            .. namesakes
                .Concat(misspelt)
                .Distinct()
                .Select(it => (Person: it, Agreements: Agreements(it, line)))
                .OrderByDescending(static it => it.Agreements),
        ];
    }

    /// <summary>The days of joining differ, and neither phone nor 工号 says that it is the same person.</summary>
    public static bool IsDoubtful(RosterPerson person, ListedPerson line) =>
        person.Joined is { } day
        && line.Joined is { } date
        // Where only the month was known, its first day is stored.
        && (day > date.Last || (day < date.First && day != date.First.FirstOfMonth()))
        && !SharesPhoneOrStaffNumber(person, line);

    /// <summary>Of several with one name and phone, those whose organisation and day of joining fit best.</summary>
    public static List<RosterPerson> Nearest(List<RosterPerson> found, ListedPerson line) =>
        found.Count < 2
            ? found
            :
            [
                .. found
                    .GroupBy(it => Agreements(it, line) + (IsHere(it, line) ? DetailWeight : 0))
                    .MaxBy(static it => it.Key)!,
            ];

    /// <summary>Those of its name in its organisation, and those elsewhere whom no other detail tells apart.</summary>
    public IEnumerable<RosterPerson> Namesakes(ListedPerson line) =>
        people.Count == 0
            ? []
            : _byName[Key(line.Name)].Where(it => IsHere(it, line) || Compare(it, line).Different == 0);

    /// <summary>Those who have the line's phone or 工号.</summary>
    public IEnumerable<RosterPerson> Sharing(ListedPerson line) =>
        _byPhone[line.Phone].Concat(_byStaffNumber[line.StaffNumber]);

    public static string Key(string name) => RosterWords.ToName(TableText.Tidy(name)) ?? name;

    private static int Agreements(RosterPerson person, ListedPerson line) =>
        (Compare(person, line).Same * DetailWeight)
        + (line.Node != line.Branch && person.Actor.Node == line.Node.Id ? 1 : 0);

    private static bool IsHere(RosterPerson person, ListedPerson line) => line.IsHomeOf(person.Actor);

    /// <summary>In a branch beside the one that is named, or on the organisation right above it.</summary>
    private static bool IsNear(RosterPerson person, ListedPerson line) =>
        (line.Node == line.Branch ? line.Lineage : line.Lineage[..^1]) is [.., var parent, _]
        && person.Actor.Path.StartsWith(parent.Path, StringComparison.Ordinal)
        && person.Actor.Path.AsSpan(parent.Path.Length).Count('/') <= 1;

    private static bool IsHolder(RosterPerson person, ListedPerson line) =>
        Key(person.Actor.Name) == Key(line.Name)
        || IsMisspelt(person, line)
        || (Compare(person, line).Different == 0 && SharesPhoneOrStaffNumber(person, line));

    public static bool SharesPhoneOrStaffNumber(RosterPerson person, ListedPerson line) =>
        (line.Phone is not null && person.Phone == line.Phone)
        || (line.StaffNumber is not null && person.StaffNumber == line.StaffNumber);

    // A couple may share a phone, so one character or the part after a dot may differ. With the 工号 and one more detail, all may.
    private static bool IsMisspelt(RosterPerson person, ListedPerson line)
    {
        var (was, now) = (Key(person.Actor.Name), Key(line.Name));
        var common = was.AsSpan().CommonPrefixLength(now);
        var (restWas, restNow) = (was[common..], now[common..]);
        return was != now
            && Compare(person, line) is (> 0 and var same, 0)
            && (
                (same > 1 && line.StaffNumber is not null && person.StaffNumber == line.StaffNumber)
                || (restWas, restNow) is ("", ['·', ..]) or (['·', ..], "")
                || After(restWas) == After(restNow)
                || After(restWas) == restNow
                || restWas == After(restNow)
            );

        static string After(string rest) => rest.Length == 0 ? "" : rest[(char.IsHighSurrogate(rest[0]) ? 2 : 1)..];
    }

    /// <summary>Of phone, day of joining and 工号, where both have them.</summary>
    public static (int Same, int Different) Compare(RosterPerson person, ListedPerson line)
    {
        bool?[] same =
        [
            person.Phone is null || line.Phone is null ? null : person.Phone == line.Phone,
            person.StaffNumber is null || line.StaffNumber is null ? null : person.StaffNumber == line.StaffNumber,
            person.Joined is { } day && line.Joined is { } date
                ? (day.Year, day.Month) == (date.First.Year, date.First.Month)
                : null,
        ];
        return (same.Count(static it => it == true), same.Count(static it => it == false));
    }
}
