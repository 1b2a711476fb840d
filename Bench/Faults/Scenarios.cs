namespace Bench.Faults;

/// <summary>All scenarios, in the order of their numbers.</summary>
public static class Scenarios
{
    public static readonly Scenario[] All =
    [
        new("R1", "kill -9 the host of a gathering in the middle of a burst", HostKilled.RunAsync),
        new("R1C", "kill -9 the silo that hosts a gathering; the other silos go on", Cluster.SiloKilled.RunAsync),
        new("R2", "a web node dies, its clients resume on another", Cluster.WebNodeKilled.RunAsync),
        Suite("R3", "die between commit and acknowledgement", "R3_"),
        Suite("R4", "die before the commit", "R4_"),
        Suite("R5", "two owners of one gathering", "R5_"),
        new("R6", "PostgreSQL restarted with -m immediate in a burst", DatabaseKilled.RunAsync),
        new("R7", "database away, then frozen", DatabaseAway.RunAsync),
        new("R8", "one packet of ten lost", PacketLoss.RunAsync),
        new("R9", "resets, half-open sockets, one-byte writes", BrokenWires.RunAsync),
        new("R10", "clients that never read", NeverRead.RunAsync),
        new("R11", "everyone reconnects at once, three times", Storm.RunAsync),
        new("R12", "every process of a cluster restarts in turn under load", Cluster.RollingRestart.RunAsync),
        Suite("R13", "a relay frame is lost", "R13_"),
        Suite("R14", "positions too old, in the future, of another epoch", "R14_"),
        Suite("R15", "snapshot and tail equal the whole log", "snapshot_and_"),
        Suite("R16", "joining in the middle of a burst", "R16_"),
        Suite("R21", "histories of grain, relays and clients under faults", "R21_"),
        Suite("WALK", "random walks of members, nodes and cases, in full length", "_random_"),
        Suite("SCALE", "a province's workbook and tree and a branch of fifty thousand, at full size", "At_scale_"),
        Suite("TIMED", "the times that tests aim at, such as closing an ended session", Suites.Timed),
        new("R22", "kill -9 the silo that keeps the counts or changes the tree", Cluster.CountsKilled.RunAsync),
        new("R23", "kill -9 the hub during a thousand payments through misbehaving providers", PaymentsKilled.RunAsync),
        new("R24", "a backup under load is restored into the other database", BackedUp.RunAsync),
        Suite("R26", "each provider of messages in turn hangs, refuses, swallows or loses its answer", "R26_"),
        new("R27", "idle sockets reset in the moment in which they are pinged", PingedAway.RunAsync),
        new("R28", "the clock jumps by an hour, back and ahead, under load", ClockSet.RunAsync),
        new("R29", "kill -9 during a recording, and while groups are out", StageKilled.RunAsync),
        new("R30", "kill -9 the web node of a speaker, then that of a listener", Cluster.VoiceNodeKilled.RunAsync),
        new("R31", "three times the pages that a node can serve, beside a gathering", Overloaded.RunAsync),
        new("R32", "PostgreSQL fails over to a synchronous standby", DatabaseFailsOver.RunAsync),
        .. Proxied.ProxiedFaults.All,
        new(
            "R43",
            "kill -9 the node of a gathering in the middle of a round of opinions",
            Cluster.RoundKilled.RunAsync
        ),
    ];

    private static Scenario Suite(string name, string what, string test) =>
        new(name, what, (plan, say, cancellation) => Suites.RunAsync(name, test, plan, say, cancellation));
}
