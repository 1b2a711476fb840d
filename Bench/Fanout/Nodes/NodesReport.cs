namespace Bench.Fanout.Nodes;

/// <summary>
/// One room on some web nodes. What a delivery, a frame or a post costs is the processor time above that of silence.
/// </summary>
/// <param name="Missing">Deliveries that had not arrived in the end, and entries that were passed over.</param>
/// <param name="Cut">Connections that ended before their time.</param>
/// <param name="P99Ms">From the post to the others, for the worst-off members of one load process and node.</param>
/// <param name="WebUsPerDelivery">Of all web nodes together.</param>
/// <param name="JoinsRefused">Each was asked again.</param>
internal sealed record NodesFigures(
    int Nodes,
    int Members,
    int Posts,
    int Acknowledged,
    long Delivered,
    long Missing,
    long Duplicates,
    int Cut,
    int P50Ms,
    int P99Ms,
    double FramesPerSecond,
    double WebUsPerDelivery,
    double SiloUsPerPost,
    double JoinSeconds,
    int JoinsRefused,
    IReadOnlyList<ProcessFigures> Processes
)
{
    public bool LostNothing => Missing == 0 && Duplicates == 0 && Cut == 0 && Acknowledged == Posts;
}

/// <summary>What one process used; the figures of members are there for web nodes only.</summary>
/// <param name="SilentShare">The share of a core while everybody is inside and nobody posts.</param>
/// <param name="UsPerFrame">
/// For each message of the protocol to one connection, however many entries it carries.
/// </param>
internal sealed record ProcessFigures(
    string Name,
    double CpuShare,
    double SilentShare,
    long? MemoryMb,
    int? Members = null,
    double? UsPerDelivery = null,
    double? UsPerFrame = null
);

internal sealed record NodesReport(int Rate, int Seconds, string Lifted, IReadOnlyList<NodesFigures> Rooms);
