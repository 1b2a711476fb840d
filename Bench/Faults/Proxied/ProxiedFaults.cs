namespace Bench.Faults.Proxied;

/// <summary>
/// R33 to R42: faults of the set-up in <c>deploy/</c>, three times in a row, under members who keep to the page's times and
/// cast secret ballots. What counts is the longest that any member waits for a message of their own to come back.
/// </summary>
internal sealed record ProxiedFaults(string Name, string[] Roles, params (string What, Func<Round, Task> Play)[] Faults)
{
    /// <summary>A full branch. The handshakes of more would take a fifth of two cores from nodes that are starting.</summary>
    private const int MaxMembers = 50;
    private const int MaxRounds = 3;

    /// <summary>Longer than a node takes to find out that it is alone.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MaxRound = TimeSpan.FromMinutes(4);
    private static readonly string[] Two = ["silo,web", "silo,web"];
    private static readonly string[] Split = ["silo", "silo", "web", "web"];

    public static Scenario[] All =>
        [
            new ProxiedFaults("R33", Two, ("the primary dies", static it => it.KillPrimaryAsync())).Scenario,
            new ProxiedFaults("R34", Two, ("all nodes die and move", static it => it.KillAllAsync()))
            {
                MaxWait = 15,
            }.Scenario,
            new ProxiedFaults("R35", Two, ("a node freezes", static it => it.FreezeHostAsync())).Scenario,
            new ProxiedFaults(
                "R36",
                Two,
                ("a node's link goes silent", static it => it.SilenceHostsLinkAsync())
            ).Scenario,
            new ProxiedFaults("R37", Two, ("the primary goes silent", static it => it.FreezePrimaryAsync())).Scenario,
            new ProxiedFaults(
                "R38",
                [.. Two, "silo,web"],
                ("one of three is cut off", static it => it.PartitionAsync())
            )
            {
                IsMeshed = true,
            }.Scenario,
            new ProxiedFaults(
                "R39",
                Split,
                ("a silo freezes", static it => it.FreezeHostAsync()),
                ("a silo's link goes silent", static it => it.SilenceHostsLinkAsync()),
                ("the primary goes silent", static it => it.FreezePrimaryAsync())
            ).Scenario,
            new ProxiedFaults("R40", Two, ("busy nodes stay", static it => it.StarveAllAsync())).Scenario,
            new ProxiedFaults(
                "R41",
                Two,
                ("a node restarts while the other's link is silent", static it => it.RestartBesideSilentLinkAsync())
            )
            {
                MaxWait = 30,
            }.Scenario,
            new ProxiedFaults(
                "R42",
                Split,
                ("a web node freezes", static it => it.FreezeWebAsync()),
                ("a web node's link goes silent", static it => it.SilenceWebsLinkAsync())
            ).Scenario,
        ];

    /// <summary>In seconds.</summary>
    private double MaxWait { get; init; } = 10;

    private bool IsMeshed { get; init; }

    private string What => string.Join("; ", Faults.Select(static fault => fault.What));

    private Scenario Scenario => new(Name, $"behind the sample proxy: {What}", RunAsync);

    private async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var (members, rounds) = (Math.Min(plan.Members, MaxMembers), Math.Min(plan.Rounds, MaxRounds));
        await using var stage = new ProxiedStage();
        await stage.SetAsync(plan.Hub, Roles, members, IsMeshed);
        // Everybody posts about once a second, so a wait is at most that much longer than the fault.
        await using var crowd = await Crowd.EnterAsync(stage, members, rate: members, cancellation, isPage: true);
        var (longest, spoilt, retapped) = (0.0, 0, 0);
        foreach (var (nth, (what, play)) in Faults.SelectMany(fault => Enumerable.Repeat(fault, rounds)).Index())
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            patience.CancelAfter(MaxRound);
            var vote = new SecretVote(stage, crowd, $"vote-{nth}");
            var wait = await PlayAsync(plan, stage, crowd, vote, play, patience.Token);
            var isExact = await vote.CloseAsync(patience.Token);
            (longest, spoilt, retapped) = (
                Math.Max(longest, wait),
                spoilt + (isExact ? 0 : 1),
                retapped + vote.Retapped
            );
            say($"{what}: the longest wait was {wait:F1} s, and the vote is {(isExact ? "exact" : "SPOILT")}");
        }

        return (await crowd.ReckonAsync(stage, cancellation)).Find(
            Name,
            $"{What}; {rounds} times, {string.Join(" + ", Roles)}, {members} members",
            longest,
            $"{spoilt} of {rounds * Faults.Length} votes spoilt; {retapped} ballots needed a second tap",
            longest <= MaxWait && spoilt == 0
        );
    }

    private static async Task<double> PlayAsync(
        FaultPlan plan,
        ProxiedStage stage,
        Crowd crowd,
        SecretVote vote,
        Func<Round, Task> play,
        CancellationToken cancellation
    )
    {
        await Task.Delay(Settling, cancellation);
        var waits = Array.ConvertAll(crowd.Members, static member => member.Waits);
        var host = await stage.HostAsync(cancellation);
        await vote.OpenAsync(cancellation);
        await Task.Delay(SecretVote.Lead, cancellation);
        await play(new Round(stage, host, plan, () => Array.ForEach(waits, static it => it.Begin()), cancellation));
        await Task.WhenAll(waits.Select(static it => it.Next)).WaitAsync(cancellation);
        return waits.Max(static it => it.Longest.TotalSeconds);
    }
}
