using Grains.Gatherings;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;

namespace Grains.Tests.Gatherings;

public sealed class SqliteFigureTests(SqliteGrains hub) : FigureSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresFigureTests(PostgresGrains hub) : FigureSuite(hub), IClassFixture<PostgresGrains>;

public abstract class FigureSuite(GrainsOverStorage hub)
{
    private readonly Dictionary<string, (bool Expected, bool Eligible)> _lines = [];
    private readonly HashSet<string> _came = [];
    private readonly HashSet<string> _excused = [];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Stored_figures_follow_every_change_of_the_roster_the_marks_and_the_excuses(int seed)
    {
        var (random, figures) = (new Random(seed), hub.Services.GetRequiredService<FigureQueries>());
        var id = (await new Scene(hub.Database).GatheringAsync(state: GatheringState.Closed)).Info.Id;
        for (var step = 0; step < 80; step++)
        {
            await ChangeAsync(id, $"m-{random.Next(4)}", random);
            Assert.Equal(Recounted(), await figures.Get(id));

            await CountAsync();

            Assert.Equal(Recounted().Expected, await StoredAsync(id));
            Assert.Equal(Recounted(), await figures.Get(id));
        }
    }

    [Fact]
    public async Task An_open_gathering_has_no_stored_figures()
    {
        var id = (await new Scene(hub.Database).GatheringAsync()).Info.Id;

        await CountAsync();

        Assert.Null(await StoredAsync(id));
    }

    [Fact]
    public async Task A_meeting_that_cannot_be_counted_holds_up_only_the_figures_that_it_concerns()
    {
        var (scene, now) = (new Scene(hub.Database), hub.Clock.Now());
        var (good, bad) = (await scene.NodeAsync(), await scene.NodeAsync());
        await scene.CountedMeetingAsync(good, now, expected: 10, present: 8);
        await scene.CountedMeetingAsync(bad, now, expected: 5, present: 5);
        await hub.Database.Execute($"update gathering set type = 'Unreadable' where node = {bad.Id}");
        try
        {
            Assert.Equal((8, 10), await ReadAsync(good.Path));
            await Assert.ThrowsAsync<System.Data.DataException>(() => ReadAsync(bad.Path));
        }
        finally
        {
            await hub.Database.Execute($"update gathering set type = 'ThemeDay' where node = {bad.Id}");
        }

        Assert.Equal((5, 5), await ReadAsync(bad.Path));

        async Task<(long, long)> ReadAsync(string path) =>
            Platform.Organisation.NodeShare.Sum(
                await hub
                    .Services.GetRequiredService<TurnoutFigures>()
                    .Shares(
                        TurnoutFigures.Participation,
                        path,
                        Period.From(Cycle.Month, HubCalendar.Usual.DateOf(now)),
                        default
                    )
            );
    }

    private Task CountAsync() =>
        hub.Services.GetRequiredService<FigureCounting>().Run(hub.Grains, hub.Clock.Now(), default);

    private Task<int?> StoredAsync(string id) =>
        hub.Database.First<int?>($"select expected_count from gathering where id = {id}");

    private GatheringFigures Recounted()
    {
        string[] expected = [.. _lines.Where(static it => it.Value.Expected).Select(static it => it.Key)];
        return new GatheringFigures(
            expected.Length,
            expected.Count(_came.Contains),
            expected.Except(_came).Count(_excused.Contains),
            _lines.Values.Count(static it => it.Eligible)
        );
    }

    private Task<int> ChangeAsync(string id, string member, Random random)
    {
        var (database, expected, eligible) = (hub.Database, random.Next(4) > 0, random.Next(2) > 0);
        switch (random.Next(5))
        {
            case 0 when _lines.Remove(member):
                return database.Execute($"delete from roster_line where gathering = {id} and member = {member}");
            case 0 or 1:
                _lines[member] = (expected, eligible);
                return database.Execute(
                    $"""
                    insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
                    values ({id}, {member}, '', '', 'Full', 'Registered', {expected}, {eligible})
                    on conflict (gathering, member) do update set expected = excluded.expected, eligible = excluded.eligible
                    """
                );
            case 2 when _came.Add(member):
                return database.Execute(
                    $"insert into attendance_mark (gathering, member, inside, at) values ({id}, {member}, 1, 0)"
                );
            case 2:
                _came.Remove(member);
                return database.Execute($"delete from attendance_mark where gathering = {id} and member = {member}");
            case 3 when _excused.Add(member):
                return database.Execute(
                    $"insert into excuse (gathering, member, reason, excused_by, at) values ({id}, {member}, '', '', 0)"
                );
            case 3:
                _excused.Remove(member);
                return database.Execute($"delete from excuse where gathering = {id} and member = {member}");
            default:
                // Two entries of one person are merged.
                if (_came.Remove(member))
                {
                    _came.Add("m-0");
                }

                return database.Execute(
                    $"update attendance_mark set member = 'm-0' where gathering = {id} and member = {member}"
                );
        }
    }
}
