using System.Diagnostics;
using Grains.Gatherings;
using Grains.Members;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Study;

public sealed class SqliteReflectionTests(SqliteGrains hub) : ReflectionSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresReflectionTests(PostgresGrains hub) : ReflectionSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// What members write below an item: what earns a point, who reads it, and how it goes away and comes back.
/// </summary>
public abstract class ReflectionSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private const string Article =
        "党支部应当每月开展1次主题党日,贴近党员思想和工作实际,组织党员集中学习、过组织生活、进行民主议事和开展志愿服务等。";
    private const string Own =
        "我们站点九个人三名党员,主题党日总排不开班。上个月改成交接班前二十分钟,一人讲一条,反而都来了。";
    private const string Borrowed =
        "我们站点9个人三名党员，主题党日总排不开班；这个月改成交接班前二十分钟、一人讲一条、反而都来了！";
    private const string Copied =
        "党支部每月开展主题党日,贴近党员思想和工作实际,组织党员集中学习,进行民主议事和开展志愿服务,深受教育!";
    private const string Empty = "认真学习,深刻领会,坚决贯彻落实,学习学习再学习!";
    private static readonly string[] Others =
    [
        "昨晚送完最后一单已经十点，群里还在问充电柜的事，今天早上先把坏的两格报修了。",
        "我师傅常说，电梯坏了别硬爬，先给顾客打个电话。讲清楚了，多数人愿意下楼来拿。",
        "孩子放学没人接，支部里两位大姐轮着帮忙，这事比开十次会都暖。",
        "仓库夜班的同志看不到白天的通知，把要点写在交接本第一页，大家都说好用。",
    ];

    private readonly StudyFixture _scene = new(hub);
    private int _requests;

    private Reflections Threads => hub.Services.GetRequiredService<Reflections>();

    public Task InitializeAsync() => _scene.SetAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_examples_earn_their_point_or_tell_the_author_why_not()
    {
        var item = await ItemAsync();
        var first = await _scene.MemberAsync(_scene.Branch);
        Assert.Equal(Worth.Point, (await SayAsync(item, first, Own)).Worth);
        var others = new[] { (Borrowed, Worth.Alike), (Copied, Worth.Copied), (Empty, Worth.Short) };
        foreach (var (text, worth) in others)
        {
            var member = await _scene.MemberAsync(_scene.Branch);
            Assert.Equal(worth, (await SayAsync(item, member, text)).Worth);
            var page = (await Threads.Page(member, item))!;
            Assert.Equal(worth, Assert.Single(page.Own).Worth);
            Assert.Equal(text, page.Items[0].Text);
        }

        Assert.Equal([1], await PointsAsync(first, 1));
        Assert.Equal(4, (await Threads.Page(first, item))!.Items.Length);
    }

    [Fact]
    public async Task A_recording_earns_with_15_seconds_and_a_reader_who_earns_nothing_is_told_nothing()
    {
        var item = await ItemAsync();
        var member = await _scene.MemberAsync(_scene.Branch);
        Assert.Equal(Worth.Silent, (await SpeakAsync(item, member, 14)).Worth);
        Assert.Equal(Worth.Point, (await SpeakAsync(item, member, 15)).Worth);
        Assert.Equal(
            Worth.Point,
            (await SayAsync(item, await _scene.MemberAsync(_scene.Branch, Category.Activist), Others[0])).Worth
        );
        Assert.Equal(
            Worth.Nothing,
            (await SayAsync(item, await _scene.MemberAsync(_scene.Branch, Category.Guest), Others[1])).Worth
        );
    }

    [Fact]
    public async Task A_point_whose_payment_was_lost_is_paid_by_the_clock()
    {
        var (item, member) = (await ItemAsync(), await _scene.MemberAsync(_scene.Branch));
        var at = hub.Clock.GetUtcNow();
        await hub.Database.Execute(
            $"insert into award_due (member, rule, source, reverses, gathering, at) values ({member.Member}, {PointRules.Reflection}, {item + "/1"}, 0, {item}, {at})"
        );
        await hub.Services.GetRequiredService<ReflectionDues>().Run(hub.Grains, at.AddMinutes(1), default);
        Assert.Equal([1], await PointsAsync(member, 1));
    }

    [Fact]
    public async Task The_fourth_of_a_day_earns_no_more()
    {
        var item = await ItemAsync();
        var member = await _scene.MemberAsync(_scene.Branch);
        foreach (var text in Others)
        {
            await SayAsync(item, member, text);
        }

        Assert.Equal([0, 1, 1, 1], (await PointsAsync(member, 4)).Order());
    }

    [Fact]
    public async Task Of_two_equal_ones_that_arrive_at_once_the_first_stored_wins()
    {
        var item = await ItemAsync();
        var members = new[] { await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Branch) };
        var answers = await Task.WhenAll(members.Select(member => SayAsync(item, member, Own)));
        Assert.Equal(
            [Worth.Point, Worth.Alike],
            answers.OrderBy(static answer => answer.Seq).Select(static answer => answer.Worth!.Value)
        );
    }

    [Fact]
    public async Task What_a_member_wrote_in_the_last_90_days_earns_nothing_again_below_any_item_also_at_once()
    {
        var (here, there) = (await ItemAsync(), await ItemAsync());
        var member = await _scene.MemberAsync(_scene.Branch);
        var both = await Task.WhenAll(SayAsync(here, member, Own), SayAsync(there, member, Own));
        Assert.Equal([Worth.Point, Worth.Alike], both.Select(static answer => answer.Worth!.Value).Order());
        Assert.Equal(Worth.Alike, (await SayAsync(await ItemAsync(), member, Borrowed)).Worth);
        hub.Clock.Advance(TimeSpan.FromDays(91));
        Assert.Equal(Worth.Point, (await SayAsync(await ItemAsync(), member, Borrowed)).Worth);
    }

    [Fact]
    public async Task A_point_goes_with_what_is_taken_back_and_the_author_may_say_it_better()
    {
        var item = await ItemAsync();
        var member = await _scene.MemberAsync(_scene.Branch);
        var seq = (await SayAsync(item, member, Own)).Seq;
        Assert.Equal([1], await PointsAsync(member, 1));
        var reader = await _scene.MemberAsync(_scene.Branch);
        await SubmitAsync(item, new Flag(reader, seq, "不实"));
        Assert.Equal(PostRefusals.EditOther, (await TryAsync(item, new TakeBack(reader, seq))).Refusal);
        await SubmitAsync(item, new TakeBack(member, seq));
        await SubmitAsync(item, new TakeBack(member, seq));

        Assert.Equal([1, -1], await PointsAsync(member, 2));
        Assert.Empty((await Threads.Page(reader, item))!.Items);
        Assert.True(
            await hub.Services.GetRequiredService<LogQueries>().Flags(item, "m-officer")
                is [{ IsRemoved: true, Settled: null }]
        );
        Assert.Equal(
            ModerationRefusals.AppealTarget,
            (await TryAsync(item, new Appeal(member, seq, "我后悔了"))).Refusal
        );
        Assert.Equal(Worth.Point, (await SayAsync(item, member, Own)).Worth);
    }

    [Fact]
    public async Task What_is_flagged_is_hidden_appealed_for_and_restored_as_in_a_gathering_and_its_point_follows()
    {
        var item = await ItemAsync();
        var (member, reader) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Branch));
        var (one, other) = (_scene.Writer(_scene.Branch), _scene.Editor(_scene.Branch));
        var seq = (await SayAsync(item, member, Own)).Seq;
        Assert.Equal([1], await PointsAsync(member, 1));
        Assert.Equal(RightRefusals.OfficerOnly, (await TryAsync(item, new Hide(reader, seq, "无关"))).Refusal);
        await SubmitAsync(item, new Flag(reader, seq, "离题"));
        Assert.Contains(await WaitsAsync(other), it => it is { Kind: WorkItemKind.Flags } && it.Id == item);

        await SubmitAsync(item, new Hide(one, seq, "离题"));
        Assert.Equal([1, -1], await PointsAsync(member, 2));
        var hidden = Assert.Single((await Threads.Page(reader, item))!.Items);
        Assert.Equal((Gone.Hidden, null, "离题"), (hidden.Gone, hidden.Text, hidden.Why));
        Assert.Equal(
            item,
            Assert
                .Single(
                    await hub
                        .Services.GetRequiredService<ModerationNoticeSource>()
                        .Hidden(member.Member, DateTimeOffset.UnixEpoch, default)
                )
                .Gathering
        );

        await SubmitAsync(item, new Appeal(member, seq, "说的是我们站点的事"));
        Assert.Equal(
            ModerationRefusals.AppealSameOfficer,
            (await TryAsync(item, new DecideAppeal(one, seq, true, ""))).Refusal
        );
        Assert.Contains(await WaitsAsync(other), it => it.Id == item);
        Assert.DoesNotContain(await WaitsAsync(one), it => it.Id == item);
        await SubmitAsync(item, new DecideAppeal(other, seq, true, ""));
        Assert.Equal([1, -1, 1], await PointsAsync(member, 3));
        Assert.Equal(Own, Assert.Single((await Threads.Page(reader, item))!.Items).Text);

        await SubmitAsync(item, new TakeBack(member, seq));
        Assert.Equal([1, -1, 1, -1], await PointsAsync(member, 4));
    }

    [Fact]
    public async Task Who_flagged_a_reflection_stands_in_no_line_that_an_officer_reads()
    {
        var item = await ItemAsync();
        var (member, reader) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Branch));
        var seq = (await SayAsync(item, member, Own)).Seq;
        await SubmitAsync(item, new Flag(reader, seq, "离题"));
        Assert.Equal(
            0,
            await hub.Database.First<long>(
                $"select (select count(*) from audit where actor = {reader.Member}) + (select count(*) from command where actor = {reader.Member})"
            )
        );
        Assert.Equal(
            ["离题"],
            Assert.Single(await hub.Services.GetRequiredService<LogQueries>().Flags(item, "m-officer")).Reasons
        );
    }

    [Fact]
    public async Task Only_who_may_read_the_item_reads_and_writes_below_it_and_with_it_the_thread_is_gone()
    {
        var item = await ItemAsync();
        var (member, stranger) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Village));
        await SayAsync(item, member, Own);
        Assert.Null(await Threads.Page(stranger, item));
        Assert.Equal(
            CommonRefusals.NotFound,
            (await TryAsync(item, new Post(stranger, "c-1", Others[0], null, null))).Refusal
        );

        Assert.Null(
            await _scene.Study.Withdraw(
                _scene.Editor(_scene.Branch),
                item,
                new StepWhy(StudyFixture.Request(), 1, "有误")
            )
        );
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await Threads.Page(member, item));
        Assert.Null(await Threads.Page(_scene.Editor(_scene.Branch), item));
        Assert.Equal(
            CommonRefusals.NotFound,
            (await TryAsync(item, new Post(member, "c-2", Others[0], null, null))).Refusal
        );
    }

    [Fact]
    public async Task Answers_stand_4_levels_deep_below_what_they_answer_and_today_tells_the_one_who_was_answered()
    {
        var item = await ItemAsync();
        var (member, other) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Branch));
        var top = (await SayAsync(item, member, Own)).Seq;
        var last = top;
        for (var depth = 1; depth <= 5; depth++)
        {
            last = (await SayAsync(item, other, $"第{depth}层", last)).Seq;
        }

        await SayAsync(item, other, Others[0]);
        var page = (await Threads.Page(member, item))!;
        Assert.Equal(
            [Others[0], Own, "第1层", "第2层", "第3层", "第4层", "第5层"],
            page.Items.Select(static it => it.Text)
        );
        Assert.Equal(5, page.Items[1].Answers);

        var reply = Assert.Single((await _scene.Readers.Week(member, null)).Replies);
        Assert.Equal((item, "第1层", other.Name), (reply.Item, reply.Text, reply.Name));
        Assert.Empty((await _scene.Readers.Week(other, null)).Replies);
    }

    [Fact]
    public async Task The_page_goes_on_below_what_was_read_and_below_each_branch()
    {
        var item = await ItemAsync();
        var member = await _scene.MemberAsync(_scene.Branch, Category.Guest);
        var tops = new List<long>();
        for (var n = 0; n < 22; n++)
        {
            tops.Add((await SayAsync(item, member, $"第{n}条")).Seq);
        }

        for (var n = 0; n < 7; n++)
        {
            await SayAsync(item, member, $"回复{n}", tops[^1]);
        }

        var page = (await Threads.Page(member, item))!;
        Assert.True(page.More);
        Assert.Equal(20 + 5, page.Items.Length);
        Assert.Equal(7, page.Items[0].Answers);
        var rest = (await Threads.Page(member, item, root: tops[^1], after: page.Items[5].Seq))!;
        Assert.Equal(["回复5", "回复6"], rest.Items.Select(static it => it.Text));
        var older = (await Threads.Page(member, item, before: tops[2]))!;
        Assert.Equal((false, "第1条"), (older.More, older.Items[0].Text));
    }

    [Fact]
    public async Task What_was_sent_again_after_a_lost_answer_is_there_once_and_answers_the_same()
    {
        var item = await ItemAsync();
        var post = new Post(await _scene.MemberAsync(_scene.Branch), "c-once", Own, null, null);
        hub.Commits.BreakAfter();
        Assert.Equal(
            CommonRefusals.Uncertain,
            (await hub.Grains.GetGrain<IReflectionsGrain>(item).Submit("w-1", [post]))[0].Refusal
        );
        await hub.UpAsync();
        var again = await TryAsync(item, post);
        Assert.Equal((null, 1, Worth.Point), (again.Refusal, again.Seq, again.Worth));
        Assert.Single((await Threads.Page(post.Actor, item))!.Items);
    }

    [Fact]
    [Trait("Category", "Timed")]
    public async Task A_new_one_under_10_000_others_still_earns_its_point()
    {
        const int Others = 10_000;
        const int Batch = 200;
        var item = await ItemAsync();
        var crowd = await _scene.MemberAsync(_scene.Branch, Category.Guest);
        var random = new Random(7);
        for (var n = 0; n < Others; n += Batch)
        {
            // The room takes 50 a second.
            hub.Clock.Advance(TimeSpan.FromMinutes(1));
            foreach (var some in Enumerable.Range(n, Batch).Chunk(50))
            {
                hub.Clock.Advance(TimeSpan.FromSeconds(2));
                await SubmitAsync(
                    item,
                    [
                        .. some.Select(nth => new Post(
                            crowd with
                            {
                                Member = $"m-crowd-{nth}",
                            },
                            $"c-{nth}",
                            Text(),
                            null,
                            null
                        )),
                    ]
                );
            }
        }

        var fastest = TimeSpan.MaxValue;
        var member = await _scene.MemberAsync(_scene.Branch);
        for (var n = 0; n < 8; n++)
        {
            hub.Clock.Advance(TimeSpan.FromSeconds(2));
            var text = Text();
            var started = Stopwatch.GetTimestamp();
            Assert.Equal(Worth.Point, (await SayAsync(item, member, text)).Worth);
            var took = Stopwatch.GetElapsedTime(started);
            fastest = took < fastest ? took : fastest;
        }

        Timing.Aim(fastest, seconds: 0.1);

        // As often as people use them: a few hundred characters make most of a text.
        string Text() =>
            string.Concat(
                Enumerable
                    .Range(0, 200)
                    .Select(_ => (char)('一' + (int)(500 * random.NextDouble() * random.NextDouble())))
            );
    }

    private Task<string> ItemAsync() =>
        _scene.PublishAsync(
            _scene.Branch,
            StudyFixture.Text("主题党日", Enum.GetValues<StudyColumn>()[_requests % 5]) with
            {
                Body = Article,
            }
        );

    private async Task<RoomAnswer> SayAsync(string item, Actor actor, string text, long? to = null)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        var answer = await TryAsync(item, new Post(actor, $"c-{Interlocked.Increment(ref _requests)}", text, to, null));
        Assert.Null(answer.Refusal);
        return answer;
    }

    private async Task<RoomAnswer> SpeakAsync(string item, Actor actor, int seconds)
    {
        var answer = await TryAsync(
            item,
            new Post(
                actor,
                $"c-{Interlocked.Increment(ref _requests)}",
                "",
                null,
                null,
                new ClipRef("p-1", ClipKind.Voice, seconds, 9_000)
            )
        );
        Assert.Null(answer.Refusal);
        return answer;
    }

    private async Task SubmitAsync(string item, params RoomCommand[] commands) =>
        Assert.All(await hub.Grains.GetGrain<IReflectionsGrain>(item).Submit("w-1", commands), static answer =>
            Assert.Null(answer.Refusal)
        );

    /// <summary>As a web node hands it on: what was overtaken is sent again.</summary>
    private async Task<RoomAnswer> TryAsync(string item, RoomCommand command)
    {
        while (true)
        {
            var answer = (await hub.Grains.GetGrain<IReflectionsGrain>(item).Submit("w-1", [command]))[0];
            if (answer.Refusal != CommonRefusals.Overtaken)
            {
                return answer;
            }
        }
    }

    /// <summary>
    /// What the member's ledger holds, once there are so many entries. Wait for a point before taking it back: a reversal that
    /// overtakes it stays due until the hub's clock pays it, and that clock does not run here.
    /// </summary>
    private async Task<IEnumerable<int>> PointsAsync(Actor member, int count)
    {
        using var patience = new CancellationTokenSource(Timing.Hang);
        while (true)
        {
            patience.Token.ThrowIfCancellationRequested();
            var entries = await hub.Grains.GetGrain<IMemberGrain>(member.Member).Replay(0);
            if (entries.Length >= count)
            {
                Assert.All(entries, static push => Assert.Equal(PointRules.Reflection, push.Entry.Rule));
                return entries.Select(static push => push.Entry.Points);
            }
        }
    }

    private async Task<IEnumerable<WorkItem>> WaitsAsync(Actor officer)
    {
        var items = new List<WorkItem>();
        foreach (var desk in hub.Services.GetServices<IWorklistSource>())
        {
            items.AddRange(await desk.GetWorkItems(officer, hub.Clock.GetUtcNow(), default));
        }

        return items;
    }
}
