using Microsoft.Extensions.Logging;

namespace Modules.Admin;

/// <summary>
/// Watches the clocks of a cluster's nodes. Silos judge each other's heartbeats by their own clocks, so a few seconds'
/// difference lets one vote evict a healthy silo.
/// </summary>
public sealed partial class ClockWatch(HubDatabase database, ILogger<ClockWatch> log) : IFeature, IWatch
{
    public static readonly TimeSpan MaxDifference = TimeSpan.FromSeconds(1);

    /// <summary>A node that has not reported for so long has stopped.</summary>
    private static readonly TimeSpan Gone = TimeSpan.FromMinutes(2);

    /// <summary>Null before the first comparison, when the node's last run may have left a row.</summary>
    private bool? _wasWrong;

    /// <summary>Holds this node's clock against the database's, and stores a difference for all nodes to see.</summary>
    public async Task Compare(string node, TimeProvider clock, CancellationToken cancellation)
    {
        var (now, ahead) = await DatabaseClock.CompareAsync(database, clock, cancellation);
        // Once wrong, it has to come well within the limit, or a clock at the limit would ring again and again.
        var isWrong = ahead.Duration() > (_wasWrong == true ? MaxDifference / 2 : MaxDifference);
        if (isWrong)
        {
            await database.Execute(
                $"""
                insert into wrong_clock (node, ahead, seen_at) values ({node}, {(long)ahead.TotalMilliseconds}, {now})
                on conflict (node) do update set ahead = excluded.ahead, seen_at = excluded.seen_at
                """,
                cancellation
            );
        }
        else if (_wasWrong != false)
        {
            await database.Execute(
                $"delete from wrong_clock where node = {node} or seen_at < {now - Gone}",
                cancellation
            );
        }

        if (isWrong && _wasWrong != true)
        {
            LogWrong(log, ahead.TotalSeconds);
        }

        _wasWrong = isWrong;
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var lately = await DatabaseClock.NowAsync(database, cancellation) - Gone;
        var nodes = await database.Query<(string Node, long Ahead)>(
            $"select node, ahead from wrong_clock where seen_at >= {lately} order by node",
            cancellation
        );
        return from it in nodes
            let seconds = Math.Abs(it.Ahead) / 1000.0
            select new Trouble(
                $"clock {it.Node}",
                $"{it.Node} 的时钟比数据库{(it.Ahead > 0 ? "快" : "慢")} {seconds:F1} 秒，正常的节点可能被误判为故障。请用 NTP 校准各节点和数据库的时钟。",
                $"The clock of {it.Node} is {seconds:F1} s {(it.Ahead > 0 ? "ahead of" : "behind")} the database's, so a healthy node may be declared dead. Use NTP on all nodes and the database.",
                "/admin"
            );
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This node's clock differs from the database's by {Seconds:F1} s"
    )]
    private static partial void LogWrong(ILogger log, double seconds);
}
