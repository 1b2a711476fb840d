using Grains.Gatherings;
using Platform.Core;
using Platform.Storage.Journal;

namespace Grains.Tests.Gatherings;

/// <summary>
/// Polls: one ballot each, by those who may, told to the room within a second, and secret where they say so.
/// </summary>
public sealed class PollTests(HubFixture hub) : IClassFixture<HubFixture>
{
    private static readonly PollForm Form = new(
        "p-1",
        "活动时间",
        ["周三", "周五", "周日"],
        1,
        Anonymous: false,
        Electorate.Everyone
    );

    private async Task<TestGathering> With(PollForm form, int members = 5)
    {
        var gathering = await new TestGathering(hub).Opened(members);
        for (var n = 1; n <= members; n++)
        {
            await gathering.Enter($"m-{n}");
        }

        Assert.Null((await gathering.Do(new PreparePoll(HubFixture.Secretary, form))).Refusal);
        Assert.Null((await gathering.Do(new OpenPoll(HubFixture.Secretary, form.Id))).Refusal);
        return gathering;
    }

    private static Task<RoomAnswer> Vote(TestGathering gathering, string member, params int[] choices) =>
        gathering.Do(new Vote(HubFixture.Actor(member), "p-1", $"b-{member}", choices));

    private static async Task<PollState> Poll(TestGathering gathering, IRelayObserver relay) =>
        Assert.Single((await gathering.Grain.Subscribe("n-1", relay))!.State.Polls);

    private IRelayObserver Observer() => hub.Grains.Listen<IRelayObserver>(new TestRelay());

    [Fact]
    public async Task A_prepared_poll_is_seen_by_nobody_until_it_opens_and_survives_the_opening_of_the_room()
    {
        var gathering = new TestGathering(hub);
        gathering.Enrol(2);
        await gathering.Summon(opensIn: TimeSpan.FromHours(1));
        Assert.Equal(
            "right.officer-only",
            (await gathering.Do(new PreparePoll(HubFixture.Actor("m-1"), Form))).Refusal!.Rule
        );
        Assert.Null((await gathering.Do(new PreparePoll(HubFixture.Secretary, Form))).Refusal);
        Assert.Null((await gathering.Do(new PreparePoll(HubFixture.Secretary, Form with { Title = "改过" }))).Refusal);
        await gathering.Pass(TimeSpan.FromHours(1));
        Assert.DoesNotContain(gathering.Stored.Log, static e => e.Poll is not null);

        var opened = await gathering.Do(new OpenPoll(HubFixture.Secretary, "p-1"));

        Assert.Equal("改过", gathering.Stored.Log.Single(e => e.Seq == opened.Seq).Poll!.Title);
        Assert.Equal(opened.Seq, (await gathering.Do(new OpenPoll(HubFixture.Secretary, "p-1"))).Seq);
        Assert.Empty(gathering.Stored.Prepared);
        Assert.Equal("poll.target", (await gathering.Do(new DropPoll(HubFixture.Secretary, "p-1"))).Refusal!.Rule);
    }

    [Fact]
    public async Task Only_in_a_named_opinion_poll_a_vote_can_be_changed_until_it_closes()
    {
        var gathering = await With(Form with { Most = 2 });
        await Vote(gathering, "m-1", 0, 1);
        await Vote(gathering, "m-2", 0);
        await gathering.Pass(RoomLimits.TickInterval);
        Assert.Null((await gathering.Do(new Vote(HubFixture.Actor("m-1"), "p-1", "b-again", [2]))).Refusal);
        await gathering.Pass(RoomLimits.TickInterval);
        Assert.Equal(
            (2L, "1 0 1"),
            (gathering.Stored.Log[^1].Value, string.Join(' ', gathering.Stored.Log[^1].Tally!))
        );

        // The first ballot's retry comes late: the newer one stands.
        Assert.Null((await Vote(gathering, "m-1", 0, 1)).Refusal);
        hub.Database.FailNext(gathering.Id, Commit.Unavailable, written: false);
        await gathering.Post("m-1", "c-crash");

        var voted = Assert.Single((await gathering.Enter("m-1")).Entrance!.Voted);
        Assert.Equal([2], voted.Choices!);
        await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-1"));
        Assert.Equal([1, 0, 1], gathering.Stored.Log[^1].Tally!);
        Assert.Equal(
            "poll.closed",
            (await gathering.Do(new Vote(HubFixture.Actor("m-1"), "p-1", "b-late", [0]))).Refusal!.Rule
        );
    }

