using Grains.Gatherings;
using Platform.Core;

namespace Grains.Tests.Gatherings;

/// <summary>Writing, dealing and judging, without a room around them.</summary>
public sealed class RoundPlayTests
{
    private static readonly DateTimeOffset Noon = new(2026, 7, 8, 4, 0, 0, TimeSpan.Zero);

    private RoundPlay _play = NewPlay(new RoundSecrets(), seed: 1);

    private static RoundPlay NewPlay(RoundSecrets box, int seed) =>
        new("g-1", 1, box, new Random(seed)) { IsWriting = true };

    private static Actor Person(int n) => HubFixture.Actor($"m-{n}");

    private static UnitOfWork At(double seconds) => new("g-1", 1, 0, Noon.AddSeconds(seconds));

    private static GiveOpinion Opinion(int n, string? text = null, int attempt = 0) =>
        new(Person(n), 1, $"key-of-person-{n:0000}-{attempt}", text ?? $"意见{n}");

    private RoundHand Do(RoundMove move, double seconds = 0)
    {
        var answer = _play.Decide(move, At(seconds));
        Assert.Null(answer.Refusal);
        return answer.Hand!;
    }

    private string? Refused(RoundMove move) => _play.Decide(move, At(0)).Refusal?.Rule;

    private string[] Write(int people) => [.. Enumerable.Range(0, people).Select(n => Do(Opinion(n)).Own!.Id)];

    private List<string> JudgeAll(int person, bool more = false)
    {
        var dealt = new List<string>();
        for (var hand = Do(new DealOpinion(Person(person), 1, more)); hand.Next is { } next; dealt.Add(next.Id))
        {
            hand = Do(new JudgeOpinion(Person(person), 1, next.Id, Stance.Agree, more));
        }

        return dealt;
    }

    [Theory]
    [InlineData(10, 10, 0.7225)]
    [InlineData(379, 412, 0.8896)]
    [InlineData(5, 10, 0.2366)]
    [InlineData(0, 7, 0)]
    public void The_lower_bound_is_Wilsons(int agreed, int judged, double lower) =>
        Assert.Equal(lower, Wilson.Lower(agreed, judged), precision: 4);

    [Fact]
    public void Nobody_gets_their_own_opinion_or_one_twice_and_after_ten_only_by_asking()
    {
        var ids = Write(15);

        var first = JudgeAll(0);
        var rest = JudgeAll(0, more: true);

        Assert.Equal(10, first.Count);
        Assert.Equal(ids[1..].Order(), first.Concat(rest).Order());
    }

    [Fact]
    public void Opinions_come_out_five_at_a_time_and_the_rest_when_writing_ends()
    {
        Write(4);
        Assert.Empty(JudgeAll(20));
        Assert.Empty(Do(new ViewRound(Person(20), 1, "意见1")).Alike!);

        Array.ForEach([4, 5], n => Do(Opinion(n)));
        Assert.Equal(5, JudgeAll(20).Count);

        _play.ReleaseAll(At(0));
        Assert.Single(JudgeAll(20));
    }

    [Fact]
    public void Signed_opinions_are_no_crowd_for_an_unsigned_one()
    {
        Array.ForEach([0, 1, 2, 3], n => Do(Opinion(n) with { Named = true }));
        var unsigned = Do(Opinion(4)).Own!.Id;
        Assert.Equal(4, JudgeAll(20).Count);

        Array.ForEach([5, 6, 7], n => Do(Opinion(n)));
        Assert.Empty(JudgeAll(20));

        Do(Opinion(8));
        Assert.Contains(unsigned, JudgeAll(20));
    }

    [Theory]
    [InlineData(false, 5)]
    [InlineData(true, 3)]
    public void Signatures_leave_three_people_who_could_have_written_an_unsigned_opinion(bool hasUnsigned, int names)
    {
        _play.Writers = 6;
        Array.ForEach([0, 1, 2, 3], n => Do(Opinion(n) with { Named = true }));
        Do(Opinion(4) with { Named = !hasUnsigned });
        Assert.Equal(3, JudgeAll(5).Count);

        _play.ReleaseAll(At(0));

        Assert.Equal((2, names), (JudgeAll(5).Count, _play.Secrets.Cards.Count(static it => it.Author is not null)));
    }

