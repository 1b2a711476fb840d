using Microsoft.Extensions.DependencyInjection;
using Platform.Core;

namespace Grains.Tests.Support;

internal static class JobTurns
{
    /// <summary>Gives a job one turn under the runner, and answers the state that operators see.</summary>
    public static async Task<JobState> TurnAsync(this GrainsOverStorage hub, IJob source)
    {
        using var rounds = new JobScheduler(hub.Services, [source]);
        await rounds.Next(hub.Grains, PartStates.AllOn);
        await rounds.Idle().WaitAsync(Timing.Hang);
        await rounds.Flush();
        var rows = await hub.Services.GetRequiredService<JobStore>().Read(default);
        return rows.Single(it => it.Job == source.Info.Id).Record.State;
    }
}
