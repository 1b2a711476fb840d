using System.Net;
using Bench.Releases;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>The way from the first release to today's program.</summary>
[Trait("Database", "Both"), Trait("Category", "Slow")]
[Trait("Tier", "gate")]
public sealed class UpgradeTests : IAsyncLifetime
{
    private static readonly string Flash = Story.MeetingOf("flash");
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    private ReleasedData _data = null!;

    public async Task InitializeAsync() => _data = await ReleasedData.OfAsync(ReleasedData.First);

    public async Task DisposeAsync() => await _data.DisposeAsync();

    [Fact]
    public async Task Data_that_is_older_than_a_retention_rule_stays_until_somebody_has_seen_the_amounts_and_confirmed()
    {
        Assert.Matches(
            "RoomMedia: 15 files.*\n.*Attendance: 90 times.*\n.*RoomText: 15 messages",
            (await _data.RunAsync("upgrade", "--check")).Said
        );
        var hub = await _data.StartAsync(later: 400 * Day);
        await _data.ExpireAsync(Day);
        Assert.Empty(await _data.DifferencesAsync(IsTalk));

        using var admin = await hub.OperatorAsync();
        var held = (await admin.GetAsync("/api/admin/retention")).Json.GetProperty("held").EnumerateArray();
        Assert.Equal(
            ["roomMedia 15 15", "attendance 90 90", "roomText 15 3"],
            held.Select(static it => $"{it.GetProperty("kind")} {it.GetProperty("count")} {it.GetProperty("due")}")
        );
        (await admin.PostAsync("/api/admin/retention/confirm", """{"kind":"roomText","count":14}""")).Expect(
            HttpStatusCode.Conflict,
            "retention.amount"
        );
        (await admin.PostAsync("/api/admin/retention/confirm", """{"kind":"roomText","count":15}""")).Expect(
            HttpStatusCode.NoContent
        );
        await _data.ExpireAsync(Day);
        Assert.Equal(1 + 3, (await _data.DifferencesAsync(IsTalk)).Count);

        Assert.Equal(2, (await _data.RunAsync("retention", "confirm", "RoomMedia", "15")).Code);
        Assert.Equal(0, (await _data.RunAsync("retention", "confirm", "RoomMedia", "12")).Code);
        await _data.ExpireAsync(Day);
        Assert.Equal(1 + 15, (await _data.DifferencesAsync(IsTalk)).Count);
        Assert.Equal(2, (await _data.ColumnsAsync())["audit.action"].Count(static it => it == "retention.confirm"));

        static bool IsTalk(Reading it) => it.Path.Split('/') is [_, _, "media", _] or [_, _, "gatherings", _, "log"];
    }

    [Fact]
    public async Task Minutes_that_the_first_release_signed_change_only_by_an_amendment()
    {
        var (hub, route) = (await _data.StartAsync(), $"/api/gatherings/{Flash}/minutes");
        await using var absentee = await Player.SignInAsync(hub.Origin, Story.NumberOf(Story.Absentee));
        await using var secretary = await Player.SignInAsync(hub.Origin, Story.NumberOf(Story.Secretary));
        var signed = (await secretary.GetAsync(route))["versions"]![0]!;

        var dispute = await absentee.PostAsync(
            "/api/me/corrections",
            new
            {
                requestId = "r-1",
                field = "attendance",
                about = Flash,
                wanted = "present",
                reason = "我在现场",
            }
        );
        await secretary.PostAsync($"/api/corrections/{dispute["id"]}/decide", new { requestId = "r-2", apply = true });

        var corrected = await secretary.GetAsync(route);
        Assert.Equal(
            (signed.ToJsonString(), true),
            (corrected["versions"]![0]!.ToJsonString(), (bool)corrected["corrected"]!)
        );
        var amended = await secretary.PostAsync(
            route,
            new
            {
                version = 2,
                remarks = "",
                reason = "更正出席",
            }
        );
        Assert.Equal((9, 10), ((int)signed["counts"]!["present"]!, (int)amended["counts"]!["present"]!));
        Assert.Equal(signed.ToJsonString(), (await secretary.GetAsync(route))["versions"]![1]!.ToJsonString());
    }

    [Fact]
    public async Task A_command_that_only_reads_never_migrates()
    {
        var (before, roster) = (await _data.ColumnsAsync(), Path.Combine(_data.Storage.Data, "more.csv"));
        await File.WriteAllTextAsync(roster, "支部,姓名\n青禾党支部,党员癸\n青禾党支部,沈砚\n");

        foreach (
            var (command, says) in new (string[], string)[]
            {
                (["import", roster, "--dry-run"], "nothing changed: 1 "),
                (["audit", "verify"], "unbroken"),
                (["audit", "retention"], "for ever"),
                (["operator", "list"], "no operators"),
                (["retention"], "15 messages"),
                (["config"], "Room:MemberRate"),
                (["upgrade", "--check"], "has version 21"),
            }
        )
        {
            var (code, said) = await _data.RunAsync(command);
            Assert.True(code == 0 && said.Contains(says, StringComparison.Ordinal), said);
            Assert.Equal(before, await _data.ColumnsAsync());
        }
    }

    [Fact]
    public async Task The_upgrade_is_refused_while_a_vote_runs_whose_ballots_it_would_drop()
    {
        // As the release leaves them when it is stopped in the middle of a poll and of an election.
        await _data.ExecuteAsync($"update gathering set state = 'Open' where id = {Flash}");
        await _data.ExecuteAsync(
            $"update message set target = -target where gathering = {Flash} and kind = 'PollClosed'"
        );
        await _data.ExecuteAsync(
            $"""
            insert into virtual_election (id, node, cause, opened_at, closes_at, ballots, tally)
            select 'e-1', id, 'Vacant', 0, 1, 1, 'm-1=1' from node where name = '读书会'
            """
        );
        var before = await _data.ColumnsAsync();

        foreach (var command in new string[][] { ["upgrade", "--check"], ["upgrade"], ["run", "--port", "0"] })
        {
            var (code, said) = await _data.RunAsync(command);
            Assert.Equal(15, code);
            Assert.Matches("冬季安全 flash.*读书会", said);
        }

        Assert.Equal(before, await _data.ColumnsAsync());
        await _data.ExecuteAsync(
            $"update message set target = -target where gathering = {Flash} and kind = 'PollClosed'"
        );
        await _data.ExecuteAsync($"update virtual_election set closed_at = 1");
        Assert.Equal(0, (await _data.RunAsync("upgrade")).Code);
    }
}