    [Fact]
    public void Equal_texts_are_one_opinion_and_each_further_writer_supports_it_once()
    {
        string[] forms = ["食堂加一个窗口", "食堂加一个窗口。", "食堂 加一個窗口！"];
        var ids = Enumerable.Range(0, 22).Select(n => Do(Opinion(n % 11, forms[n % 3])).Own!.Id).ToList();
        _play.ReleaseAll(At(0));

        Assert.Equal(ids.Distinct(), JudgeAll(20));
        Assert.Empty(JudgeAll(10));
        Assert.Equal(
            (1, 10, 11),
            (_play.OpinionCount, _play.Secrets.Find(ids[0])!.Joined, _play.Secrets.Find(ids[0])!.Support)
        );
    }

    [Fact]
    public void Somebody_who_judges_an_opinion_and_then_joins_it_has_one_voice()
    {
        Write(5);
        var id = Do(new DealOpinion(Person(9), 1)).Next!.Id;
        Do(new JudgeOpinion(Person(9), 1, id, Stance.Disagree));

        Do(new JoinOpinion(Person(9), 1, id));
        Do(new JudgeOpinion(Person(9), 1, id, Stance.Disagree));

        Assert.Equal((1, 1), (_play.Secrets.Find(id)!.Support, _play.Secrets.Find(id)!.Voices));
    }

    [Fact]
    public void A_waiting_opinion_is_in_the_seal_whose_length_does_not_depend_on_its_text()
    {
        var text = string.Concat(Enumerable.Repeat("😀", RoundLimits.MaxOpinionLength));
        Do(Opinion(0, "好"));
        var length = _play.Secrets.Seal().Length;
        _play = NewPlay(new RoundSecrets(), seed: 1);
        Do(Opinion(0, text));

        var seal = _play.Secrets.Seal();

        var box = RoundSecrets.Open(System.Runtime.InteropServices.MemoryMarshal.AsBytes<int>(seal).ToArray())!;
        Assert.Equal((length, text, true), (seal.Length, box.Cards[0].Text, box.Cards[0].IsWaiting));
    }

    [Fact]
    public void A_judgment_counts_once_and_only_the_last_can_be_changed()
    {
        var ids = Write(5);
        var first = Do(new DealOpinion(Person(9), 1)).Next!.Id;
        Assert.Equal(
            "opinion.not-dealt",
            Refused(new JudgeOpinion(Person(9), 1, ids.First(it => it != first), Stance.Agree))
        );

        var second = Do(new JudgeOpinion(Person(9), 1, first, Stance.Agree)).Next!.Id;
        Assert.Equal(second, Do(new JudgeOpinion(Person(9), 1, first, Stance.Agree)).Next!.Id);
        Assert.Equal([1, 0, 0], _play.Secrets.Find(first)!.Counts);

        Do(new JudgeOpinion(Person(9), 1, first, Stance.Disagree));
        Do(new JudgeOpinion(Person(9), 1, second, Stance.Skip));
        Assert.Equal(2, Do(new JudgeOpinion(Person(9), 1, first, Stance.Agree)).Judged);
        Assert.Equal([0, 1, 0], _play.Secrets.Find(first)!.Counts);
        Assert.Equal([0, 0, 1], _play.Secrets.Find(second)!.Counts);
    }

    [Fact]
    public void Each_has_one_opinion_and_can_withdraw_it_or_join_an_alike_one()
    {
        Write(4);
        var bus = Do(Opinion(4, "末班车推迟到十点四十五，等一等晚班。")).Own!.Id;
        Assert.Equal(bus, Do(Opinion(4, "末班车推迟到十点四十五，等一等晚班。")).Own!.Id);
        Assert.Equal("opinion.only-one", Refused(Opinion(4, "另一条", attempt: 1)));
        Assert.Equal("opinion.text", Refused(Opinion(5, new string('长', 141))));
        Assert.Equal("opinion.key", Refused(new GiveOpinion(Person(5), 1, "c-1", "太短的 key")));

        Assert.All(["末班车能不能推迟", "末班车", "加开夜里的末班车，上晚班的同事回不了家"], (string typed) =>
            Assert.Equal(bus, Assert.Single(Do(new ViewRound(Person(5), 1, typed)).Alike!).Id)
        );
        Assert.Empty(Do(new ViewRound(Person(5), 1, "晚班没有热饭")).Alike!);
        Assert.True(Do(new JoinOpinion(Person(5), 1, bus)).Own!.Joined);
        Assert.DoesNotContain(bus, JudgeAll(5));

        Assert.Null(Do(new WithdrawOpinion(Person(4), 1, bus)).Own);
        Assert.Null(Do(Opinion(4, "末班车推迟到十点四十五，等一等晚班。")).Own);
        Assert.False(Do(new ViewRound(Person(5), 1)).Own!.Withdrawn);
        Assert.Contains(bus, JudgeAll(6));

        Assert.Null(Do(new WithdrawOpinion(Person(5), 1, bus)).Own);
        Assert.DoesNotContain(bus, JudgeAll(7));
        Assert.Equal("意见5", Do(Opinion(5)).Own!.Text);
    }

