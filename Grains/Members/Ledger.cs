using Platform.Organisation;

namespace Grains.Members;

/// <summary>
/// The part of a member's ledger of study points that <see cref="MemberGrain"/> keeps in memory: the last sequence
/// number (the head) and the entries of a few days. An award claims points under a rule for a source, such as a quiz.
/// The ledger turns it into an entry, worth what the rule's caps still allow. That happens before the commit, so after
/// a failed one the grain discards the ledger and reads the database again.
/// </summary>
internal sealed class Ledger(
    string member,
    long head,
    IReadOnlyList<PointRule> rules,
    ILedgerStore store,
    HubCalendar calendar
)
{
    private const int MaxCachedDays = 4;

    private readonly Dictionary<DateOnly, List<LedgerEntry>> _days = [];
    private long _head = head;
    private long _committedHead = head;
    private DateOnly? _today;

    private IEnumerable<LedgerEntry> CachedEntries => _days.Values.SelectMany(day => day);

    /// <summary>
    /// Caches today's entries. An award whose source contains today's date is then checked for duplicates in this cache
    /// alone. If a duplicate is stored under another day, the database's unique key rejects the new entry.
    /// </summary>
    public void CacheToday(LedgerDay today) => (_today, _days[today.Date]) = (today.Date, [.. today.Entries]);

    /// <summary>Returns the existing entries that have the award's rule and source, including reversals.</summary>
    public async Task<IReadOnlyList<LedgerEntry>> FindDuplicates(Award award)
    {
        // The source of a daily award contains its date, as in "2026-05-01/2" for a quiz point.
        var isCacheEnough =
            !award.Reverses
            && _today is { } today
            && _days.ContainsKey(today)
            && award.Source.Contains(today.Text(), StringComparison.Ordinal);
        var stored = isCacheEnough
            ? []
            : await store.BySource(member, award.Rule, award.Source, CancellationToken.None);
        return [.. stored, .. CachedEntries.Where(e => e.Seq > 0 && e.Rule == award.Rule && e.Source == award.Source)];
    }

    /// <summary>Turns the awards into entries. Returns the batch to commit and the pushes that follow it.</summary>
    public async Task<(LedgerWrites Writes, PointsPush[] Pushes)> Enter(IReadOnlyList<Award> awards)
    {
        var entries = new List<LedgerEntry>();
        var pushes = new List<PointsPush>();
        var start = _head;
        foreach (var award in awards)
        {
            var date = calendar.DateOf(award.At);
            if (Caps.RuleOn(rules, award.Rule, date) is { } rule && await DecideEntry(award, rule, date) is { } entry)
            {
                _head = entry.Seq;
                entries.Add(entry);
                (await GetDay(date)).Add(entry);
                pushes.Add(await ToPush(entry, rule, date));
            }
        }

        return (new LedgerWrites(member, start) { Entries = entries }, [.. pushes]);
    }

    /// <summary>Builds the message that tells devices of a stored entry, or null if its rule is unknown.</summary>
    public async Task<PointsPush?> BuildPush(LedgerEntry entry) =>
        rules.FirstOrDefault(r => r.Id == entry.Rule && r.Version == entry.RuleVersion) is { } rule
            ? await ToPush(entry, rule, entry.LocalDate)
            : null;

    /// <summary>Returns the entry for an award, or null if it is a duplicate or has nothing to reverse.</summary>
    private async Task<LedgerEntry?> DecideEntry(Award award, PointRule rule, DateOnly date)
    {
        var day = await GetDay(date);
        var entriesForSource = await FindDuplicates(award);
        if (entriesForSource.Any(e => e.Reversal == award.Reverses))
        {
            return null;
        }

        if (award.Reverses)
        {
            var given = entriesForSource.FirstOrDefault(e => !e.Reversal);
            return given is null ? null : CreateEntry(award, rule.Version, -given.Points, given.LocalDate);
        }

        var inGroup = rule.PerSource is null ? 0 : await CountInGroup(award);
        return CreateEntry(award, rule.Version, Caps.Worth(rule, day, inGroup), date);
    }

    private LedgerEntry CreateEntry(Award award, int version, int points, DateOnly date) =>
        new(member, _head + 1, award.Rule, version, award.Source, points, date, award.At, award.Reverses);

    // Counts what the rule has awarded for one group of sources, which share the part before "/". PerSource caps this
    // count. It is the stored entries plus those of this batch.
    private async Task<int> CountInGroup(Award award)
    {
        var group = Caps.GroupOf(award.Source);
        var stored = await store.CountInGroup(member, award.Rule, group, CancellationToken.None);
        var uncommitted = CachedEntries
            .Where(e => e.Seq > _committedHead && e.Rule == award.Rule && Caps.GroupOf(e.Source) == group)
            .Sum(e => e.Reversal ? -1 : 1);
        return stored + uncommitted;
    }

    /// <summary>
    /// Notes that all entries so far are in the database. Only now may the cache be emptied, because until the commit
    /// it alone has the new entries.
    /// </summary>
    public void Committed()
    {
        _committedHead = _head;
        if (_days.Count > MaxCachedDays)
        {
            _days.Clear();
        }
    }

    private async Task<PointsPush> ToPush(LedgerEntry entry, PointRule rule, DateOnly date)
    {
        var day = await GetDay(date);
        return new PointsPush(entry, rule.Zh, rule.En, Caps.Sum(day), Caps.Left(rule, day));
    }

    private async Task<List<LedgerEntry>> GetDay(DateOnly date)
    {
        if (!_days.TryGetValue(date, out var day))
        {
            day = _days[date] = [.. await store.Day(member, date, CancellationToken.None)];
        }

        return day;
    }
}
