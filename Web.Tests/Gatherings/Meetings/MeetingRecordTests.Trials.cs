using System.Net;
using System.Text;
using Dapper;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>试开, and people who have never signed in.</summary>
public sealed partial class MeetingRecordTests
{
    [Fact]
    public async Task A_trial_is_a_real_gathering_that_leaves_nothing_behind()
    {
        await Database.Execute(
            $"insert into webhook (id, url, secret, at) values ('w-trial', 'https://127.0.0.1/', 's', 0)"
        );
        var (id, chair, member) = (await Rehearse(), await As(Secretary), await As(Member));
        Assert.True((await Read(Member, id, "trial")).GetBoolean());
        Assert.Contains(id, Texts(await Read(Member, "/api/now", "live"), "id"));
        await hub.SubmitAsync(id, new ExcuseMember(chair, Tenant.MustChange.Id, "试开时出差"));
        await Come(id, Secretary, Member, Other, Tenant.Spare);
        var said = await Say(id, Member, $"试开时说的话，{Twenty}");
        await hub.SubmitAsync(
            id,
            new React(chair, said, "👍", On: true),
            new Flag(await As(Other), said, "试开时举报"),
            new Hide(chair, said, "试开时隐藏"),
            new Appeal(member, said, "试开时申诉"),
            new AskQuestion(member, Request, "试开时提问"),
            new Decide(chair, Request, "试开时决定")
        );
        foreach (var (poll, anonymous) in new[] { ("p-1", false), ("p-2", true) })
        {
            var form = new PollForm(poll, "试开时投票", ["甲", "乙"], 1, anonymous, default);
            await hub.SubmitAsync(
                id,
                new PreparePoll(chair, form),
                new OpenPoll(chair, poll),
                new Vote(member, poll, Request, [0])
            );
        }

        await Pass(id, TimeSpan.FromMinutes(15));
        await hub.Services.GetRequiredService<SearchIndex>().Follow();
        Assert.Equal(4, (await Read(Secretary, id, "counts")).GetProperty("present").GetInt32());
        Assert.DoesNotContain(id, (await Get(Member, "/api/attendance")).Text, StringComparison.Ordinal);

        await hub.SubmitAsync(id, new Close(chair));

        await hub.Services.GetRequiredService<SearchIndex>().Follow();
        Assert.Equal(["gathering", "message", "search_place"], await TablesWith(id));
        Assert.Empty(await TablesWith("试开时"));
        Assert.Equal(
            0,
            await Database.First<int>($"select count(*) from message where gathering = {id} and author is not null")
        );
        Assert.Equal("notHeld", (await Read(Member, id, "state")).GetString());
        Assert.Empty((await Read(Secretary, $"{id}/minutes", "versions")).EnumerateArray());
        Assert.Equal(GatheringRefusals.NotOpen, await Try(id, new Flag(await As(Other), said, "之后")));
        foreach (var page in new[] { "/api/today", "/api/attendance", "/api/desk", "/api/me/notices" })
        {
            Assert.DoesNotContain(
                id,
                (await Get(Secretary, page)).Expect(HttpStatusCode.OK).Text,
                StringComparison.Ordinal
            );
        }

        using var zip = new System.IO.Compression.ZipArchive(
            new MemoryStream((await Get(Secretary, "/api/me/data.zip")).Bytes)
        );
        using var own = new StreamReader(zip.GetEntry("my-data.json")!.Open());
        Assert.DoesNotContain("试一试", await own.ReadToEndAsync(), StringComparison.Ordinal);
        await Database.Execute($"delete from webhook where id = 'w-trial'");
    }

    [Fact]
    public async Task A_trial_that_runs_out_of_time_leaves_nothing_behind_either()
    {
        var id = await Rehearse();
        await Come(id, Secretary, Member, Other);

        await Pass(id, TimeSpan.FromMinutes(31));

        Assert.Equal("notHeld", (await Read(Member, id, "state")).GetString());
        Assert.Equal(["gathering", "message"], (await TablesWith(id)).Except(["search_place"]));
    }

