namespace Bench.Sizing;

/// <summary>A break uses <c>Idle × seconds + members × (PerMember + PerMemberSecond × seconds)</c>.</summary>
/// <param name="Peak">The busiest tenth of a break against its mean.</param>
internal sealed record FlowConstants(double Idle, double PerMember, double PerMemberSecond, double Peak);

/// <summary>A process holds <c>BaseMb + members × PerMemberKb</c>.</summary>
internal sealed record MemoryConstants(double BaseMb, double PerMemberKb);

/// <summary>What so many members need at noon. Cores, traffic and transactions are those of the busiest minute.</summary>
/// <param name="Cores">To provide for all three, with room to spare.</param>
/// <param name="MemoryMb">Of web nodes and silos. PostgreSQL's own comes on top.</param>
internal sealed record Need(
    int Members, double WebCores, double SiloCores, double DatabaseCores, int Cores, int WebNodes, int Silos, int MemoryMb, double ToPhonesMbit, double FromPhonesMbit,
    int TransactionsPerSecond, double DatabaseLogMbPerSecond, int DatabaseMb, int GrowthMbPerBreak);

/// <summary>Constants from the breaks that are marked for fitting, and what follows from them. docs/sizing.md has the assumptions.</summary>
internal sealed class SizingModel
{
    public const int NoonSeconds = 600;

    /// <summary>How busy cores may be in the busiest minute.</summary>
    private const double Load = 0.7;
    /// <summary>A process is given no more cores than it was measured on, and a web node no more members than <c>fanout --nodes</c> has shown.</summary>
    private const int CoresPerProcess = 2, MembersPerNode = 12_500;
    private const double MbitPerMb = 8 * 1.048576;

    private readonly double _storedKb;

    public SizingModel(IEnumerable<MeasuredBreak> breaks)
    {
        MeasuredBreak[] fitted = [.. breaks.Where(static it => it.Fits)];
        var largest = fitted.MaxBy(static it => it.Members)!;
        Flows = Enum.GetValues<Flow>().ToDictionary(static it => it, flow =>
        {
            var idle = fitted.Average(it => it.Idle[flow]);
            var (each, perSecond) = Line([.. fitted.Select(it => (it.Seconds, (it.Used[flow] - (idle * it.Seconds)) / it.Members))]);
            return new FlowConstants(idle, each, perSecond, largest.Busiest[flow] * largest.Seconds / largest.Used[flow]);
        });
        Memory = Enum.GetValues<Tier>().ToDictionary(static it => it, tier =>
        {
            var (empty, each) = Line([.. fitted.Select(it => (it.Members, it.MemoryMb[tier]))]);
            return new MemoryConstants(empty, each * 1024);
        });
        _storedKb = largest.StoredKb;
    }

    public IReadOnlyDictionary<Flow, FlowConstants> Flows { get; }
    public IReadOnlyDictionary<Tier, MemoryConstants> Memory { get; }

    public double Used(Flow flow, int members, int seconds) => (Flows[flow].Idle * seconds) + (members * (Flows[flow].PerMember + (Flows[flow].PerMemberSecond * seconds)));

    /// <summary>For each second of the busiest tenth.</summary>
    public double Busiest(Flow flow, int members, int seconds) => Used(flow, members, seconds) / seconds * Flows[flow].Peak;

    public double MemoryMb(Tier tier, int members, int processes = 1) => (processes * Memory[tier].BaseMb) + (members * Memory[tier].PerMemberKb / 1024);

    public Need NeedOf(int members)
    {
        double Peak(Flow flow) => Busiest(flow, members, NoonSeconds);
        var (web, silo, database) = (Peak(Flow.WebCpu), Peak(Flow.SiloCpu), Peak(Flow.DatabaseCpu));
        var (nodes, silos) = (Math.Max(Up(web / Load / CoresPerProcess), Up((double)members / MembersPerNode)), Up(silo / Load / CoresPerProcess));
        return new Need(
            members, Math.Round(web, 2), Math.Round(silo, 2), Math.Round(database, 2), Up((web + silo + database) / Load), nodes, silos,
            Up(MemoryMb(Tier.Web, members, nodes) + MemoryMb(Tier.Silo, members, silos)), Math.Round(Peak(Flow.ToPhones) * MbitPerMb, 1), Math.Round(Peak(Flow.FromPhones) * MbitPerMb, 1),
            Up(Peak(Flow.Transactions)), Math.Round(Peak(Flow.DatabaseLog), 1), Up(members * _storedKb / 1024), Up(Used(Flow.DatabaseGrowth, members, NoonSeconds)));
    }

    private static int Up(double figure) => (int)Math.Ceiling(figure);

    // Least squares. Noise must not make a cost negative: carried on to a million, it would become a gain.
    private static (double AtZero, double Slope) Line((int X, double Y)[] points)
    {
        var (x, y) = (points.Average(static it => it.X), points.Average(static it => it.Y));
        var slope = Math.Clamp(points.Sum(it => (it.X - x) * (it.Y - y)) / points.Sum(it => (it.X - x) * (it.X - x)), 0, Math.Max(0, y / x));
        return (Math.Max(0, y - (slope * x)), slope);
    }
}
