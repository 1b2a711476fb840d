using System.Collections.Concurrent;
using System.CommandLine;
using System.Diagnostics;
using System.Net.Http.Json;

namespace Bench.Study;

/// <summary>Times run from the start of the officer's request.</summary>
internal sealed record EmergencyFigures(int Connected, int Reached, long FirstMs, long LastMs);

/// <summary>
/// <c>emergency</c>: how long an emergency item, and then its withdrawal, takes to reach every connected member.
/// </summary>
internal static class EmergencyCommand
{
    private const string Item = "/api/study/items/s-emergency0000000000000";
    private const int LimitMs = 2_000;
    private static readonly TimeSpan Watch = TimeSpan.FromSeconds(5);

    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "connected members");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("emergency", "measure how fast an emergency item arrives") { members, json, hub };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    stop => RunAsync(parsed.GetValue(members), parsed.GetValue(json), parsed.GetValue(hub), stop),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(int count, string? json, string? dll, CancellationToken cancellation)
    {
        await using var hub = await BenchHub.StartAsync(count, dll);
        using var officer = new HttpClient();
        officer.DefaultRequestHeaders.Add("Cookie", $"hub-session={hub.Tokens[0]}");
        officer.DefaultRequestHeaders.Add("X-Hub-Client", "1");
        officer.DefaultRequestHeaders.Add("Origin", hub.Url);
        var tally = new Tally();
        var members = Enumerable.Range(0, count).Select(_ => new LeanClient(tally)).ToList();
        try
        {
            await Parallel.ForAsync(
                0,
                count,
                new ParallelOptions { MaxDegreeOfParallelism = 48, CancellationToken = cancellation },
                async (i, stop) => await members[i].ConnectAsync(hub.Url, hub.Tokens[i], stop)
            );
            await PostAsync(
                "work",
                new
                {
                    revision = 0,
                    node = Provision.Node,
                    column = "affairs",
                    title = "台风",
                    body = "今晚登陆。",
                }
            );
            var emergency = await MeasureAsync("urgent", "\"kind\":\"urgent\""u8.ToArray());
            var withdrawal = await MeasureAsync("withdraw", "\"kind\":\"gone\""u8.ToArray());
            Report.Show(
                $"an emergency for {count} connected members; lifted: {BenchHub.Lifted}",
                [("emergency", emergency), ("withdrawal", withdrawal)]
            );
            await Report.WriteAsync(
                new
                {
                    lifted = BenchHub.Lifted,
                    emergency,
                    withdrawal,
                },
                json,
                cancellation
            );
            return new[] { emergency, withdrawal }.All(it => it.Reached == count && it.LastMs <= LimitMs) ? 0 : 1;
        }
        finally
        {
            members.ForEach(static member => member.Dispose());
        }

        async Task<EmergencyFigures> MeasureAsync(string step, byte[] expected)
        {
            var arrivals = new ConcurrentDictionary<LeanClient, long>();
            var clock = Stopwatch.StartNew();
            members.ForEach(member =>
                member.OnFrame = frame =>
                {
                    if (frame.IndexOf(expected) >= 0)
                    {
                        arrivals.TryAdd(member, clock.ElapsedMilliseconds);
                    }
                }
            );
            await PostAsync(
                step,
                new
                {
                    requestId = step,
                    revision = 1,
                    why = "台风今晚登陆，请马上回站",
                }
            );
            await Task.Delay(Watch, cancellation);
            return new EmergencyFigures(
                count,
                arrivals.Count,
                arrivals.Values.DefaultIfEmpty().Min(),
                arrivals.Values.DefaultIfEmpty().Max()
            );
        }

        async Task PostAsync(string step, object body)
        {
            using var answer = await officer.PostAsJsonAsync($"{hub.Url}{Item}/{step}", body, cancellation);
            answer.EnsureSuccessStatusCode();
        }
    }
}
