namespace Modules.Study;

/// <summary>For so long a device had an item before its reader, by the hub's clock.</summary>
/// <param name="OpenedAt">While two items are open, the time is the one's that was opened last.</param>
/// <param name="IsHeard">Its sound or video was playing; else it was read.</param>
[GenerateSerializer, Immutable, Alias("reading-stretch")]
public readonly record struct ReadingStretch(
    [property: Id(0)] string Item,
    [property: Id(1)] DateTimeOffset OpenedAt,
    [property: Id(2)] DateTimeOffset From,
    [property: Id(3)] DateTimeOffset To,
    [property: Id(4)] bool IsHeard
);

/// <summary>What of a day went into an item.</summary>
internal readonly record struct ReadingTime(TimeSpan Read, TimeSpan Heard)
{
    public TimeSpan All => Read + Heard;
}

/// <summary>
/// One member's reading time: each second counts once, however many devices are open and in whatever order their web nodes
/// report it. So what went into the items of a day always adds up to the time that passed.
/// </summary>
internal sealed class ReadingState(HubCalendar calendar, params ReadingStretch[] counted)
{
    /// <summary>
    /// Nodes report once a minute: what is older than this is not taken from one item for another any more.
    /// </summary>
    public static readonly TimeSpan Open = TimeSpan.FromMinutes(5);

    /// <summary>An item counts in its reader's month from here on.</summary>
    public static readonly TimeSpan MinOpen = TimeSpan.FromSeconds(5);

    /// <summary>An item counts as read from here on.</summary>
    public static readonly TimeSpan MinRead = TimeSpan.FromMinutes(1);

    /// <summary>Minutes of a day that earn a point.</summary>
    public const int ReadingMinutes = 4,
        ListeningMinutes = 5;

    private readonly Dictionary<(DateOnly Day, string Item), ReadingTime> _times = [];

    // Those of late, one after the other: no two cover the same moment.
    private List<ReadingStretch> _latest = [.. counted];

    public IReadOnlyList<ReadingStretch> Latest => _latest;

    public IReadOnlyDictionary<(DateOnly Day, string Item), ReadingTime> Times => _times;

    /// <summary>What is known already of a day, as it was stored.</summary>
    public void Restore(DateOnly day, string item, ReadingTime time) => _times[(day, item)] = time;

    /// <summary>Counts what of it is new, and takes over what counted for an item that was opened earlier.</summary>
    public void Add(ReadingStretch added)
    {
        var latest = new List<ReadingStretch>(_latest.Count + 2);
        var rest = added.From;
        foreach (var held in _latest)
        {
            var (from, to) = (Later(held.From, added.From), Earlier(held.To, added.To));
            if (from >= to || added.OpenedAt <= held.OpenedAt)
            {
                Gap(Earlier(held.From, added.To));
                latest.Add(held);
                rest = Later(rest, held.To);
                continue;
            }

            Gap(from);
            Keep(held with { To = from });
            Count(held with { From = from, To = to }, -1);
            Take(added with { From = from, To = to });
            Keep(held with { From = to });
            rest = Later(rest, to);
        }

        Gap(added.To);
        var oldest = latest.Count == 0 ? added.To : latest.Max(static it => it.To) - Open;
        _latest = [.. latest.Where(it => it.To > oldest).OrderBy(static it => it.From)];

        void Gap(DateTimeOffset to)
        {
            if (rest < to)
            {
                Take(added with { From = rest, To = to });
                rest = to;
            }
        }

        void Take(ReadingStretch part)
        {
            Count(part, 1);
            latest.Add(part);
        }

        void Keep(ReadingStretch part)
        {
            if (part.From < part.To)
            {
                latest.Add(part);
            }
        }
    }

    private void Count(ReadingStretch part, int sign)
    {
        for (var (from, to) = (part.From, part.To); from < to; )
        {
            var day = calendar.DateOf(from);
            var end = Earlier(to, calendar.At(day.AddDays(1), TimeOnly.MinValue));
            var time = _times.GetValueOrDefault((day, part.Item));
            var more = (end - from) * sign;
            _times[(day, part.Item)] = part.IsHeard
                ? time with
                {
                    Heard = time.Heard + more,
                }
                : time with
                {
                    Read = time.Read + more,
                };
            from = end;
        }
    }

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;

    private static DateTimeOffset Earlier(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;
}
