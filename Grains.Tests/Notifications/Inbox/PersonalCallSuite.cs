using Grains.Gatherings;
using Grains.Tests.Core;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Cases;
using Modules.Meetings;
using Platform.Core;

namespace Grains.Tests.Notifications;

public sealed class SqlitePersonalCallTests(SqliteGrains hub) : PersonalCallSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresPersonalCallTests(PostgresGrains hub)
    : PersonalCallSuite(hub),
        IClassFixture<PostgresGrains>;

/// <summary>Whom answers, mentions, reminders of gatherings and late consultations put a line into the inbox.</summary>
public abstract class PersonalCallSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private static int _posts;
    private People _people = null!;

    private string Branch => RoomId.OfChat(_people.Branch.Id);

    public async Task InitializeAsync() => _people = await People.SetAsync(hub.Database, hub.Clock);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task An_answer_in_a_chat_is_a_line_for_whom_it_answers_and_for_nobody_else()
    {
        var device = await Node.UpAsync(hub.Grains, _people.Member.Member);
        var said = await SayAsync(_people.Member, "周六谁有空");
        await SayAsync(_people.Member, "我自己有空", said);
        Assert.Empty(await LinesAsync(Branch));

        var answer = await SayAsync(_people.Officer, "我有空", said);

        Assert.Equal([(_people.Member.Member, $"{Branch}/{answer}", true)], await LinesAsync(Branch));
        Assert.Equal(new Notice(NoticeKinds.Answered, Branch), (await device.NextAsync()).Notice);
        Assert.Equal(
            [($"{Branch}/{answer}", _people.Branch.Name, _people.Officer.Name)],
            await WaitsAsync(_people.Member)
        );
    }

    [Fact]
    public async Task A_mention_means_the_longest_name_that_stands_there_and_everybody_who_bears_it()
    {
        var (family, whole, twin) = (await NamedAsync("欧阳"), await NamedAsync("欧阳娜"), await NamedAsync("欧阳娜"));

        var seq = await SayAsync(_people.Officer, "@欧阳娜你好，＠欧阳 也来；@张三");

        Assert.Equal(
            new[] { family, whole, twin }
                .Select(it => (it.Member, $"{Branch}/{seq}", true))
                .OrderBy(static it => it.Member, StringComparer.Ordinal),
            await LinesAsync(Branch)
        );
    }

    [Fact]
    public async Task An_answer_that_mentions_whom_it_answers_is_one_line_also_where_it_is_a_notice()
    {
        var member = await NamedAsync("司马相");
        var said = await SayAsync(member, "几点开会");

        var answer = (
            await SubmitAsync(
                new Post(_people.Officer, Id(), "@司马相 七点", said, null, Until: hub.Clock.Now().AddDays(1))
            )
        )[0].Seq;

        Assert.Equal(
            $"{Branch}/{answer}",
            Assert.Single(await LinesAsync(Branch), it => it.Member == member.Member).Event
        );
    }

    [Fact]
    public async Task A_notice_takes_no_answer_off_the_list_and_what_was_hidden_stands_on_none()
    {
        var member = await NamedAsync("上官云");
        var said = await SayAsync(member, "材料交给谁");
        var answer = await SayAsync(_people.Officer, "交给我", said);
        var notice = (
            await SubmitAsync(
                new Post(_people.Officer, Id(), "周五前交材料", null, null, Until: hub.Clock.Now().AddDays(1))
            )
        )[0].Seq;
        var mention = await SayAsync(_people.Member, "@上官云 你真慢");
        Assert.Equal(
            [$"{Branch}/{mention}", $"{Branch}/{notice}", $"{Branch}/{answer}"],
            (await WaitsAsync(member)).Select(static it => it.Id)
        );

        await SubmitAsync(new Hide(_people.Officer, mention, "伤人"));

        Assert.Equal(
            [$"{Branch}/{notice}", $"{Branch}/{answer}"],
            (await WaitsAsync(member)).Select(static it => it.Id)
        );
    }

    [Fact]
    public async Task Who_has_left_the_chat_is_told_of_no_answer_there()
    {
        var member = await NamedAsync("诸葛明");
        var said = await SayAsync(member, "我下月调走");
        await hub.Database.Execute($"update membership set until = {hub.Clock.Now()} where member = {member.Member}");

        await SayAsync(_people.Officer, "@诸葛明 一路顺风", said);

        Assert.Empty(await LinesAsync(Branch));
    }

    [Fact]
    public async Task One_person_rings_anothers_phone_three_times_a_day()
    {
        var said = await SayAsync(_people.Member, "在吗");
        for (var nth = 1; nth <= PersonalCall.MaxRings; nth++)
        {
            await SayAsync(_people.Officer, "在", said);
            Assert.Equal(1, await DueAsync());
            await hub.Database.Execute(
                $"update inbox set rang_at = at, next_at = null where place = {Branch} and next_at is not null"
            );
        }

        await SayAsync(_people.Officer, "在在在", said);
        Assert.Equal(0, await DueAsync());
        // Somebody else is still heard, and so is the same person on the next day.
        await SayAsync(await NamedAsync("端木"), "我也在", said);
        Assert.Equal(1, await DueAsync());
        await hub.Database.Execute($"update inbox set next_at = null where place = {Branch}");
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await SayAsync(_people.Officer, "早", said);
        Assert.Equal(1, await DueAsync());
        Assert.Equal(PersonalCall.MaxRings + 3, (await LinesAsync(Branch)).Count);

        Task<long> DueAsync() =>
            hub.Database.First<long>($"select count(*) from inbox where place = {Branch} and next_at is not null");
    }

    [Fact]
    public async Task In_a_gathering_everybody_on_the_roster_can_be_mentioned_and_is_still_summoned_again()
    {
        var absent = await NamedAsync("东方红");
        var info = BuildInfo(hub.Clock.Now());
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(_people.Officer, info, TimeSpan.FromMinutes(30))).Refusal);
        await hub.Database.Execute($"update inbox set at = at - 60001 where place = {info.Id}");

        var answers = await room.Submit(
            "n",
            [
                new Enter(_people.Officer, "d-1"),
                new Post(_people.Officer, Id(), "@东方红 到哪了", null, null),
                new Remind(_people.Officer, absent.Member),
            ]
        );

        Assert.All(answers, static answer => Assert.Null(answer.Refusal));
        Assert.Equal(
            ["Now", "Now", "Soon"],
            await hub.Database.Query<string>(
                $"select urgency from inbox where place = {info.Id} and member = {absent.Member} order by urgency"
            )
        );
    }

    [Fact]
    public async Task An_hour_before_a_planned_gathering_exactly_those_it_will_expect_are_reminded_once()
    {
        await _people.PersonAsync(Category.Guest);
        await _people.PersonAsync(Category.Activist);
        var excused = await _people.PersonAsync();
        var info = BuildInfo(hub.Clock.Now().AddHours(2));
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(_people.Officer, info, TimeSpan.FromMinutes(30))).Refusal);
        Assert.Null((await room.Submit("n", [new ExcuseMember(_people.Officer, excused.Member, "出差")]))[0].Refusal);
        hub.Clock.Advance(TimeSpan.FromMinutes(59));
        await WakeAsync(new MeetingReminders(hub.Database));
        Assert.Empty(await LinesAsync(info.Id));

        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await WakeAsync(new MeetingReminders(hub.Database));
        // As after a restart, some minutes later.
        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        await WakeAsync(new MeetingReminders(hub.Database));

        var reminded = (await LinesAsync(info.Id)).Select(static it => it.Member).ToList();
        Assert.Equal([(info.Id, info.Topic, null)], await WaitsAsync(_people.Member));
        hub.Clock.Advance(TimeSpan.FromMinutes(60));
        await room.Tick();
        Assert.Empty(await WaitsAsync(_people.Member));
        var expected = await hub.Database.Query<string>(
            $"select member from roster_line where gathering = {info.Id} and expected = 1 and member <> {excused.Member} order by member"
        );
        Assert.Equal(2, expected.Count);
        Assert.Equal(expected, reminded);
    }

    [Fact]
    public async Task The_reminder_of_a_planned_gathering_follows_its_new_time_and_an_open_one_keeps_its_own()
    {
        var info = BuildInfo(hub.Clock.Now().AddHours(1));
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(_people.Officer, info, TimeSpan.FromMinutes(30))).Refusal);
        hub.Clock.Advance(TimeSpan.FromMinutes(30));
        var reminders = new MeetingReminders(hub.Database);
        await WakeAsync(reminders);
        var opensAt = hub.Clock.Now().AddHours(2);
        Assert.Equal(RightRefusals.OfficerOnly, await MoveAsync(_people.Member));

        Assert.Null(await MoveAsync(_people.Officer));

        Assert.True(Assert.Single(await WaitsOfAsync()).IsMoved);
        Assert.DoesNotContain(_people.Officer.Member, (await LinesAsync(info.Id)).Select(static it => it.Member));
        hub.Clock.Advance(TimeSpan.FromMinutes(59));
        await room.Tick();
        await WakeAsync(reminders);
        Assert.True(Assert.Single(await WaitsOfAsync()).IsMoved);
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await WakeAsync(reminders);
        Assert.Equal(
            (false, opensAt),
            Assert.Single(await WaitsOfAsync()) is var line ? (line.IsMoved, line.OpensAt!.Value) : default
        );
        hub.Clock.Advance(TimeSpan.FromMinutes(60));
        await room.Tick();
        Assert.Empty(await WaitsOfAsync());
        Assert.Equal(GatheringRefusals.HasOpened, await MoveAsync(_people.Officer));

        async Task<Refusal?> MoveAsync(Actor actor) =>
            (
                await room.Submit(
                    "n",
                    [
                        new Reschedule(
                            actor,
                            opensAt,
                            Was: Edits.Was(new { OpensAt = info.OpensAt.ToUnixTimeMilliseconds() })
                        ),
                    ]
                )
            )[0].Refusal;

        async Task<IEnumerable<Waiting>> WaitsOfAsync() =>
            (
                await hub
                    .Services.GetRequiredService<WaitingNoticeSource>()
                    .Waits(_people.Member.Member, hub.Clock.Now(), default)
            ).Where(it => it.Place == info.Id);
    }

    [Theory]
    [InlineData(29, 2)]
    [InlineData(30, 0)]
    public async Task A_gathering_that_opens_late_calls_nobody_once_its_whole_time_has_passed(
        int minutesLate,
        int called
    )
    {
        var info = BuildInfo(hub.Clock.Now().AddHours(1));
        var room = hub.Grains.GetGrain<IGatheringGrain>(info.Id);
        Assert.Null((await room.Summon(_people.Officer, info, TimeSpan.FromMinutes(30))).Refusal);
        // The hub is down meanwhile.
        hub.Clock.Advance(TimeSpan.FromMinutes(60 + minutesLate));

        await room.Tick();

        Assert.Equal(called, (await LinesAsync(info.Id)).Count);
        // An officer may still call everybody, unless it was not held.
        Assert.Equal(
            called == 0 ? GatheringRefusals.NotOpen : null,
            (await room.Submit("n", [new SummonAgain(_people.Officer)]))[0].Refusal
        );
        Assert.Equal(called, (await LinesAsync(info.Id)).Select(static it => it.Member).Distinct().Count());
    }

    [Fact]
    public async Task A_consultation_that_waits_beyond_the_limit_is_told_to_who_has_it_in_hand_until_somebody_answers()
    {
        var (secretary, deputy) = (await HolderAsync(Role.Secretary), await HolderAsync(Role.Deputy));
        var late = new LateConsultations(
            hub.Database,
            hub.Services.GetRequiredService<ConsultationQueries>(),
            Options.Create(new ConsultationOptions())
        );
        var (open, taken) = (await AskAsync(), await AskAsync());
        Assert.Null((await hub.Grains.GetGrain<IConsultationGrain>(taken).Submit(new TakeInHand(deputy))).Refusal);
        await WakeAsync(late);
        hub.Clock.Advance(new ConsultationOptions().FirstReplyLimit - TimeSpan.FromMinutes(1));
        await WakeAsync(late);
        Assert.Empty(await LinesAsync(open));

        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        await WakeAsync(late);
        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        await WakeAsync(late);

        Assert.Equal([(secretary.Member, true)], (await LinesAsync(open)).Select(static it => (it.Member, it.Due)));
        Assert.Equal([(deputy.Member, true)], (await LinesAsync(taken)).Select(static it => (it.Member, it.Due)));
        Assert.Equal([(taken, "党费", null)], await WaitsAsync(deputy));
        Assert.Null(
            (
                await hub.Grains.GetGrain<IConsultationGrain>(taken).Submit(new Say(deputy, Id(), "请周一来", null))
            ).Refusal
        );
        Assert.Empty(await WaitsAsync(deputy));
        Assert.Equal(
            [(_people.Member.Member, true), (deputy.Member, false)],
            (await LinesAsync(taken)).Select(static it => (it.Member, it.Due)).OrderByDescending(static it => it.Due)
        );

        async Task<string> AskAsync()
        {
            var id = Scene.Id("q-");
            Assert.Null(
                (
                    await hub
                        .Grains.GetGrain<IConsultationGrain>(id)
                        .Open(
                            new OpenConsultation(
                                _people.Member,
                                ConsultationTopic.Dues,
                                "党费",
                                Id(),
                                "怎么交",
                                null,
                                id
                            )
                        )
                ).Refusal
            );
            return id;
        }
    }

    private static string Id() => $"c-{Interlocked.Increment(ref _posts)}";

    private Task WakeAsync(IJob source) => source.Run(hub.Grains, hub.Clock.Now(), default);

    private GatheringInfo BuildInfo(DateTimeOffset opens) =>
        Scene.BuildInfo(_people.Branch, opens: opens) with
        {
            Summoner = _people.Officer.Member,
        };

    private async Task<Actor> NamedAsync(string name) =>
        await _people.ActorAsync((await _people.Scene.MemberAsync(_people.Branch, name)).Id);

    private async Task<Actor> HolderAsync(Role role)
    {
        var holder = await _people.Scene.MemberAsync(_people.Branch);
        await _people.Scene.OfficeAsync(holder, _people.Branch, role);
        return await _people.ActorAsync(holder.Id);
    }

    private async Task<long> SayAsync(Actor actor, string text, long? to = null) =>
        (await SubmitAsync(new Post(actor, Id(), text, to, null)))[0].Seq;

    private async Task<RoomAnswer[]> SubmitAsync(RoomCommand command)
    {
        // Nobody writes faster than that, and names are read once a minute.
        hub.Clock.Advance(TimeSpan.FromSeconds(61));
        var answers = await hub.Grains.GetGrain<IChatGrain>(Branch).Submit("n", [command]);
        Assert.Null(answers[0].Refusal);
        return answers;
    }

    /// <summary>What the member reads of it: where it leads, what it is about, who said it.</summary>
    private async Task<IEnumerable<(string Id, string Title, string? Name)>> WaitsAsync(Actor member) =>
        (
            await hub.Services.GetRequiredService<WaitingNoticeSource>().Waits(member.Member, hub.Clock.Now(), default)
        ).Select(static it => (it.Id, it.Title, it.Name));

    private Task<IReadOnlyList<(string Member, string Event, bool Due)>> LinesAsync(string place) =>
        hub.Database.Query<(string, string, bool)>(
            $"select member, event, case when next_at is null then 0 else 1 end as due from inbox where place = {place} order by member, event"
        );
}
