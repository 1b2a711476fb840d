using Platform.Core;

namespace Grains.Tests.Cases;

public abstract partial class CaseSuite
{
    [Fact]
    public async Task A_case_that_cannot_be_read_fails_the_job_and_holds_up_no_other()
    {
        var (bad, good) = (await FileAsync(), await FileAsync());
        await hub.Database.Execute($"update case_file set kind = 'Unreadable' where id = {bad}");
        MoveTo(10, 20);
        using var rounds = new JobScheduler(hub.Services, [_clock]);

        await rounds.Next(hub.Grains, PartStates.AllOn);
        await rounds.Idle();
        await rounds.Flush();
        await hub.Database.Execute($"update case_file set kind = 'Service' where id = {bad}");

        Assert.Equal(
            [bad],
            await hub.Database.Query<string>(
                $"select id from case_file where id in ({bad}, {good}) and wakes_at <= {Now}"
            )
        );
        Assert.Equal(JobState.Failing, (await Get<JobMonitor>().Read()).Single(it => it.Id == _clock.Info.Id).State);
    }
}
