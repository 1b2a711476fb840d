namespace Platform.Notifications;

/// <summary>
/// On the morning of a working day, officers for whom something waits find a line of it in their inbox, which goes out at
/// half past eight. Officers are checked in batches during the hour before; after a crash the check starts over.
/// A hub that was off for that hour makes up for it on the same day.
/// </summary>
public sealed class MorningDigest(
    HubDatabase database,
    Reasons reasons,
    HubCalendar calendar,
    WorkingDays workingDays,
    TimeProvider clock
) : IFeature, IJob
{
    public const string Place = "desk";
    internal const string Path = "/org";
    internal static readonly TimeOnly Begins = new(7, 30);
    private static readonly TimeOnly Ends = new(8, 30);
    private const int Some = 100;
    private readonly BadItems _bad = new(clock);
    private string[] _left = [];
    private (DateOnly Day, string Member) _last;
    private DateOnly _skipped;

    public JobInfo Info { get; } =
        new("morning-digest", "生成早间待办摘要", "Prepare the morning digest")
        {
            RetriesWithin = BadItems.RetriedWithin,
        };

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Next();

    /// <summary>
    /// Asks for the next officers whose phone can ring. False: it is not the time, or everybody has had their turn.
    /// </summary>
    internal async Task<bool> Next()
    {
        var now = clock.Now();
        var day = calendar.DateOf(now);
        var begins = calendar.At(day, Begins);
        if (
            now < begins
            || now >= calendar.At(day, Escalation.DigestUntil)
            || !workingDays.IsWorking(day)
            || _skipped == day
        )
        {
            return false;
        }

        var line = $"{Place}/{day:yyyy-MM-dd}";
        // Not where today's went out before a restart, and not on a hub that has never sent one.
        if (
            now >= calendar.At(day, Ends)
            && _last.Day != day
            && !(
                await database.First<long?>(
                    $"select max(at) from inbox where place = {Place} and urgency = {Urgency.Digest}"
                ) < begins.Ms()
            )
        )
        {
            _skipped = day;
            return false;
        }

        var after = _last.Day == day ? _last.Member : "";
        var officers = await database.Query<string>(
            $"""
            select distinct o.member from office o
            where o.ended_at is null and o.member > {after} and exists (select 1 from contact c
                where c.member = o.member)
            order by o.member limit {Some}
            """
        );
        var retried = _last.Day == day ? _left : [];
        _left = await _bad.Run([.. retried, .. officers], async some =>
        {
            foreach (var member in await reasons.WithWork(some))
            {
                // One moment for all: what reads alike is handed over together.
                await database.Execute(InboxLines.AddFor(member, line, Urgency.Digest, Place, begins));
            }
        });

        _last = (day, officers.Count > 0 ? officers[^1] : after);
        _skipped = officers.Count + _left.Length == 0 && now >= calendar.At(day, Ends) ? day : _skipped;
        return officers.Count > 0;
    }
}
