using Dapper;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Queries;

namespace Grains.Tests.Organisation;

public sealed class SqliteFindTests(SqliteFixture fixture) : FindSuite(fixture), IClassFixture<SqliteFixture>;

public sealed class PostgresFindTests(PostgresFixture fixture) : FindSuite(fixture), IClassFixture<PostgresFixture>;

/// <summary>
/// In which order organisations, enterprises and what members founded are found. Two committees with branches of the
/// same names.
/// </summary>
public abstract class FindSuite(DatabaseFixture fixture) : IAsyncLifetime
{
    private readonly Scene _scene = new(fixture.Database);
    private readonly FindQueries _find = new(fixture.Database);
    private RosterNode _east = null!;
    private RosterNode _west = null!;
    private RosterNode _here = null!;

    public async Task InitializeAsync()
    {
        var city = await _scene.NodeAsync(name: "市委", kind: NodeKind.Committee);
        _east = await _scene.NodeAsync(city, "东区党委", NodeKind.Committee);
        _west = await _scene.NodeAsync(city, "西区党委", NodeKind.Committee);
        _here = await _scene.NodeAsync(_east, "我的支部");
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_best_match_comes_first_then_the_nearest_then_by_name()
    {
        foreach (
            var (parent, names) in new[]
            {
                (_west, new[] { "Harbour", "Harbour A", "Old harbour" }),
                (_east, ["Harbour", "Harbour B", "Old harbour", "harbour a"]),
            }
        )
        {
            foreach (var name in names)
            {
                await _scene.NodeAsync(parent, name);
            }
        }

        var hits = await _find.Organisations(Search("harbour"));
        Assert.Equal(
            [
                "东区党委/Harbour",
                "西区党委/Harbour",
                "东区党委/Harbour B",
                "东区党委/harbour a",
                "西区党委/Harbour A",
                "东区党委/Old harbour",
                "西区党委/Old harbour",
            ],
            hits.Select(static hit => $"{hit.Line}/{hit.Name}")
        );
        Assert.Equal(_here.Id, (await _find.Organisations(Search("")))[0].Id);
    }

    [Theory]
    [InlineData("")]
    [InlineData("码头")]
    public async Task Pages_of_what_was_found_follow_each_other_without_a_gap_or_a_double(string words)
    {
        for (var i = 0; i < 9; i++)
        {
            await _scene.NodeAsync(i % 2 == 0 ? _east : _west, i % 3 == 0 ? "码头" : "码头支部");
        }

        var whole = (await _find.Organisations(Search(words) with { Count = Paging.Max }))
            .Select(static hit => hit.Id)
            .ToList();
        var paged = new List<string>();
        for (Found? after = null; ; )
        {
            var page = await _find.Organisations(Search(words) with { Count = 2, After = after });
            paged.AddRange(page.Select(static hit => hit.Id));
            if (page.Count < 2)
            {
                break;
            }

            after = new Found(page[^1].Fit, page[^1].Far, page[^1].Id);
        }

        Assert.True(whole.Count >= 9);
        Assert.Equal(whole, paged);
    }

    [Fact]
    public async Task Enterprises_and_what_members_founded_are_found_in_the_same_order()
    {
        var (far, near) = (await FoundedAsync("棋社", "围棋", _west), await FoundedAsync("棋社", "围棋", _east));
        var topic = await FoundedAsync("周末小组", "棋社", null);
        var holds = await FoundedAsync("老棋社", "围棋", _east);
        var founded = await _find.Founded(NodeKind.LifeGroup, Search("棋社"));
        Assert.Equal([near, far, topic, holds], founded.Select(static hit => hit.Id));
        Assert.Equal(
            [topic, holds],
            (
                await _find.Founded(
                    NodeKind.LifeGroup,
                    Search("棋社") with
                    {
                        After = new Found(founded[1].Fit, founded[1].Far, founded[1].Id),
                    }
                )
            ).Select(static hit => hit.Id)
        );

        var (there, beside) = (
            await EnterpriseAsync("云杉", "设计", _west),
            await EnterpriseAsync("云杉设计院", "设计", _here)
        );
        Assert.Equal([there, beside], (await _find.Enterprises(Search("云杉"))).Select(static hit => hit.Id));
        Assert.Equal([beside, there], (await _find.Enterprises(Search("设计"))).Select(static hit => hit.Id));
    }

    private FindSearch Search(string words) => new(words, "", _here.Path, null, 30);

    private async Task<string> FoundedAsync(string name, string topic, RosterNode? county)
    {
        var node = await _scene.NodeAsync(name: name, kind: NodeKind.LifeGroup);
        await RunAsync(
            """
            insert into virtual_branch (node, topic, about, county, founder, open_joining, member_summons, state, version, members, founded_at, seen_at)
            values (@Id, @Topic, '', @County, 'm-1', 1, 1, 'Active', 1, 1, 1, 1)
            """,
            new
            {
                node.Id,
                Topic = topic,
                County = county?.Id,
            }
        );
        return node.Id;
    }

    private async Task<string> EnterpriseAsync(string name, string industry, RosterNode node)
    {
        var id = Scene.Id("e-");
        await RunAsync(
            """
            insert into enterprise (id, name, region, industry, staff, node, cover, state, registered_at)
            values (@Id, @Name, '', @Industry, 1, @Node, 'Regional', 'Active', 1)
            """,
            new
            {
                Id = id,
                Name = name,
                Industry = industry,
                Node = node.Id,
            }
        );
        return id;
    }

    private async Task RunAsync(string sql, object parameters)
    {
        using var lease = await fixture.Database.WriteAsync(Scene.None);
        await lease.Connection.ExecuteAsync(sql, parameters);
    }
}
