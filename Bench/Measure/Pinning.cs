using System.Diagnostics;
using System.Reflection;

namespace Bench;

/// <summary>
/// Runs a scenario on core 1, so that the server has core 0 for itself and the figures of one run can be compared.
/// </summary>
internal static class Pinning
{
    private const string Pinned = "HUB_BENCH_PINNED";

    public static Task<int> RunAsync(Func<CancellationToken, Task<int>> scenario, CancellationToken cancellation) =>
        RunAsync(scenario, isFrugal: false, cancellation);

    /// <summary>The kernel binds threads as they are made, so the whole process starts anew on its core.</summary>
    /// <param name="isFrugal">The load neither spins nor compiles twice, because a database shares its core.</param>
    public static async Task<int> RunAsync(
        Func<CancellationToken, Task<int>> scenario,
        bool isFrugal,
        CancellationToken cancellation
    )
    {
        if (Environment.GetEnvironmentVariable(Pinned) is not null || Environment.ProcessorCount < 2)
        {
            return await scenario(cancellation);
        }

        var start = new ProcessStartInfo(
            "taskset",
            ["-c", "1", "dotnet", Assembly.GetExecutingAssembly().Location, .. Environment.GetCommandLineArgs()[1..]]
        );
        start.Environment[Pinned] = "1";
        if (isFrugal)
        {
            start.Environment["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0";
            start.Environment["DOTNET_TieredPGO"] = "0";
        }

        using var again = Process.Start(start)!;
        await again.WaitForExitAsync(cancellation);
        return again.ExitCode;
    }

    /// <summary>For one scenario among others: this process keeps to core 1 until the result is disposed.</summary>
    public static async Task<IAsyncDisposable> StepAsideAsync()
    {
        await MoveAsync($"{Math.Min(1, Environment.ProcessorCount - 1)}");
        return new WayBack();
    }

    private static async Task MoveAsync(string cores, int attempts = 5)
    {
        using var taskset = Process.Start(
            new ProcessStartInfo("taskset", ["-a", "-p", "-c", cores, $"{Environment.ProcessId}"])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = attempts > 1,
            }
        )!;
        await taskset.StandardOutput.ReadToEndAsync();
        await taskset.WaitForExitAsync();
        // It gives up halfway where a thread ends meanwhile.
        if (taskset.ExitCode != 0 && attempts > 1)
        {
            await MoveAsync(cores, attempts - 1);
        }
    }

    private sealed class WayBack : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(MoveAsync($"0-{Environment.ProcessorCount - 1}"));
    }
}