    [Theory]
    [InlineData("branchMeeting", false, null, 0)]
    [InlineData("flash", true, null, 0)]
    [InlineData("flash", false, "accident", 0)]
    [InlineData("flash", false, null, 60)]
    public async Task What_would_outlast_a_trial_is_refused(string type, bool sms, string? emergency, int ahead)
    {
        long? opensAt = ahead > 0 ? Now.AddMinutes(ahead).ToUnixTimeMilliseconds() : null;
        var requested = new
        {
            id = TestGatherings.NewId(),
            node = Tenant.Branch,
            subtree = false,
            type,
            topic = "试",
            trial = true,
            sms,
            emergency,
            opensAt,
        };

        await Do(Secretary, "/api/gatherings", requested, "trial.plain");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Who_has_never_signed_in_is_absent_and_marked_so_in_the_roster_the_minutes_and_the_export_even_after_joining(
        bool closedBeforeUpgrade
    )
    {
        var secretary = await hub.AddSecretaryAsync();
        Person[] absent =
        [
            .. new[] { true, false }.Select(
                (isNew, nth) =>
                    new Person(
                        $"absent{nth}{(closedBeforeUpgrade ? "u" : "")}",
                        (closedBeforeUpgrade ? 9_010 : 9_000) + nth,
                        secretary.Node,
                        Category.Full,
                        Relation.Registered,
                        MustChange: isNew
                    )
            ),
        ];
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([], [.. absent.Select(Tenant.RowOf)], []));
        var id = TestGatherings.NewId();
        await Do(
            secretary,
            "/api/gatherings",
            new
            {
                id,
                node = secretary.Node,
                subtree = false,
                type = "flash",
                topic = "第一次",
            }
        );
        await Come(id, secretary);
        Assert.Equal([absent[0].Name], Marked(await Read(secretary, $"{id}/roster", "lines")));
        var filtered = await Read(secretary, $"{id}/roster?only=notJoined", "lines");
        Assert.Equal(absent[0].Name, Assert.Single(filtered.EnumerateArray()).GetProperty("name").GetString());
        Assert.Contains(
            """{"why":"notJoined","count":1}""",
            (await Get(secretary, $"{id}/reached?detail=true")).Text,
            StringComparison.Ordinal
        );

        await hub.SubmitAsync(id, new Close(await As(secretary)));
        if (closedBeforeUpgrade)
        {
            await Database.Execute($"update roster_line set not_joined = 0 where gathering = {id}");
            var step = Platform
                .Storage.Migrations.Migration.All.Single(static it => it.Name == "0100_not_joined")
                .Shared;
            using var lease = await Database.WriteAsync(default);
            await Dapper.SqlMapper.ExecuteAsync(
                lease.Connection,
                step[step.IndexOf("update roster_line", StringComparison.Ordinal)..]
            );
        }

        await Database.Execute($"update credential set must_change = 0 where member = {absent[0].Id}");

        var minutes = (await Read(secretary, $"{id}/minutes", "versions"))[0];
        var counts = minutes.GetProperty("counts");
        Assert.Equal((3, 2), (counts.GetProperty("expected").GetInt32(), counts.GetProperty("absent").GetInt32()));
        Assert.Equal([absent[0].Name], Marked(minutes.GetProperty("people")));
        Assert.Equal([absent[0].Name], Marked(await Read(secretary, $"{id}/roster", "lines")));
        var lines = (await Get(secretary, $"{id}/attendance.csv")).Text.Split("\r\n");
        Assert.StartsWith(
            absent[0].Name,
            Assert.Single(lines, static it => it.Contains(",缺席（未激活）,", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );

        static IEnumerable<string> Marked(System.Text.Json.JsonElement people) =>
            people
                .EnumerateArray()
                .Where(static it => it.TryGetProperty("notJoined", out _))
                .Select(static it => $"{it.GetProperty("name")}");
    }

    private async Task<string> Rehearse()
    {
        var id = TestGatherings.NewId();
        await Do(
            Secretary,
            "/api/gatherings",
            new
            {
                id,
                node = Tenant.Branch,
                subtree = false,
                type = "flash",
                topic = "试一试",
                trial = true,
            }
        );
        return id;
    }

    /// <summary>Every table of the database is searched, so that one which is added later is not forgotten.</summary>
    private async Task<List<string>> TablesWith(string text)
    {
        using var lease = await Database.ReadAsync(CancellationToken.None);
        var tables = await lease.Connection.QueryAsync<string>(
            hub.DatabaseKind == "sqlite"
                ? "select name from sqlite_master where type = 'table'"
                : "select tablename from pg_tables where schemaname = current_schema()"
        );
        var found = new List<string>();
        foreach (var table in tables.Order(StringComparer.Ordinal))
        {
            var rows = (await lease.Connection.QueryAsync($"select * from \"{table}\"")).Cast<
                IDictionary<string, object?>
            >();
            if (
                rows.SelectMany(static row => row.Values)
                    .Select(static it => it is byte[] bytes ? Encoding.UTF8.GetString(bytes) : $"{it}")
                    .Any(it => it.Contains(text, StringComparison.Ordinal))
            )
            {
                found.Add(table);
            }
        }

        return found;
    }
}
