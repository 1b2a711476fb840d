using System.IO.Compression;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Study;

/// <summary>Study items through the API, on one hub.</summary>
public sealed partial class StudyTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private StudyService Study => hub.Services.GetRequiredService<StudyService>();

    /// <summary>Each test begins at noon, a week after the last, so that no column fills up.</summary>
    public Task InitializeAsync()
    {
        GoTo(days: 7, new TimeOnly(12, 0));
        return Task.CompletedTask;
    }

    public async Task DisposeAsync()
    {
        if (_gateway is not null)
        {
            await _gateway.DisposeAsync();
        }
    }

    [Fact]
    public async Task A_picture_is_served_only_to_readers_of_the_released_text_and_is_gone_within_2_s_of_a_withdrawal()
    {
        await using var second = await WebNode.StartAsync(hub);
        using var member = await hub.CallAsync(Tenant.Member);
        using var there = new HubCaller(second.Origin) { Token = member.Token };
        using var stranger = await hub.CallAsync(Tenant.OffRoster);
        using var editor = await hub.CallAsync(Tenant.Officer);
        var item = await PublishAsync("还没有图");
        var (body, unused) = (await AddPictureAsync(item), await AddPictureAsync(item));
        (await member.GetAsync(PathOf(body))).Expect(HttpStatusCode.NotFound);
        Assert.Equal(StudyRefusals.Picture, await TryReleaseAsync(Moves.NewId("s-"), body));

        Assert.Null(await TryReleaseAsync(item, body));
        hub.Clock.Advance(CleanUp.Age + TimeSpan.FromMinutes(1));
        await hub.Services.GetRequiredService<CleanUp>().RunAsync(hub.Clock.GetUtcNow());
        var served = (await there.GetAsync(PathOf(body))).Expect(HttpStatusCode.OK);
        Assert.InRange(served.Bytes.Length, 1, 100_000);
        Assert.True(served.Headers.CacheControl is { Private: true, NoCache: true });
        (await stranger.GetAsync(PathOf(body))).Expect(HttpStatusCode.NotFound);
        (await editor.GetAsync(PathOf(unused))).Expect(HttpStatusCode.NotFound);

        await WithdrawAsync(item);
        hub.Clock.Advance(TimeSpan.FromSeconds(2));
        (await there.GetAsync(PathOf(body))).Expect(HttpStatusCode.NotFound);
        (await editor.GetAsync(PathOf(body))).Expect(HttpStatusCode.OK);

        static string PathOf(string line) => $"/api/media/{Prose.Pictures(line).Single().Id}";
    }

    [Fact]
    public async Task An_import_of_more_than_20_MB_is_refused() =>
        (await ImportAsync(await PublishAsync("正文"), new byte[(20 << 20) + 1])).Expect(
            HttpStatusCode.RequestEntityTooLarge,
            "study.import-size"
        );

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_withdrawn_or_cleared_title_is_in_no_answer_to_its_reader(bool withdrawn)
    {
        using var member = await hub.CallAsync(Tenant.Member);
        var words = Guid.NewGuid().ToString("N");
        var (item, now) = (await PublishAsync(words), hub.Clock.Now());
        (await member.PostAsync($"/api/study/items/{item}/read", """{"version":1,"place":0}""")).Expect(
            HttpStatusCode.NoContent
        );
        await hub
            .GrainFactory.GetGrain<IReadingGrain>(Tenant.Member.Id)
            .Add([new ReadingStretch(item, now, now, now.AddMinutes(2), IsHeard: false)]);
        string[] own = ["/api/me/reading", "/api/me/month/items", "/api/me/data.zip"];
        string[] routes = withdrawn ? [.. own, "/api/study", $"/api/study/items/{item}"] : own;
        Assert.All(await Task.WhenAll(routes.Select(member.GetAsync)), it =>
            Assert.Contains(words, TextOf(it), StringComparison.Ordinal)
        );

        await (withdrawn ? WithdrawAsync(item) : member.PostAsync("/api/me/reading/clear"));

        Assert.All(await Task.WhenAll(routes.Select(member.GetAsync)), it =>
            Assert.DoesNotContain(words, TextOf(it), StringComparison.Ordinal)
        );

        static string TextOf(Reply reply) =>
            reply.Expect(HttpStatusCode.OK).Bytes is [(byte)'P', (byte)'K', ..]
                ? string.Concat(
                    new ZipArchive(new MemoryStream(reply.Bytes)).Entries.Select(static it =>
                        new StreamReader(it.Open()).ReadToEnd()
                    )
                )
                : reply.Text;
    }

    [Fact]
    public async Task Studying_together_opens_one_gathering_in_the_members_group_with_the_item_on_top()
    {
        using var member = await hub.CallAsync(Tenant.Member);
        using var guest = await hub.CallAsync(Tenant.OffRoster);
        var (item, group) = (await PublishAsync("一起读的一篇"), Virtuals.NewId("l-"));
        (await guest.PostAsync("/api/life-groups", Virtuals.Founding("l-", group, open: true))).Expect(
            HttpStatusCode.Created
        );
        await member.PostAsync($"/api/virtual-branches/{group}/join", Virtuals.Body());
        Assert.Equal(
            [group],
            (await member.GetAsync("/api/study/groups"))
                .Json.EnumerateArray()
                .Select(static it => it.GetProperty("id").GetString())
        );

        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, 2)
                .Select(_ =>
                    member.PostAsync(
                        $"/api/study/items/{item}/together",
                        $$"""{"requestId":"r-1","node":"{{group}}"}"""
                    )
                )
        );

        var room =
            "/api/gatherings/"
            + Assert.Single(
                answers
                    .Select(static it => it.Expect(HttpStatusCode.OK).Json.GetProperty("gathering").GetString())
                    .Distinct()
            );
        Assert.Equal("open", (await guest.GetAsync(room)).Json.GetProperty("state").GetString());
        Assert.Equal(
            item,
            (await member.GetAsync(room + "/item"))
                .Json.GetProperty("page")
                .GetProperty("item")
                .GetProperty("id")
                .GetString()
        );
        // The item is the branch's, and the guest is from another.
        Assert.Equal("""{"linked":true}""", (await guest.GetAsync(room + "/item")).Text);
        await WithdrawAsync(item);
        Assert.Equal("""{"linked":true}""", (await member.GetAsync(room + "/item")).Text);
    }

    [Fact]
    public async Task The_examples_of_reading_time_hold_over_two_web_nodes()
    {
        await using var second = await WebNode.StartAsync(hub);
        var (a, b, untouched, late) = (
            await PublishAsync("A"),
            await PublishAsync("B"),
            await PublishAsync("C"),
            await PublishAsync("D")
        );
        using var phone = await ConnectAsync(hub.Origin, Tenant.NonRegistered);
        using var pc = await ConnectAsync(second.Origin, Tenant.NonRegistered);

        await BeatAsync((phone, a, 0, 40 * 60), (pc, b, 20 * 60, 60 * 60));
        await BeatAsync((pc, untouched, 0, 90));
        GoTo(days: 0, new TimeOnly(23, 58));
        await BeatAsync((phone, late, 0, 5 * 60), (pc, late, 0, 5 * 60));

        var lines = (await hub.Services.GetRequiredService<OwnReading>().Get(Tenant.NonRegistered.Id))
            .Lines.Reverse()
            .ToList();
        Assert.Equal([a, b, untouched, late, late], lines.Select(static it => it.Item));
        Assert.All(lines.Zip([20 * 60, 40 * 60, 90, 2 * 60, 3 * 60]), static it =>
            Assert.InRange(it.First.Read, it.Second - 15, it.Second + 15)
        );

        async Task BeatAsync(params (HubSocket Device, string Item, int From, int To)[] pages)
        {
            var start = hub.Clock.GetUtcNow();
            for (var seconds = 0; seconds <= pages.Max(static it => it.To); seconds += 15)
            {
                hub.Clock.Advance(start.AddSeconds(seconds) - hub.Clock.GetUtcNow());
                foreach (var page in pages.Where(it => it.From <= seconds && seconds <= it.To))
                {
                    Assert.Equal(
                        "ok",
                        HubSocket.OutcomeOf(await page.Device.InvokeAsync("Reading", $"\"{page.Item}\"", "false"))
                    );
                }

                await ReportAsync(all: false);
            }

            await ReportAsync(all: true);
        }

        Task ReportAsync(bool all) =>
            Task.WhenAll(
                new[] { hub.Services, second.Services }.Select(node =>
                    node.GetRequiredService<ReadingReports>().Report(all)
                )
            );
    }

    [Fact]
    public async Task The_examples_of_reflections_hold_over_two_web_nodes()
    {
        await using var second = await WebNode.StartAsync(hub);
        var item = await PublishAsync(
            "党支部应当每月开展1次主题党日,贴近党员思想和工作实际,组织党员集中学习、过组织生活、进行民主议事和开展志愿服务等。"
        );
        (string Node, Person Author, string Text, string Worth)[] examples =
        [
            (
                hub.Origin,
                Tenant.Member,
                "我们站点九个人三名党员,主题党日总排不开班。上个月改成交接班前二十分钟,一人讲一条,反而都来了。",
                "point"
            ),
            (
                second.Origin,
                Tenant.NonRegistered,
                "我们站点9个人三名党员；主题党日总排不开班！这个月改成交接班前二十分钟、一人讲一条、反而都来了",
                "alike"
            ),
            (
                hub.Origin,
                Tenant.Spare,
                "党支部每月开展主题党日,贴近党员思想和工作实际,组织党员集中学习,进行民主议事和开展志愿服务,深受教育!",
                "copied"
            ),
            (second.Origin, Tenant.Officer, "认真学习,深刻领会,坚决贯彻落实,学习学习再学习!", "short"),
        ];
        foreach (var (node, author, text, worth) in examples)
        {
            using var socket = await ConnectAsync(node, author);
            Assert.Equal(
                worth,
                (await socket.InvokeAsync("Post", $"\"{item}\"", $$"""{"clientId":"c-1","text":"{{text}}"}"""))
                    .GetProperty("worth")
                    .GetString()
            );
        }
    }

    [Fact]
    public async Task An_emergency_reaches_its_connected_readers_and_an_open_items_withdrawal_reaches_everyone()
    {
        using var member = await ConnectAsync(hub.Origin, Tenant.Member);
        using var stranger = await ConnectAsync(hub.Origin, Tenant.OffRoster);
        var (item, writer) = (Moves.NewId("s-"), await hub.ActorAsync(Tenant.Officer));
        await Study.Save(
            writer,
            item,
            new SaveItem(
                0,
                Tenant.Branch,
                StudyColumn.Affairs,
                "台风",
                "今晚登陆",
                null,
                null,
                null,
                false,
                Open: true,
                null,
                null,
                null,
                null
            )
        );
        await Task.WhenAll(new[] { member, stranger }.Select(it => it.InvokeAsync("Reading", $"\"{item}\"", "false")));
        // A watch of its own, because the node's may not have taken its first look yet.
        var watch = ActivatorUtilities.CreateInstance<StudyWatch>(hub.Services);
        await watch.PushChanges();

        Assert.Null(await Study.Urgent(writer, item, new StepWhy(Moves.Request(), 1, "台风今晚登陆，请马上回站")));
        await watch.PushChanges();
        Assert.Equal("urgent", await NextAsync(member));
        await WithdrawAsync(item);
        await watch.PushChanges();
        Assert.Equal("gone", await NextAsync(stranger));

        async Task<string?> NextAsync(HubSocket socket) =>
            await socket.HearAsync("study") is var news && news.GetProperty("id").GetString() == item
                ? news.GetProperty("kind").GetString()
                : await NextAsync(socket);
    }

    [Fact]
    public async Task A_week_at_the_end_of_the_calendar_is_refused()
    {
        using var editor = await hub.CallAsync(Tenant.Officer);
        Assert.Equal(CommonRefusals.Invalid, StudyRules.ValidateWeek(DateOnly.MaxValue));
        (await editor.GetAsync("/api/study?week=0001-01-01")).Expect(HttpStatusCode.BadRequest);
        (await editor.GetAsync($"/api/nodes/{Tenant.Branch}/study?week=9999-12-31")).Expect(HttpStatusCode.BadRequest);
    }

    private void GoTo(int days, TimeOnly time)
    {
        var (calendar, now) = (new HubCalendar(), hub.Clock.GetUtcNow());
        hub.Clock.Advance(calendar.At(calendar.DateOf(now).AddDays(days), time) - now);
    }

    private async Task<HubSocket> ConnectAsync(string origin, Person person)
    {
        using var caller = await hub.SignInAsync(person);
        return await HubSocket.OpenAsync(origin, caller.Token, origin);
    }

    private async Task<Reply> ImportAsync(string item, byte[] file)
    {
        using var editor = await hub.CallAsync(Tenant.Officer);
        return await editor.SendAsync(
            new HttpRequestMessage(HttpMethod.Post, $"/api/study/items/{item}/import")
            {
                Content = new ByteArrayContent(file),
            }
        );
    }

    private async Task<string> AddPictureAsync(string item) =>
        (await ImportAsync(item, WordFiles.Noise(600, 400)))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("body")
            .GetString()!;

    private async Task<string> PublishAsync(string body, bool open = false, DateTimeOffset? at = null)
    {
        var id = Moves.NewId("s-");
        Assert.Null(await TryReleaseAsync(id, body, open, at));
        return id;
    }

    /// <summary>Publishes or corrects an item, whose title is the beginning of its text.</summary>
    private async Task<Refusal?> TryReleaseAsync(string id, string body, bool open = false, DateTimeOffset? at = null)
    {
        var writer = await hub.ActorAsync(Tenant.Officer);
        var (refusal, revision) = await Study.Save(
            writer,
            id,
            new SaveItem(
                (await Study.Open(writer, id))?.Revision ?? 0,
                Tenant.Branch,
                StudyColumn.Basics,
                body[..Math.Min(body.Length, 40)],
                body,
                null,
                null,
                null,
                false,
                open,
                null,
                null,
                at?.ToUnixTimeMilliseconds(),
                "数字有误"
            )
        );
        return refusal
            ?? await Study.Submit(writer, id, new StepItem(Moves.Request(), revision))
            ?? await Study.Release(
                await hub.ActorAsync(Tenant.OfficerAbove),
                id,
                new StepItem(Moves.Request(), revision)
            );
    }

    private async Task WithdrawAsync(string item) =>
        Assert.Null(
            await Study.Withdraw(
                await hub.ActorAsync(Tenant.OfficerAbove),
                item,
                new StepWhy(Moves.Request(), 0, "有误")
            )
        );
}
