using System.Diagnostics;

namespace Bench.Faults;

/// <summary>
/// R28: the hub's clock is set an hour ahead and back while members post, with the limits of pace in force. The library
/// libfaketime stands between the process and the kernel's clock; the one that only counts what passes is left alone.
/// </summary>
internal static class ClockSet
{
    private const int Members = 300;
    private const double MaxAnswer = 5;

    /// <summary>
    /// The library looks at its file once a second; devices that a room has lost count as gone after 15 s.
    /// </summary>
    private static readonly TimeSpan Settled = TimeSpan.FromSeconds(20);
    private static readonly (int Hours, string Does)[] Jumps =
    [
        (1, "an hour ahead"),
        (0, "an hour back"),
        (-1, "another hour back"),
        (0, "right again"),
    ];

    public static async Task<Finding> RunAsync(FaultPlan plan, Action<string> say, CancellationToken cancellation)
    {
        var library = Directory
            .GetDirectories("/usr/lib")
            .Select(static folder => Path.Combine(folder, "faketime", "libfaketimeMT.so.1"))
            .FirstOrDefault(File.Exists)
            ?? throw new InvalidOperationException("It needs Debian's package faketime.");
        var clock = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(clock, "+0", cancellation);
            var environment = new Dictionary<string, string>
            {
                ["LD_PRELOAD"] = library,
                ["FAKETIME_TIMESTAMP_FILE"] = clock,
                ["FAKETIME_CACHE_DURATION"] = "1",
                ["FAKETIME_DONT_FAKE_MONOTONIC"] = "1",
            };
            var members = Math.Min(plan.Members, Members);
            await using var stage = await Stage.SetAsync(
                plan,
                members,
                postgres: false,
                cancellation,
                environment: environment
            );
            await using var crowd = await Crowd.EnterAsync(stage, members, plan.Rate, cancellation);
            await crowd.MoreAsync(members, cancellation);
            var slowest = 0.0;
            foreach (var (hours, does) in Jumps)
            {
                var set = Stopwatch.StartNew();
                await File.WriteAllTextAsync(clock, $"{hours * 3600:+0;-0;+0}", cancellation);
                while (set.Elapsed < Settled)
                {
                    using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
                    patience.CancelAfter(Settled);
                    slowest = Math.Max(slowest, await crowd.MoreAsync(1, patience.Token));
                }

                await SeeAsync(stage.Url, hours, cancellation);
                say($"{does}: posting goes on, the longest pause {slowest:F1} s; {crowd.Acknowledged.Refused} refused");
            }

            // Everyone has a turn.
            await crowd.MoreAsync(members, cancellation);
            var refused = crowd.Acknowledged.Refused;
            var reckoning = await crowd.ReckonAsync(stage, cancellation);
            return reckoning.Find(
                "R28",
                $"{Jumps.Length} jumps of an hour under {members} clients, {plan.Rate} posts/s",
                slowest,
                $"{refused} posts refused; {reckoning.Snapshots} clients had to take a snapshot",
                refused == 0 && slowest <= MaxAnswer
            );
        }
        finally
        {
            File.Delete(clock);
        }
    }

    // A jump that did not happen proves nothing.
    private static async Task SeeAsync(string url, int hours, CancellationToken cancellation)
    {
        using var http = new HttpClient();
        using var answer = await http.GetAsync(new Uri(url), cancellation);
        var ahead = answer.Headers.Date - DateTimeOffset.UtcNow;
        if (ahead is not { } seen || Math.Abs(seen.TotalHours - hours) > 0.1)
        {
            throw new InvalidOperationException($"The hub's clock is {ahead} ahead, not {hours} h.");
        }
    }
}
