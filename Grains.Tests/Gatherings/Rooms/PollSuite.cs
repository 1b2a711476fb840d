using System.Text;
using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Tests.Gatherings;

public sealed class SqlitePollTests(SqliteFixture fixture) : PollSuite(fixture), IClassFixture<SqliteFixture>
{
    private protected override Task AssertNowhereAsync(byte[] key, string gathering)
    {
        AssertNowhere(key, gathering, fixture.Options.Data);
        Assert.DoesNotContain(Directory.GetFiles(Path.Combine(fixture.Options.Data, "poll-keys")), file =>
            file.Contains(gathering, StringComparison.Ordinal)
        );
        return Task.CompletedTask;
    }
}

public sealed class PostgresPollTests(PostgresFixture fixture) : PollSuite(fixture), IClassFixture<PostgresFixture>
{
    private protected override async Task AssertNowhereAsync(byte[] key, string gathering)
    {
        Assert.Equal(
            0,
            await Scene.ScalarAsync<long>(
                "select count(*) from poll_key where gathering = @gathering",
                new { gathering }
            )
        );
        // The deleted row's bytes go with the file that they were in: the table gets a new one.
        using var patience = new CancellationTokenSource(Timing.Hang);
        while (await Scene.ScalarAsync<bool>("select pg_relation_filenode('poll_key') = 'poll_key'::regclass::oid"))
        {
            patience.Token.ThrowIfCancellationRequested();
        }

        if ((await PostgresServer.SharedAsync()).ChangesFolder is { } changes)
        {
            AssertNowhere(key, gathering, changes);
        }
    }

    [Fact]
    public async Task Row_versions_tell_only_the_last_ballot_of_an_anonymous_poll_and_not_its_choice()
    {
        var id = await AnonymousAsync();

        // The one row of counts carries the version of the last batch, whichever option that was for.
        Assert.Equal(
            1,
            await Scene.ScalarAsync<long>(
                "select count(distinct xmin::text) from ballot_count where gathering = @id",
                new { id }
            )
        );
        Assert.Equal(
            1,
            await Scene.ScalarAsync<long>("select count(*) from ballot_count where gathering = @id", new { id })
        );
    }
}

public abstract class PollSuite(DatabaseFixture fixture) : IAsyncLifetime
{
    private static readonly PollForm Form = new(
        "p-1",
        "活动“时间”",
        ["周三", "周五"],
        1,
        Anonymous: true,
        Electorate.Voters
    );
    private readonly JournalWriter _journal = new(fixture.Database, NullLogger<JournalWriter>.Instance);

    private protected Scene Scene { get; } = new(fixture.Database);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _journal.DisposeAsync();

    [Fact]
    public async Task A_prepared_poll_is_replaced_and_taken_back()
    {
        var row = await Scene.GatheringAsync();
        await Write(
            Scene.Facts(row, 0) with
            {
                OtherWrites = [new PollDraft("p-1", Form), new PollDraft("p-2", Form with { Id = "p-2" })],
            }
        );
        await Write(
            Scene.Facts(row, 0) with
            {
                OtherWrites = [new PollDraft("p-1", Form with { Title = "新" }), new PollDraft("p-2", null)],
            }
        );

        var rows = await Scene.Gatherings.Polls(row.Info.Id, Scene.None);
        Assert.Equivalent(new[] { Form with { Title = "新" } }, rows.Prepared, strict: true);
        Assert.Equivalent(rows.Prepared, await new LogQueries(fixture.Database).Prepared(row.Info.Id), strict: true);
    }

