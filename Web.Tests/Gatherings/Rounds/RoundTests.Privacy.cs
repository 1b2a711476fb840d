using System.Net;
using System.Text.Json;
using Dapper;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Web.Tests.Matrix;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>It counts opinions, never people.</summary>
public sealed partial class RoundTests
{
    /// <summary>Every row of every table, as one text each.</summary>
    private async Task<List<(string Table, string Row)>> EveryRow()
    {
        var tables = await Database.Query<string>(
            Script.SqlOf(
                Database.Product == "sqlite"
                    ? "select name from sqlite_master where type = 'table' and name not like 'search_keys%'"
                    : "select cast(tablename as text) from pg_tables where schemaname = current_schema()"
            )
        );
        using var lease = await Database.WriteAsync(default);
        var rows = new List<(string, string)>();
        foreach (var table in tables)
        {
            foreach (IDictionary<string, object> row in await lease.Connection.QueryAsync($"select * from {table}"))
            {
                rows.Add((table, string.Join('|', row.Values)));
            }
        }

        return rows;
    }

    [Fact]
    public async Task No_row_log_or_answer_tells_who_wrote_an_unnamed_opinion_or_how_anybody_judged()
    {
        var (round, people, ids, key) = await Hold(RoundStage.Judging);
        await round.ActAsync(Chair, ids[4], "hide", new { reason = "人身攻击" });
        await round.PostAsync(
            people[4],
            "rounds/opinions/dispute",
            new
            {
                opinion = ids[4],
                key,
                text = "我说的是事实",
            }
        );
        await round.PostAsync(people[0], "rounds/opinions/find", new { opinion = ids[0] });
        Assert.DoesNotMatch("\"(judged|agreed|place)\"", (await round.ResultAsync(Chair)).GetRawText());
        Assert.Empty(Opinions(await round.ResultAsync(people[7])));
        await AssertUnlinked();

        await hub.SubmitAsync(round.Gathering, new Close(round.Chair));

        await AssertUnlinked();
        Assert.Equal(
            0,
            await Database.First<int>($"select count(*) from ballot_count where gathering = {round.Gathering}")
        );
        foreach (var path in (string[])["rounds/1", "rounds/1?list=hidden", "discussion", "log"])
        {
            var answer = (await round.GetAsync(Above, path)).Expect(HttpStatusCode.OK).Text;
            Assert.All(people.Where(it => it != people[1]), it => Assert.DoesNotContain(it.Id, answer));
        }

        async Task AssertUnlinked()
        {
            string[] marks = [.. ids, Bus, BusAgain, Parking, Rude, key, "我说的是事实"];
            var rows = (await EveryRow())
                .Concat(hub.Logs.Entries.Select(static it => (Table: "log", Row: it)))
                .ToList();
            var linking = rows.Where(it => marks.Any(it.Row.Contains) && people.Any(who => it.Row.Contains(who.Id)));
            // The one opinion that its author signed.
            Assert.Equal([("opinion", true)], linking.Select(static it => (it.Table, it.Row.Contains(Canteen))));
            Assert.DoesNotContain(rows, it => it.Row.Contains(key));
            Assert.DoesNotContain(rows, it =>
                it.Table is "command" or "audit" or "message" && people.Any(who => it.Row.Contains(who.Id))
            );
        }
    }

    /// <summary>A new field is a decision about the promise, so it has to be entered here.</summary>
    [Fact]
    public async Task A_result_has_no_field_that_could_break_it_down_by_people()
    {
        var (round, _, _, _) = await Hold();

        var result = await round.ResultAsync(Above);

        Assert.Equal(
            ["number", "question", "stage", "people", "total", "hidden", "divisive", "leastSeen", "opinions"],
            result.EnumerateObject().Select(static it => it.Name)
        );
        Assert.Equal(
            ["id", "text", "place", "judged", "agreed", "isFew", "alsoSaid", "merged", "isPicked"],
            Opinions(result)[0].EnumerateObject().Select(static it => it.Name)
        );
        Assert.Equal(JsonValueKind.Number, result.GetProperty("people").ValueKind);
    }

