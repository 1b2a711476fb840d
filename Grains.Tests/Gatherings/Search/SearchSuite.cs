using Grains.Gatherings;
using Grains.Tests.Organisation;
using Grains.Tests.Study;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Meetings;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Gatherings;

public sealed class SqliteSearchTests(SqliteGrains hub) : SearchSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresSearchTests(PostgresGrains hub) : SearchSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>What is found, by whom, and how soon it is found no more.</summary>
public abstract class SearchSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly StudyFixture _scene = new(hub);
    private readonly VirtualWorld _world = new(hub);
    private Actor _member = null!;
    private string _chat = "";
    private int _requests;

    private SearchIndex Index => hub.Services.GetRequiredService<SearchIndex>();

    public async Task InitializeAsync()
    {
        await _scene.SetAsync();
        await _world.SetAsync();
        _member = await _scene.MemberAsync(_scene.Branch);
        _chat = RoomId.OfChat(_scene.Branch.Id);
        var limits = hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value;
        (limits.MemberRate, limits.RoomRate) = (0, 0);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_room_that_cannot_be_indexed_holds_up_no_other_and_is_found_again()
    {
        var other = await _scene.MemberAsync(_scene.Village);
        Assert.Empty(await FindAsync(_member, "防汛"));
        await using (await UnwritableRows.InAsync(hub.Database, "search_text", "place", _chat))
        {
            await SayAsync("防汛值班");
            await SayAsync("防汛物资", other, RoomId.OfChat(_scene.Village.Id));
            Assert.Equal(JobState.Failing, await hub.TurnAsync(new Indexing(Index)));
            Assert.Equal(["防汛物资"], await LookAsync(other, "防汛"));
        }

        hub.Clock.Elapse(TimeSpan.FromMinutes(1));
        Assert.Equal(["防汛值班"], await FindAsync(_member, "防汛"));
    }

    [Fact]
    public async Task A_card_holder_finds_items_of_the_home_line_only_after_following_it()
    {
        var home = await _scene.MemberAsync(_scene.Village);
        await hub.Database.Execute(
            $"insert into membership (member, node, since, kind) values ({home.Member}, {_scene.Branch.Id}, {hub.Clock.GetUtcNow()}, 'Card')"
        );
        var (courier, id) = (await _scene.ActorAsync(home.Member), await _scene.PublishAsync(_scene.Henan, "麦收"));
        Assert.Empty(await FindAsync(courier, "麦收"));

        Assert.Null(await _scene.Readers.Choose(courier, new ChooseStudy([], [_scene.Henan.Id])));
        Assert.Single(await FindAsync(courier, "麦收"));
        Assert.NotNull(await _scene.Readers.Item(courier, id));
    }

    [Fact]
    public async Task Party_dues_are_found_in_a_chat_however_they_are_written_and_signs_are_ordinary_characters()
    {
        string[] said =
        [
            "本月黨費请在25日前交",
            "到会率100%",
            "到会100元",
            "文件a_b",
            "文件axb",
            "党员交学费",
            "他说\"不等\"，再等*号",
        ];
        foreach (var text in said)
        {
            await SayAsync(text);
        }

        foreach (
            var (words, found) in new[]
            {
                ("党费", said[0]),
                ("党费 25日", said[0]),
                ("１００％", said[1]),
                ("a_b", said[3]),
                ("\"不等\"", said[6]),
                ("等* 他说", said[6]),
                ("党费 100%", null),
                ("%%", null),
                ("员费", null),
                ("党员费", null),
                ("NOT 党费", null),
                ("党费) OR (文件", null),
            }
        )
        {
            Assert.Equal(found is null ? [] : [found], await FindAsync(_member, words));
        }
    }

    [Fact]
    public async Task A_member_who_left_the_group_finds_nothing_and_a_new_one_what_the_chat_shows_them()
    {
        var (founder, late) = (await _world.MemberAsync(), await _world.MemberAsync());
        var group = await _world.FoundAsync(founder, open: true, prefix: "l-");
        var (chat, actor) = (RoomId.OfChat(group), await _scene.ActorAsync(founder));
        await SayAsync("党费旧话", actor, chat);
        await SubmitAsync(chat, Message(actor, "") with { File = new FileRef("f-1", "党费标准.xlsx", 9) });
        await SubmitAsync(chat, Message(actor, "党费公告") with { Until = hub.Clock.GetUtcNow().AddDays(3) });
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Null((await _world.JoinAsync(group, late)).Refusal);
        await SayAsync("党费新话", actor, chat);

        Assert.Equal(["党费新话", "党费公告", "党费标准.xlsx", "党费旧话"], await FindAsync(actor, "党费"));
        var found = await PageAsync(await _scene.ActorAsync(late), "党费");
        Assert.Equal(["党费新话", "党费公告", "党费标准.xlsx"], found.Items.Select(TextOf));
        Assert.Equal([(4, null), (null, null), (null, "f-1")], found.Items.Select(static hit => (hit.Seq, hit.File)));

        hub.Clock.Advance(TimeSpan.FromDays(4));
        Assert.Equal(["党费新话", "党费标准.xlsx"], await FindAsync(await _scene.ActorAsync(late), "党费"));
        Assert.Null((await _world.LeaveAsync(group, late)).Refusal);
        Assert.Empty(await FindAsync(await _scene.ActorAsync(late), "党费"));
    }

    [Fact]
    public async Task What_is_hidden_changed_taken_back_or_withdrawn_is_found_no_more()
    {
        var officer = _scene.Editor(_scene.Branch);
        var (wrong, typo) = (await SayAsync("冷库钥匙在门后"), await SayAsync("冷库钥匙在桌上"));
        var item = await _scene.PublishAsync(_scene.Branch, "冷库安全");
        var reflection = await SubmitAsync(item, Message(_member, "冷库门口该装一盏灯"));
        Assert.Equal(
            ["冷库门口该装一盏灯", "冷库安全", "冷库钥匙在桌上", "冷库钥匙在门后"],
            (await PageAsync(_member, "冷库")).Items.Select(static hit =>
                hit.Kind == SearchKind.Article ? string.Concat(hit.Name) : TextOf(hit)
            )
        );

        // No turn of the index lies between.
        await SubmitAsync(_chat, new Hide(officer, wrong, "泄密"));
        Assert.Equal(["冷库钥匙在桌上"], await LookAsync(_member, "钥匙"));
        await SubmitAsync(_chat, new Edit(_member, typo, "c-edit", "冷库钥匙在保安室"));
        Assert.Empty(await LookAsync(_member, "桌上"));
        Assert.Equal(["冷库钥匙在保安室"], await FindAsync(_member, "保安"));
        await SubmitAsync(item, new TakeBack(_member, reflection));
        Assert.Empty(await LookAsync(_member, "一盏灯"));
        Assert.Null(await _scene.Study.Withdraw(officer, item, new StepWhy(StudyFixture.Request(), 1, "有误")));
        Assert.Equal(["冷库钥匙在保安室"], await LookAsync(_member, "冷库"));
    }

    [Fact]
    public async Task A_corrected_article_is_found_by_what_it_says_now()
    {
        var item = await _scene.PublishAsync(_scene.Branch, "转正手续");
        Assert.Single(await FindAsync(_member, "手续 大会"));
        var text = StudyFixture.Text("转正流程", revision: 1) with { Reason = "标题有误" };
        Assert.Equal((null, 2), await _scene.Study.Save(_scene.Writer(_scene.Branch), item, text));
        Assert.Null(
            await _scene.Study.Submit(_scene.Writer(_scene.Branch), item, new StepItem(StudyFixture.Request(), 2))
        );
        Assert.Null(
            await _scene.Study.Release(_scene.Editor(_scene.Branch), item, new StepItem(StudyFixture.Request(), 2))
        );
        Assert.Empty(await LookAsync(_member, "转正手续"));
        Assert.Single(await FindAsync(_member, "转正流程"));
        Assert.Empty(await FindAsync(await _scene.MemberAsync(_scene.Village), "转正流程"));
    }

    [Fact]
    public async Task Gatherings_are_found_by_their_roster_and_officers_and_no_chat_by_who_stands_above()
    {
        var (officer, above, beside) = (
            _scene.Editor(_scene.Branch),
            _scene.Editor(_scene.Centre),
            await _scene.MemberAsync(_scene.Village)
        );
        var gathering = await GatherAsync(_scene.Branch, "讨论夜班排班", officer);
        await SubmitAsync(
            gathering,
            new Enter(_member, "d-1"),
            Message(_member, "夜班每周轮换一次"),
            new Enter(officer, "d-2"),
            new Decide(officer, "c-decide", "夜班满三晚休一天")
        );
        await SayAsync("夜班群里说的");

        Assert.Equal(["夜班群里说的", "夜班满三晚休一天", "夜班每周轮换一次", ""], await FindAsync(_member, "夜班"));
        Assert.Equal(["夜班满三晚休一天", "夜班每周轮换一次", ""], await FindAsync(above, "夜班"));
        Assert.Empty(await FindAsync(beside, "夜班"));
        Assert.Empty(await FindAsync(_scene.Editor(_scene.Henan), "夜班"));

        // A room of the committee is for who was called there.
        await SubmitAsync(
            await GatherAsync(_scene.Beijing, "常委会", _scene.Editor(_scene.Beijing), subtree: false),
            new Enter(above, "d-3", Watching: true)
        );
        Assert.Empty(await FindAsync(_member, "常委会"));
        Assert.Single(await FindAsync(above, "常委会"));
    }

    [Fact]
    public async Task Pages_follow_each_other_newest_first_without_a_gap_or_a_double_also_within_one_moment()
    {
        for (var part = 0; part < 3; part++)
        {
            hub.Clock.Advance(TimeSpan.FromSeconds(10));
            await SubmitAsync(
                _chat,
                [.. Enumerable.Range(0, 15).Select(n => Message(_member, $"报数{(part * 15) + n:00}"))]
            );
        }

        var (found, next) = (new List<string>(), (string?)null);
        do
        {
            var page = await PageAsync(_member, "报数", next);
            found.AddRange(page.Items.Select(TextOf));
            next = page.Next;
        } while (next is not null);

        Assert.Equal(45, found.Distinct().Count());
        Assert.Equal(45, found.Count);
        Assert.Equal(
            [2, 1, 0],
            found
                .Chunk(15)
                .Select(static part =>
                    part.Select(static text =>
                            int.Parse(text[2..], System.Globalization.CultureInfo.InvariantCulture) / 15
                        )
                        .Distinct()
                        .Single()
                )
        );
    }

    [Fact]
    public async Task What_the_index_has_not_heard_of_it_finds_after_a_restart_each_text_once()
    {
        await SayAsync("停电前说的");
        var gathering = await GatherAsync(_scene.Branch, "停电以后怎么办", _scene.Editor(_scene.Branch));
        await using (var database = await HubDatabase.OpenAsync(hub.Storage))
        {
            var another = new SearchIndex(
                database,
                new LogQueries(database),
                hub.Services.GetRequiredService<ISearchSource>(),
                hub.Clock
            );
            while (await another.Follow()) { }
        }

        Assert.Equal(["", "停电前说的"], await LookAsync(_member, "停电"));
        await SubmitAsync(gathering, new Enter(_member, "d-1"), Message(_member, "停电就用手电"));
        Assert.Equal(["停电就用手电", "", "停电前说的"], await FindAsync(_member, "停电"));
    }

    [Fact]
    public async Task One_Latin_letter_or_digit_is_a_word_like_any_other()
    {
        await SayAsync("在B座3楼开会");
        await SayAsync("在C座开会");
        foreach (var words in new[] { "开会 b", "B", "3 B" })
        {
            Assert.Equal(["在B座3楼开会"], await FindAsync(_member, words));
        }
    }

    [Fact]
    public async Task A_question_that_finds_mostly_what_others_said_ends_soon_and_goes_on_where_it_was()
    {
        var mine = await _scene.PublishAsync(_scene.Branch, "轮值");
        await SubmitAsync(mine, Message(_member, "轮值表贴在门口"));
        var (theirs, crowd) = (
            await _scene.PublishAsync(_scene.Village, "轮值"),
            await _scene.MemberAsync(_scene.Village, Category.Guest)
        );
        for (var part = 0; part < 10; part++)
        {
            hub.Clock.Advance(TimeSpan.FromSeconds(10));
            await SubmitAsync(
                theirs,
                [
                    .. Enumerable
                        .Range(0, 45)
                        .Select(n => Message(crowd with { Member = $"m-{part}-{n}" }, $"轮值{part}-{n}")),
                ]
            );
        }

        var first = await PageAsync(_member, "轮值");
        Assert.Empty(first.Items);
        Assert.NotNull(first.Next);
        var rest = await PageAsync(_member, "轮值", first.Next);
        Assert.Equal(2, rest.Items.Length);
        Assert.Null(rest.Next);
    }

    private static string TextOf(SearchHit hit) => string.Concat(hit.Text);

    private Post Message(Actor actor, string text) =>
        new(actor, $"c-{Interlocked.Increment(ref _requests)}", text, null, null);

    private Task<long> SayAsync(string text, Actor? actor = null, string? chat = null)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        return SubmitAsync(chat ?? _chat, Message(actor ?? _member, text));
    }

    /// <summary>Answers the seq of the last.</summary>
    private async Task<long> SubmitAsync(string room, params RoomCommand[] commands)
    {
        var answers =
            RoomId.IsStudyItem(room) ? await hub.Grains.GetGrain<IReflectionsGrain>(room).Submit("w-1", commands)
            : RoomId.IsChat(room) ? await hub.Grains.GetGrain<IChatGrain>(room).Submit("w-1", commands)
            : await hub.Grains.GetGrain<IGatheringGrain>(room).Submit("w-1", commands);
        Assert.All(answers, static answer => Assert.Null(answer.Refusal));
        return answers[^1].Seq;
    }

    private async Task<string> GatherAsync(RosterNode node, string topic, Actor actor, bool subtree = true)
    {
        var now = hub.Clock.GetUtcNow();
        var info = new GatheringInfo(
            VirtualWorld.NewId("g-"),
            node.Id,
            node.Path,
            node.Name,
            subtree,
            GatheringType.Flash,
            topic,
            false,
            actor.Member,
            actor.Name,
            now,
            now
        );
        Assert.Null(
            (await hub.Grains.GetGrain<IGatheringGrain>(info.Id).Summon(actor, info, TimeSpan.FromMinutes(30))).Refusal
        );
        return info.Id;
    }

    private async Task<string[]> FindAsync(Actor actor, string words) =>
        [.. (await PageAsync(actor, words)).Items.Select(TextOf)];

    /// <summary>After the index has followed.</summary>
    private async Task<SearchPage> PageAsync(Actor actor, string words, string? after = null)
    {
        while (await Index.Follow()) { }

        return await hub
            .Services.GetRequiredService<SearchQueries>()
            .Find(
                actor,
                SearchWords.From(words)!,
                after is null ? long.MaxValue : long.Parse(after, System.Globalization.CultureInfo.InvariantCulture)
            );
    }

    /// <summary>As the index stands.</summary>
    private async Task<string[]> LookAsync(Actor actor, string words) =>
        [
            .. (
                await hub.Services.GetRequiredService<SearchQueries>().Find(actor, SearchWords.From(words)!)
            ).Items.Select(TextOf),
        ];

    private sealed class Indexing(SearchIndex index) : IJob
    {
        public JobInfo Info => NodeJobs.Search;

        public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
        {
            while (await index.Follow(cancellation)) { }
        }
    }
}
