using Bench.Noon;

namespace Bench.Sizing;

/// <summary>
/// What n members take: <c>Fixed + n × PerMember + n² × PerPair</c>. The last is the gathering, in which more speak as
/// more listen.
/// </summary>
internal sealed record Curve(double Fixed, double PerMember, double PerPair)
{
    /// <summary>
    /// Two points settle two constants: a fixed part where the larger break was cheaper for each member, else a part
    /// for pairs.
    /// </summary>
    public static Curve Through((double Members, double Figure) small, (double Members, double Figure) large)
    {
        // Noise must not make a member a gain.
        var each = Math.Max(0, (large.Figure - small.Figure) / (large.Members - small.Members));
        var pair = ((large.Figure / large.Members) - (small.Figure / small.Members)) / (large.Members - small.Members);
        return pair > 0
            ? new Curve(0, (large.Figure / large.Members) - (pair * large.Members), pair)
            : new Curve(small.Figure - (each * small.Members), each, 0);
    }

    /// <summary>
    /// More members than the demo has are so many enterprises like it, each with a gathering of its own.
    /// </summary>
    public double At(int members) =>
        members > NoonCommand.Everyone
            ? At(NoonCommand.Everyone) * members / NoonCommand.Everyone
            : Math.Max(0, Fixed + (members * (PerMember + (PerPair * members))));
}

/// <summary>
/// What so many members need at noon. Cores, traffic and transactions are those of the busiest minute.
/// </summary>
/// <param name="Cores">To provide for all three, with room to spare.</param>
/// <param name="MemoryMb">Of web nodes and silos. PostgreSQL's own comes on top.</param>
internal sealed record Need(
    int Members,
    double WebCores,
    double SiloCores,
    double DatabaseCores,
    int Cores,
    int WebNodes,
    int Silos,
    int MemoryMb,
    double ToPhonesMbit,
    double FromPhonesMbit,
    int TransactionsPerSecond,
    double DatabaseLogMbPerSecond,
    int DatabaseMb,
    int GrowthMbPerBreak
);

/// <summary>Constants from two breaks, and what follows from them. docs/operate/sizing.md has the assumptions.</summary>
internal sealed class SizingModel(MeasuredBreak small, MeasuredBreak large)
{
    /// <summary>How busy cores may be in the busiest minute.</summary>
    private const double Load = 0.7;

    /// <summary>
    /// A process is given no more cores than it was measured on, and a web node no more members than <c>fanout
    /// --nodes</c> has shown.
    /// </summary>
    private const int CoresPerProcess = 2,
        MembersPerNode = 12_500;
    private const double MbitPerMb = 8 * 1.048576;

    /// <summary>In the whole break.</summary>
    public Dictionary<Flow, Curve> Used { get; } = Fit(small, large, static it => it.Used);

    /// <summary>In a second of its busiest minute.</summary>
    public Dictionary<Flow, Curve> Busiest { get; } = Fit(small, large, static it => it.Busiest);

    public Dictionary<Tier, Curve> MemoryMb { get; } = Fit(small, large, static it => it.MemoryMb);

    public Need NeedOf(int members)
    {
        double Peak(Flow flow) => Busiest[flow].At(members);
        // The fixed part of memory is that of a process, not of an enterprise.
        double Memory(Tier tier, int processes) =>
            (MemoryMb[tier] with { Fixed = 0 }).At(members) + (processes * MemoryMb[tier].Fixed);
        var (web, silo, database) = (Peak(Flow.WebCpu), Peak(Flow.SiloCpu), Peak(Flow.DatabaseCpu));
        var (nodes, silos) = (
            Math.Max(Up(web / Load / CoresPerProcess), Up((double)members / MembersPerNode)),
            Up(silo / Load / CoresPerProcess)
        );
        return new Need(
            members,
            Math.Round(web, 2),
            Math.Round(silo, 2),
            Math.Round(database, 2),
            Up((web + silo + database) / Load),
            nodes,
            silos,
            Up(Memory(Tier.Web, nodes) + Memory(Tier.Silo, silos)),
            Math.Round(Peak(Flow.ToPhones) * MbitPerMb, 1),
            Math.Round(Peak(Flow.FromPhones) * MbitPerMb, 1),
            Up(Peak(Flow.Transactions)),
            Math.Round(Peak(Flow.DatabaseLog), 1),
            Up(members * large.StoredKb / 1024),
            Up(Used[Flow.DatabaseGrowth].At(members))
        );
    }

    private static int Up(double figure) => (int)Math.Ceiling(figure);

    private static Dictionary<T, Curve> Fit<T>(
        MeasuredBreak small,
        MeasuredBreak large,
        Func<MeasuredBreak, Dictionary<T, double>> figures
    )
        where T : struct, Enum =>
        Enum.GetValues<T>()
            .ToDictionary(
                static it => it,
                it => Curve.Through((small.Members, figures(small)[it]), (large.Members, figures(large)[it]))
            );
}
