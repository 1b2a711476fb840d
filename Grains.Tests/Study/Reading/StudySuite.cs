using Grains.Tests.Core;
using Grains.Tests.Organisation;
using Grains.Tests.Support;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Study;

public sealed class SqliteStudyTests(SqliteGrains hub) : StudySuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresStudyTests(PostgresGrains hub) : StudySuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Who reads what, and how an item comes to its readers and away from them.</summary>
public abstract class StudySuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly StudyFixture _scene = new(hub);

    private StudyService Study => _scene.Study;

    private Readership Readers => _scene.Readers;

    public Task InitializeAsync()
    {
        // At noon on a Tuesday no test runs into another day or week.
        var (calendar, now) = (new HubCalendar(), hub.Clock.GetUtcNow());
        hub.Clock.Advance(calendar.At(StudyRules.MondayOf(calendar.DateOf(now)).AddDays(8), new TimeOnly(12, 0)) - now);
        return _scene.SetAsync();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_courier_in_Beijing_with_his_relation_in_Henan_reads_Henans_items_only_if_he_follows_Henan()
    {
        var home = await _scene.MemberAsync(_scene.Village);
        await hub.Database.Execute(
            $"insert into membership (member, node, since, kind) values ({home.Member}, {_scene.Branch.Id}, {hub.Clock.GetUtcNow()}, 'Card')"
        );
        var courier = await _scene.ActorAsync(home.Member);
        foreach (
            var node in new[]
            {
                _scene.Centre,
                _scene.Beijing,
                _scene.Company,
                _scene.Branch,
                _scene.Henan,
                _scene.Village,
            }
        )
        {
            await _scene.PublishAsync(node, node.Name);
        }

        Assert.Equal(
            ["中央", "北京", "公司", "配送党支部"],
            (await _scene.TitlesAsync(courier)).OrderBy(static title =>
                Array.IndexOf(["中央", "北京", "公司", "配送党支部"], title)
            )
        );

        Assert.Equal(
            [_scene.Henan.Id, _scene.Village.Id],
            (await Readers.Choices(courier))
                .Nodes.Where(it => it.Id == _scene.Henan.Id || it.Id == _scene.Village.Id)
                .Select(static it => it.Id)
        );
        Assert.Null(await Readers.Choose(courier, new ChooseStudy([], [_scene.Henan.Id])));
        var titles = await _scene.TitlesAsync(courier);
        Assert.Contains("河南", titles);
        Assert.DoesNotContain("村党支部", titles);
    }

    [Fact]
    public async Task Each_item_appears_once_the_newest_day_first_and_within_a_day_the_higher_level_first()
    {
        var reader = await _scene.MemberAsync(_scene.Branch);
        var early = await _scene.PublishAsync(_scene.Centre, "昨天中央");
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await _scene.PublishAsync(_scene.Branch, "今天支部");
        await _scene.PublishAsync(_scene.Beijing, "今天北京");
        var taken = await _scene.PublishAsync(_scene.Centre, "今天中央");
        Assert.Null(
            await Study.Take(
                _scene.Writer(_scene.Branch),
                _scene.Branch.Id,
                new TakeItem(StudyFixture.Request(), taken)
            )
        );

        Assert.Equal(["今天中央", "今天北京", "今天支部", "昨天中央"], await _scene.TitlesAsync(reader));
        Assert.NotNull(await Readers.Item(reader, early));
    }

    [Fact]
    public async Task An_item_that_another_node_takes_over_remains_the_same_item()
    {
        var there = await _scene.MemberAsync(_scene.Village);
        var item = await _scene.PublishAsync(_scene.Branch, _scene.Branch.Name);
        Assert.DoesNotContain(_scene.Branch.Name, await _scene.TitlesAsync(there));
        Assert.Null(
            await Study.Take(
                _scene.Writer(_scene.Village),
                _scene.Village.Id,
                new TakeItem(StudyFixture.Request(), item)
            )
        );
        Assert.Equal(
            (item, _scene.Branch.Name),
            Assert.Single((await Readers.Week(there, null)).Items.Select(static it => (it.Id, it.NodeName)))
        );

        Assert.Null(
            await Study.Withdraw(_scene.Editor(_scene.Branch), item, new StepWhy(StudyFixture.Request(), 1, "有误"))
        );
        Assert.Empty(await _scene.TitlesAsync(there));
    }

    [Fact]
    public async Task An_item_is_taken_over_in_its_released_column_and_shows_on_the_desk()
    {
        var id = await _scene.PublishAsync(_scene.Branch, "已发布");
        Assert.Null(
            (
                await Study.Save(
                    _scene.Writer(_scene.Branch),
                    id,
                    StudyFixture.Text("未审核", StudyColumn.News, revision: 1)
                )
            ).Refusal
        );
        Assert.Null(
            await Study.Take(_scene.Writer(_scene.Village), _scene.Village.Id, new TakeItem(StudyFixture.Request(), id))
        );

        var taken = Assert.Single(
            await Study.Taken(_scene.Village.Id, StudyRules.MondayOf(new HubCalendar().DateOf(hub.Clock.Now())))
        );
        Assert.Equal(("已发布", StudyColumn.Basics), (taken.Title, taken.Column));
    }

    [Fact]
    public async Task Picking_or_taking_over_an_emergency_raises_no_second_alarm()
    {
        var (feed, writer, other) = (
            new StudyFeed(hub.Database),
            _scene.Writer(_scene.Branch),
            _scene.Writer(_scene.Village)
        );
        var id = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text("台风"));
        await feed.Next(hub.Clock.Now());
        Assert.Null(await Study.Urgent(writer, id, new StepWhy(StudyFixture.Request(), 1, "台风今晚登陆，请马上回站")));
        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        Assert.True(await AlarmsAsync());

        Assert.Null(
            await Study.Pick(
                writer,
                _scene.Branch.Id,
                new PickItem(StudyFixture.Request(), id, new HubCalendar().DateOf(hub.Clock.Now()))
            )
        );
        Assert.False(await AlarmsAsync());
        Assert.Null(await Study.Take(other, _scene.Village.Id, new TakeItem(StudyFixture.Request(), id)));
        Assert.False(await AlarmsAsync());
        Assert.Empty((await Readers.Week(other, null)).Urgent);

        async Task<bool> AlarmsAsync() =>
            Assert.Single(await feed.Next(hub.Clock.Now()), it => it.Item.Id == id).IsUrgent;
    }

    [Fact]
    public async Task A_follower_from_outside_is_sent_only_open_items()
    {
        var (feed, follower) = (new StudyFeed(hub.Database), await _scene.MemberAsync(_scene.Village));
        await feed.Next(hub.Clock.Now());
        var open = await _scene.PublishAsync(_scene.Branch, StudyFixture.Text("公开") with { Open = true });
        Assert.Null(await Readers.Choose(follower, new ChooseStudy([], [_scene.Branch.Id])));
        var closed = await _scene.PublishAsync(_scene.Branch, "内部");

        var news = (await feed.Next(hub.Clock.Now())).ToDictionary(static it => it.Item.Id);
        Assert.True(await Readers.Follows(follower, news[open]));
        Assert.False(await Readers.Follows(follower, news[closed]));
    }

    [Fact]
    public async Task A_review_that_runs_out_of_officers_goes_one_level_up_or_ends_under_a_lower_policy()
    {
        var (editor, node) = (
            _scene.Editor(_scene.Branch),
            (await hub.Services.GetRequiredService<IOrganisationStore>().Node(_scene.Branch.Id, default))!
        );
        Assert.Null(await SetReviewersAsync(editor, node, 2));
        var id = await _scene.PublishAsync(_scene.Branch, "两人审核");
        Assert.Contains(await WaitsAsync(_scene.Editor(_scene.Beijing)), it => it.Id == id);

        Assert.Null(await SetReviewersAsync(editor, node, 1));
        Assert.Null(await Study.Release(editor, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Equal(["两人审核"], await _scene.TitlesAsync(editor));
    }

    [Fact]
    public async Task Today_carries_the_members_reminder_and_topics()
    {
        var (reader, calendar) = (await _scene.MemberAsync(_scene.Branch), new HubCalendar());
        Assert.Null((await Readers.Week(reader, null)).RemindAt);
        Assert.Null(await hub.Services.GetRequiredService<ReadingReminders>().Set(reader.Member, new SetReminder(750)));
        Assert.Null(await Readers.Choose(reader, new ChooseStudy([StudyTopic.Safety], [])));

        var week = await Readers.Week(reader, null);
        Assert.Equal(calendar.At(calendar.DateOf(hub.Clock.Now()), new TimeOnly(12, 30)), week.RemindAt);
        Assert.Equal("安全", Assert.Single(week.Interests!));
    }

    [Fact]
    public async Task A_node_publishes_at_most_5_items_per_column_and_week_and_emergencies_do_not_count()
    {
        for (var n = 1; n <= 5; n++)
        {
            await _scene.PublishAsync(_scene.Branch, $"第{n}篇");
        }

        Assert.Equal(
            StudyRefusals.Full,
            (await _scene.TryPublishAsync(_scene.Branch, StudyFixture.Text("第6篇"))).Refusal
        );
        await _scene.PublishAsync(_scene.Branch, StudyFixture.Text("另一栏", StudyColumn.Theory));
        var urgent = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text("紧急"));
        Assert.Null(
            await Study.Urgent(
                _scene.Writer(_scene.Branch),
                urgent,
                new StepWhy(StudyFixture.Request(), 1, "今晚台风登陆，请马上回站")
            )
        );
        await _scene.PublishAsync(
            _scene.Branch,
            StudyFixture.Text("下周", StudyColumn.Basics) with
            {
                PlanAt = hub.Clock.GetUtcNow().AddDays(7).ToUnixTimeMilliseconds(),
            }
        );
    }

    [Fact]
    public async Task A_node_publishes_up_to_3_news_a_day_and_they_belong_to_no_column()
    {
        for (var n = 1; n <= 3; n++)
        {
            await _scene.PublishAsync(
                _scene.Branch,
                StudyFixture.Text("", StudyColumn.News) with
                {
                    Body = $"动态{n}",
                }
            );
        }

        Assert.Equal(
            StudyRefusals.NewsFull,
            (
                await _scene.TryPublishAsync(
                    _scene.Branch,
                    StudyFixture.Text("", StudyColumn.News) with
                    {
                        Body = "动态4",
                    }
                )
            ).Refusal
        );
        var week = await Readers.Week(await _scene.MemberAsync(_scene.Branch), null);
        Assert.Equal(3, week.Items.Count(static it => it.Column == StudyColumn.News));
    }

    [Fact]
    public async Task Who_leads_a_virtual_branch_publishes_for_its_members_alone_and_without_a_reviewer()
    {
        var leader = await _scene.MemberAsync(_scene.Branch);
        var id = "v-" + Scene.Id("")[..22];
        var founding = new FoundVirtual(StudyFixture.Request(), "在路上的骑手", "骑手", "", null, true, 1, 1, null);
        Assert.Null((await hub.Grains.GetGrain<IVirtualBranchGrain>(id).Submit(leader, founding)).Refusal);
        leader = await _scene.ActorAsync(leader.Member);
        // Who is interested in couriers finds it before the others.
        Assert.Null(await Readers.Choose(leader, new ChooseStudy([StudyTopic.Couriers], [])));
        var search = new FindSearch("", "", leader.Path, null, 5) { Topics = await Readers.Interests(leader) };
        Assert.Equal(
            0,
            (await new FindQueries(hub.Database).Founded(NodeKind.Virtual, search)).Single(it => it.Id == id).Far
        );
        var item = Scene.Id("s-");
        Assert.Null((await Study.Save(leader, item, StudyFixture.Text("跑单间隙读什么") with { Node = id })).Refusal);
        Assert.Null(await Study.Release(leader, item, new StepItem(StudyFixture.Request(), 1)));
        Assert.Contains("跑单间隙读什么", await _scene.TitlesAsync(leader));
        Assert.DoesNotContain("跑单间隙读什么", await _scene.TitlesAsync(await _scene.MemberAsync(_scene.Branch)));
    }

    [Fact]
    public async Task Members_choose_up_to_10_topics_and_the_day_begins_with_what_the_nearest_level_picked_then_a_topic_then_a_story()
    {
        var reader = await _scene.MemberAsync(_scene.Branch);
        var all = Enum.GetValues<StudyTopic>();
        Assert.Equal(StudyRefusals.Choices, await Readers.Choose(reader, new ChooseStudy(all[..11], [])));

        var story = await _scene.PublishAsync(_scene.Centre, StudyFixture.Text("半条被子", StudyColumn.History));
        Assert.Equal(story, (await Readers.Week(reader, null)).Pick?.Id);

        var dues = await _scene.PublishAsync(
            _scene.Centre,
            StudyFixture.Text("党费怎么算") with
            {
                Topics = [StudyTopic.Dues],
            }
        );
        Assert.Null(await Readers.Choose(reader, new ChooseStudy([.. all[..9], StudyTopic.Dues], [])));
        Assert.Equal(dues, (await Readers.Week(reader, null)).Pick?.Id);
        Assert.Equal([dues], (await Readers.Week(reader, null)).OnTopic);

        var today = new HubCalendar().DateOf(hub.Clock.GetUtcNow());
        var (far, near) = (
            await _scene.PublishAsync(_scene.Centre, "中央选的"),
            await _scene.PublishAsync(_scene.Branch, "支部选的")
        );
        Assert.Null(
            await Study.Pick(
                _scene.Writer(_scene.Centre),
                _scene.Centre.Id,
                new PickItem(StudyFixture.Request(), far, today)
            )
        );
        Assert.Equal(far, (await Readers.Week(reader, null)).Pick?.Id);
        Assert.Null(
            await Study.Pick(
                _scene.Writer(_scene.Branch),
                _scene.Branch.Id,
                new PickItem(StudyFixture.Request(), near, today)
            )
        );
        Assert.Equal(near, (await Readers.Week(reader, null)).Pick?.Id);
    }

    [Fact]
    public async Task One_writes_another_one_releases_and_what_is_changed_afterwards_needs_a_new_release()
    {
        var (writer, editor, reader) = (
            _scene.Writer(_scene.Branch),
            _scene.Editor(_scene.Branch),
            await _scene.MemberAsync(_scene.Branch)
        );
        var id = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text("初稿"));
        Assert.Equal(StudyRefusals.Stage, await Study.Release(editor, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Null(await Study.Submit(writer, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Equal(StudyRefusals.Own, await Study.Release(writer, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Equal(CommonRefusals.NotFound, await Study.Release(reader, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Empty(await _scene.TitlesAsync(reader));

        Assert.Contains(await WaitsAsync(editor), it => it.Id == id);
        Assert.DoesNotContain(await WaitsAsync(writer), it => it.Id == id);
        Assert.Null(await Study.Release(editor, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Equal(["初稿"], await _scene.TitlesAsync(reader));

        Assert.Null(
            (await Study.Save(writer, id, StudyFixture.Text("改过", revision: 1) with { Reason = "标题写错" })).Refusal
        );
        Assert.Equal(["初稿"], await _scene.TitlesAsync(reader));
        Assert.Null(await Study.Submit(writer, id, new StepItem(StudyFixture.Request(), 2)));
        Assert.Null(await Study.Release(editor, id, new StepItem(StudyFixture.Request(), 2)));
        Assert.Equal(["改过"], await _scene.TitlesAsync(reader));
    }

    [Fact]
    public async Task Policy_sets_1_to_3_reviewers_and_a_branch_may_go_without()
    {
        var secretary = _scene.Editor(_scene.Branch);
        var (branch, company) = (Row(_scene.Branch), Row(_scene.Company));
        Assert.Equal(StudyRefusals.Policy, await SetReviewersAsync(secretary, branch, 4));
        Assert.Equal(StudyRefusals.Policy, await SetReviewersAsync(_scene.Editor(_scene.Company), company, 0));
        Assert.Null(await SetReviewersAsync(secretary, branch, 2));
        var (id, refusal) = await _scene.TryPublishAsync(_scene.Branch, StudyFixture.Text("要两个人"));
        Assert.Null(refusal);
        var reader = await _scene.MemberAsync(_scene.Branch);
        Assert.Empty(await _scene.TitlesAsync(reader));
        Assert.Equal(StudyRefusals.Stage, await Study.Release(secretary, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Null(await Study.Release(_scene.Editor(_scene.Beijing), id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Equal(["要两个人"], await _scene.TitlesAsync(reader));

        Assert.Null(await SetReviewersAsync(secretary, branch, 0));
        var own = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text("自己发布"));
        Assert.Null(await Study.Release(_scene.Writer(_scene.Branch), own, new StepItem(StudyFixture.Request(), 1)));
    }

    [Fact]
    public async Task Of_two_editors_at_once_the_second_sees_the_difference_and_nothing_is_overwritten()
    {
        var (one, other) = (_scene.Writer(_scene.Branch), _scene.Editor(_scene.Branch));
        var id = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text("初稿"));
        var first = StudyFixture.Text("甲改的", revision: 1);
        Assert.Equal((null, 2), await Study.Save(one, id, first));
        // Its answer was lost, and the device sends it again.
        Assert.Equal((null, 2), await Study.Save(one, id, first));
        Assert.Equal(
            StudyRefusals.Overtaken,
            (await Study.Save(other, id, StudyFixture.Text("乙改的", revision: 1))).Refusal
        );
        Assert.Equal(
            ("甲改的", one.Name),
            (await Study.Open(other, id)) is { } now ? (now.Title, now.EditedName) : default
        );
        Assert.Equal((null, 3), await Study.Save(other, id, StudyFixture.Text("合在一起", revision: 2)));
    }

    [Fact]
    public async Task A_members_article_is_released_under_their_name_or_answered_within_10_working_days()
    {
        var member = await _scene.MemberAsync(_scene.Branch);
        var (good, poor) = (Scene.Id("s-"), Scene.Id("s-"));
        foreach (var id in new[] { good, poor })
        {
            Assert.Null(
                await Readers.Send(
                    member,
                    new SendArticle(
                        StudyFixture.Request(),
                        id,
                        _scene.Branch.Id,
                        StudyColumn.Society,
                        "我跑了一年夜班",
                        "夜里的城市是另一个样子。"
                    )
                )
            );
        }

        var days = new WorkingDays(new HubCalendar(), [], []);
        Assert.All(await Readers.Articles(member.Member), it =>
            Assert.Equal(days.EndOf(hub.Clock.GetUtcNow(), 10), it.DueAt)
        );
        Assert.Contains(await WaitsAsync(_scene.Editor(_scene.Branch)), it => it.Id == good && it.Due is not null);

        Assert.Null(await Study.Release(_scene.Writer(_scene.Branch), good, new StepItem(StudyFixture.Request(), 1)));
        Assert.Equal(member.Name, (await Readers.Item(member, good))!.Text!.Author);
        Assert.Equal(
            StudyRefusals.Reason,
            await Study.Return(_scene.Editor(_scene.Branch), poor, new StepWhy(StudyFixture.Request(), 1, ""))
        );
        Assert.Null(
            await Study.Return(
                _scene.Editor(_scene.Branch),
                poor,
                new StepWhy(StudyFixture.Request(), 1, "和上一篇重复")
            )
        );
        Assert.Equal(
            (StudyStage.Refused, "和上一篇重复"),
            (await Readers.Articles(member.Member))
                .Where(it => it.Id == poor)
                .Select(static it => (it.Stage, it.Answer))
                .Single()
        );
    }

    [Fact]
    public async Task An_item_that_is_given_back_leaves_only_the_shelf_that_took_it_over()
    {
        var (here, there) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Village));
        var item = await _scene.PublishAsync(_scene.Branch, "夜班须知");
        Assert.Null(
            await Study.Take(
                _scene.Writer(_scene.Village),
                _scene.Village.Id,
                new TakeItem(StudyFixture.Request(), item)
            )
        );
        Assert.Contains("夜班须知", await _scene.TitlesAsync(there));
        Assert.Equal(AmendmentRefusals.Nothing, await GiveBackAsync(_scene.Branch));

        Assert.Null(await GiveBackAsync(_scene.Village));
        Assert.DoesNotContain("夜班须知", await _scene.TitlesAsync(there));
        Assert.Contains("夜班须知", await _scene.TitlesAsync(here));

        Task<Refusal?> GiveBackAsync(RosterNode node) =>
            hub
                .Services.GetRequiredService<StudyAmendments>()
                .GiveBack(_scene.Writer(node), node.Id, new GiveBackItem(StudyFixture.Request(), item));
    }

    [Fact]
    public async Task A_studio_is_renamed_on_its_items_and_removed_only_while_it_has_none()
    {
        var (amendments, writer) = (hub.Services.GetRequiredService<StudyAmendments>(), _scene.Writer(_scene.Branch));
        var (used, spare, reader) = (Scene.Id("s-"), Scene.Id("s-"), await _scene.MemberAsync(_scene.Branch));
        foreach (var id in new[] { used, spare })
        {
            Assert.Null(
                await Study.Found(
                    writer,
                    _scene.Branch.Id,
                    new FoundStudio(StudyFixture.Request(), id, "夜般工作室", "")
                )
            );
        }

        var item = await _scene.PublishAsync(_scene.Branch, StudyFixture.Text("夜班吃什么") with { Studio = used });
        Assert.Equal("夜般工作室", (await Readers.Item(reader, item))!.StudioName);
        var correct = new CorrectStudio(StudyFixture.Request(), "夜班工作室", null);
        Assert.Equal(CommonRefusals.NotFound, await amendments.Correct(_scene.Writer(_scene.Village), used, correct));
        Assert.Null(await Confirming.EditAsync(was => amendments.Correct(writer, used, correct with { Was = was })));
        Assert.Equal("夜班工作室", (await Readers.Item(reader, item))!.StudioName);

        Assert.Equal(
            StudyRefusals.StudioUsed,
            await amendments.Remove(writer, used, new RemoveStudio(StudyFixture.Request()))
        );
        Assert.Null(await amendments.Remove(writer, spare, new RemoveStudio(StudyFixture.Request())));
        Assert.Equal([used], (await Study.Studios(_scene.Branch.Id)).Select(static it => it.Id));
    }

    [Fact]
    public async Task A_studio_is_an_author_with_a_page_of_its_own()
    {
        var studio = Scene.Id("s-");
        Assert.Null(
            await Study.Found(
                _scene.Writer(_scene.Branch),
                _scene.Branch.Id,
                new FoundStudio(StudyFixture.Request(), studio, "夜班工作室", "写给上夜班的人")
            )
        );
        var item = await _scene.PublishAsync(_scene.Branch, StudyFixture.Text("夜班吃什么") with { Studio = studio });
        var (reader, stranger) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Village));
        Assert.Equal("夜班工作室", (await Readers.Item(reader, item))!.StudioName);
        Assert.Equal(
            [item],
            (await Readers.Studio(reader, await Study.Studio(studio)))!.Items.Select(static it => it.Id)
        );
        Assert.Null(await Readers.Studio(stranger, await Study.Studio(studio)));
    }

    [Fact]
    public async Task A_scheduled_item_appears_at_its_time_also_where_the_hub_was_down()
    {
        var reader = await _scene.MemberAsync(_scene.Branch);
        var feed = new StudyFeed(hub.Database);
        var at = hub.Clock.GetUtcNow().AddMinutes(10);
        Assert.Empty(await feed.Next(hub.Clock.Now()));
        var id = await _scene.PublishAsync(
            _scene.Branch,
            StudyFixture.Text("准点") with
            {
                PlanAt = at.ToUnixTimeMilliseconds(),
            }
        );
        Assert.Empty(await _scene.TitlesAsync(reader));
        Assert.DoesNotContain(await feed.Next(hub.Clock.Now()), it => it.Item.Id == id);
        Assert.Null(await Readers.Item(reader, id));

        hub.Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Equal(id, Assert.Single(await feed.Next(hub.Clock.Now()), it => it.Item.Id == id).Item.Id);
        // A web node that has just started reads the same.
        var restarted = ActivatorUtilities.CreateInstance<Readership>(
            hub.Services,
            ActivatorUtilities.CreateInstance<Shelves>(hub.Services)
        );
        Assert.Equal(["准点"], (await restarted.Week(reader, null)).Items.Select(static it => it.Title));
    }

    [Fact]
    public async Task A_correction_is_a_new_version_and_who_opened_the_old_one_is_told_once()
    {
        var (reader, other) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Branch));
        var id = await _scene.PublishAsync(_scene.Branch, "党费比例");
        Assert.Null(await Readers.Read(reader, id, new ReadItem(1, 1_000)));
        var earlyReader = await _scene.MemberAsync(_scene.Branch);
        Assert.Null(await Readers.Read(earlyReader, id, new ReadItem(1, 1_000)));
        await hub.Database.Execute(
            $"update study_opened set at = {hub.Clock.Now().AddDays(-100)} where member = {earlyReader.Member}"
        );
        var writer = _scene.Writer(_scene.Branch);
        Assert.Null(
            (
                await Study.Save(
                    writer,
                    id,
                    StudyFixture.Text("党费比例", revision: 1) with
                    {
                        Body = "改正后的比例。",
                    }
                )
            ).Refusal
        );
        Assert.Equal(StudyRefusals.Reason, await Study.Submit(writer, id, new StepItem(StudyFixture.Request(), 2)));
        Assert.Null(
            (
                await Study.Save(
                    writer,
                    id,
                    StudyFixture.Text("党费比例", revision: 2) with
                    {
                        Body = "改正后的比例。",
                        Reason = "比例写错",
                    }
                )
            ).Refusal
        );
        Assert.Null(await Study.Submit(writer, id, new StepItem(StudyFixture.Request(), 3)));
        Assert.Null(await Study.Release(_scene.Editor(_scene.Branch), id, new StepItem(StudyFixture.Request(), 3)));

        Assert.Equal(
            (2, "比例写错"),
            (await Readers.Item(other, id))!.Text is { } text ? (text.Version, text.Reason) : default
        );
        Assert.Equal([id], (await Readers.Week(reader, null)).Corrected.Select(static it => it.Id));
        Assert.Equal([id], (await Readers.Week(earlyReader, null)).Corrected.Select(static it => it.Id));
        Assert.Empty((await Readers.Week(other, null)).Corrected);
        Assert.Null(await Readers.Read(reader, id, new ReadItem(2, 0)));
        Assert.Empty((await Readers.Week(reader, null)).Corrected);
    }

    [Fact]
    public async Task What_is_withdrawn_is_gone_on_every_web_node_within_2_s_and_its_writers_keep_the_text()
    {
        var reader = await _scene.MemberAsync(_scene.Branch);
        var id = await _scene.PublishAsync(_scene.Branch, "有误的一篇");
        var elsewhere = ActivatorUtilities.CreateInstance<Readership>(
            hub.Services,
            ActivatorUtilities.CreateInstance<Shelves>(hub.Services)
        );
        Assert.NotNull((await elsewhere.Item(reader, id))!.Text);
        Assert.Single((await elsewhere.Week(reader, null)).Items);

        // By the level above. The other node hears nothing of it.
        Assert.Null(
            await Study.Withdraw(_scene.Editor(_scene.Beijing), id, new StepWhy(StudyFixture.Request(), 1, "数字有误"))
        );
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        foreach (var node in new[] { Readers, elsewhere })
        {
            Assert.Empty((await node.Week(reader, null)).Items);
            var page = (await node.Item(reader, id))!;
            Assert.Equal((null, "数字有误"), (page.Text, page.WithdrawnWhy));
            Assert.NotNull(page.WithdrawnAt);
        }

        Assert.Equal("有误的一篇", (await Study.Open(_scene.Writer(_scene.Branch), id))!.Title);
        Assert.Equal(
            CommonRefusals.NotFound,
            await Study.Withdraw(_scene.Editor(_scene.Henan), id, new StepWhy(StudyFixture.Request(), 1, "不归我管"))
        );
    }

    [Fact]
    public async Task An_emergency_needs_one_officer_a_reason_of_10_characters_and_a_second_signature_within_24_h()
    {
        var (reader, away) = (await _scene.MemberAsync(_scene.Branch), await _scene.MemberAsync(_scene.Village));
        var writer = _scene.Writer(_scene.Beijing);
        var id = await _scene.WriteAsync(_scene.Beijing, StudyFixture.Text("台风今晚登陆"));
        // Two officers there, two in the branch, and the reader.
        Assert.Equal(5, await Study.Audience(_scene.Beijing.Id, _scene.Beijing.Path));
        Assert.Equal(
            StudyRefusals.UrgentReason,
            await Study.Urgent(writer, id, new StepWhy(StudyFixture.Request(), 1, "台风今晚就要来了"))
        );
        Assert.Null(await Study.Urgent(writer, id, new StepWhy(StudyFixture.Request(), 1, "台风今晚登陆，请马上回站")));
        Assert.Equal(
            5,
            await _scene.Scene.ScalarAsync<long>(
                "select count(*) from inbox where place = @id and next_at is not null",
                new { id }
            )
        );
        Assert.Equal([id], (await Readers.Week(reader, null)).Urgent.Select(static it => it.Id));
        Assert.Empty((await Readers.Week(away, null)).Urgent);

        // On top until it is opened.
        Assert.Null(await Readers.Read(reader, id, new ReadItem(1, 0)));
        Assert.Empty((await Readers.Week(reader, null)).Urgent);
        Assert.Equal(
            4,
            await _scene.Scene.ScalarAsync<long>(
                "select count(*) from inbox where place = @id and next_at is not null",
                new { id }
            )
        );

        Assert.Equal(StudyRefusals.Own, await Study.Sign(writer, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.Contains(await WaitsAsync(_scene.Editor(_scene.Beijing)), it => it.Id == id);
        Assert.DoesNotContain(await WaitsAsync(_scene.Editor(_scene.Centre)), it => it.Id == id);
        var above = await Node.UpAsync(hub.Grains, _scene.Editor(_scene.Centre).Member);
        hub.Clock.Advance(TimeSpan.FromHours(24));
        await hub
            .Services.GetServices<IJob>()
            .OfType<UnsignedEmergencies>()
            .Single()
            .Run(hub.Grains, hub.Clock.Now(), default);
        Assert.Equal(new Notice("study", id), (await above.NextAsync()).Notice);
        Assert.Contains(await WaitsAsync(_scene.Editor(_scene.Centre)), it => it.Id == id);
        Assert.Null(await Study.Sign(_scene.Editor(_scene.Centre), id, new StepItem(StudyFixture.Request(), 1)));
        Assert.DoesNotContain(await WaitsAsync(_scene.Editor(_scene.Centre)), it => it.Id == id);

        // For 48 hours at most.
        var late = await _scene.MemberAsync(_scene.Branch);
        Assert.Single((await Readers.Week(late, null)).Urgent);
        hub.Clock.Advance(TimeSpan.FromHours(24));
        Assert.Empty((await Readers.Week(late, null)).Urgent);
    }

    [Fact]
    public async Task An_unsigned_emergency_reaches_the_level_above_even_if_it_was_withdrawn()
    {
        var (writer, superior) = (_scene.Writer(_scene.Beijing), _scene.Editor(_scene.Centre));
        var id = await _scene.WriteAsync(_scene.Beijing, StudyFixture.Text("台风"));
        Assert.Null(await Study.Urgent(writer, id, new StepWhy(StudyFixture.Request(), 1, "台风今晚登陆，请马上回站")));
        Assert.Null(await Study.Withdraw(writer, id, new StepWhy(StudyFixture.Request(), 1, "误发")));
        Assert.DoesNotContain(await WaitsAsync(superior), it => it.Id == id);

        hub.Clock.Advance(TimeSpan.FromHours(24));
        await hub
            .Services.GetServices<IJob>()
            .OfType<UnsignedEmergencies>()
            .Single()
            .Run(hub.Grains, hub.Clock.Now(), default);
        Assert.Equal(
            1,
            await hub.Database.First<long>(
                $"select count(*) from inbox where member = {superior.Member} and event = {"sign/" + id}"
            )
        );
        Assert.Contains(await WaitsAsync(superior), it => it.Id == id);
        Assert.Null(await Study.Sign(superior, id, new StepItem(StudyFixture.Request(), 1)));
        Assert.DoesNotContain(await WaitsAsync(superior), it => it.Id == id);
    }

    [Fact]
    public async Task An_edit_recalls_the_scheduled_release()
    {
        var (writer, reader) = (_scene.Writer(_scene.Branch), await _scene.MemberAsync(_scene.Branch));
        var text = StudyFixture.Text("错稿") with
        {
            PlanAt = hub.Clock.GetUtcNow().AddMinutes(10).ToUnixTimeMilliseconds(),
        };
        var id = await _scene.PublishAsync(_scene.Branch, text);
        Assert.Empty(await _scene.TitlesAsync(reader));
        Assert.Null((await Study.Save(writer, id, text with { Revision = 1, Title = "定稿" })).Refusal);

        hub.Clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Empty(await _scene.TitlesAsync(reader));
        Assert.Null(await Readers.Item(reader, id));

        Assert.Null(await Study.Submit(writer, id, new StepItem(StudyFixture.Request(), 2)));
        Assert.Null(await Study.Release(_scene.Editor(_scene.Branch), id, new StepItem(StudyFixture.Request(), 2)));
        Assert.Equal(["定稿"], await _scene.TitlesAsync(reader));
    }

    [Fact]
    public async Task An_edit_before_a_scheduled_item_appears_is_not_a_correction()
    {
        var (writer, editor) = (_scene.Writer(_scene.Branch), _scene.Editor(_scene.Branch));
        var text = StudyFixture.Text("初稿") with
        {
            PlanAt = hub.Clock.GetUtcNow().AddMinutes(10).ToUnixTimeMilliseconds(),
        };
        var id = await _scene.PublishAsync(_scene.Branch, text);
        Assert.Equal("初稿", (await Readers.Item(editor, id))!.Text!.Title);
        Assert.Null((await Study.Save(writer, id, text with { Revision = 1, Title = "定稿" })).Refusal);
        Assert.Null(await Study.Submit(writer, id, new StepItem(StudyFixture.Request(), 2)));
        Assert.Null(await Study.Release(editor, id, new StepItem(StudyFixture.Request(), 2)));

        hub.Clock.Advance(TimeSpan.FromMinutes(10));
        var shown = (await Readers.Item(await _scene.MemberAsync(_scene.Branch), id))!.Text!;
        Assert.Equal(("定稿", 1L, ""), (shown.Title, shown.Version, shown.Reason));
    }

    [Theory]
    [InlineData("v-")]
    [InlineData("l-")]
    public async Task Any_member_of_a_new_group_can_start_studying_together_until_it_is_suspended(string prefix)
    {
        var (world, together) = (new VirtualWorld(hub), hub.Services.GetRequiredService<StudyTogether>());
        var group = await world.FoundAsync((await _scene.MemberAsync(_scene.Branch)).Member, open: true, prefix);
        var (member, item) = (
            (await _scene.MemberAsync(_scene.Branch)).Member,
            await _scene.PublishAsync(_scene.Branch, "一起读")
        );
        Assert.Null((await world.JoinAsync(group, member)).Refusal);
        Assert.Equal(group, Assert.Single(await together.Groups(await _scene.ActorAsync(member))).Id);
        Assert.Null(await StartAsync());

        await hub.Database.Execute($"update virtual_branch set state = {VirtualState.Suspended} where node = {group}");
        Assert.Equal(RightRefusals.VirtualSuspended, await StartAsync());

        async Task<Refusal?> StartAsync() =>
            (
                await together.Start(
                    await _scene.ActorAsync(member),
                    item,
                    new StartTogether(StudyFixture.Request(), group)
                )
            ).Refusal;
    }

    [Fact]
    public async Task A_node_publishes_at_most_2_emergencies_a_day()
    {
        var outcomes = new List<Refusal?>();
        for (var n = 0; n < 3; n++)
        {
            var id = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text($"紧急{n}"));
            outcomes.Add(
                await Study.Urgent(
                    _scene.Writer(_scene.Branch),
                    id,
                    new StepWhy(StudyFixture.Request(), 1, "今晚台风登陆，请马上回站")
                )
            );
        }

        Assert.Equal([null, null, StudyRefusals.UrgentFull], outcomes);
    }

    [Fact]
    public async Task Of_five_emergencies_at_once_two_are_published()
    {
        var ids = await Task.WhenAll(
            Enumerable.Range(0, 5).Select(n => _scene.WriteAsync(_scene.Branch, StudyFixture.Text($"紧急{n}")))
        );
        var outcomes = await Task.WhenAll(
            ids.Select(id =>
                Study.Urgent(
                    _scene.Writer(_scene.Branch),
                    id,
                    new StepWhy(StudyFixture.Request(), 1, "今晚台风登陆，请马上回站")
                )
            )
        );
        Assert.Equal(
            (2, 3),
            (outcomes.Count(static it => it is null), outcomes.Count(static it => it == StudyRefusals.UrgentFull))
        );
    }

    [Fact]
    public async Task Two_reviewers_who_approve_at_once_release_the_item()
    {
        Assert.Null(await SetReviewersAsync(_scene.Editor(_scene.Branch), Row(_scene.Branch), 2));
        var id = await _scene.WriteAsync(_scene.Branch, StudyFixture.Text("两人审核"));
        Assert.Null(await Study.Submit(_scene.Writer(_scene.Branch), id, new StepItem(StudyFixture.Request(), 1)));
        await Task.WhenAll(
            new[] { _scene.Branch, _scene.Beijing }.Select(node =>
                Study.Release(_scene.Editor(node), id, new StepItem(StudyFixture.Request(), 1))
            )
        );
        Assert.Equal(["两人审核"], await _scene.TitlesAsync(await _scene.MemberAsync(_scene.Branch)));
    }

    [Fact]
    public async Task A_correction_needs_a_reason_even_without_a_reviewer()
    {
        var (id, editor) = (await _scene.PublishAsync(_scene.Branch, "初稿"), _scene.Editor(_scene.Branch));
        Assert.Null(await SetReviewersAsync(editor, Row(_scene.Branch), 0));
        Assert.Null((await Study.Save(editor, id, StudyFixture.Text("二稿", revision: 1))).Refusal);
        Assert.Equal(StudyRefusals.Reason, await Study.Release(editor, id, new StepItem(StudyFixture.Request(), 2)));
    }

    [Fact]
    public async Task The_level_above_sees_sums_per_branch_and_none_below_5()
    {
        var (id, figures) = (
            await _scene.PublishAsync(_scene.Centre, "一篇"),
            hub.Services.GetRequiredService<StudyFigures>()
        );
        for (var n = 0; n < 9; n++)
        {
            Assert.Null(
                await Readers.Read(
                    await _scene.MemberAsync(n < 5 ? _scene.Branch : _scene.Village),
                    id,
                    new ReadItem(1, n < 6 ? 1_000 : 300)
                )
            );
        }

        Assert.Equal(new ItemFigures(id, Opened: 9, Read: 6), (await figures.OfItems([id]))[id]);
        Assert.Equal(
            [("公司", null), ("北京", 5), ("河南", null)],
            (await figures.Below(_scene.Centre.Id, [id])).Select(static it => (it.Name, it.Readers))
        );
    }

    [Fact]
    public async Task Site_news_is_not_counted_as_reading()
    {
        var reader = await _scene.MemberAsync(_scene.Branch);
        Assert.True(await Readers.IsCounted(reader, await _scene.PublishAsync(_scene.Branch, "一篇")));
        Assert.False(
            await Readers.IsCounted(
                reader,
                await _scene.PublishAsync(_scene.Branch, StudyFixture.Text("动态", StudyColumn.News))
            )
        );
    }

    private static NodeRow Row(RosterNode node) => new(node.Id, node.Parent, node.Kind, node.Name, node.Path);

    private async Task<WorkItem[]> WaitsAsync(Actor officer) =>
        [
            .. await ((IWorklistSource)hub.Services.GetRequiredService<StudyApprovals>()).GetWorkItems(
                officer,
                hub.Clock.Now(),
                default
            ),
        ];

    private Task<Refusal?> SetReviewersAsync(Actor actor, NodeRow node, int reviewers) =>
        Confirming.EditAsync(was =>
            Study.Policy(actor, node, new SetReviewers(StudyFixture.Request(), reviewers, was))
        );
}