    [Fact]
    public async Task A_second_ballot_is_refused_and_a_retry_of_the_first_is_not()
    {
        var gathering = await With(Form with { Anonymous = true });
        Assert.Null((await Vote(gathering, "m-1", 0)).Refusal);
        Assert.Null((await Vote(gathering, "m-1", 0)).Refusal);
        Assert.Equal(
            "poll.voted",
            (await gathering.Do(new Vote(HubFixture.Actor("m-1"), "p-1", "b-other", [1]))).Refusal!.Rule
        );
        Assert.Null((await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-1"))).Refusal);
        Assert.Null((await Vote(gathering, "m-1", 0)).Refusal);
        Assert.Equal("poll.closed", (await Vote(gathering, "m-2", 0)).Refusal!.Rule);
        Assert.Equal(1, gathering.Stored.Log.Single(static e => e.Kind == EntryKind.PollClosed).Value);
    }

    [Theory]
    [InlineData(1, new int[0])]
    [InlineData(1, new[] { 0, 1 })]
    [InlineData(2, new[] { 0, 0 })]
    [InlineData(2, new[] { 3 })]
    [InlineData(2, new[] { -1 })]
    public async Task A_ballot_that_the_form_does_not_allow_is_refused(int max, int[] choices)
    {
        var gathering = await With(Form with { Most = max }, 1);
        Assert.Equal("poll.choice", (await Vote(gathering, "m-1", choices)).Refusal!.Rule);
        Assert.Empty(gathering.Stored.Ballots);
    }

    [Theory]
    [InlineData(Category.Probationary, Relation.Registered, Electorate.Members, null)]
    [InlineData(Category.Activist, Relation.Registered, Electorate.Members, "right.not-member")]
    [InlineData(Category.Activist, Relation.Registered, Electorate.Everyone, null)]
    public async Task Who_may_vote_follows_category_and_relation(
        Category category,
        Relation relation,
        Electorate electorate,
        string? rule
    )
    {
        var gathering = new TestGathering(hub);
        gathering.Enrol(1);
        hub.Database.Members[0] = hub.Database.Members[0] with { Category = category, Relation = relation };
        await gathering.Summon();
        await gathering.Enter("m-1");
        await gathering.Do(new PreparePoll(HubFixture.Secretary, Form with { Electorate = electorate }));
        await gathering.Do(new OpenPoll(HubFixture.Secretary, "p-1"));
        Assert.Equal(rule, (await Vote(gathering, "m-1", 0)).Refusal?.Rule);
        Assert.Equal(rule is null ? 1L : 0L, gathering.Stored.Log[^1].Value);
    }

    [Fact]
    public async Task The_room_learns_the_tally_of_a_named_poll_by_one_entry_a_second_however_many_vote()
    {
        var gathering = await With(Form, 60);
        var before = gathering.Stored.Log.Count;
        await gathering.Grain.Submit(
            "n-1",
            [.. Enumerable.Range(1, 60).Select(n => new Vote(HubFixture.Actor($"m-{n}"), "p-1", "b", [n % 3]))]
        );
        await gathering.Pass(RoomLimits.TickInterval);
        var told = gathering.Stored.Log.Skip(before).ToArray();
        Assert.All(told, static e => Assert.Equal(EntryKind.PollTally, e.Kind));
        Assert.InRange(told.Length, 1, 2);
        Assert.Equal([20, 20, 20], told[^1].Tally!);
        Assert.Equal(60, told[^1].Value);
    }

    [Fact]
    public async Task A_poll_cannot_be_limited_to_voters()
    {
        var gathering = await new TestGathering(hub).Opened(1);
        Assert.Equal(
            "poll.voters",
            (await gathering.Do(new PreparePoll(HubFixture.Secretary, Form with { Electorate = Electorate.Voters })))
                .Refusal
                ?.Rule
        );
    }

    [Fact]
    public async Task The_choices_of_an_anonymous_poll_are_told_at_its_close_and_never_with_a_member()
    {
        var gathering = await With(Form with { Anonymous = true });
        await Vote(gathering, "m-1", 2);
        await gathering.Pass(RoomLimits.TickInterval);
        await Vote(gathering, "m-2", 2);
        await Vote(gathering, "m-3", 0);
        await Vote(gathering, "m-4", 0);
        await Vote(gathering, "m-5", 0);
        await gathering.Pass(RoomLimits.TickInterval);
        Assert.All(gathering.Stored.Ballots, static b => Assert.Null(b.Choices));
        Assert.All(gathering.Stored.Log.Where(static e => e.Kind == EntryKind.PollTally), static e =>
            Assert.Null(e.Tally)
        );
        Assert.Equal(5, gathering.Stored.Log[^1].Value);
        Assert.Null((await Poll(gathering, Observer())).Counts);
        Assert.DoesNotContain(
            "2",
            new Vote(HubFixture.Actor("m-x"), "p", "b", [2]).ToString(),
            StringComparison.Ordinal
        );

        await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-1"));

        var closed = await Poll(gathering, Observer());
        Assert.Equal([3, 0, 2], closed.Counts!);
        Assert.DoesNotContain(gathering.Stored.Log, static e =>
            e.Kind == EntryKind.PollTally && (e.Author ?? e.Subject) is not null
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_a_crash_a_poll_knows_who_has_voted_and_what_was_counted(bool anonymous)
    {
        var gathering = await With(Form with { Anonymous = anonymous });
        await Vote(gathering, "m-1", 1);
        await Vote(gathering, "m-2", 1);
        hub.Database.FailNext(gathering.Id, Commit.Unknown, written: true);
        await Vote(gathering, "m-3", 0);

        Assert.Null((await Vote(gathering, "m-3", 0)).Refusal);
        var voted = await gathering.Enter("m-1", "d-2");

        Assert.Equal(
            ("p-1", anonymous),
            (voted.Entrance!.Voted.Single().Poll, voted.Entrance.Voted.Single().Choices is null)
        );
        await gathering.Enter("m-4");
        await Vote(gathering, "m-4", 2);
        await gathering.Enter("m-5");
        await Vote(gathering, "m-5", 2);
        await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-1"));
        var closed = gathering.Stored.Log.Single(static e => e.Kind == EntryKind.PollClosed);
        Assert.Equal([1, 2, 2], closed.Tally!);
        Assert.Equal(5, closed.Value);
    }

    [Fact]
    public async Task Closing_the_gathering_closes_its_polls_first()
    {
        var gathering = await With(Form with { Anonymous = true });
        for (var n = 1; n <= 5; n++)
        {
            await Vote(gathering, $"m-{n}", n % 2);
        }

        await gathering.Do(new Close(HubFixture.Secretary));
        Assert.Equal(
            [EntryKind.PollClosed, EntryKind.Closed],
            gathering.Stored.Log.TakeLast(2).Select(static e => e.Kind)
        );
        Assert.Equal([2, 3, 0], gathering.Stored.Log[^2].Tally!);
        Assert.Empty(gathering.Stored.BallotCounts);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    public async Task An_anonymous_poll_that_fewer_than_five_answered_tells_no_result_to_anyone(int ballots)
    {
        var gathering = await With(Form with { Anonymous = true });
        for (var n = 1; n <= ballots; n++)
        {
            await Vote(gathering, $"m-{n}", 1);
        }

        await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-1"));

        var closed = gathering.Stored.Log.Single(static e => e.Kind == EntryKind.PollClosed);
        Assert.Equal((ballots, null), (closed.Value, closed.Tally));
        Assert.Equal("poll.target", (await gathering.Do(new PreparePoll(HubFixture.Secretary, Form))).Refusal!.Rule);
    }

    [Theory]
    [InlineData("活动时间？", 6, false)]
    [InlineData("活动 时间", 9, false)]
    [InlineData("活动时间", 5, true, false)]
    [InlineData("活动时间", 6, false, false)]
    // Who answered the first is stored nowhere, so after a restart the same number may be other people.
    [InlineData("活动时间", 5, false)]
    [InlineData("活动时间", 10, true)]
    [InlineData("活动地点", 6, true)]
    public async Task Asked_again_an_anonymous_poll_does_not_give_away_who_voted_only_once(
        string title,
        int ballots,
        bool told,
        bool restart = true
    )
    {
        var gathering = await With(Form with { Anonymous = true }, 10);
        for (var n = 1; n <= 5; n++)
        {
            await Vote(gathering, $"m-{n}", 1);
        }

        await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-1"));
        if (restart)
        {
            hub.Database.FailNext(gathering.Id, Commit.Unavailable, written: false);
            await gathering.Post("m-1", "c-crash");
        }

        await gathering.Do(
            new PreparePoll(HubFixture.Secretary, Form with { Id = "p-2", Title = title, Anonymous = true })
        );
        await gathering.Do(new OpenPoll(HubFixture.Secretary, "p-2"));
        for (var n = 1; n <= ballots; n++)
        {
            await gathering.Enter($"m-{n}");
            Assert.Null(
                (await gathering.Do(new Vote(HubFixture.Actor($"m-{n}"), "p-2", "b", [n > 5 ? 2 : 1]))).Refusal
            );
        }

        await gathering.Do(new ClosePoll(HubFixture.Secretary, "p-2"));

        Assert.Equal(told, gathering.Stored.Log[^1].Tally is not null);
    }

    [Fact]
    public async Task A_poll_whose_counts_are_lost_ends_without_a_result_so_that_it_can_be_held_again()
    {
        var gathering = await With(Form with { Anonymous = true });
        for (var n = 1; n <= 3; n++)
        {
            await Vote(gathering, $"m-{n}", 1);
        }

        await gathering.Pass(RoomLimits.TickInterval);
        gathering.Stored.BallotCounts["p-1"] = new BallotCount("p-1", Counts: null);
        hub.Database.FailNext(gathering.Id, Commit.Unavailable, written: false);
        await gathering.Post("m-1", "c-crash");
        await gathering.Enter("m-4");
        Assert.Equal("poll.closed", (await Vote(gathering, "m-4", 1)).Refusal!.Rule);
        await gathering.Pass(RoomLimits.TickInterval);

        var closed = gathering.Stored.Log.Single(static e => e.Kind == EntryKind.PollClosed);
        Assert.Equal((3L, null), (closed.Value, closed.Tally));
    }

    [Fact]
    public async Task A_form_out_of_bounds_and_a_twenty_first_poll_are_refused()
    {
        var gathering = await new TestGathering(hub).Opened(1);
        PollForm[] bad =
        [
            Form with
            {
                Title = " ",
            },
            Form with
            {
                Title = new string('长', 101),
            },
            Form with
            {
                Options = ["一"],
            },
            Form with
            {
                Options = ["一", "一 "],
            },
            Form with
            {
                Options = [.. Enumerable.Range(0, 21).Select(n => $"{n}")],
            },
            Form with
            {
                Most = 4,
            },
            Form with
            {
                Most = 0,
            },
            Form with
            {
                Id = "有 空",
            },
        ];
        foreach (var form in bad)
        {
            Assert.Equal("poll.form", (await gathering.Do(new PreparePoll(HubFixture.Secretary, form))).Refusal!.Rule);
        }

        for (var n = 0; n < RoomLimits.MaxPolls; n++)
        {
            Assert.Null(
                (await gathering.Do(new PreparePoll(HubFixture.Secretary, Form with { Id = $"p-{n}" }))).Refusal
            );
        }

        Assert.Equal(
            "poll.too-many",
            (await gathering.Do(new PreparePoll(HubFixture.Secretary, Form with { Id = "p-more" }))).Refusal!.Rule
        );
    }
}
