namespace Bench.Fanout;

/// <summary>What one run measured.</summary>
/// <param name="Lifted">Limits that were lifted for it.</param>
/// <param name="Hub">All its rounds, as <see cref="FanoutRounds.Together"/> joins them.</param>
/// <param name="Others">Under the same load in the same run: another build, and peers, which store nothing.</param>
/// <param name="Servers">The hub and the others round by round, with medians and ranges.</param>
public sealed record FanoutReport(
    int Members,
    int Rate,
    int Seconds,
    string Lifted,
    FanoutFigures Hub,
    Dictionary<string, FanoutFigures> Others,
    int Rounds,
    Dictionary<string, FanoutRounds> Servers
);

/// <summary>
/// The figures of one server. Latencies in milliseconds; null where the server is not this machine's own process.
/// </summary>
/// <param name="Gaps">Posts times members, less what had arrived 30 s after the last post.</param>
/// <param name="CutOff">Connections that ended. They do not resume as a page would, so all they missed is among the gaps.</param>
/// <param name="Resynced">Gaps of connections that fell behind the ring and were sent a snapshot.</param>
/// <param name="Skipped">Messages that were passed over without notice. Only these gaps are losses.</param>
/// <param name="FramesPerSecond">Messages of the protocol that one connection got a second.</param>
/// <param name="KbPerConnection">What connections after the first tenth added to the server's resident memory.</param>
/// <param name="ServerCpuUsPerDelivery">Processor time of the server, all of it, over the deliveries.</param>
public sealed record FanoutFigures(
    int Members,
    long Posts,
    long Acknowledged,
    long Delivered,
    long Gaps,
    int? CutOff,
    long? Resynced,
    long? Skipped,
    long Duplicates,
    long OutOfOrder,
    int P50Ms,
    int P99Ms,
    int AckP50Ms,
    int AckP99Ms,
    double? ServerCpuUsPerDelivery,
    double? ServerCpuShare,
    double? KbPerConnection,
    double FramesPerSecond,
    double JoinSeconds
);
