using System.Diagnostics;
using Grains.Gatherings;
using Grains.Tests.Core;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Notifications;

namespace Grains.Tests.Notifications;

public sealed class SqliteInboxTests(SqliteGrains hub) : InboxSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresInboxTests(PostgresGrains hub) : InboxSuite(hub), IClassFixture<PostgresGrains>
{
    private readonly InboxService _inbox = hub.Services.GetRequiredService<InboxService>();

    [Fact]
    public async Task Two_thousand_pages_that_report_a_summons_at_once_cost_few_queries()
    {
        using var rush = new Activity("rush").Start();
        var queries = 0;
        using var listener = new ActivityListener
        {
            ShouldListenTo = static source => source.Name == "Npgsql",
            Sample = (ref options) =>
            {
                Interlocked.Add(ref queries, options.Parent.TraceId == rush.TraceId ? 1 : 0);
                return ActivitySamplingResult.None;
            },
        };
        ActivitySource.AddActivityListener(listener);

        await Task.WhenAll(Enumerable.Range(0, 2_000).Select(nth => _inbox.Read($"m-{nth}", "g-summoned")));

        Assert.InRange(queries, 1, 200);
    }
}

/// <summary>Whom a summons puts a line into the inbox, and how it is read.</summary>
public abstract class InboxSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private People _people = null!;

    public async Task InitializeAsync() => _people = await People.SetAsync(hub.Database, hub.Clock);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_summons_is_a_line_for_everybody_on_the_roster_once_it_is_committed()
    {
        var guest = await _people.PersonAsync(Category.Guest);

        var gathering = await SummonAsync();

        Assert.Equal(
            [.. new[] { _people.Officer.Member, _people.Member.Member }.Order(StringComparer.Ordinal)],
            await UnreadAsync(gathering)
        );
        Assert.DoesNotContain(guest.Member, await UnreadAsync(gathering));
    }

    [Fact]
    public async Task A_summons_whose_commit_broke_calls_nobody()
    {
        var info = BuildInfo();

        var answer = await hub.Commits.BreakDuringAsync(() =>
            hub.Grains.GetGrain<IGatheringGrain>(info.Id).Summon(_people.Officer, info, TimeSpan.FromMinutes(30))
        );

        Assert.NotNull(answer.Refusal);
        Assert.Empty(await UnreadAsync(info.Id));
        await hub.UpAsync();
    }

    [Fact]
    public async Task Whoever_is_reminded_is_called_and_where_that_is_too_soon_the_officer_is_told()
    {
        var other = await _people.PersonAsync();
        var gathering = await SummonAsync();
        Assert.Null(await AskAsync(new Enter(_people.Officer, "d-1")));

        // A moment after the summons.
        Assert.Null(await AskAsync(new Remind(_people.Officer, _people.Member.Member)));
        Assert.Equal((1, 2, 1), await CallsAsync());
        Assert.Null(await AskAsync(new SummonAgain(_people.Officer)));
        Assert.Equal((1, 2, 2), await CallsAsync());
        Assert.Equal(GatheringRefusals.AgainTooSoon, await AskAsync(new SummonAgain(_people.Officer)));

        gathering = await SummonAsync();
        Assert.Null(await AskAsync(new Enter(_people.Officer, "d-1")));
        Assert.Null(await AskAsync(new Remind(_people.Officer, _people.Member.Member)));
        Assert.Null(await AskAsync(new Remind(_people.Officer, other.Member)));
        // Nobody is left whom it would call.
        Assert.Equal(GatheringRefusals.AgainTooSoon, await AskAsync(new SummonAgain(_people.Officer)));
        Assert.Equal((1, 2, 2), await CallsAsync());

        async Task<Refusal?> AskAsync(RoomCommand command) =>
            (await hub.Grains.GetGrain<IGatheringGrain>(gathering).Submit("n", [command]))[0].Refusal;

        async Task<(int, int, int)> CallsAsync()
        {
            var lines = (await LinesAsync(gathering)).ToLookup(static member => member);
            return (
                lines[_people.Officer.Member].Count(),
                lines[_people.Member.Member].Count(),
                lines[other.Member].Count()
            );
        }
    }

    [Fact]
    public async Task Who_was_reminded_alone_is_known_after_a_restart()
    {
        var gathering = await SummonAsync();
        var room = hub.Grains.GetGrain<IGatheringGrain>(gathering);
        Assert.Null((await room.Submit("n", [new Remind(_people.Officer, _people.Member.Member)]))[0].Refusal);
        // The failed commit ends the activation, and the next call loads the room again.
        var answers = await hub.Commits.BreakDuringAsync(() => room.Submit("n", [new Enter(_people.Officer, "d-1")]));
        Assert.NotNull(answers[0].Refusal);
        await hub.UpAsync();

        Assert.Equal(
            GatheringRefusals.AgainTooSoon,
            (await room.Submit("n", [new Remind(_people.Officer, _people.Member.Member)]))[0].Refusal
        );
    }

    [Fact]
    public async Task Read_on_one_device_is_read_on_all_and_nothing_more_is_due()
    {
        var gathering = await SummonAsync();
        var device = await Node.UpAsync(hub.Grains, _people.Member.Member);

        Assert.Null(await hub.Services.GetRequiredService<InboxService>().Read(_people.Member.Member, gathering));

        Assert.Equal(new Notice(NoticeKinds.Inbox, gathering), (await device.NextAsync()).Notice);
        Assert.Equal([_people.Officer.Member], await UnreadAsync(gathering));
    }

    [Fact]
    public async Task Reading_a_place_where_nothing_waits_tells_no_device()
    {
        var (inbox, gathering) = (hub.Services.GetRequiredService<InboxService>(), await SummonAsync());
        var device = await Node.UpAsync(hub.Grains, _people.Member.Member);

        Assert.Null(await inbox.Read(_people.Member.Member, "chat-b-quiet"));
        Assert.Null(await inbox.Read(_people.Member.Member, gathering));

        Assert.Equal(new Notice(NoticeKinds.Inbox, gathering), (await device.NextAsync()).Notice);
    }

    private async Task<string> SummonAsync()
    {
        var info = BuildInfo();
        Assert.Null(
            (
                await hub
                    .Grains.GetGrain<IGatheringGrain>(info.Id)
                    .Summon(_people.Officer, info, TimeSpan.FromMinutes(30))
            ).Refusal
        );
        return info.Id;
    }

    private GatheringInfo BuildInfo() =>
        Scene.BuildInfo(_people.Branch, opens: hub.Clock.Now()) with
        {
            Summoner = _people.Officer.Member,
        };

    private Task<IReadOnlyList<string>> UnreadAsync(string place) =>
        hub.Database.Query<string>(
            $"select member from inbox where place = {place} and read_at is null and next_at is not null order by member"
        );

    private Task<IReadOnlyList<string>> LinesAsync(string place) =>
        hub.Database.Query<string>($"select member from inbox where place = {place}");
}