    [Fact]
    public async Task A_poll_reads_back_as_its_entries_leave_it()
    {
        var row = await Scene.GatheringAsync();
        Entry[] entries =
        [
            new(1, EntryKind.PollOpened, Scene.Noon, "m-9", "书记", Value: 30, Poll: Form),
            new(2, EntryKind.PollTally, Scene.Noon, Target: 1, Value: 2),
            new(3, EntryKind.PollClosed, Scene.Noon, "m-9", Target: 1, Value: 3, Tally: [1, 2]),
        ];
        await Write(Scene.Facts(row, 0, entries));

        Assert.Equivalent(entries, await Scene.Gatherings.Entries(row.Info.Id, 0, 10, Scene.None), strict: true);
        var poll = Assert.Single(await new LogQueries(fixture.Database).Polls(row.Info.Id));
        Assert.Equivalent(new PollState(entries[0], 3, [1, 2], true), poll, strict: true);
    }

    [Fact]
    public async Task A_named_ballot_takes_the_place_of_the_members_last()
    {
        var row = await Scene.GatheringAsync();
        await Write(Scene.Facts(row, 0) with { Ballots = [new("p-1", "m-1", "b-1", [0])] });
        await Write(
            Scene.Facts(row, 0) with
            {
                Ballots = [new("p-1", "m-1", "b-2", [1]), new("p-1", "m-2", "b-1", [0])],
            }
        );

        Assert.Equivalent(
            new Ballot[] { new("p-1", "m-1", "b-2", [1]), new("p-1", "m-2", "b-1", [0]) },
            (await Scene.Gatherings.Polls(row.Info.Id, Scene.None)).Ballots,
            strict: true
        );
    }

    [Fact]
    public async Task A_second_secret_ballot_of_a_member_is_fenced_and_writes_nothing()
    {
        var row = await Scene.GatheringAsync();
        await Write(Scene.Facts(row, 0) with { Ballots = [new("p-1", "m-1", "b-1", null)] });

        var second = Scene.Facts(row, 0, Scene.Message(1)) with
        {
            Ballots = [new("p-1", "m-2", "b-2", null), new("p-1", "m-1", "b-3", null)],
        };
        Assert.Equal(Commit.Fenced, await _journal.AppendAsync(second));

        var kept = Assert.Single((await Scene.Gatherings.Polls(row.Info.Id, Scene.None)).Ballots);
        Assert.Equivalent(new Ballot("p-1", "m-1", "b-1", null), kept, strict: true);
        Assert.Empty(await Scene.Gatherings.Entries(row.Info.Id, 0, 10, Scene.None));
    }

    [Fact]
    public async Task An_anonymous_ballot_is_joined_to_its_choice_by_no_key_time_or_order()
    {
        var id = await AnonymousAsync();

        Assert.Equal(
            4,
            await Scene.ScalarAsync<long>(
                "select count(*) from ballot where gathering = @id and choices is null",
                new { id }
            )
        );
        Assert.DoesNotContain(
            "[",
            await Scene.ScalarAsync<string>("select counts from ballot_count where gathering = @id", new { id }),
            StringComparison.Ordinal
        );
        // The rows of one batch lie by member id, not in the order of the votes.
        var rows = await Scene.Gatherings.Polls(id, Scene.None);
        Assert.Equal(["m-1", "m-2", "m-3", "m-4"], rows.Ballots.Select(static b => b.Member));
        Assert.Equal([1, 3], Assert.Single(rows.Counts).Counts!);
    }

    [Fact]
    public async Task S16_of_the_states_that_a_log_kept_only_the_last_opens_and_none_once_the_poll_has_closed()
    {
        var row = await Scene.GatheringAsync();
        var id = row.Info.Id;
        var kept = new List<string>();
        for (var n = 1; n <= 4; n++)
        {
            await Write(
                Scene.Facts(row, 0) with
                {
                    Ballots = [new("p-1", $"m-{n}", "b-1", null)],
                    BallotCounts = [new("p-1", [n, 0])],
                }
            );
            kept.Add(
                (await Scene.ScalarAsync<string>("select counts from ballot_count where gathering = @id", new { id }))!
            );
        }

        var seals = PollSeals.From(fixture.Database);
        var key = Assert.Single(await seals.Keys(id, "p-1")).ToArray();
        Assert.Equal([null, null, null, 4], await Opened());
        Assert.Single(kept.Select(static text => text.Length).Distinct());
        await Write(
            Scene.Facts(row, 0, new Entry(1, EntryKind.PollClosed, Scene.Noon, Target: 1, Value: 4, Tally: [4, 0])) with
            {
                BallotCounts = [new("p-1", null)],
            }
        );

        Assert.Empty((await Scene.Gatherings.Polls(id, Scene.None)).Counts);
        Assert.Equal([null, null, null, null], await Opened());
        await AssertNowhereAsync(key, id);

        Task<int?[]> Opened() =>
            Task.WhenAll(kept.Select(async text => PollSeals.Numbers(await seals.Open(id, "p-1", text))?[0]));
    }

