using System.Text.Json;

namespace Bench.Rush;

/// <summary>The same crowd against <see cref="FloorServer"/>: what the visit costs before Hub does anything.</summary>
internal static class FloorRun
{
    private static readonly string[] KestrelsOwn =
    [
        ":status",
        "content-length",
        "transfer-encoding",
        "connection",
        "date",
        "server",
    ];

    public static async Task<CrowdFigures> MeasureAsync(
        RushPlan plan,
        Visit recorded,
        Person[] people,
        CancellationToken cancellation
    )
    {
        Call[] calls = [.. recorded.Steps.OfType<Call>()];
        await using var server = await StartAsync(plan, Script(plan, recorded, calls), cancellation);
        await using var proxy = plan.Nginx ? new SampleProxy() : null;
        await (proxy?.StartAsync(server.Url) ?? Task.CompletedTask);
        await using var aside = await Pinning.StepAsideAsync();
        var visit = recorded
            .With(step =>
                step is Call call
                    ? call with
                    {
                        Target = nameof(FloorHub.Call),
                        Arguments = $"[{Array.IndexOf(calls, call)},{call.Arguments}]",
                    }
                    : step
            )
            .To(new Uri(proxy?.Url ?? server.Url));
        await RushRun.WarmUpAsync(plan, loop => new Crowd(loop, visit), people, cancellation);
        await RushRun.RestAsync(server, cancellation);
        return await Loop.RunAsync(
            async loop =>
            {
                var crowd = new Crowd(loop, visit);
                await crowd.GatherAsync(people);
                await Console.Error.WriteLineAsync($"measuring the floor, process {server.Id}");
                return await new Meter(plan, loop, server, proxy).MeasureAsync(crowd);
            },
            cancellation
        );
    }

    private static FloorScript Script(RushPlan plan, Visit visit, Call[] calls) =>
        new(
            visit
                .Steps.OfType<Fetch>()
                .DistinctBy(static it => it.Request.Path)
                .ToDictionary(
                    static it => it.Request.Path,
                    static it =>
                        it.Reply with
                        {
                            Headers = [.. it.Reply.Headers.Where(static header => !KestrelsOwn.Any(header.Is))],
                        }
                ),
            [.. calls.Select(static it => JsonElement.Parse(it.Result ?? "null"))],
            Array.FindIndex(calls, visit.NamesRoom),
            Array.FindLastIndex(calls, it => visit.NamesRoom(it) && visit.PhaseOf(it) == Phase.WayIn),
            visit.Sound,
            BenchTls.Arguments(!plan.Nginx)
        );

    /// <summary>With the runtime's settings of the hub that was measured.</summary>
    private static async Task<ServerProcess> StartAsync(
        RushPlan plan,
        FloorScript script,
        CancellationToken cancellation
    )
    {
        var (file, settings) = (
            Path.GetTempFileName(),
            Path.ChangeExtension(plan.Hub ?? Repository.Hub, "runtimeconfig.json")
        );
        try
        {
            await File.WriteAllTextAsync(file, JsonSerializer.Serialize(script), cancellation);
            return await ServerProcess.StartAsync(
                "dotnet",
                ["exec", "--runtimeconfig", settings, typeof(FloorRun).Assembly.Location, FloorServer.Name, file],
                null,
                cancellation
            );
        }
        finally
        {
            File.Delete(file);
        }
    }
}
