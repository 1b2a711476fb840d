namespace Bench.Fanout;

/// <summary>The median of a figure over the rounds, and its range.</summary>
public sealed record MedianRange(double Median, double Min, double Max)
{
    /// <summary>Null where no round has the figure.</summary>
    public static MedianRange? Of(IEnumerable<double?> figures) =>
        figures.OfType<double>().Order().ToArray() is [_, ..] all
            ? new(
                Math.Round((all[(all.Length - 1) / 2] + all[all.Length / 2]) / 2, 3),
                Math.Round(all[0], 3),
                Math.Round(all[^1], 3)
            )
            : null;

    public override string ToString() => $"{Median} ({Min}–{Max})";
}

/// <summary>What the rounds of one server come to.</summary>
/// <param name="HubCpuRatio">The hub's processor time per delivery as a share of this server's.</param>
public sealed record FanoutRounds(IReadOnlyList<FanoutFigures> Rounds, MedianRange? HubCpuRatio)
{
    public MedianRange? ServerCpuUsPerDelivery => Over(static it => it.ServerCpuUsPerDelivery);
    public MedianRange? ServerCpuShare => Over(static it => it.ServerCpuShare);
    public MedianRange P50Ms => Over(static it => it.P50Ms)!;
    public MedianRange P99Ms => Over(static it => it.P99Ms)!;
    public MedianRange AckP50Ms => Over(static it => it.AckP50Ms)!;
    public MedianRange AckP99Ms => Over(static it => it.AckP99Ms)!;
    public MedianRange FramesPerSecond => Over(static it => it.FramesPerSecond)!;

    /// <summary>The share is taken within each round, because the machine's speed drifts between them.</summary>
    public static FanoutRounds Beside(IReadOnlyList<FanoutFigures> hub, IReadOnlyList<FanoutFigures> other) =>
        new(
            other,
            MedianRange.Of(
                hub.Zip(other, static (ours, theirs) =>
                    theirs is { Delivered: > 0, ServerCpuUsPerDelivery: > 0 }
                        ? ours.ServerCpuUsPerDelivery / theirs.ServerCpuUsPerDelivery
                        : null
                )
            )
        );

    /// <summary>Counts are sums, since a median would hide a loss. Memory and entering are the first round's.</summary>
    public FanoutFigures Together() =>
        Rounds.Aggregate(
            static (sum, it) =>
                sum with
                {
                    Posts = sum.Posts + it.Posts,
                    Acknowledged = sum.Acknowledged + it.Acknowledged,
                    Delivered = sum.Delivered + it.Delivered,
                    Gaps = sum.Gaps + it.Gaps,
                    CutOff = sum.CutOff + it.CutOff,
                    Resynced = sum.Resynced + it.Resynced,
                    Skipped = sum.Skipped + it.Skipped,
                    Duplicates = sum.Duplicates + it.Duplicates,
                    OutOfOrder = sum.OutOfOrder + it.OutOfOrder,
                }
        ) with
        {
            P50Ms = (int)Math.Ceiling(P50Ms.Median),
            P99Ms = (int)Math.Ceiling(P99Ms.Median),
            AckP50Ms = (int)Math.Ceiling(AckP50Ms.Median),
            AckP99Ms = (int)Math.Ceiling(AckP99Ms.Median),
            ServerCpuUsPerDelivery = ServerCpuUsPerDelivery?.Median,
            ServerCpuShare = ServerCpuShare?.Median,
            FramesPerSecond = FramesPerSecond.Median,
        };

    private MedianRange? Over(Func<FanoutFigures, double?> figure) => MedianRange.Of(Rounds.Select(figure));
}
