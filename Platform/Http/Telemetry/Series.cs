using System.Diagnostics.Metrics;

namespace Platform.Http;

/// <summary>How an instrument's figures are kept and told.</summary>
public enum Keeping
{
    /// <summary>Only rises; what is recorded is added.</summary>
    Counter,

    /// <summary>Rises and falls; what is recorded is added.</summary>
    Sum,

    /// <summary>What is recorded is the figure.</summary>
    Gauge,

    /// <summary>What is recorded falls into a bucket.</summary>
    Histogram,
}

/// <summary>What one instrument recorded for one set of tags. Thread-safe; recording allocates nothing.</summary>
public sealed class Series(string labels, double[] bounds)
{
    private readonly Lock _gate = new();
    private readonly long[] _buckets = new long[bounds.Length == 0 ? 0 : bounds.Length + 1];
    private double _value;
    private long _count;

    /// <summary>Tags as Prometheus writes them, without braces; empty where there are none.</summary>
    public string Labels { get; } = labels;

    public void Add(double figure)
    {
        lock (_gate)
        {
            _value += figure;
        }
    }

    public void Set(double figure)
    {
        lock (_gate)
        {
            _value = figure;
        }
    }

    public void Observe(double figure)
    {
        var at = 0;
        while (at < bounds.Length && figure > bounds[at])
        {
            at++;
        }

        lock (_gate)
        {
            _buckets[at]++;
            _count++;
            _value += figure;
        }
    }

    /// <summary>
    /// The figure (of a histogram: the sum), the number of records, and the buckets from the smallest on.
    /// </summary>
    public (double Value, long Count, long[] Buckets) Read()
    {
        lock (_gate)
        {
            return (_value, _count, [.. _buckets]);
        }
    }
}

/// <summary>One instrument and what it recorded.</summary>
public sealed class Recorded
{
    /// <summary>
    /// Sets of tags kept apart; what comes beyond shares one series, so that no client can fill the memory.
    /// </summary>
    public const int MaxSeries = 256;
    private const string Overflow = "overflow=\"true\"";

    /// <summary>Stays on what overflows. The hub has more routes than series, and its faults come last.</summary>
    private const string StatusTag = "http.response.status_code";

    // Milliseconds or plain numbers, and seconds where the unit says so.
    private static readonly double[] Wide =
    [
        0.25,
        0.5,
        1,
        2.5,
        5,
        10,
        25,
        50,
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
    ];
    private static readonly double[] Seconds =
    [
        0.001,
        0.0025,
        0.005,
        0.01,
        0.025,
        0.05,
        0.1,
        0.25,
        0.5,
        1,
        2.5,
        5,
        10,
        60,
    ];
    private static readonly EqualityComparer<KeyValuePair<string, object?>> SameTag = EqualityComparer<
        KeyValuePair<string, object?>
    >.Create(static (one, other) => one.Key == other.Key && Equals(one.Value, other.Value));

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Series> _series = new(StringComparer.Ordinal);

    /// <summary>By the hash of their tags, so that a request does not spell out its labels each time.</summary>
    private readonly Dictionary<int, (KeyValuePair<string, object?>[] Tags, Series Series)> _recent = [];
    private readonly Series _plain;
    private bool _plainUsed;

    public Recorded(Instrument instrument)
    {
        (Name, Unit, Description) = (instrument.Name, instrument.Unit ?? "", instrument.Description ?? "");
        var kind = instrument.GetType().GetGenericTypeDefinition();
        Keeping =
            kind == typeof(Counter<>) || kind == typeof(ObservableCounter<>) ? Keeping.Counter
            : kind == typeof(UpDownCounter<>) ? Keeping.Sum
            : kind == typeof(Histogram<>) ? Keeping.Histogram
            : Keeping.Gauge;
        Sets = instrument.IsObservable;
        Bounds =
            Keeping != Keeping.Histogram ? []
            : Unit == "s" ? Seconds
            : Wide;
        _plain = new Series("", Bounds);
    }

    public string Name { get; }
    public string Unit { get; }
    public string Description { get; }
    public Keeping Keeping { get; }

    /// <summary>Upper ends of a histogram's buckets; the last bucket has none.</summary>
    public double[] Bounds { get; }
    private bool Sets { get; }

    public void Take(double figure, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        var series = Get(tags);
        if (Keeping == Keeping.Histogram)
        {
            series.Observe(figure);
        }
        else if (Sets || Keeping == Keeping.Gauge)
        {
            series.Set(figure);
        }
        else
        {
            series.Add(figure);
        }
    }

    /// <summary>
    /// All series that hold something, in the order in which they came. An own counter that has counted nothing has one
    /// with 0, or a collector would miss its first rise.
    /// </summary>
    public Series[] All()
    {
        lock (_gate)
        {
            var isZero =
                _series.Count == 0
                && (Keeping is Keeping.Counter or Keeping.Sum)
                && Name.StartsWith(MetricCollector.OwnPrefix, StringComparison.Ordinal);
            return _plainUsed || isZero ? [_plain, .. _series.Values] : [.. _series.Values];
        }
    }

    private static string OverflowOf(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        foreach (var tag in tags)
        {
            if (tag.Key == StatusTag)
            {
                return $"{PrometheusText.Labels([tag])},{Overflow}";
            }
        }

        return Overflow;
    }

    private Series Get(ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        if (tags.IsEmpty)
        {
            _plainUsed = true;
            return _plain;
        }

        var hash = new HashCode();
        foreach (var (name, value) in tags)
        {
            hash.Add((name, value));
        }

        lock (_gate)
        {
            if (_recent.TryGetValue(hash.ToHashCode(), out var recent) && tags.SequenceEqual(recent.Tags, SameTag))
            {
                return recent.Series;
            }

            var labels = PrometheusText.Labels(tags);
            var key = _series.Count < MaxSeries || _series.ContainsKey(labels) ? labels : OverflowOf(tags);
            if (!_series.TryGetValue(key, out var series))
            {
                _series.Add(key, series = new Series(key, Bounds));
            }

            if (_recent.Count == MaxSeries)
            {
                _recent.Clear();
            }

            _recent[hash.ToHashCode()] = (tags.ToArray(), series);
            return series;
        }
    }
}
