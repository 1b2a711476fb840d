using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

public abstract partial class DuesSuite
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_member_who_cannot_be_billed_holds_up_nobody_and_is_billed_once_mended(bool restarts)
    {
        var (bad, good) = (await _scene.MemberAsync(), await _scene.MemberAsync());
        var (july, job) = (June.AddMonths(1), Started());
        await _scene.OnAsync("2026-06-30");
        _scene.SetClock("2026-07-01 00:01");
        await using (await UnwritableRows.InAsync(hub.Database, "dues_month", "member", bad.Member))
        {
            Assert.Equal(JobState.Failing, await hub.TurnAsync(job));
            Assert.Equal((false, true), (await IsBilled(bad), await IsBilled(good)));
        }

        // The bad member waits for the next try. The others are billed again only when their standing changes.
        await hub.Database.Execute($"delete from dues_month where member = {good.Member} and month = {july}");
        await hub.Database.Execute($"update dues_account set billed = {June} where member = {good.Member}");
        await ChangeAsync(bad, Committee.Id);
        await hub.TurnAsync(job);
        Assert.False(await IsBilled(good));
        await ChangeAsync(good, Committee.Id);
        await hub.TurnAsync(job);
        Assert.Equal((false, true), (await IsBilled(bad), await IsBilled(good)));
        Assert.Equal((June, false), await Progress());

        hub.Clock.Advance(BadItems.RetriedWithin);
        Assert.Equal(JobState.Ok, await hub.TurnAsync(restarts ? Started() : job));
        Assert.True(await IsBilled(bad));
        Assert.Equal((july, true), await Progress());

        DuesClock Started() =>
            new(hub.Database, ActivatorUtilities.CreateInstance<Billing>(hub.Services), _scene.Get<BranchMoves>());

        Task<bool> IsBilled(Actor it) =>
            hub.Database.First<bool>($"select count(*) from dues_month where member = {it.Member} and month = {july}");

        Task<(DateOnly Billed, bool HasFollowed)> Progress() =>
            hub.Database.First<(DateOnly, bool)>(
                $"select billed, case when seq = (select max(seq) from organisation_change) then 1 else 0 end from dues_run"
            );
    }
}
