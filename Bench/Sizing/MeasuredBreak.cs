namespace Bench.Sizing;

/// <summary>What a break uses up as it goes on. Processor time is in seconds, data in MB.</summary>
internal enum Flow
{
    WebCpu,
    SiloCpu,
    DatabaseCpu,
    ToPhones,
    FromPhones,
    DatabaseGrowth,
    DatabaseLog,
    Transactions,
}

/// <summary>A process whose memory is measured.</summary>
internal enum Tier
{
    Web,
    Silo,
}

/// <summary>One lunch break on a web node, a silo and PostgreSQL, as it was measured.</summary>
/// <param name="Used">The whole break.</param>
/// <param name="Busiest">A second in the tenth of the break that used most.</param>
/// <param name="MemoryMb">Peak resident memory.</param>
/// <param name="StoredKb">The database before the break, for each person in it.</param>
/// <param name="Failed">Members for whom a call failed, or who missed something in the room.</param>
internal sealed record MeasuredBreak(
    int Members,
    Dictionary<Flow, double> Used,
    Dictionary<Flow, double> Busiest,
    Dictionary<Tier, double> MemoryMb,
    double StoredKb,
    int PageP95Ms,
    int Failed
);
