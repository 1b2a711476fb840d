using Grains.Gatherings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Gatherings;

/// <summary>What a gathering promises, on whichever runtime this build has.</summary>
public sealed class GatheringTests(HubFixture hub) : IClassFixture<HubFixture>
{
    private TestGathering New() => new(hub);

    [Fact]
    public async Task A_summons_opens_at_once_and_again_answers_the_same()
    {
        var gathering = New();
        gathering.Enrol(3);
        var first = await gathering.Summon();
        var second = await gathering.Summon();
        Assert.Equal(GatheringState.Open, first.Gathering!.Terms.State);
        Assert.Equal(first.Gathering.Info.SummonedAt, second.Gathering!.Info.SummonedAt);
        Assert.Equal(3, second.Gathering.Counts.Expected);
        Assert.Equal([EntryKind.Opened], gathering.Stored.Log.Select(e => e.Kind));
    }

    [Fact]
    public async Task Only_an_officer_of_the_node_or_above_summons()
    {
        var elsewhere = HubFixture.Actor("m-9", new Office(Role.Secretary, "b-2", "/b-0/b-2/"));
        Assert.Equal(RightRefusals.OfficerOnly.Rule, (await New().Summon(actor: elsewhere)).Refusal!.Rule);
        Assert.Equal(
            RightRefusals.OfficerOnly.Rule,
            (await New().Summon(actor: HubFixture.Actor("m-1"))).Refusal!.Rule
        );
    }

    [Theory]
    [InlineData("", 30, "gathering.topic")]
    [InlineData("题", 4, "gathering.length")]
    [InlineData("题", 241, "gathering.length")]
    public async Task A_summons_out_of_bounds_is_refused_by_its_rule(string topic, int minutes, string rule) =>
        Assert.Equal(rule, (await New().Summon(topic, TimeSpan.FromMinutes(minutes))).Refusal!.Rule);

    [Fact]
    public async Task Another_gathering_under_the_same_id_is_a_conflict()
    {
        var gathering = await New().Opened(1);
        Assert.Equal("request.conflict", (await gathering.Summon("另一个题目")).Refusal!.Rule);
    }

    [Fact]
    public async Task A_planned_gathering_opens_when_its_time_comes()
    {
        var gathering = New();
        gathering.Enrol(2);
        var planned = await gathering.Summon(opensIn: TimeSpan.FromHours(1));
        Assert.Equal(GatheringState.Planned, planned.Gathering!.Terms.State);
        Assert.Equal("gathering.not-open", (await gathering.Enter("m-1")).Refusal!.Rule);
        Assert.Null((await gathering.Do(new ExcuseMember(HubFixture.Actor("m-2"), "m-2", "出差"))).Refusal);
        await gathering.Pass(TimeSpan.FromHours(1));
        Assert.Null((await gathering.Enter("m-1")).Refusal);
        Assert.Equal(new Counts(2, 1, 1, 1, 2, 1), await gathering.Counts());
    }

    [Fact]
    public async Task Sequence_numbers_are_dense_and_a_retry_answers_the_first()
    {
        var gathering = await New().Opened(2);
        await gathering.Enter("m-1");
        var first = await gathering.Post("m-1", "c-1");
        var second = await gathering.Post("m-1", "c-2");
        var retry = await gathering.Post("m-1", "c-1", "别的内容");
        Assert.Equal([2L, 3L, 2L], [first.Seq, second.Seq, retry.Seq]);
        Assert.Equal(Enumerable.Range(1, 3).Select(n => (long)n), gathering.Stored.Log.Select(e => e.Seq));
    }

    [Fact]
    public async Task The_same_client_id_of_another_member_is_another_message()
    {
        var gathering = await New().Opened(2);
        await gathering.Enter("m-1");
        await gathering.Enter("m-2");
        Assert.NotEqual((await gathering.Post("m-1", "c-1")).Seq, (await gathering.Post("m-2", "c-1")).Seq);
    }

    [Fact]
    public async Task Who_joined_the_branch_during_its_meeting_is_told_why_there_is_no_seat()
    {
        var gathering = await New().Opened(1);
        Assert.Equal(GatheringRefusals.JoinedLater, (await gathering.Enter("m-77")).Refusal);
    }