    [Fact]
    public async Task Fewer_than_five_judgments_show_and_store_no_counts()
    {
        var (round, _, actors) = await Open(6);
        await round.GiveAsync(actors[0], Bus);
        await round.AdvanceAsync(RoundStage.Judging);
        for (var n = 1; n < 6; n++)
        {
            await round.JudgeAsync(actors[n], _ => n < 5 ? Stance.Disagree : Stance.Skip);
        }

        await round.AdvanceAsync(RoundStage.Closed);

        var opinion = Assert.Single(Opinions(await round.ResultAsync(Chair)));
        Assert.DoesNotMatch("\"(judged|agreed)\"", opinion.GetRawText());
        Assert.True(opinion.GetProperty("isFew").GetBoolean());
        Assert.Null(
            await Database.First<int?>(
                $"select coalesce(judged, agreed) from opinion where gathering = {round.Gathering}"
            )
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Taking_part_earns_a_point_at_the_close_and_the_ledger_gives_no_choice_away(bool isUnanimous)
    {
        var (round, people, actors) = await Open(7);
        await round.GiveAsync(actors[0], Bus);
        await round.AdvanceAsync(RoundStage.Judging);
        for (var n = 1; n < 6; n++)
        {
            await round.JudgeAsync(actors[n], _ => isUnanimous || n < 3 ? Stance.Agree : Stance.Disagree);
        }

        Assert.Empty(await Earners(round));
        await round.AdvanceAsync(RoundStage.Closed);

        var expected = people.Take(isUnanimous ? 7 : 6).Select(static it => it.Id);
        Assert.Equal(expected.Order(StringComparer.Ordinal), await Earners(round));
    }

    [Fact]
    public async Task A_hidden_opinion_is_counted_for_all_read_from_above_and_disputed_from_its_device()
    {
        var (round, people, ids, key) = await Hold(RoundStage.Judging);
        var dispute = new
        {
            opinion = ids[4],
            key,
            text = "我说的是事实",
        };
        await round.PostAsync(people[4], "rounds/opinions/dispute", dispute, "opinion.not-disputable");
        await round.ActAsync(Chair, ids[4], "hide", new { reason = " " }, "opinion.reason");
        await round.ActAsync(Chair, ids[4], "hide", new { reason = "人身攻击" });
        await round.Grain.Tick();
        var dealt = new List<string>();
        await round.JudgeAsync(round.Chair, text =>
        {
            dealt.Add(text);
            return Stance.Skip;
        });
        Assert.Equal(new[] { Bus, Canteen, BusAgain, Parking }.Order(), dealt.Order());
        await hub.SubmitAsync(round.Gathering, new Close(round.Chair));

        var seen = await round.ResultAsync(people[0], "hidden");
        Assert.Equal(
            (1, "", "人身攻击"),
            (seen.GetProperty("hidden").GetInt32(), Opinions(seen)[0].Text("text"), Why(seen, "why"))
        );
        Assert.Equal([Rude], Texts((await round.ResultAsync(Above, "hidden")).GetProperty("opinions")));

        await round.PostAsync(
            people[0],
            "rounds/opinions/dispute",
            dispute with
            {
                key = HeldRound.NewKey(),
            },
            "request.not-found"
        );
        await round.PostAsync(people[4], "rounds/opinions/dispute", dispute);
        Assert.Equal(
            ("", "我说的是事实"),
            (
                Why(await round.ResultAsync(people[0], "hidden"), "dispute"),
                Why(await round.ResultAsync(Above, "hidden"), "dispute")
            )
        );
        Assert.True(await Waits(Above));
        Assert.False(await Waits(Chair));
        await round.ActAsync(Chair, ids[4], "uphold", new { reason = "就是不行" }, "opinion.same-officer");
        await round.ActAsync(Above, ids[4], "restore", new { });
        Assert.Contains(Rude, Texts((await round.ResultAsync(people[0])).GetProperty("opinions")));
        Assert.False(await Waits(Above));

        static string Why(JsonElement result, string field) => Opinions(result)[0].GetProperty("hidden").Text(field);

        async Task<bool> Waits(Person officer)
        {
            var desk = hub.Services.GetRequiredService<DisputedOpinions>();
            var items = await desk.GetWorkItems(await hub.ActorAsync(officer), hub.Clock.GetUtcNow(), default);
            return items.Any(it => it.Id == round.Gathering && it.To == $"/discussion/{it.Id}?hidden");
        }
    }

    [Fact]
    public async Task The_record_holds_the_leading_ten_in_order_and_the_chair_can_add_but_not_drop()
    {
        var (round, people, actors) = await Open(14);
        var ids = new List<string>();
        foreach (var actor in actors[..13])
        {
            ids.Add(await round.GiveAsync(actor, $"{ids.Count}"));
        }

        await round.AdvanceAsync(RoundStage.Judging);
        var ayes = Enumerable.Range(0, 13).ToDictionary(static n => $"{n}", static n => 13 - n);
        foreach (var actor in actors)
        {
            await round.JudgeAsync(actor, text => ayes[text]-- > 0 ? Stance.Agree : Stance.Disagree);
        }

        await hub.SubmitAsync(round.Gathering, new Close(round.Chair));
        await round.ActAsync(Chair, ids[0], "pick", new { on = false });
        await round.ActAsync(Chair, ids[12], "pick", new { on = true });
        await round.ActAsync(Chair, ids[1], "hide", new { reason = "不宜公开" });
        await round.PostAsync(Chair, "minutes", new { version = 1 });
        await round.ActAsync(Chair, ids[0], "merge", new { opinions = new[] { ids[2] } });

        Assert.Equal(["0", "", "2", "3", "4", "5", "6", "7", "8", "9", "10", "12"], await Recorded());
        await round.ActAsync(Chair, ids[3], "hide", new { reason = "泄露隐私" });
        Assert.Equal(["0", "", "2", "", "4"], (await Recorded())[..5]);

        async Task<string[]> Recorded() =>
            Texts(
                (await round.GetAsync(people[0], "minutes"))
                    .Json.GetProperty("versions")[0]
                    .GetProperty("discussion")
                    .GetProperty("rounds")[0]
                    .GetProperty("opinions")
            );
    }
}