    [Fact]
    public async Task Secret_counts_stay_readable_when_the_hub_stops_between_a_commit_and_its_key()
    {
        var row = await Scene.GatheringAsync();
        await Write(Counted(1));
        // Twice in a row: the second must not push out the state that still opens.
        for (var n = 2; n <= 3; n++)
        {
            var commits = new BreakableCommits();
            commits.BreakAfter();
            await using var dying = new JournalWriter(fixture.Database, NullLogger.Instance, commits, queued: 10);
            Assert.Equal(Commit.Unknown, await dying.AppendAsync(Counted(n)));
        }

        // Nobody was answered for those two. They count only where the key is part of the commit.
        Assert.Equal(fixture.Database.Product == "sqlite" ? 1 : 3, await Stored());
        await Write(Counted(4));
        Assert.Equal(4, await Stored());

        GatheringWrites Counted(int ballots) => Scene.Facts(row, 0) with { BallotCounts = [new("p-1", [ballots])] };

        async Task<int> Stored() =>
            (await Scene.Gatherings.Polls(row.Info.Id, Scene.None)).Counts.Single().Counts!.Single();
    }

    [Fact]
    public async Task A_running_anonymous_poll_is_counted_on_by_a_process_that_starts_anew()
    {
        var id = await AnonymousAsync();
        await using var another = await HubDatabase.OpenAsync(fixture.Options);
        Assert.Equal([1, 3], (await new GatheringStore(another).Polls(id, Scene.None)).Counts.Single().Counts!.Take(2));
    }

    /// <summary>
    /// The key is in no file of the database; what else was written is, so the search finds what is there.
    /// </summary>
    private protected abstract Task AssertNowhereAsync(byte[] key, string gathering);

    private protected static void AssertNowhere(byte[] key, string gathering, string folder)
    {
        var files = Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Select(ReadWhileWritten).ToList();
        Assert.Contains(files, file => file.AsSpan().IndexOf(Encoding.UTF8.GetBytes(gathering)) >= 0);
        Assert.DoesNotContain(files, file => file.AsSpan().IndexOf(key) >= 0);
    }

    private static byte[] ReadWhileWritten(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        var bytes = new MemoryStream();
        file.CopyTo(bytes);
        return bytes.ToArray();
    }

    private protected async Task<string> AnonymousAsync()
    {
        var row = await Scene.GatheringAsync();
        await Write(
            Scene.Facts(row, 0, new Entry(1, EntryKind.PollOpened, Scene.Noon, "m-9", "书记", Value: 4, Poll: Form))
        );
        await Write(
            Scene.Facts(row, 1) with
            {
                Ballots = [new("p-1", "m-1", "b-1", null), new("p-1", "m-4", "b-1", null)],
                BallotCounts = [new("p-1", [0, 2])],
            }
        );
        await Write(
            Scene.Facts(row, 1) with
            {
                Ballots = [new("p-1", "m-2", "b-1", null)],
                BallotCounts = [new("p-1", [1, 2])],
            }
        );
        await Write(
            Scene.Facts(row, 1) with
            {
                Ballots = [new("p-1", "m-3", "b-1", null)],
                BallotCounts = [new("p-1", [1, 3])],
            }
        );
        return row.Info.Id;
    }

    private async Task Write(GatheringWrites writes) => Assert.Equal(Commit.Done, await _journal.AppendAsync(writes));
}