    [Fact]
    public async Task Who_is_not_on_the_roster_finds_nothing()
    {
        var gathering = await New().Opened(1);
        var stranger = HubFixture.Actor("m-77") with { Node = "b-2", Path = "/b-0/b-2/" };
        Assert.Equal("request.not-found", (await gathering.Do(new Enter(stranger, "d-1"))).Refusal!.Rule);
        Assert.Equal("gathering.not-inside", (await gathering.Post("m-77", "c-1")).Refusal!.Rule);
    }

    [Fact]
    public async Task Frames_reach_a_relay_after_the_commit_and_in_order()
    {
        var gathering = await New().Opened(2);
        var relay = new TestRelay();
        var snapshot = await gathering.Grain.Subscribe("n-1", hub.Grains.Listen<IRelayObserver>(relay));
        Assert.Equal(1, snapshot!.State.Head);
        await gathering.Enter("m-1");
        await gathering.Post("m-1", "c-1", "<b>一</b>");
        var frame = await relay.Entries();
        Assert.Equal((2L, "<b>一</b>"), (frame.Entries[0].Seq, frame.Entries[0].Text));
        Assert.Equal(snapshot.Incarnation, frame.Incarnation);
        GC.KeepAlive(relay);
    }

    [Theory]
    [InlineData(1, 4)]
    [InlineData(4, 4)]
    [InlineData(4, 400)]
    public async Task A_post_leaves_the_silo_once_for_each_web_node_however_many_are_inside(int nodes, int members)
    {
        var gathering = await New().Opened(members);
        TestRelay[] relays = [.. Enumerable.Range(0, nodes).Select(static _ => new TestRelay())];
        await Task.WhenAll(
            relays.Select(
                (relay, nth) => gathering.Grain.Subscribe($"n-{nth}", hub.Grains.Listen<IRelayObserver>(relay))
            )
        );
        await Task.WhenAll(
            Enumerable.Range(1, members).Select(nth => gathering.Enter($"m-{nth}", node: $"n-{nth % nodes}"))
        );

        var (first, second) = (await gathering.Post("m-1", "c-1"), await gathering.Post("m-2", "c-2"));

        foreach (var relay in relays)
        {
            Assert.Equal(
                (first.Seq, second.Seq),
                (Assert.Single((await relay.Entries()).Entries).Seq, Assert.Single((await relay.Entries()).Entries).Seq)
            );
        }
    }

    [Fact]
    public async Task Hiding_muting_and_slow_mode_are_entries_that_bind()
    {
        var gathering = await New().Opened(2);
        await gathering.Enter("m-1");
        var post = await gathering.Post("m-1", "c-1");
        Assert.Equal(
            "gathering.not-inside",
            (await gathering.Do(new React(HubFixture.Actor("m-2"), post.Seq, "👍", true))).Refusal!.Rule
        );
        Assert.Equal(
            "right.officer-only",
            (await gathering.Do(new Hide(HubFixture.Actor("m-2"), post.Seq, "x"))).Refusal!.Rule
        );
        Assert.Null((await gathering.Do(new Hide(HubFixture.Secretary, post.Seq, "偏题"))).Refusal);
        Assert.Equal(
            "hide.target",
            (await gathering.Do(new Hide(HubFixture.Secretary, post.Seq, "偏题"))).Refusal!.Rule
        );
        Assert.Null((await gathering.Do(new SetSlowMode(HubFixture.Secretary, 30))).Refusal);
        Assert.Equal("post.slow-mode", (await gathering.Post("m-1", "c-2")).Refusal!.Rule);
        Assert.Null((await gathering.Do(new SetSlowMode(HubFixture.Secretary, 0))).Refusal);
        Assert.Null((await gathering.Do(new Mute(HubFixture.Secretary, "m-1", "离题"))).Refusal);
        Assert.Equal("post.muted", (await gathering.Post("m-1", "c-3")).Refusal!.Rule);
        Assert.Null((await gathering.Do(new Mute(HubFixture.Secretary, "m-1", null))).Refusal);
        Assert.Null((await gathering.Post("m-1", "c-4")).Refusal);
    }

    [Fact]
    public async Task Who_is_muted_reads_why_whenever_they_come_in_until_they_may_speak_again()
    {
        var gathering = await New().Opened(2);
        await gathering.Enter("m-1");
        Assert.Equal("mute.reason", (await gathering.Do(new Mute(HubFixture.Secretary, "m-1", " "))).Refusal!.Rule);
        Assert.Null((await gathering.Do(new Mute(HubFixture.Secretary, "m-1", "离题"))).Refusal);
        hub.Database.FailNext(gathering.Id, Commit.Unavailable, written: false);
        await gathering.Do(new SetSlowMode(HubFixture.Secretary, 30));

        var muted = (await gathering.Enter("m-1")).Entrance!;
        await gathering.Do(new Mute(HubFixture.Secretary, "m-1", null));
        var free = (await gathering.Enter("m-1")).Entrance!;

        Assert.Equal((false, "离题"), (muted.MaySpeak, muted.WhyMuted));
        Assert.Equal((true, null), (free.MaySpeak, free.WhyMuted));
    }

