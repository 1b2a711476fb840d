using Grains.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Web.Tests.Support;

/// <summary>Runs background jobs as the clock does, and waits for them.</summary>
internal static class JobRounds
{
    public static async Task RunAsync(this DueRounds rounds, IGrainFactory? grains = null, PartStates? parts = null)
    {
        await rounds.Next(grains!, parts ?? PartStates.AllOn);
        await rounds.Idle().WaitAsync(Timing.Hang);
        await rounds.Flush();
    }

    public static async Task RunJobsAsync(this IServiceProvider services, params IDueSource[] jobs)
    {
        using var rounds = new DueRounds(services, jobs);
        await rounds.RunAsync(services.GetRequiredService<IGrainFactory>());
    }
}
