namespace Modules.Study;

/// <summary>
/// What one web node hears from its readers. A page sends a beat every 15 s while it is looked at or listened to; beats of
/// the same device and item that follow each other make a stretch, by this node's clock. Each reader's stretches go on
/// together once a minute, so a beat costs no more than an entry here.
/// </summary>
public sealed class ReadingHeartbeats
{
    /// <summary>Two beats that are further apart have nothing between them.</summary>
    public static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(45);
    public static readonly TimeSpan ReportEvery = TimeSpan.FromMinutes(1);

    /// <summary>Pages that one reader can have open at a time, as far as time is counted.</summary>
    private const int MaxPages = 20;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Reader> _readers = new(StringComparer.Ordinal);

    /// <summary>Goes on where a page is known; false: it is new here, and <see cref="Open"/> begins it.</summary>
    /// <param name="isHeard">Sound or video has been playing since the last beat.</param>
    public bool RecordHeartbeat(string member, string device, string item, bool isHeard, DateTimeOffset now)
    {
        lock (_gate)
        {
            if (
                !_readers.TryGetValue(member, out var reader)
                || reader.Pages.FindIndex(page =>
                    page.Device == device && page.Item == item && now - page.Last <= MaxGap
                )
                    is var at
                    && at < 0
            )
            {
                return false;
            }

            var page = reader.Pages[at];
            // A clock that was set back gives nothing.
            if (now > page.Last)
            {
                reader.Add(new ReadingStretch(item, page.OpenedAt, page.Last, now, isHeard));
                reader.Pages[at] = page with { Last = now };
            }

            return true;
        }
    }

    /// <summary>The reader may read it, and has it open from now on.</summary>
    public void Open(string member, string device, string item, DateTimeOffset now)
    {
        lock (_gate)
        {
            if (!_readers.TryGetValue(member, out var reader))
            {
                _readers.Add(member, reader = new Reader(now));
            }

            reader.Pages.RemoveAll(page => now - page.Last > MaxGap);
            if (reader.Pages.Count < MaxPages)
            {
                reader.Pages.Add(new Page(device, item, now, now));
            }
        }
    }

    /// <summary>The stretches of all whose minute is over, or of everybody at the end.</summary>
    public IReadOnlyList<(string Member, ReadingStretch[] Stretches)> Take(DateTimeOffset now, bool all = false)
    {
        lock (_gate)
        {
            var taken = new List<(string, ReadingStretch[])>();
            foreach (
                var (member, reader) in _readers.Where(it =>
                    all || now - it.Value.Since >= ReportEvery || now < it.Value.Since
                )
            )
            {
                if (reader.Done.Count > 0)
                {
                    taken.Add((member, [.. reader.Done]));
                }

                (reader.Done, reader.Since) = ([], now);
                if (reader.Pages.TrueForAll(page => now - page.Last > MaxGap))
                {
                    _readers.Remove(member);
                }
            }

            return taken;
        }
    }

    private sealed record Page(string Device, string Item, DateTimeOffset OpenedAt, DateTimeOffset Last);

    private sealed class Reader(DateTimeOffset since)
    {
        public DateTimeOffset Since { get; set; } = since;

        public List<Page> Pages { get; } = [];

        public List<ReadingStretch> Done { get; set; } = [];

        /// <summary>What follows on a stretch makes it longer.</summary>
        public void Add(ReadingStretch next)
        {
            var before = Done.FindIndex(it => it == next with { From = it.From, To = next.From });
            if (before < 0)
            {
                Done.Add(next);
            }
            else
            {
                Done[before] = next with { From = Done[before].From };
            }
        }
    }
}