    [Fact]
    public async Task Reactions_become_one_counter_entry_and_doubles_change_nothing()
    {
        var gathering = await New().Opened(3);
        foreach (var member in new[] { "m-1", "m-2" })
        {
            await gathering.Enter(member);
        }

        var post = await gathering.Post("m-1", "c-1");
        foreach (var member in new[] { "m-1", "m-2", "m-2" })
        {
            Assert.Null((await gathering.Do(new React(HubFixture.Actor(member), post.Seq, "👏", true))).Refusal);
        }

        await gathering.Grain.Tick();
        var counters = gathering
            .Stored.Log.Where(e => e.Kind == EntryKind.Reactions)
            .SelectMany(e => e.Counters!)
            .ToList();
        Assert.Equal(new ReactionCount(post.Seq, "👏", 2), counters[^1]);
        Assert.Equal(
            "react.emoji",
            (await gathering.Do(new React(HubFixture.Actor("m-1"), post.Seq, "💣", true))).Refusal!.Rule
        );
    }

    [Fact]
    public async Task It_warns_five_minutes_before_extends_and_closes_by_itself()
    {
        var gathering = await New().Opened(1);
        await gathering.Pass(TimeSpan.FromMinutes(26));
        Assert.Equal(EntryKind.Closing, gathering.Stored.Log[^1].Kind);
        Assert.Null((await gathering.Do(new Extend(HubFixture.Secretary, 10))).Refusal);
        Assert.Equal("gathering.extend", (await gathering.Do(new Extend(HubFixture.Secretary, 61))).Refusal!.Rule);
        await gathering.Pass(TimeSpan.FromMinutes(10));
        Assert.Equal(EntryKind.Closing, gathering.Stored.Log[^1].Kind);
        await gathering.Pass(TimeSpan.FromMinutes(5));
        Assert.Equal(EntryKind.Closed, gathering.Stored.Log[^1].Kind);
        Assert.Equal("gathering.not-open", (await gathering.Post("m-1", "c-1")).Refusal!.Rule);
    }

    [Fact]
    public async Task Minutes_are_drafted_signed_once_and_amended_visibly()
    {
        var gathering = await New().Opened(3);
        await gathering.Enter("m-1");
        await gathering.Post("m-1", "c-1");
        await gathering.Do(new Decide(HubFixture.Secretary, "c-2", "成立学习小组"));
        await gathering.Do(new ExcuseMember(HubFixture.Secretary, "m-2", "出差"));
        await gathering.Do(new Close(HubFixture.Secretary));
        var draft = gathering.Stored.Minutes.Single();
        Assert.Equal(
            (3, 1, 1, 1),
            (draft.Body.Counts.Expected, draft.Body.Counts.Present, draft.Body.Counts.Excused, draft.Body.Counts.Absent)
        );
        Assert.Equal(["成立学习小组"], draft.Body.Decisions);

        Assert.Equal(
            "request.not-found",
            (await gathering.Grain.SignMinutes(HubFixture.Actor("m-1"), 1, "", null)).Refusal!.Rule
        );
        var signed = await gathering.Grain.SignMinutes(HubFixture.Secretary, 1, "到会踊跃", null);
        var again = await gathering.Grain.SignMinutes(HubFixture.Secretary, 1, "到会踊跃", null);
        Assert.Equal(signed.Minutes!.Version, again.Minutes!.Version);
        Assert.Equal(
            "minutes.reason",
            (await gathering.Grain.SignMinutes(HubFixture.Secretary, 2, "改", null)).Refusal!.Rule
        );
        Assert.Equal(
            "minutes.version",
            (await gathering.Grain.SignMinutes(HubFixture.Secretary, 1, "改", "笔误")).Refusal!.Rule
        );
        var amended = await gathering.Grain.SignMinutes(HubFixture.Secretary, 2, "改", "笔误");
        Assert.Equal((3, "笔误"), (amended.Minutes!.Version, amended.Minutes.Reason));
        Assert.Equal(
            [null, "到会踊跃", "改"],
            gathering.Stored.Minutes.Select(m => m.SignedBy is null ? null : m.Body.Remarks)
        );
    }

