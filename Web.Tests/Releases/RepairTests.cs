using Platform.Storage;
using Platform.Storage.Migrations;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>An upgrade repairs what release 0.5.0 stored wrongly.</summary>
[Trait("Database", "Both")]
public sealed class RepairTests : IAsyncLifetime, IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private HubDatabase _database = null!;

    public async Task InitializeAsync()
    {
        var postgres = TestDatabase.OnPostgres
            ? await (await PostgresServer.SharedAsync()).CreateDatabaseAsync()
            : null;
        _database = await HubDatabase.OpenAsIsAsync(new StorageOptions { Data = _folder["data"], Postgres = postgres });
        await Migrator.RunAsync(_database, [.. Migration.All.Take(171)], default);
        await _database.Execute(
            $"insert into node (id, kind, name, path, created_at) values ('b-1', 'Branch', '一支部', '/b-1/', 0)"
        );
    }

    public async Task DisposeAsync() => await _database.DisposeAsync();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Members_admitted_in_Hub_get_their_dates_and_a_date_that_was_typed_stays()
    {
        foreach (
            var (member, category, joined, full) in new (string, string, string?, string?)[]
            {
                ("m-1", "Probationary", null, null),
                ("m-2", "Full", null, "2026-03-05"),
                ("m-3", "Probationary", "2025-03-01", null),
                ("m-4", "Candidate", null, null),
            }
        )
        {
            await _database.Execute(
                $"insert into member (id, number, name, category, relation, joined_on, node, created_at) values ({member}, {member}, '林', {category}, 'Formal', {joined}, 'b-1', 0)"
            );
            await _database.Execute(
                $"insert into development (member, version, stage, since, extended, full_since) values ({member}, 1, {category}, '2025-03-05', 0, {full})"
            );
            await _database.Execute(
                $"insert into development_step (member, version, step, day, evidence, reason, months, actor, at) values ({member}, 1, 'Admitted', '2025-03-05', '', '', 0, 'm-1', 0)"
            );
        }

        await Migrator.RunAsync(_database, Migration.All, default);

        Assert.Equal(
            [("2025-03-05", "-"), ("2025-03-05", "2026-03-05"), ("2025-03-01", "-"), ("-", "-")],
            await _database.Query<(string, string)>(
                $"select coalesce(joined_on, '-'), coalesce(confirmed_on, '-') from member order by id"
            )
        );
    }

    [Fact]
    public async Task Who_was_corrected_to_absent_and_back_is_owed_the_points_and_who_stayed_absent_is_not()
    {
        await _database.Execute(
            $"""
            insert into gathering (id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name,
                opens_at, summoned_at, state, closes_at, slow_seconds, epoch, head, fence, alive_at, frozen)
            values ('g-1', 'b-1', '/b-1/', '一支部', 0, 'Lesson', '党课', 0, 'm-1', '林', 0, 0, 'Closed', 0, 0, 'e', 0, 0, 0, 0)
            """
        );
        foreach (var member in new[] { "m-back", "m-absent" })
        {
            await _database.Execute(
                $"insert into attendance_struck (correction, gathering, member, entry, at) values ('c-1', 'g-1', {member}, 'Inside', 1)"
            );
            await _database.Execute(
                $"""
                insert into ledger (member, seq, rule, rule_version, source, points, local_date, at, reversal)
                values ({member}, 1, 'lesson.attended', 1, 'g-1', 5, '2026-07-08', 1, 0),
                    ({member}, 2, 'lesson.attended', 1, 'g-1', -5, '2026-07-08', 2, 1)
                """
            );
        }

        await _database.Execute(
            $"insert into attendance_mark (gathering, member, inside, at) values ('g-1', 'm-back', 1, 3)"
        );

        await Migrator.RunAsync(_database, Migration.All, default);

        Assert.Equal(
            [("m-back", "lesson.attended", 0L)],
            await _database.Query<(string, string, long)>($"select member, rule, reverses from award_due")
        );
    }
}
