using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;
using static Grains.Tests.Study.StudyFixture;

namespace Grains.Tests.Study;

public sealed class SqliteLessonTests(SqliteGrains hub) : LessonSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresLessonTests(PostgresGrains hub) : LessonSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>Sending, releasing, sharing and withdrawing lessons; calls for lessons; the lesson of the month.</summary>
public abstract class LessonSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly StudyFixture _scene = new(hub);
    private readonly HubCalendar _calendar = new();
    private Actor _speaker = null!;

    private LessonQueries Lessons => Get<LessonQueries>();

    private DateOnly Today => _calendar.DateOf(hub.Clock.Now());

    public async Task InitializeAsync()
    {
        GoTo(Today.AddDays(1));
        await _scene.SetAsync();
        _speaker = await _scene.MemberAsync(_scene.Branch);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_own_branch_sees_a_lesson_at_once_and_others_after_their_publicity_officer_released_it()
    {
        var (colleague, beijinger, villager) = (
            await _scene.MemberAsync(_scene.Branch),
            await _scene.MemberAsync(_scene.Beijing),
            await _scene.MemberAsync(_scene.Village)
        );
        var id = await RecordAsync();
        Assert.Equal(
            (true, false, false),
            (await SeesAsync(colleague, id), await SeesAsync(beijinger, id), await SeesAsync(villager, id))
        );
        Assert.Single((await Lessons.ForOfficer(_scene.Writer(_scene.Beijing), waiting: true, null)).Items);
        Assert.Equal(CommonRefusals.NotFound, await ReviewAsync(_scene.Henan, id));
        Assert.Equal(
            LessonRefusals.Reviewer,
            await Get<LessonService>()
                .Review(_scene.Writer(_scene.Branch), id, new ReviewLesson(Request(), _scene.Beijing.Id, true))
        );

        Assert.Null(await ReviewAsync(_scene.Beijing, id));
        Assert.Equal((true, false), (await SeesAsync(beijinger, id), await SeesAsync(villager, id)));
        Assert.Empty((await Lessons.ForOfficer(_scene.Writer(_scene.Beijing), waiting: true, null)).Items);
        Assert.Null(await ReviewAsync(_scene.Beijing, id, release: false));
        Assert.False(await SeesAsync(beijinger, id));
        Assert.Null(await ReviewAsync(_scene.Centre, id));
        Assert.True(await SeesAsync(villager, id));
        Assert.Equal(
            LessonRefusals.Own,
            await ReviewAsync(_scene.Beijing, await RecordAsync(_scene.Writer(_scene.Beijing)))
        );
    }

    [Fact]
    public async Task A_lesson_shared_with_another_branch_waits_for_the_release_there()
    {
        var node = Scene.Id("b-");
        var other = new RosterNode(
            node,
            _scene.Beijing.Id,
            NodeKind.Branch,
            "仓储党支部",
            $"{_scene.Beijing.Path}{node}/"
        );
        await _scene.Scene.WriteAsync(RosterPlan.Empty with { Nodes = [other] });
        var (member, holder) = (await _scene.MemberAsync(other), await _scene.Scene.MemberAsync(other));
        await _scene.Scene.OfficeAsync(holder, other, Role.Publicity);
        var id = await RecordAsync();
        await ShareAsync(_speaker, id, node: node);
        Assert.Empty((await Lessons.SharedIn(member, RoomId.OfChat(node)))!);
        Assert.Null(
            await Get<LessonService>()
                .Review(await _scene.ActorAsync(holder.Id), id, new ReviewLesson(Request(), node, true))
        );
        Assert.Equal(id, Assert.Single((await Lessons.SharedIn(member, RoomId.OfChat(node)))!).Lesson);
    }

    [Fact]
    public async Task A_lesson_lasts_at_most_5_minutes_and_has_at_most_200_MB()
    {
        Assert.Null((await SendAsync(_speaker, SampleRecordings.Read("video-300s.mp4"))).Refusal);
        Assert.Equal(MediaRefusals.LessonSize, (await SendAsync(_speaker, SampleRecordings.Mp3(301))).Refusal);
        Assert.Equal(
            MediaRefusals.RecordingType,
            (await SendAsync(_speaker, SampleRecordings.Read("opus.mp4"))).Refusal
        );

        const long Limit = 200 * 1024 * 1024;
        var id = Scene.Id("y-");
        await AppendAsync(_speaker, id, 0, [1]);
        await hub.Database.Execute($"update media set bytes = {Limit - 1} where name = {id + "/0"}");
        Assert.Equal((null, Limit), await AppendAsync(_speaker, id, Limit - 1, [1]));
        Assert.Equal((MediaRefusals.LessonSize, Limit), await AppendAsync(_speaker, id, Limit, [1]));
    }

    [Fact]
    public async Task An_upload_goes_on_where_it_stopped_and_sending_twice_makes_one_lesson()
    {
        var (id, bytes) = (Scene.Id("y-"), SampleRecordings.Read("h264.mp4"));
        await Task.WhenAll(AppendAsync(_speaker, id, 0, bytes[..1000]), AppendAsync(_speaker, id, 0, bytes[..1000]));
        Assert.Equal((null, 1000), await AppendAsync(_speaker, id, 2000, bytes[2000..]));
        Assert.Equal(0, await Get<ResumableUploads>().Received(_scene.Editor(_scene.Branch).Member, id, default));
        Assert.Equal(LessonRefusals.Incomplete, await FinishAsync());

        await AppendAsync(_speaker, id, 1000, bytes[1000..]);
        Assert.All(await Task.WhenAll(FinishAsync(), FinishAsync()), Assert.Null);
        hub.Clock.Advance(TimeSpan.FromDays(2));
        await Get<CleanUp>().RunAsync(hub.Clock.GetUtcNow());
        var stored = await Get<MediaStore>()
            .FindAsync(Assert.Single((await Lessons.Own(_speaker.Member, null)).Items).Media);
        Assert.Equal(Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(bytes)), stored!.Sha256);
        await RecordAsync();
        Assert.Empty((await Lessons.Own(_speaker.Member, after: id)).Items);

        Task<Refusal?> FinishAsync() =>
            Get<LessonService>()
                .Send(_speaker, new SendLesson(id, "交接班", bytes.Length, null, null), new MemoryStream());
    }

    [Fact]
    public async Task Only_a_marked_text_is_voiced_both_are_credited_and_the_reading_is_withdrawn_with_the_text()
    {
        var item = await _scene.PublishAsync(_scene.Branch, StudyFixture.Text("预备期") with { Author = "李明" });
        Assert.Equal(LessonRefusals.Script, (await SendAsync(_speaker, item: item)).Refusal);
        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<LessonScripts>().Mark(_speaker, item, new MarkScript(Request(), true))
        );
        Assert.Null(
            await Get<LessonScripts>().Mark(_scene.Writer(_scene.Branch), item, new MarkScript(Request(), true))
        );
        Assert.Single(await Get<LessonScripts>().ForMember(_speaker));
        Assert.Equal(
            LessonRefusals.Script,
            (await SendAsync(await _scene.MemberAsync(_scene.Village), item: item)).Refusal
        );

        var lesson = (await Lessons.Find(_speaker, (await SendAsync(_speaker, item: item)).Id))!;
        Assert.Equal(("李明", _speaker.Name), (lesson.TextAuthor, lesson.Speaker));
        Assert.Null(await _scene.Study.Withdraw(_scene.Editor(_scene.Branch), item, new StepWhy(Request(), 1, "有误")));
        Assert.False(await SeesAsync(_speaker, lesson.Id));
    }

    [Fact]
    public async Task Released_lessons_earn_5_points_a_week_from_Monday_to_Sunday()
    {
        GoTo(StudyRules.MondayOf(Today).AddDays(7));
        var first = await RecordAsync();
        await Task.WhenAll(ReviewAsync(_scene.Beijing, first), ReviewAsync(_scene.Centre, first));
        foreach (var days in new[] { 6, 1 })
        {
            GoTo(Today.AddDays(days));
            await ReviewAsync(_scene.Beijing, await RecordAsync());
        }

        Assert.Equal([5, 0, 5], await PointsAsync(_speaker, PointRules.Lesson));
    }

    [Fact]
    public async Task A_sharer_played_half_by_the_servers_clock_counts_once_and_is_never_the_author()
    {
        var (id, member) = (await RecordAsync(), await _scene.MemberAsync(_scene.Branch));
        await PlayAsync(_speaker, id, 30);
        await ShareAsync(_speaker, id);
        await Task.WhenAll(ShareAsync(member, id), ShareAsync(member, id));
        await PlayAsync(member, id, 29);
        // Neither a flood of beats nor a gap of more than 45 s adds anything.
        await PlayAsync(member, id, [.. new int[100], 46]);
        Assert.Equal(0, (await Lessons.Page(_speaker, id))!.Sharers);

        await PlayAsync(member, id, 1);
        Assert.Equal(1, (await Lessons.Page(_speaker, id))!.Sharers);
        Assert.Null((await Lessons.Page(_scene.Editor(_scene.Branch), id))!.Sharers);
        await ShareAsync(member, id, shared: false);
        Assert.Equal(0, (await Lessons.Page(_speaker, id))!.Sharers);
        await ShareAsync(member, id);
        Assert.Equal([1, -1, 1], await PointsAsync(_speaker, PointRules.LessonShared));
        Assert.Empty(await PointsAsync(member, PointRules.LessonShared));
        Assert.False(
            await Get<LessonPlayback>().RecordHeartbeat(await _scene.MemberAsync(_scene.Village), id, heard: true)
        );
    }

    [Fact]
    public async Task Ten_shares_by_6_people_lose_to_eight_shares_by_8_people()
    {
        var (six, eight, node) = (await RecordAsync(), await RecordAsync(), Scene.Id("b-"));
        await _scene.Scene.WriteAsync(
            RosterPlan.Empty with
            {
                Nodes =
                [
                    new RosterNode(
                        node,
                        _scene.Beijing.Id,
                        NodeKind.Branch,
                        "仓储党支部",
                        $"{_scene.Beijing.Path}{node}/"
                    ),
                ],
            }
        );
        foreach (var sharer in (await SharersAsync(six, 6)).Take(4))
        {
            await ShareAsync(sharer, six, node: node);
        }

        await SharersAsync(eight, 8);
        Assert.Equal([.. Enumerable.Repeat(1L, 10), 0, 0, 0, 0], await PointsAsync(_speaker, PointRules.LessonShared));
        var best = await EndMonthAsync();
        Assert.All(best, it => Assert.Equal(eight, it.Lesson));
        Assert.Equivalent(
            new[] { _scene.Centre.Id, _scene.Beijing.Id, _scene.Company.Id },
            best.Select(static it => it.Node),
            strict: true
        );
        Assert.Equal(1, await hub.Database.First<long>($"select count(*) from inbox where member = {_speaker.Member}"));
        Assert.Equal(best, await EndMonthAsync());
    }

    [Fact]
    public async Task A_committee_whose_award_cannot_be_stored_holds_up_no_other_and_gets_it_later()
    {
        await Get<BestLessons>().Run(hub.Grains, hub.Clock.Now(), default);
        await SharersAsync(await RecordAsync(), 3);
        GoTo(Month.From(Today).Add(1).First);
        await using (await UnwritableRows.InAsync(hub.Database, "lesson_best", "node", _scene.Beijing.Id))
        {
            Assert.Equal(JobState.Failing, await hub.TurnAsync(Get<BestLessons>()));
            Assert.Equal(2, (await Lessons.WonBy(_speaker.Member, DateTimeOffset.UnixEpoch)).Count);
        }

        Assert.Equal(3, (await EndMonthAsync()).Count);
    }

    [Fact]
    public async Task In_a_tie_the_lesson_that_got_there_first_wins_then_the_earlier_upload()
    {
        var earlier = await RecordAsync();
        await SharersAsync(earlier, 2);
        var (later, third) = (await RecordAsync(), await _scene.MemberAsync(_scene.Branch));
        await PlayAsync(third, earlier, 30);
        await SharersAsync(later, 3);
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        await ShareAsync(third, earlier);
        Assert.Equal(later, (await EndMonthAsync())[0].Lesson);

        var now = hub.Clock.Now();
        Assert.Equal(
            "y-old",
            LessonRules
                .Best([
                    new LessonTally("y-new", 3, now, now.AddDays(-1)),
                    new LessonTally("y-old", 3, now, now.AddDays(-2)),
                ])
                ?.Lesson
        );
    }

    [Fact]
    public async Task A_share_that_was_taken_back_does_not_count_and_two_sharers_are_too_few()
    {
        var id = await RecordAsync();
        await ShareAsync((await SharersAsync(id, 3))[0], id, shared: false);
        Assert.Empty(await EndMonthAsync());
    }

    [Fact]
    public async Task A_call_shows_the_branch_that_23_of_59_have_recorded_until_its_last_day()
    {
        var calls = Get<LessonCalls>();
        Assert.Equal(
            LessonRefusals.Call,
            await calls.Open(
                _scene.Writer(_scene.Company),
                new CallForLessons(Request(), _scene.Company.Id, "小事", Today.AddDays(-1))
            )
        );
        Assert.Null(
            await calls.Open(
                _scene.Writer(_scene.Company),
                new CallForLessons(Request(), _scene.Company.Id, "小事", Today)
            )
        );
        var call = Assert.Single(await calls.ForMember(_speaker)).Id;
        for (var nth = 0; nth < 56; nth++)
        {
            var member = await _scene.MemberAsync(_scene.Branch);
            if (nth < 24)
            {
                // The speaker records twice, and counts once.
                Assert.Null((await SendAsync(nth < 2 ? _speaker : member, call: call)).Refusal);
            }
        }

        Assert.Equal(
            new LessonCall(call, "公司", "小事", Today, 59, 23),
            Assert.Single(await calls.ForMember(_speaker))
        );
        Assert.Equal(
            new LessonCall(call, "公司", "小事", Today, 61, 23),
            Assert.Single(await calls.ForOfficer(_scene.Writer(_scene.Company)))
        );
        Assert.Empty(await calls.ForMember(_scene.Writer(_scene.Village)));
        GoTo(Today.AddDays(1));
        Assert.Equal(LessonRefusals.CallOver, (await SendAsync(_speaker, call: call)).Refusal);
    }

    [Fact]
    public async Task A_withdrawn_lesson_is_gone_from_lists_chats_and_the_month_but_its_points_stay()
    {
        var id = await RecordAsync();
        var sharer = (await SharersAsync(id, 3))[0];
        Assert.Equal(1, await CountedAsync());
        Assert.Equal(
            CommonRefusals.NotFound,
            await Get<LessonService>().Withdraw(sharer, id, new WithdrawLesson(Request(), "不喜欢"))
        );
        Assert.Null(
            await Get<LessonService>()
                .Withdraw(_scene.Editor(_scene.Beijing), id, new WithdrawLesson(Request(), "说出了客户的地址"))
        );

        var shown = (await Lessons.Page(sharer, id))!.Lesson;
        Assert.Equal(("", "说出了客户的地址"), (shown.Title, shown.WithdrawnWhy));
        Assert.False(await SeesAsync(sharer, id));
        Assert.Empty((await Lessons.SharedIn(sharer, RoomId.OfChat(_scene.Branch.Id)))!);
        Assert.Single(await Lessons.WithdrawnFrom(_speaker.Member, DateTimeOffset.UnixEpoch));
        Assert.Equal(0, await CountedAsync());
        Assert.Equal([1, 1, 1], await PointsAsync(_speaker, PointRules.LessonShared));
        Assert.Empty(await EndMonthAsync());

        async Task<long?> CountedAsync() =>
            (await Get<MonthLines>().Get(_speaker.Member, Month.From(Today))).Figures[(int)MonthFigure.Lessons].Count;
    }

    [Fact]
    public async Task The_speakers_list_shows_a_withdrawn_lesson_below_a_newer_one()
    {
        Assert.Null(
            await Get<LessonService>().Withdraw(_speaker, await RecordAsync(), new WithdrawLesson(Request(), "重录"))
        );
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await RecordAsync();
        Assert.Equal(
            [null, "重录"],
            (await Lessons.Own(_speaker.Member, null)).Items.Select(static it => it.WithdrawnWhy)
        );
    }

    private T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    private void GoTo(DateOnly day) => hub.Clock.Advance(_calendar.At(day, TimeOnly.MinValue) - hub.Clock.GetUtcNow());

    private Task<(Refusal? Refusal, long Received)> AppendAsync(Actor actor, string id, long offset, byte[] part) =>
        Get<ResumableUploads>().Append(actor.Member, id, offset, new MemoryStream(part), default);

    /// <summary>Sends a minute of sound, unless other bytes are given.</summary>
    private async Task<(string Id, Refusal? Refusal)> SendAsync(
        Actor actor,
        byte[]? bytes = null,
        string? item = null,
        string? call = null
    )
    {
        var id = Scene.Id("y-");
        var (_, size) = await AppendAsync(actor, id, 0, bytes ?? SampleRecordings.Mp3(60));
        return (
            id,
            await Get<LessonService>().Send(actor, new SendLesson(id, "交接班", size, item, call), new MemoryStream())
        );
    }

    private async Task<string> RecordAsync(Actor? actor = null)
    {
        var (id, refusal) = await SendAsync(actor ?? _speaker);
        Assert.Null(refusal);
        return id;
    }

    private Task<Refusal?> ReviewAsync(RosterNode node, string id, bool release = true) =>
        Get<LessonService>().Review(_scene.Writer(node), id, new ReviewLesson(Request(), node.Id, release));

    private async Task<bool> SeesAsync(Actor member, string id)
    {
        var listed = (await Lessons.ForMember(member, null)).Items.Any(it => it.Id == id);
        Assert.Equal(listed, await Lessons.Find(member, id) is { WithdrawnAt: null });
        return listed;
    }

    private async Task PlayAsync(Actor member, string id, params int[] secondsBetweenBeats)
    {
        Assert.True(await Get<LessonPlayback>().RecordHeartbeat(member, id, heard: false));
        foreach (var seconds in secondsBetweenBeats)
        {
            hub.Clock.Advance(TimeSpan.FromSeconds(seconds));
            await Get<LessonPlayback>().RecordHeartbeat(member, id, heard: true);
        }
    }

    private async Task ShareAsync(Actor member, string id, bool shared = true, string? node = null) =>
        Assert.Null(
            await Get<LessonShares>().Share(member, id, new ShareLesson(Request(), node ?? _scene.Branch.Id, shared))
        );

    private async Task<List<Actor>> SharersAsync(string id, int count)
    {
        var sharers = new List<Actor>();
        while (sharers.Count < count)
        {
            sharers.Add(await _scene.MemberAsync(_scene.Branch));
            await PlayAsync(sharers[^1], id, 30);
            await ShareAsync(sharers[^1], id);
        }

        return sharers;
    }

    private async Task<IReadOnlyList<BestLesson>> EndMonthAsync()
    {
        GoTo(Month.From(Today).Add(1).First);
        await Get<BestLessons>().Run(hub.Grains, hub.Clock.Now(), default);
        return await Lessons.WonBy(_speaker.Member, DateTimeOffset.UnixEpoch);
    }

    private Task<IReadOnlyList<long>> PointsAsync(Actor member, string rule) =>
        hub.Database.Query<long>(
            $"select points from ledger where member = {member.Member} and rule = {rule} order by seq"
        );
}