    [Fact]
    public async Task Points_follow_the_facts_and_hiding_takes_them_back()
    {
        var (gathering, first) = await InCompany("m-20");
        for (var n = 1; n <= 5; n++)
        {
            Assert.Null((await gathering.Post("m-20", $"c-{n}")).Refusal);
        }

        await gathering.Do(new Hide(HubFixture.Secretary, first, "重复"));
        hub.Clock.Advance(TimeSpan.FromMinutes(20));
        await gathering.Do(new Close(HubFixture.Secretary));
        var mine = await Earned(gathering, "m-20");
        Assert.Equal(2, mine.Where(e => e.Rule == PointRules.Spoke).Sum(e => e.Points));
        Assert.Contains(mine, e => e is { Rule: PointRules.Spoke, Reversal: true, Points: -1 });
        Assert.Equal(5, mine.Single(e => e.Rule == PointRules.FlashAttended).Points);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task After_the_closing_too_points_go_with_a_hidden_message_and_come_back_with_it(bool afterCrash)
    {
        var member = $"m-3{afterCrash}";
        var (gathering, seq) = await InCompany(member);
        Assert.Equal(seq, (await gathering.Post(member, "c-1")).Seq);
        await gathering.Do(new Close(HubFixture.Secretary));
        Assert.Equal(1, (await Earned(gathering, member)).Sum(static e => e.Points));
        if (afterCrash)
        {
            hub.Database.FailNext(gathering.Id, Commit.Unavailable, written: false);
            await gathering.Do(new Hide(HubFixture.Secretary, seq, "离题"));
        }

        Assert.Null((await gathering.Do(new Hide(HubFixture.Secretary, seq, "离题"))).Refusal);
        Assert.Equal(0, (await Earned(gathering, member)).Sum(static e => e.Points));
        var deputy = HubFixture.Actor("m-deputy", new Office(Role.Deputy, "b-1", "/b-0/b-1/"));
        await gathering.Do(new Appeal(HubFixture.Actor(member), seq, "断章取义"));
        Assert.Null((await gathering.Do(new DecideAppeal(deputy, seq, true, ""))).Refusal);

        Assert.Equal([1, -1, 1], (await Earned(gathering, member)).Select(static e => e.Points));
    }

    [Fact]
    public async Task Recalling_and_posting_again_leaves_one_point()
    {
        var (gathering, _) = await InCompany("m-20");
        for (var nth = 0; nth < 4; nth++)
        {
            var seq = (await gathering.Post("m-20", $"recalled-{nth}", $"周六 {nth} 点")).Seq;
            Assert.Null((await gathering.Do(new TakeBack(HubFixture.Actor("m-20"), seq))).Refusal);
        }

        await gathering.Post("m-20", "kept", "周六 3 点");
        await gathering.Post("m-20", "repeated", "周六 3 点");

        Assert.Equal(1, (await Earned(gathering, "m-20")).Sum(static e => e.Points));
    }

    [Fact]
    public async Task Counting_and_single_signs_earn_nothing()
    {
        var (gathering, _) = await InCompany("m-20");
        foreach (var text in new[] { "1", "2", "3", "666", "a", "哈哈哈", "。。", "👍" })
        {
            Assert.Null((await gathering.Post("m-20", $"c-{Guid.NewGuid():N}", text)).Refusal);
        }

        await gathering.Post("m-20", "said", "同意");

        Assert.Single(await Earned(gathering, "m-20"), static e => e.Rule == PointRules.Spoke);
    }

    [Fact]
    public async Task The_same_words_again_earn_nothing()
    {
        var (gathering, _) = await InCompany("m-20");
        foreach (
            var (text, n) in new[] { "好的", "好的！", " 好 的", "我同意第二条" }.Select(static (text, n) => (text, n))
        )
        {
            Assert.Null((await gathering.Post("m-20", $"again-{n}", text)).Refusal);
        }

        Assert.Equal(2, (await Earned(gathering, "m-20")).Count(static e => e.Rule == PointRules.Spoke));
    }

    [Theory]
    [InlineData(3, 10, 2, 5)]
    [InlineData(2, 10, 0, 0)]
    [InlineData(3, 9, 2, 0)]
    public async Task Points_need_company_and_a_gathering_that_lasts(int inside, int minutes, int spoke, int attended)
    {
        var gathering = await New().Opened(3);
        var members = gathering.Stored.Roster!.Select(static line => line.Member).Take(inside).ToArray();
        foreach (var member in members)
        {
            await gathering.Enter(member);
        }

        await gathering.Post(members[0], "c-1");
        await gathering.Post(members[0], "c-2");
        hub.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await gathering.Do(new Close(HubFixture.Secretary));

        var due = await Earned(gathering, members[0]);
        Assert.Equal(
            (spoke, attended > 0 ? 1 : 0),
            (
                due.Count(static e => e.Rule == PointRules.Spoke),
                due.Count(static e => e.Rule == PointRules.FlashAttended)
            )
        );
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(-1, false)]
    [InlineData(1, true)]
    [InlineData(-1, true)]
    public async Task R28_a_clock_that_is_set_closes_no_room_silences_nobody_and_adds_no_attendance(
        int hours,
        bool crash
    )
    {
        var gathering = await New().Opened(2);
        await gathering.Enter("m-1");
        await gathering.Do(new SetSlowMode(HubFixture.Secretary, 5));
        Assert.Null((await gathering.Post("m-1", "c-1")).Refusal);
        var closesAt = gathering.Stored.Row.Terms.ClosesAt;
        await gathering.Pass(TimeSpan.FromMinutes(10));
        var relay = new TestRelay();
        await gathering.Grain.Subscribe("n-2", hub.Grains.Listen<IRelayObserver>(relay));
        await gathering.Enter("m-2", node: "n-2");

        hub.Clock.Set(TimeSpan.FromHours(hours));
        try
        {
            await gathering.Grain.Tick();
            Assert.Null((await gathering.Post("m-1", "c-2")).Refusal);
            await gathering.Pass(RoomLimits.Linger);
            Assert.Null((await gathering.Post("m-2", "c-2")).Refusal);
            Assert.Equal(closesAt.AddHours(hours), gathering.Stored.Row.Terms.ClosesAt);
            Assert.Equal(
                closesAt.AddHours(hours).ToUnixTimeMilliseconds(),
                gathering.Stored.Log.Single(static e => e.Kind == EntryKind.Extended).Value
            );
            if (crash)
            {
                hub.Database.FailNext(gathering.Id, Commit.Unavailable, written: false);
                await gathering.Post("m-1", "c-3");
                await gathering.Enter("m-1");
            }

            await gathering.Pass(TimeSpan.FromMinutes(14));
            Assert.Null((await gathering.Post("m-1", "c-4")).Refusal);
            Assert.DoesNotContain(gathering.Stored.Log, static e => e.Kind == EntryKind.Closing);
            await gathering.Pass(TimeSpan.FromMinutes(1.5));
            Assert.Contains(gathering.Stored.Log, static e => e.Kind == EntryKind.Closing);
            await gathering.Pass(TimeSpan.FromMinutes(5));
            Assert.Equal(EntryKind.Closed, gathering.Stored.Log[^1].Kind);
            Assert.InRange((await gathering.Status("m-1")).Seconds, 30 * 60, 31 * 60);
        }
        finally
        {
            hub.Clock.Set(TimeSpan.FromHours(-hours));
        }

        GC.KeepAlive(relay);
    }

    // A room in which this member and two more are; answers the seq of the next entry.
    private async Task<(TestGathering Gathering, long Next)> InCompany(string member)
    {
        var gathering = New();
        gathering.Enrol(3);
        hub.Database.Members[0] = hub.Database.Members[0] with { Member = member };
        Assert.Null((await gathering.Summon()).Refusal);
        foreach (var who in new[] { member, "m-2", "m-3" })
        {
            await gathering.Enter(who);
        }

        return (gathering, gathering.Stored.Log[^1].Seq + 1);
    }

    // What the member's ledger holds of this gathering once nothing is due any more.
    private async Task<List<LedgerEntry>> Earned(TestGathering gathering, string member)
    {
        await Until(async () =>
        {
            await gathering.Grain.Tick();
            return hub.Database.DueAwards.All(d => Caps.GroupOf(d.Source) != gathering.Id);
        });
        return [.. hub.Database.LedgerOf(member).Where(e => Caps.GroupOf(e.Source) == gathering.Id)];
    }

    private static async Task Until(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(Timing.Hang);
        while (!await holds())
        {
            patience.Token.ThrowIfCancellationRequested();
            await Task.Yield();
        }
    }
}
