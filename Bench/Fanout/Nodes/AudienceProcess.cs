using System.CommandLine;
using System.Diagnostics;
using System.Reflection;
using System.Text.Json;

namespace Bench.Fanout.Nodes;

/// <summary>
/// An <see cref="Audience"/> in a process of its own, which has its own limit of open files and its own address.
/// </summary>
internal sealed class AudienceProcess(int nth) : IAsyncDisposable
{
    private const string Name = "audience";

    private readonly Process _process = Process.Start(
        new ProcessStartInfo("dotnet", [Assembly.GetExecutingAssembly().Location, Name, $"{nth}"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            // The load shares its cores with what it measures: no spinning, no second thread for a frame, and few collections.
            Environment =
            {
                ["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0",
                ["DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS"] = "1",
                ["DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT"] = "1",
                ["DOTNET_TieredPGO"] = "0",
                ["DOTNET_GCgen0size"] = "8000000",
            },
        }
    )!;

    /// <summary>The other side: takes an order a line and answers it with a line, until its input ends.</summary>
    public static Command Create()
    {
        var which = new Argument<int>("nth");
        var command = new Command(Name, "hold members of a room for fanout --nodes") { which };
        command.Hidden = true;
        command.SetAction((parsed, _) => ServeAsync(parsed.GetValue(which)));
        return command;
    }

    public double Cpu() => ServerProcess.Cpu($"{_process.Id}");

    public Task ConnectAsync(Ticket[] tickets) => AskAsync<bool>(tickets);

    public Task<int> JoinAsync(string gathering) => AskAsync<int>(new Order(Gathering: gathering));

    public Task BeginAsync() => AskAsync<bool>(new Order());

    public Task<Posted> PostAsync(int rate, int seconds) => AskAsync<Posted>(new Order(Rate: rate, Seconds: seconds));

    public Task<Heard[]> DrainAsync(long last) => AskAsync<Heard[]>(new Order(Last: last));

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
    }

    private static async Task ServeAsync(int nth)
    {
        using var uplink = new Uplink(nth, counts: false);
        using var audience = new Audience(JsonSerializer.Deserialize<Ticket[]>(await ReadAsync() ?? "[]")!, uplink);
        await audience.ConnectAsync();
        Answer(true);
        while (await ReadAsync() is { } line)
        {
            switch (JsonSerializer.Deserialize<Order>(line))
            {
                case { Gathering: { } gathering }:
                    Answer(await audience.JoinAsync(gathering));
                    break;
                case { Rate: { } rate, Seconds: var seconds }:
                    Answer(await audience.PostAsync(rate, seconds));
                    break;
                case { Last: { } last }:
                    Answer(await audience.DrainAsync(last));
                    break;
                default:
                    audience.Begin();
                    Answer(true);
                    break;
            }
        }

        // The console reads only by blocking, and the pool's few threads are needed for the sockets.
        static Task<string?> ReadAsync() =>
            Task.Factory.StartNew(
                Console.ReadLine,
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );

        static void Answer(object answer) => Console.WriteLine(JsonSerializer.Serialize(answer));
    }

    private async Task<T> AskAsync<T>(object order)
    {
        await _process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(order));
        return JsonSerializer.Deserialize<T>(
            await _process.StandardOutput.ReadLineAsync()
                ?? throw new InvalidOperationException($"Load process {nth + 1} has given up.")
        )!;
    }

    private sealed record Order(string? Gathering = null, int? Rate = null, int Seconds = 0, long? Last = null);
}