    [Fact]
    public void A_seal_opens_to_the_same_round_and_its_length_does_not_depend_on_a_stance()
    {
        var ids = Write(5);
        Do(new JoinOpinion(Person(7), 1, ids[0]));
        var first = Do(new DealOpinion(Person(7), 1)).Next!.Id;
        var hand = Do(new JudgeOpinion(Person(7), 1, first, Stance.Agree));
        var agreeing = _play.Secrets.Seal();
        Do(new JudgeOpinion(Person(7), 1, first, Stance.Skip));
        var seal = _play.Secrets.Seal();

        var box = RoundSecrets.Open(System.Runtime.InteropServices.MemoryMarshal.AsBytes<int>(seal).ToArray())!;
        foreach (var card in box.Cards)
        {
            (card.Text, card.IsReleased) = (_play.Secrets.Find(card.Id)!.Text, true);
        }

        _play = NewPlay(box, seed: 2);
        Assert.Equal(agreeing.Length, seal.Length);
        Assert.Equal(seal, box.Seal());
        Assert.Equal(hand, Do(new ViewRound(Person(7), 1)));
    }

    /// <param name="hurries">Everybody judges as early as Hub lets them, in place of all through the five minutes.</param>
    [Theory]
    [InlineData(false, 0.02)]
    [InlineData(true, 0.03)]
    public void Among_2000_every_opinion_is_judged_ten_times_and_the_best_come_first(bool hurries, double within)
    {
        var gaps = Enumerable.Range(1, 3).Select(seed => Simulate(seed, hurries)).ToList();

        Assert.InRange(gaps.Average(), 0, within);
    }

    /// <summary>Returns by how much the support of the five that lead falls short of the best five's.</summary>
    private double Simulate(int seed, bool hurries)
    {
        const int people = 2_000,
            opinions = 600,
            writingEnds = 180;
        var (random, support) = (new Random(seed), new Dictionary<string, double>());
        _play = NewPlay(new RoundSecrets(), seed);
        _play.ReservesJudgments = true;
        var steps = new PriorityQueue<(int Person, bool Writes), double>();
        for (var n = 0; n < people; n++)
        {
            steps.Enqueue((n, n < opinions), random.NextDouble() * (n < opinions ? writingEnds : 20));
        }

        while (steps.TryDequeue(out var step, out var at) && at < 300)
        {
            if (at >= writingEnds && _play.IsWriting)
            {
                _play.IsWriting = false;
                _play.ReleaseAll(At(at));
            }

            var hand = Do(step.Writes ? Opinion(step.Person) : new DealOpinion(Person(step.Person), 1), at);
            if (step.Writes)
            {
                // The median of five uniform draws is Beta(3, 3).
                support[hand.Own!.Id] = Enumerable.Range(0, 5).Select(_ => random.NextDouble()).Order().ElementAt(2);
            }
            else if (hand.Next is { } next)
            {
                var stance = random.NextDouble() < support[next.Id] ? Stance.Agree : Stance.Disagree;
                hand = Do(new JudgeOpinion(Person(step.Person), 1, next.Id, stance), at);
            }

            if (hand.Judged < 10)
            {
                var pause = hurries ? 8 : (290 - at) / (10 - hand.Judged);
                steps.Enqueue((step.Person, false), at + 1 + (random.NextDouble() * pause));
            }
        }

        Assert.InRange(_play.Secrets.Cards.Min(static it => it.Judged), 10, 20);
        var found = _play.Secrets.Cards.OrderByDescending(static it => Wilson.Lower(it.Agreed, it.Judged)).Take(5);
        return support.Values.OrderDescending().Take(5).Average() - found.Average(it => support[it.Id]);
    }
}
