namespace Bench.Rush;

/// <summary>Lets a crowd tap, and takes its figures.</summary>
internal sealed class Meter(RushPlan plan, Loop loop, ServerProcess server, SampleProxy? proxy)
{
    private const int WindowMs = 3_000,
        SampleMs = 250;
    private readonly List<(double At, double Cpu, double Idle)> _load = [];

    public async Task<CrowdFigures> MeasureAsync(Crowd crowd)
    {
        var (cpu, proxyCpu) = (server.Cpu(), proxy?.Cpu());
        KeepSampling();
        await crowd.TapAsync(plan.TapEveryMs);
        var (seatedCpu, proxyUsed, first, last) = (server.Cpu(), proxy?.Cpu() - proxyCpu, _load[0], Sample());
        var peak = _load
            .Select(from => (from, to: _load.FirstOrDefault(it => it.At >= from.At + WindowMs)))
            .Where(static it => it.to != default)
            .Append((from: first, to: last))
            .Max(static it =>
                Math.Max(it.to.Cpu - it.from.Cpu, it.to.At - it.from.At - (it.to.Idle - it.from.Idle))
                / (it.to.At - it.from.At)
            );
        await crowd.FinishAsync();
        return Count(crowd) with
        {
            HubCpuMsPerMember = Each((seatedCpu - cpu) * 1_000),
            LaterCpuMsPerMember = Each((server.Cpu() - seatedCpu) * 1_000),
            NginxCpuMsPerMember = proxyUsed is { } used ? Each(used * 1_000) : null,
            LoadCpuMsPerMember = Each(last.Cpu - first.Cpu),
            LoadCoreShare = Math.Round((last.Cpu - first.Cpu) / (last.At - first.At), 2),
            LoadPeakCoreShare = Math.Round(peak, 2),
        };
    }

    private CrowdFigures Count(Crowd crowd)
    {
        var (visit, all) = (crowd.Visit, crowd.Visitors);
        var seated = all.FindAll(static it => it.SeatedAt is not null);
        double[] waits = [.. seated.Select(static it => it.SeatedAt!.Value - it.TappedAt)];
        double[] seats = [.. seated.Select(it => it.SeatedAt!.Value - all[0].TappedAt).Order()];
        double[] outOfTurn =
        [
            .. seated
                .Index()
                .OrderBy(static it => it.Item.SeatedAt)
                .Select(static (it, nth) => (double)Math.Abs(it.Index - nth)),
        ];
        var (took, bySecond) = (seats.LastOrDefault(1), seats.CountBy(static it => (int)(it / 1_000)).ToDictionary());
        var toSound = visit.Count<Fetch>(Phase.WayIn) + visit.Count<Upgrade>(Phase.WayIn);
        return new CrowdFigures
        {
            Members = plan.Members,
            Seconds = plan.Seconds,
            SeatedP50Ms = Ranks.Of(waits, 50),
            SeatedP95Ms = Ranks.Of(waits, 95),
            LongestWaitMs = Ranks.Of(waits, 100),
            Refused = all.Count(static it => it.Failure is not null),
            Retries = crowd.Retries.Values.Sum(),
            RetriesByHand = crowd.RetriesByHand,
            RetryCauses = crowd.Retries.ToDictionary(),
            RefusalCauses = all.Select(static it => it.Failure)
                .OfType<string>()
                .CountBy(static it => it)
                .ToDictionary(),
            SeatsPerSecond = Math.Round(seats.Length * 1_000 / took, 1),
            BestSeatsPerSecond = Math.Round(Ranks.MaxWithin(seats, WindowMs) * 1_000 / Math.Min(WindowMs, took), 1),
            SeatsInEachSecond =
            [
                .. Enumerable.Range(0, (int)(took / 1_000) + 1).Select(it => bySecond.GetValueOrDefault(it)),
            ],
            OutOfTurnP95 = Ranks.Of(outOfTurn, 95),
            OutOfTurnMost = Ranks.Of(outOfTurn, 100),
            Requests = toSound + visit.Count<Fetch>(Phase.Later),
            RequestsToSound = toSound,
            ConnectionsToSound = visit.Count<Dial>(Phase.WayIn) + visit.Count<Upgrade>(Phase.WayIn),
            CallsToSound = visit.Count<Call>(Phase.WayIn),
            LaterSteps = visit.Count<Fetch>(Phase.Later) + visit.Count<Call>(Phase.Later),
            LaterP95Ms = Ranks.Of(seated.Select(static it => it.LaterMs), 95),
            HandshakesPerMember = Each(all.Sum(static it => it.Device.Handshakes)),
            ResumedPerMember = Each(all.Sum(static it => it.Device.Resumed)),
        };
    }

    private double Each(double total) => Math.Round(total / plan.Members, 2);

    private (double At, double Cpu, double Idle) Sample() =>
        (Loop.Now, Environment.CpuUsage.TotalTime.TotalMilliseconds, loop.IdleMs);

    private void KeepSampling()
    {
        _load.Add(Sample());
        loop.After(SampleMs, KeepSampling);
    }
}
