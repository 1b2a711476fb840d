using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>去年的人, and the check of a record against them.</summary>
public sealed partial class HandbookTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(11, 8)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task No_signed_record_names_a_wrong_person_unless_Hub_asked_first_and_a_later_history_lists_those_that_do(
        int seed
    )
    {
        var secretary = await hub.AddSecretaryAsync();
        var (year, node) = (new InventedYear(seed, LastYear, secretary.Name), $"/api/nodes/{secretary.Node}");
        var truth = year.Meetings.ToDictionary(static it => it.Topic, static it => it.Marks);
        await ImportRoster(year, secretary, year.Forgotten());
        var path = $"{node}/backfills/import?requestId={Moves.Request()}";
        var check = (await Upload(secretary, $"{path}&check=true", year.Ledger)).Json;
        var choices = new
        {
            values = check.Each("questions", "key").ToDictionary(static it => it, static _ => "-"),
            taken = Enumerable.Range(2, year.Meetings.Count).Select(static line => new { sheet = "", line }),
        };
        var batch = $"{(await Upload(secretary, path, year.Ledger, choices)).Json.GetProperty("batch")}";

        // Whatever the officer ticks away, 全体 names nobody before the year's people are confirmed.
        foreach (
            var draft in (await hub.ReadAsync(secretary, $"/api/backfills/{batch}"))
                .GetProperty("meetings")
                .EnumerateArray()
        )
        {
            Assert.Empty(
                (await Marks(secretary, $"{draft.GetProperty("id")}")).Except(truth[$"{draft.GetProperty("topic")}"])
            );
        }

        await hub.ConfirmPeopleAsync(secretary, LastYear);
        await hub.DoAsync(secretary, $"/api/backfills/{batch}/sign?doubtful=false", new { });
        var signed = await SignedMarks(secretary, batch);
        var named = signed.FindAll(static it => !it.CountsOnly);
        Assert.All(signed.Except(named), it => Assert.Empty(it.Marks.Except(truth[it.Topic])));
        Assert.All(named, it => Assert.Equal(truth[it.Topic].Length, it.Marks.Length));

        await ImportRoster(year, secretary);

        Assert.Equal(
            named.Where(it => !it.Marks.SequenceEqual(truth[it.Topic])).Select(static it => it.Id).Order(),
            (await Listed(secretary)).Intersect(named.Select(static it => it.Id)).Order()
        );
        Assert.Equal(
            signed.Select(static it => it.Marks),
            (await SignedMarks(secretary, batch)).Select(static it => it.Marks)
        );
    }

    [Fact]
    public async Task A_stay_and_a_post_before_Hub_are_entered_corrected_and_withdrawn_and_give_no_right()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (former, node) = (await hub.AddMemberAsync(secretary.Node), $"/api/nodes/{secretary.Node}");
        await hub.DoAsync(
            secretary,
            $"{node}/past-posts",
            new
            {
                requestId = Moves.Request(),
                member = former.Id,
                role = "secretary",
                lastDay = On(6, 30),
            }
        );
        await hub.DoAsync(
            secretary,
            $"{node}/past-stays",
            new
            {
                requestId = Moves.Request(),
                name = "乔木",
                lastDay = On(4, 20),
            }
        );
        await hub.DoAsync(
            secretary,
            $"{node}/past-stays",
            new
            {
                requestId = Moves.Request(),
                name = "乔木",
                lastDay = On(4, 21),
            },
            "past.namesake"
        );
        await hub.DoAsync(
            secretary,
            $"{node}/past-stays",
            new
            {
                requestId = Moves.Request(),
                member = former.Id,
                lastDay = On(8, 1),
                nextDay = On(7, 1),
            },
            "past.days"
        );
        await hub.DoAsync(
            secretary,
            $"{node}/past-stays",
            new
            {
                requestId = Moves.Request(),
                member = former.Id,
                lastDay = On(8, 1),
                nextDay = On(11, 1),
            }
        );

        Assert.Equal(
            [
                $"{On(4, 20):O} 乔木 left",
                $"{On(6, 30):O} {former.Name} leftPost",
                $"{On(7, 1):O} {secretary.Name} tookPost",
                $"{On(8, 1):O} {former.Name} left",
                $"{On(11, 1):O} {former.Name} came",
            ],
            await Timeline(secretary)
        );
        Assert.NotEqual(HttpStatusCode.OK, (await hub.GetAsync(former, $"{node}/year-people")).Status);
        Assert.DoesNotContain(
            "乔木",
            (await hub.ReadAsync(secretary, $"{node}/attendance?year={Today.Year}")).Each("rows", "name")
        );

        var entries = (await hub.ReadAsync(secretary, $"{node}/year-people?year={LastYear}")).Each("entries", "id");
        await hub.DoAsync(
            secretary,
            $"/api/past-entries/{entries[0]}/withdraw",
            new { requestId = Moves.Request(), reason = "记错了人" }
        );
        await hub.DoAsync(
            secretary,
            $"/api/past-entries/{entries[2]}/correct",
            new
            {
                requestId = Moves.Request(),
                lastDay = On(5, 2),
                reason = "按介绍信",
            }
        );

        Assert.Equal(
            [
                $"{On(5, 2):O} 乔木 left",
                $"{On(6, 30):O} {former.Name} leftPost",
                $"{On(7, 1):O} {secretary.Name} tookPost",
            ],
            await Timeline(secretary)
        );
        Assert.Equal(
            ["按介绍信", "记错了人"],
            (await hub.ReadAsync(secretary, $"{node}/year-people?year={LastYear}"))
                .Each("amendments", "reason")
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task A_signed_record_is_listed_when_its_people_turn_out_wrong_and_a_doubt_names_who_until_it_is_amended()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (away, node) = (await hub.AddMemberAsync(secretary.Node), $"/api/nodes/{secretary.Node}");
        var id = await SignedLastYear(secretary, $"日期,类型,主持人,出席\n{On(3, 5):O},主题党日,{secretary.Name},全体");
        var before = await Marks(secretary, id);
        Assert.Empty(await Listed(secretary));

        await hub.DoAsync(
            secretary,
            $"{node}/past-stays",
            new
            {
                requestId = Moves.Request(),
                member = away.Id,
                lastDay = On(2, 1),
                nextDay = On(9, 1),
            }
        );
        await hub.DoAsync(
            secretary,
            $"{node}/past-stays",
            new
            {
                requestId = Moves.Request(),
                name = "乔木",
                lastDay = On(4, 20),
            }
        );

        Assert.Equal([id], await Listed(secretary));
        Assert.Equal(before, await Marks(secretary, id));
        var minutes = await hub.ReadAsync(secretary, $"/api/gatherings/{id}/minutes");
        Assert.Equal(
            [("notExpected", away.Name), ("missing", "乔木")],
            minutes.Each("doubts", "kind").Zip(minutes.Each("doubts", "name"))
        );
        var version = minutes.GetProperty("versions")[0].GetProperty("version").GetInt32();
        var amendment = new
        {
            version,
            remarks = "",
            reason = "按名册更正",
            seen = Array.Empty<string>(),
        };
        await hub.DoAsync(secretary, $"/api/gatherings/{id}/minutes", amendment, "record.doubts");

        foreach (
            var (member, text, was) in minutes.Each("doubts", "member").Zip(["NotExpected", "Excused"], ["Present", ""])
        )
        {
            await hub.DoAsync(
                secretary,
                $"/api/gatherings/{id}/record",
                new
                {
                    requestId = Moves.Request(),
                    key = $"mark/{member}",
                    text,
                    was,
                }
            );
        }

        await hub.DoAsync(secretary, $"/api/gatherings/{id}/minutes", amendment);

        Assert.Equal(new[] { $"{secretary.Name} present", "乔木 excused" }.Order(), await Marks(secretary, id));
        Assert.Empty(await Listed(secretary));
    }

    [Fact]
    public async Task A_chair_who_was_not_in_the_room_is_a_doubt_of_a_live_record_too()
    {
        var chair = await hub.AddSecretaryAsync();
        var away = await hub.AddMemberAsync(chair.Node);
        var id = await hub.HoldAsync(chair, "themeDay", "党日", chair);
        Assert.False((await hub.ReadAsync(chair, $"/api/gatherings/{id}/minutes")).TryGetProperty("doubts", out _));

        await hub.DoAsync(
            chair,
            $"/api/gatherings/{id}/record",
            new
            {
                requestId = Moves.Request(),
                key = "recorder",
                text = away.Name,
                was = "",
            }
        );

        var doubt = Assert.Single(
            (await hub.ReadAsync(chair, $"/api/gatherings/{id}/minutes")).GetProperty("doubts").EnumerateArray()
        );
        Assert.Equal(
            $"partAway recorder {away.Name}",
            $"{doubt.GetProperty("kind")} {doubt.GetProperty("part")} {doubt.GetProperty("name")}"
        );
    }

    [Fact]
    public async Task A_record_prints_the_kind_of_leave_for_officers_counts_no_vote_on_ones_own_confirmation_and_invents_no_chair()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (member, branch) = (await hub.AddMemberAsync(secretary.Node), $"第{secretary.Serial}支部");
        await ImportRoster(
            $"""
            所在支部,姓名,入党时间,转正时间
            {branch},岑溪,{On(6, 9).AddYears(-1):O},{On(6, 9):O}
            {branch},温知许,{On(6, 9):O},{On(6, 9).AddYears(1):O}
            {branch},乔木,2001-07-01,2002-07-01
            """
        );
        var id = await SignedLastYear(
            secretary,
            $"日期,类型,主题,出席,请假\n{On(6, 9):O} 15:00,党员大会,讨论岑溪转正,全体,乔木（病假住院）"
        );

        using var officers = await WordFile.GetAsync(hub, secretary, $"/api/gatherings/{id}/minutes.docx");
        using var members = await WordFile.GetAsync(hub, member, $"/api/gatherings/{id}/minutes.docx");

        Assert.Equal(
            new[] { $"{secretary.Name} present", $"{member.Name} present", "岑溪 present", "乔木 excused" }.Order(),
            await Marks(secretary, id)
        );
        Assert.Contains("有表决权的正式党员应到3人，实到2人", officers.Text, StringComparison.Ordinal);
        Assert.Contains("乔木（病假）", officers.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("病假", members.Text, StringComparison.Ordinal);
        Assert.Equal(
            "未记录",
            $"{(await hub.ReadAsync(member, $"/api/gatherings/{id}/minutes")).GetProperty("content").GetProperty("chairs")[0]}"
        );
    }

    [Fact]
    public async Task A_committees_clerk_enters_a_branchs_meetings_signs_none_and_collects_all_records_but_a_life_meetings()
    {
        var (secretary, clerk) = (await hub.AddSecretaryAsync(), await AddClerk());
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var table =
            $"日期,类型,主题,出席,内容\n{On(3, 5):O},主题党日,植树,全体,种了十棵\n{On(12, 5):O},组织生活会,年度生活会,全体,互相批评";
        var entered = await Upload(
            clerk,
            $"/api/nodes/{secretary.Node}/backfills/import?requestId={Moves.Request()}",
            table
        );
        var batch = $"/api/backfills/{entered.Json.GetProperty("batch")}";

        Assert.False((await hub.ReadAsync(clerk, batch)).GetProperty("canSign").GetBoolean());
        await hub.DoAsync(secretary, $"{batch}/sign?doubtful=false", new { });

        using var book = await WordFile.GetAsync(
            hub,
            clerk,
            $"/api/nodes/{secretary.Node}/handbook.docx?from={On(1, 1):O}&to={On(12, 31):O}"
        );
        Assert.Contains("种了十棵", book.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("互相批评", book.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_secretary_who_took_over_a_merged_branch_opens_its_records()
    {
        var (secretary, successor, stranger) = (
            await hub.AddSecretaryAsync(),
            await hub.AddSecretaryAsync(),
            await hub.AddSecretaryAsync()
        );
        var id = await SignedLastYear(secretary, $"日期,类型,出席\n{On(3, 5):O},主题党日,全体");

        await hub.DoAsync(
            Above,
            $"/api/org/nodes/{secretary.Node}/merge",
            new { requestId = Moves.Request(), into = successor.Node }
        );

        Assert.Equal([$"{secretary.Name} present"], await Marks(successor, id));
        (await hub.GetAsync(successor, $"/api/gatherings/{id}/minutes.docx")).Expect(HttpStatusCode.OK);
        (await hub.GetAsync(stranger, $"/api/gatherings/{id}/minutes")).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_form_that_did_not_show_a_withheld_name_marks_no_absence_and_the_signer_is_asked()
    {
        var (secretary, clerk) = (await hub.AddSecretaryAsync(), await AddClerk());
        var (shy, away) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        await hub.DoAsync(
            shy,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var (node, heldAt) = (
            $"/api/nodes/{secretary.Node}",
            new HubCalendar().At(On(3, 5), new TimeOnly(14, 0)).ToUnixTimeMilliseconds()
        );
        var kinds = (await hub.ReadAsync(clerk, $"{node}/meeting-kinds?backfill=true"))
            .GetProperty("kinds")
            .EnumerateArray();
        Assert.False(
            kinds.Single(static it => $"{it.GetProperty("type")}" == "branchMeeting").TryGetProperty("refusal", out _)
        );
        var form = await hub.ReadAsync(
            clerk,
            $"{node}/meeting-preview?type=branchMeeting&subtree=true&backfill=true&heldAt={heldAt}"
        );
        Assert.Equal(new[] { secretary.Id, away.Id }.Order(), form.Each("names", "member").Order());

        var entered = await hub.DoAsync(
            clerk,
            $"{node}/backfills",
            new
            {
                requestId = Moves.Request(),
                type = "themeDay",
                topic = "植树",
                heldAt,
                minutes = 60,
                present = new[] { secretary.Id },
            }
        );

        var id = $"{entered.Json.GetProperty("meeting")}";
        Assert.Equal(new[] { $"{secretary.Name} present", $"{away.Name} absent" }.Order(), await Marks(secretary, id));
        Assert.Equal(
            [shy.Name],
            (await hub.ReadAsync(secretary, $"/api/gatherings/{id}/minutes")).Each("doubts", "name")
        );
    }

    [Theory]
    [InlineData("除{0}外全体党员", "absent")]
    [InlineData("全体党员（除{0}以外）", "absent")]
    [InlineData("全体党员（{0}除外）", "absent")]
    [InlineData("除{0}请假外，其余党员均参加", "excused")]
    public async Task Everybody_but_somebody_is_not_everybody(string cell, string mark)
    {
        var secretary = await hub.AddSecretaryAsync();
        await ImportRoster($"所在支部,姓名\n第{secretary.Serial}支部,归雁");

        var id = await SignedLastYear(
            secretary,
            $"日期,类型,出席\n{On(3, 5):O},主题党日,{cell.Replace("{0}", "归雁", StringComparison.Ordinal)}",
            new { taken = new[] { new { sheet = "", line = 2 } } }
        );

        Assert.Equal(new[] { $"{secretary.Name} present", $"归雁 {mark}" }.Order(), await Marks(secretary, id));
    }

    [Theory]
    [InlineData("温岚,,,{0}-06-01,", false)]
    [InlineData("新来,,{0}-06-01,,", false)]
    [InlineData("早来,,2019-06-01,,", false)]
    [InlineData("离歌,{0}-06-01,,,", false)]
    [InlineData("温岚,,,,", true)]
    public async Task A_roster_takes_the_confirmation_back_only_if_it_changes_that_years_people(string line, bool holds)
    {
        var secretary = await hub.AddSecretaryAsync();
        var head = $"所在支部,姓名,转出时间,转入时间,转正日期,备注\n第{secretary.Serial}支部,";
        await ImportRoster($"{head}温岚,,,,");
        await hub.ConfirmPeopleAsync(secretary, LastYear);

        await ImportRoster(head + line.Replace("{0}", $"{LastYear}", StringComparison.Ordinal));

        var page = await hub.ReadAsync(secretary, $"/api/nodes/{secretary.Node}/year-people?year={LastYear}");
        Assert.Equal(holds, page.TryGetProperty("confirmation", out _));
    }

    [Fact]
    public async Task A_later_entry_takes_the_confirmation_back_and_a_merge_moves_nobody_in_last_year()
    {
        var (secretary, successor) = (await hub.AddSecretaryAsync(), await hub.AddSecretaryAsync());
        var page = $"/api/nodes/{secretary.Node}/year-people?year={LastYear}";
        await ImportRoster(
            $"""
            所在支部,党小组,姓名,转出时间,转入时间,转正日期,备注
            第{secretary.Serial}支部,第一党小组,离歌,{On(3, 1):O},{On(9, 1):O},,
            第{secretary.Serial}支部,第一党小组,温岚,,,,{LastYear}年5月6日转正
            第{successor.Serial}支部,,方舟,,,,
            """
        );
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var stays = $"/api/nodes/{secretary.Node}/past-stays";

        await hub.DoAsync(
            Above,
            stays,
            new
            {
                requestId = Moves.Request(),
                name = "方舟",
                lastDay = On(4, 1),
            },
            "past.in-sister"
        );
        Assert.True((await hub.ReadAsync(secretary, page)).TryGetProperty("confirmation", out _));
        await hub.DoAsync(
            Above,
            stays,
            new
            {
                requestId = Moves.Request(),
                name = "方舟",
                lastDay = On(4, 1),
                namesake = true,
            }
        );

        Assert.False((await hub.ReadAsync(secretary, page)).TryGetProperty("confirmation", out _));
        Assert.Equal(
            [
                $"{On(3, 1):O} 离歌 left",
                $"{On(4, 1):O} 方舟 left",
                $"{On(5, 6):O} 温岚 confirmed",
                $"{On(9, 1):O} 离歌 came",
            ],
            await Timeline(secretary)
        );

        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await hub.DoAsync(
            Above,
            $"/api/org/nodes/{secretary.Node}/merge",
            new { requestId = Moves.Request(), into = successor.Node }
        );

        Assert.Empty(await Timeline(successor));
        Assert.Equal(
            [secretary.Node],
            (await hub.ReadAsync(successor, $"/api/nodes/{successor.Node}/year-people?year={LastYear}")).Each(
                "merged",
                "id"
            )
        );
        Assert.Equal(
            [$"第{secretary.Serial}支部 · 第一党小组"],
            (await hub.ReadAsync(successor, $"/api/nodes/{successor.Node}/year-people?year={LastYear}")).Each(
                "entries",
                "place"
            )
        );
    }

    private DateOnly On(int month, int day) => new(LastYear, month, day);

    private async Task<Person> AddClerk()
    {
        var clerk = await hub.AddMemberAsync(Tenant.Root);
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(
                    new Changes().Must(
                        $"insert into office (member, node, role, since) values ({clerk.Id}, {Tenant.Root}, {Role.Clerk}, {hub.Clock.GetUtcNow()})"
                    )
                )
        );
        return clerk;
    }

    private async Task<string> SignedLastYear(Person secretary, string table, object? choices = null)
    {
        await hub.ConfirmPeopleAsync(secretary, LastYear);
        var entered = await Upload(
            secretary,
            $"/api/nodes/{secretary.Node}/backfills/import?requestId={Moves.Request()}",
            table,
            choices
        );
        var batch = $"{entered.Json.GetProperty("batch")}";
        await hub.DoAsync(secretary, $"/api/backfills/{batch}/sign?doubtful=false", new { });
        return Assert.Single(await SignedMarks(secretary, batch)).Id;
    }

    private async Task<string[]> Timeline(Person secretary) =>
        [
            .. (await hub.ReadAsync(secretary, $"/api/nodes/{secretary.Node}/year-people?year={LastYear}"))
                .GetProperty("timeline")
                .GetProperty("changes")
                .EnumerateArray()
                .Select(static it => $"{it.GetProperty("day")} {it.GetProperty("name")} {it.GetProperty("kind")}"),
        ];

    /// <summary>The records that the handbook lists for amendment.</summary>
    private async Task<string[]> Listed(Person secretary) =>
        [
            .. (
                await hub.ReadAsync(
                    secretary,
                    $"/api/nodes/{secretary.Node}/handbook?from={On(1, 1):O}&to={On(12, 31):O}"
                )
            )
                .GetProperty("gaps")
                .EnumerateArray()
                .Where(static it => $"{it.GetProperty("kind")}" == "roster")
                .Select(static it => $"{it.GetProperty("gathering")}"),
        ];
}
