using Grains.Tests.Support;
using Modules.Supervision;
using Platform.Core;
using static Modules.Supervision.DutyState;

namespace Grains.Tests.Supervision;

public abstract partial class DutySuite
{
    [Theory]
    [InlineData("held")]
    [InlineData("duty_book")]
    public async Task A_branch_whose_meeting_or_book_cannot_be_stored_holds_up_no_other_and_misses_nothing(string table)
    {
        var (bad, good) = (await YearFixture.Found(hub, Before), await YearFixture.Found(hub, Before));
        var books = bad.Get<DutyUpdater>();
        bad.Go("2026-01-10 10:00");
        await books.Settle();
        await bad.Hold("2026-01-16 16:00", GatheringType.ThemeDay, bad.Members);
        await good.Hold("2026-01-17 16:00", GatheringType.ThemeDay, good.Members);
        bad.Go("2026-02-02 10:00");

        await using (await UnwritableRows.InAsync(hub.Database, table, "node", bad.Branch.Id))
        {
            Assert.Equal(JobState.Failing, await hub.TurnAsync(books));
            Assert.Equal((Open, Done), (await January(bad), await January(good)));
            await Assert.ThrowsAsync<InvalidOperationException>(books.Settle);
        }

        await hub.TurnAsync(books);
        Assert.Equal(Open, await January(bad));
        hub.Clock.Advance(BadItems.RetriedWithin);
        Assert.Equal(JobState.Ok, await hub.TurnAsync(books));
        Assert.Equal(Done, await January(bad));

        async Task<DutyState> January(YearFixture year) =>
            (await year.Get<DutyQueries>().Lines([year.Branch.Id], Of("2026")))
                .Single(static it => it is { Duty: DutyIds.ThemeDay, Period: "2026-01" })
                .State;
    }

    [Fact]
    public async Task A_meeting_that_cannot_be_read_does_not_break_the_year_of_another_branch()
    {
        var (bad, good) = (await YearFixture.Found(hub, Before), await YearFixture.Found(hub, Before));
        await good.Hold("2026-01-16 16:00", GatheringType.ThemeDay, good.Members);
        var id = await bad.Hold("2026-01-17 16:00", GatheringType.ThemeDay, bad.Members);
        await hub.Database.Execute($"update gathering set type = 'Unreadable' where id = {id}");
        try
        {
            await good.Get<DutyUpdater>().Settle(good.Branch.Id);
            Assert.Equal(Done, await good.State(DutyIds.ThemeDay, "2026-01"));
            Assert.NotNull(await Record.ExceptionAsync(() => bad.Get<DutyUpdater>().Settle(bad.Branch.Id)));
        }
        finally
        {
            await hub.Database.Execute($"update gathering set type = 'ThemeDay' where id = {id}");
        }
    }
}
