using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Admin;

/// <summary>What 系统运行 shows; <c>at</c> of the last sample is what it asks after next.</summary>
internal sealed record OperateView(long At, NodeSampleView[] Samples, LiveRoomView[] Gatherings);

/// <summary>What messages to phones may do.</summary>
/// <param name="Policy">What holds now.</param>
/// <param name="Next">What was decided last; the same unless it is still to come.</param>
/// <param name="MaySet">The caller decides about it.</param>
/// <param name="Troubles">What operators have to put right.</param>
internal sealed record MessagesPolicyView(MessagePolicy Policy, MessagePolicy Next, bool MaySet, Trouble[] Troubles);

/// <summary>A node's figures over about a second; see <see cref="NodeSample"/> for units.</summary>
internal sealed record NodeSampleView(
    string Node,
    long At,
    int Connections,
    int Rooms,
    double Posts,
    double Refusals,
    double Frames,
    double Kilobytes,
    double AckMs,
    double CommitMs,
    double LagMs,
    int Queue,
    double Behind,
    double Resyncs,
    double Slow,
    double SignIns,
    double Processor,
    int MemoryMb,
    int HeapMb,
    int Polling
)
{
    public static NodeSampleView From(NodeSample s) =>
        new(
            s.Node,
            s.At.ToUnixTimeMilliseconds(),
            s.Connections,
            s.Rooms,
            s.Posts,
            s.Refusals,
            s.Frames,
            s.Kilobytes,
            s.AckMs,
            s.CommitMs,
            s.LagMs,
            s.Queue,
            s.Behind,
            s.Resyncs,
            s.Slow,
            s.SignIns,
            s.Processor,
            s.MemoryMb,
            s.HeapMb,
            s.Polling
        );
}

/// <summary>A gathering that runs: figures and its heading, no names, no texts of its members.</summary>
/// <param name="Nodes">Web nodes that carry it.</param>
/// <param name="Rate">Entries a second.</param>
internal sealed record LiveRoomView(
    string Id,
    string Topic,
    string NodeName,
    long? OpenedAt,
    long ClosesAt,
    int Expected,
    int Present,
    int Connections,
    int Nodes,
    long Head,
    double Rate
)
{
    public static LiveRoomView From(GatheringSummary summary, GatheringFigures figures, RoomFigures[] carried) =>
        new(
            summary.Info.Id,
            summary.Info.Topic,
            summary.Info.NodeName,
            summary.Terms.OpenedAt?.ToUnixTimeMilliseconds(),
            summary.Terms.ClosesAt.ToUnixTimeMilliseconds(),
            figures.Expected,
            figures.Present,
            carried.Sum(static room => room.Connections),
            carried.Length,
            Math.Max(summary.Head, carried.Select(static room => room.Head).DefaultIfEmpty().Max()),
            carried.Select(static room => room.Rate).DefaultIfEmpty().Max()
        );
}
