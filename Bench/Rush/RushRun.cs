using System.Diagnostics;
using System.Text.Json;
using Bench.Voice;
using Demo.Seed;

namespace Bench.Rush;

/// <summary>A hub of its own, a chair who speaks, and the people who come.</summary>
internal sealed class RushRun(RushPlan plan, BenchHub hub, SampleProxy? proxy, CancellationToken cancellation)
{
    /// <summary>All come from one address. Every other limit of coming in is as shipped.</summary>
    public const string Lifted = "Live__ConnectionsPerAddress=0";

    private string Url => proxy?.Url ?? hub.Url;

    public static async Task<RushFigures> MeasureAsync(RushPlan plan, CancellationToken cancellation)
    {
        Environment.SetEnvironmentVariable(VoiceRun.InlineSockets, "1");
        await using var proxy = plan.Nginx ? new SampleProxy() : null;
        string[] settings =
        [
            $"{VoiceRun.InlineSockets}=0",
            $"Live__HandshakesPerCore={new Web.Live.LiveOptions().HandshakesPerCore}",
            .. proxy is null ? BenchTls.Settings : [$"HUB__Url={proxy.Url}", "HUB__Proxies=127.0.0.1"],
        ];
        await using var hub = await BenchHub.StartAsync(plan.Members + 1, plan.Hub, settings);
        await (proxy?.StartAsync(hub.Url) ?? Task.CompletedTask);
        return await new RushRun(plan, hub, proxy, cancellation).RunAsync();
    }

    private async Task<RushFigures> RunAsync()
    {
        var visit = await InRoomAsync(async room =>
        {
            var recorded = await Visit.RecordAsync(Url, hub.Tokens[1], room);
            await VoiceRun.GiveWayToBrowserAsync(cancellation);
            await RushAsync(recorded, Math.Min(plan.Warmup, plan.Members));
            return recorded;
        });
        return await InRoomAsync(room => RushAsync(visit.To(room), plan.Members));
    }

    private async Task<T> InRoomAsync<T>(Func<string, Task<T>> act)
    {
        var room = await Summons.OpenAsync(Url, hub.Tokens[0], cancellation, voice: "turns");
        using var chair = new LeanClient(new Tally());
        await chair.ConnectAsync(Url, hub.Tokens[0], cancellation);
        await chair.JoinAsync(room);
        var (_, microphone) = await chair.CallAsync("OpenMicrophone", $"\"{room}\",\"bench\",false");
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var speaking = DemoVoice.PaceAsync(
            Enumerable.Range(0, int.MaxValue).SelectMany(_ => DemoVoice.Packets("page-1", (int)microphone)),
            packet => chair.TellAsync("Sound", JsonSerializer.Serialize(packet)),
            stop.Token
        );
        var result = await act(room);
        await stop.CancelAsync();
        await speaking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await chair.CallAsync("Close", $"\"{room}\"");
        return result;
    }

    private async Task<RushFigures> RushAsync(Visit visit, int people)
    {
        Visitor[] visitors = [.. hub.Tokens.Skip(1).Take(people).Select(token => new Visitor(plan, Url, token))];
        var (hubCpu, proxyCpu, ownCpu) = (hub.Process.Cpu(), proxy?.Cpu(), Environment.CpuUsage.TotalTime);
        var (began, coming) = (Stopwatch.GetTimestamp(), new List<Task<TimeSpan>>());
        foreach (var (nth, visitor) in visitors.Index())
        {
            // A tap that this process is late for still counts from when it was due.
            var tap = began + (Stopwatch.Frequency * plan.Seconds * nth / plan.Members);
            var early = Stopwatch.GetElapsedTime(Stopwatch.GetTimestamp(), tap);
            await Task.Delay(early > TimeSpan.Zero ? early : TimeSpan.Zero, cancellation);
            coming.Add(visitor.ComeAsync(visit, tap));
        }

        await Task.WhenAll(coming.Cast<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        double[] waits =
        [
            .. coming
                .Where(static it => it.IsCompletedSuccessfully)
                .Select(static it => it.Result.TotalMilliseconds)
                .Order(),
        ];
        var figures = new RushFigures(
            people,
            plan.Seconds,
            (int)waits.ElementAtOrDefault(waits.Length / 2),
            (int)waits.ElementAtOrDefault(waits.Length * 95 / 100),
            people - waits.Length,
            visit.Steps.Count(static step => step.Arguments is null),
            Math.Round((hub.Process.Cpu() - hubCpu) * 1_000 / people, 1),
            proxyCpu is { } before ? Math.Round((proxy!.Cpu() - before) * 1_000 / people, 1) : null,
            Math.Round((Environment.CpuUsage.TotalTime - ownCpu) / Stopwatch.GetElapsedTime(began), 2)
        );
        foreach (
            var (cause, count) in coming
                .Select(static it => it.Exception?.GetBaseException().Message)
                .OfType<string>()
                .CountBy(static it => it)
        )
        {
            await Console.Error.WriteLineAsync($"{count} times: {cause}");
        }

        Array.ForEach(visitors, static visitor => visitor.Dispose());
        return figures;
    }
}
