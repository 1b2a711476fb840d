namespace Modules.Admin;

/// <summary>A member as a run sees them.</summary>
/// <param name="IsMissed">The last complete run found them gone or disabled.</param>
[method: ExplicitConstructor]
internal sealed record Listed(
    string Id,
    string Number,
    string Name,
    string? Phone,
    string? StaffNumber,
    bool IsMissed,
    bool IsAccepted,
    bool HasLeft
);

/// <summary>
/// Holds the directory against the roster as the entries pass by. It keeps nothing of staff who are not on the roster.
/// </summary>
internal sealed class StaffTally
{
    private const int DoubtPercent = 5;
    private const int MinDoubt = 5;
    private const int MaxDomains = 1_000;

    private readonly IReadOnlyList<Listed> _roster;
    private readonly Dictionary<string, List<Listed>> _numbered;

    /// <summary>
    /// Members without a 工号, by registration number and by name and phone; null for a key that several have.
    /// </summary>
    private readonly Dictionary<string, Listed?> _unnumbered = new(StringComparer.Ordinal);

    /// <summary>Members by their 工号 without leading zeros, which a spreadsheet cuts off.</summary>
    private readonly ILookup<string, Listed> _withoutZeros;
    private readonly HashSet<string> _present = new(StringComparer.Ordinal);
    private readonly HashSet<(string Member, string StaffNumber)> _matches = [];
    private readonly List<(string Member, DeliveryChannel Channel, string Address)> _accounts = [];

    public StaffTally(IReadOnlyList<Listed> roster)
    {
        _roster = roster;
        _numbered = roster
            .Where(static it => it.StaffNumber is not null)
            .GroupBy(static it => it.StaffNumber!)
            .ToDictionary(static it => it.Key, static it => it.ToList());
        _withoutZeros = roster
            .Where(static it => it.StaffNumber?.All(char.IsAsciiDigit) == true)
            .ToLookup(static it => it.StaffNumber!.TrimStart('0'));
        foreach (var member in roster.Where(static it => it.StaffNumber is null))
        {
            _unnumbered[member.Number] = member;
            if (member.Phone is not null && StoredRoster.PersonKey(member.Name, member.Phone) is var key)
            {
                _unnumbered[key] = _unnumbered.ContainsKey(key) ? null : member;
            }
        }
    }

    public int Entries { get; private set; }

    /// <summary>Entries that are a member's, but for the leading zeros of the 工号.</summary>
    public int WithOtherZeros { get; private set; }

    /// <summary>The company's mail domains.</summary>
    public HashSet<string> Domains { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Members with a 工号 who had not left before this run.</summary>
    public int People => _roster.Count(static it => it is { StaffNumber: not null, HasLeft: false });

    /// <summary>Those of them who are gone or disabled.</summary>
    public List<Listed> Gone() => [.. _roster.Where(it => !it.HasLeft && IsAbsent(it))];

    /// <summary>Members who were missed, or had left, and are there again.</summary>
    public string[] Back() => [.. _roster.Where(it => it.IsMissed && !IsAbsent(it)).Select(static it => it.Id)];

    /// <summary>
    /// Members who get a 工号: one entry fits them, and it fits nobody else. None where zeros were lost.
    /// </summary>
    public List<(string Member, string StaffNumber)> Links() =>
        WithOtherZeros > 0
            ? []
            :
            [
                .. _matches
                    .GroupBy(static it => it.Member)
                    .Where(static it => it.Count() == 1)
                    .Select(static it => it.First())
                    .GroupBy(static it => it.StaffNumber)
                    .Where(static it => it.Count() == 1)
                    .Select(static it => it.First()),
            ];

    /// <summary>Ids in the messengers of members who have a 工号, or get one now.</summary>
    public IEnumerable<(string Member, DeliveryChannel Channel, string Address)> Accounts()
    {
        var unsure = _matches.Except(Links()).Select(static it => it.Member).ToHashSet();
        return _accounts.Where(it => !unsure.Contains(it.Member));
    }

    public static bool IsDoubtful(int gone, int people) => gone > MinDoubt && gone * 100L > (long)people * DoubtPercent;

    public void Take(Employee employee)
    {
        if (RosterWords.ToStaffNumber(employee.StaffNumber) is not { } staffNumber)
        {
            return;
        }

        Entries++;
        if (employee.Mail.Split('@') is [_, var domain] && Domains.Count < MaxDomains)
        {
            Domains.Add(domain);
        }

        // Somebody who was hired again may have a disabled account beside the one in use.
        if (employee.IsDisabled)
        {
            return;
        }

        Listed? member;
        if (_numbered.TryGetValue(staffNumber, out var holders))
        {
            _present.Add(staffNumber);
            member = holders is [var only] ? only : null;
        }
        else if (
            _withoutZeros[staffNumber.TrimStart('0')]
                .Where(it => employee.Name.Length == 0 || IsNamed(it, employee))
                .ToList() is
            { Count: > 0 } alike
        )
        {
            WithOtherZeros++;
            _present.UnionWith(alike.Select(static it => it.StaffNumber!));
            member = alike is [var only] && IsNamed(only, employee) ? only : null;
        }
        else if ((member = Match(employee)) is not null)
        {
            _matches.Add((member.Id, staffNumber));
        }

        if (member is not null)
        {
            _accounts.AddRange(
                employee
                    .Accounts.Where(static it => it.Address.Length > 0)
                    .Select(it => (member.Id, it.Channel, it.Address))
            );
        }
    }

    private static bool IsNamed(Listed member, Employee employee) =>
        RosterWords.ToName(TableText.Tidy(employee.Name)) is { } name
        && name == RosterWords.ToName(TableText.Tidy(member.Name));

    private bool IsAbsent(Listed member) => member.StaffNumber is not null && !_present.Contains(member.StaffNumber);

    // In many directories people enter their own phone number, so the name has to fit as well.
    private Listed? Match(Employee employee) =>
        _unnumbered.Count == 0 ? null
        : employee.Number.Length > 0 && RegistrationNumber.Parse(employee.Number, out var number) is null
            ? _unnumbered.GetValueOrDefault(number)
        : RosterWords.ToTypedPhone(employee.Phone) is { } phone
        && RosterWords.ToName(TableText.Tidy(employee.Name)) is { } name
            ? _unnumbered.GetValueOrDefault(StoredRoster.PersonKey(name, phone))
        : null;
}
