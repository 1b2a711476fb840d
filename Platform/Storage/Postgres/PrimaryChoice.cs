namespace Platform.Storage.Postgres;

/// <summary>
/// Decides from the probes' answers which server takes the writes, and when it is lost. It counts ticks instead of
/// reading a clock, so a process that has stood still does not blame the server.
/// </summary>
internal sealed class PrimaryChoice(int servers)
{
    public static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(250);

    /// <summary>Ticks without an answer after which another primary is followed.</summary>
    public const int Doubt = 5;

    /// <summary>Ticks without an answer after which the server is lost, and with answers after which it is steady.</summary>
    public const int Verdict = 12;

    private readonly ServerAnswer?[] _last = new ServerAnswer?[servers];
    private readonly int[] _silence = new int[servers];
    private ServerAnswer? _followed;
    private int _unanswered;
    private int _answered;

    /// <summary>The place of the server that is followed. Null until one has said that it takes writes.</summary>
    public int? Primary { get; private set; }

    public Reach Reach =>
        _unanswered >= Verdict ? Reach.Lost
        : _answered >= Verdict ? Reach.Steady
        : Reach.Unsure;

    /// <summary>The server does not even refuse, so whoever tried it would wait in vain.</summary>
    public bool IsSilent => Primary is { } primary && _silence[primary] >= Verdict;

    /// <summary>Takes one tick's answers. True: the connections made so far are not to be used or waited for.</summary>
    public bool Take(ReadOnlySpan<ServerAnswer?> heard)
    {
        for (var i = 0; i < servers; i++)
        {
            (_last[i], _silence[i]) = heard[i] is { } answer ? (answer, 0) : (_last[i], _silence[i] + 1);
        }

        if (Choose() is not { } chosen)
        {
            _answered = 0;
            return Primary is not null && ++_unanswered == Verdict;
        }

        var isOther = (chosen, _last[chosen]!.Started) != (Primary, _followed?.Started);
        (Primary, _followed, _unanswered) = (chosen, _last[chosen], _silence[chosen]);
        _answered = Math.Min(_answered + 1, Verdict);
        return isOther;
    }

    // A primary that was replaced may wake up and still take writes. Its timeline gives it away.
    private int? Choose() =>
        Primary is { } primary && TakesWrites(primary)
            ? primary
            : Enumerable
                .Range(0, servers)
                .Where(server => TakesWrites(server) && _last[server]!.Timeline >= (_followed?.Timeline ?? 0))
                .Cast<int?>()
                .MaxBy(server => _last[server!.Value]!.Timeline);

    private bool TakesWrites(int server) => _silence[server] < Doubt && _last[server] is { IsPrimary: true };
}
