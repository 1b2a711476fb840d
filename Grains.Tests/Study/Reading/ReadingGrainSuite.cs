using Grains.Members;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Orleans.Core.Internal;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Study;

public sealed class SqliteReadingGrainTests(SqliteGrains hub) : ReadingGrainSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresReadingGrainTests(PostgresGrains hub)
    : ReadingGrainSuite(hub),
        IClassFixture<PostgresGrains>;

/// <summary>What becomes of reading time: sums that only the reader sees, and points with their caps.</summary>
public abstract class ReadingGrainSuite(GrainsOverStorage hub)
{
    private OwnReading Own => hub.Services.GetRequiredService<OwnReading>();

    [Fact]
    public async Task Items_read_for_a_minute_and_each_full_four_minutes_earn_a_point_once()
    {
        var (member, start) = ($"m-{Guid.NewGuid():N}", hub.Clock.Now());
        var reader = hub.Grains.GetGrain<IReadingGrain>(member);
        for (var minute = 0; minute < 9; minute++)
        {
            var from = start.AddMinutes(minute);
            await reader.Add([
                new ReadingStretch(minute < 8 ? "s-one" : "s-two", start, from, from.AddMinutes(1), IsHeard: false),
            ]);
        }

        await reader.Add([
            new ReadingStretch(
                "s-three",
                start,
                start.AddMinutes(9),
                start.AddMinutes(9).AddSeconds(59),
                IsHeard: false
            ),
        ]);

        Assert.Equal(
            [PointRules.Read, PointRules.Read, PointRules.Reading, PointRules.Reading],
            await RulesAsync(member)
        );
        var view = await Own.Get(member);
        Assert.Equal(599, view.Week);
        Assert.Equal(["s-three", "s-two", "s-one"], view.Lines.Select(static line => line.Item));
    }

    [Fact]
    public async Task What_was_counted_goes_on_where_the_grain_comes_back_and_earns_nothing_twice()
    {
        var (member, start) = ($"m-{Guid.NewGuid():N}", hub.Clock.Now());
        var reader = hub.Grains.GetGrain<IReadingGrain>(member);
        await reader.Add([new ReadingStretch("s-one", start, start, start.AddMinutes(5), IsHeard: true)]);
        // Loads everything from the database again, as a restart would.
        Assert.Null(await reader.Clear());
        await reader.Add([
            new ReadingStretch("s-one", start.AddMinutes(5), start.AddMinutes(5), start.AddMinutes(10), IsHeard: true),
        ]);

        Assert.Equal([PointRules.Listening, PointRules.Listening], await RulesAsync(member));
        var view = await Own.Get(member);
        Assert.Equal([("s-one", 600L)], view.Lines.Select(static line => (line.Item, line.Heard)));
        Assert.Equal(600, Assert.Single(view.Days).Heard);
    }

    [Fact]
    public async Task What_could_not_be_stored_is_stored_with_the_next_report_also_where_another_item_is_open_by_then()
    {
        var (member, start) = ($"m-{Guid.NewGuid():N}", hub.Clock.Now());
        var reader = hub.Grains.GetGrain<IReadingGrain>(member);
        hub.Commits.BreakBefore();
        await reader.Add([new ReadingStretch("s-one", start, start, start.AddMinutes(1), IsHeard: false)]);
        await hub.UpAsync();
        await reader.Add([
            new ReadingStretch("s-two", start.AddMinutes(1), start.AddMinutes(1), start.AddMinutes(2), IsHeard: false),
        ]);

        Assert.Equal(
            [("s-two", 60L), ("s-one", 60L)],
            (await Own.Get(member)).Lines.Select(static line => (line.Item!, line.Read))
        );
    }

    [Fact]
    public async Task A_minute_reported_by_two_nodes_counts_once_even_if_the_grain_is_lost_in_between()
    {
        var (member, start) = ($"m-{Guid.NewGuid():N}", hub.Clock.Now());
        var reader = hub.Grains.GetGrain<IReadingGrain>(member);
        await reader.Add([new ReadingStretch("s-phone", start, start, start.AddSeconds(60), IsHeard: false)]);
        await reader.AsReference<IGrainManagementExtension>().DeactivateOnIdle();
        await reader.Add([
            new ReadingStretch(
                "s-desk",
                start.AddSeconds(20),
                start.AddSeconds(20),
                start.AddSeconds(60),
                IsHeard: false
            ),
        ]);

        Assert.Equal(
            [("s-desk", 40L), ("s-phone", 20L)],
            (await Own.Get(member)).Lines.Select(static line => (line.Item!, line.Read))
        );
    }

    [Fact]
    public async Task Totals_become_facts_once_the_reader_pauses_even_after_an_outage_of_days()
    {
        var (member, start) = ($"m-{Guid.NewGuid():N}", hub.Clock.Now());
        var (reader, database) = (
            hub.Grains.GetGrain<IReadingGrain>(member),
            hub.Services.GetRequiredService<HubDatabase>()
        );
        await reader.Add([new ReadingStretch("s-one", start, start, start.AddSeconds(30), IsHeard: false)]);
        Assert.Null(await reader.Finish());
        await reader.Add([
            new ReadingStretch("s-two", start, start.AddSeconds(30), start.AddSeconds(90), IsHeard: false),
        ]);
        Assert.Equal([30_000], await FactsAsync());

        await reader.AsReference<IGrainManagementExtension>().DeactivateOnIdle();
        hub.Clock.Advance(TimeSpan.FromDays(3));

        Assert.Equal([30_000, 60_000], await FactsAsync());
        Assert.Empty(await database.Query<string>($"select state from reading_progress where member = {member}"));

        async Task<IReadOnlyList<long>> FactsAsync()
        {
            await hub.Services.GetRequiredService<ReadingPauses>().Run(hub.Grains, hub.Clock.Now(), default);
            return await database.Query<long>($"select read_ms from reading where member = {member} order by nth");
        }
    }

    [Fact]
    public async Task A_goal_is_the_readers_own_and_off_until_one_is_set()
    {
        var member = $"m-{Guid.NewGuid():N}";
        Assert.Equal(0, (await Own.Get(member)).Goal);
        Assert.Null(await Own.Aim(member, new SetGoal(30)));
        Assert.Equal(30, (await Own.Get(member)).Goal);
        Assert.Null(await Own.Aim(member, new SetGoal(0)));
        Assert.Equal(0, (await Own.Get(member)).Goal);
        Assert.NotNull(await Own.Aim(member, new SetGoal(-1)));
    }

    private async Task<IEnumerable<string>> RulesAsync(string member) =>
        (await hub.Grains.GetGrain<IMemberGrain>(member).Replay(0))
            .Select(static push => push.Entry.Rule)
            .Order(StringComparer.Ordinal);
}
