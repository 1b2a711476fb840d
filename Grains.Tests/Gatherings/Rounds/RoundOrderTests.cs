using Grains.Gatherings;
using Platform.Core;

namespace Grains.Tests.Gatherings;

/// <summary>Plays random rounds, keeps its own book of what each person did, and compares the result with it.</summary>
public sealed class RoundOrderTests
{
    private static readonly DateTimeOffset Noon = new(2026, 7, 8, 4, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(3, 50)]
    [InlineData(4, 50)]
    [InlineData(5, 100)]
    [InlineData(6, 200)]
    [InlineData(8, 100)]
    [InlineData(13, 50)]
    [InlineData(40, 10)]
    [InlineData(300, 2)]
    [InlineData(3_000, 1)]
    public void The_order_follows_what_people_did_at_every_size(int people, int seeds)
    {
        foreach (var seed in Enumerable.Range(1, seeds))
        {
            var played = new PlayedRound(people, seed);
            var sheet = played.Close();
            var shown = sheet.Page(OpinionList.Leading, 0, RoundLimits.MaxOpinions, isOfficer: true).Opinions;
            var counts = Array.ConvertAll(shown, it => played.CountsOf(it.Text));

            Assert.Equal(
                played.Held.Values.Select(static it => it.Text).Distinct().Order(),
                shown.Select(static it => it.Text).Order()
            );
            Assert.Equal(
                counts.Select(static it => it.Judged < 5 ? (null, null) : ((int?)it.Agreed, (int?)it.Judged)),
                shown.Select(static it => (it.Agreed, it.Judged))
            );
            Assert.Equal(
                shown.Take(10).Select(static it => it.Id),
                sheet.Recorded().Opinions.Select(static it => it.Id)
            );
            if (played.Judges < 5)
            {
                Assert.All(shown, static it => Assert.Null(it.Place));
                continue;
            }

            var bounds = Array.ConvertAll(counts, static it =>
                (Wilson.Lower(it.Agreed, it.Judged), Wilson.Upper(it.Agreed, it.Judged))
            );
            Assert.Equal(bounds.OrderDescending(), bounds);
            Assert.Equal(bounds.Select(it => (int?)Array.IndexOf(bounds, it) + 1), shown.Select(static it => it.Place));
        }
    }

    private sealed class PlayedRound
    {
        private readonly Random _random;
        private readonly RoundPlay _play;
        private readonly Dictionary<string, Dictionary<int, Stance>> _stances = [];
        private readonly Dictionary<int, string> _lastJudged = [];
        private readonly HashSet<int> _judges = [];

        public PlayedRound(int people, int seed)
        {
            _random = new Random(seed);
            _play = new RoundPlay("g-1", 1, new RoundSecrets(), new Random(seed)) { IsWriting = true };
            for (var step = 0; step < 3 * people; step++)
            {
                Act(_random.Next(people), step, texts: Math.Max(3, people / 5));
            }

            _play.IsWriting = false;
            _play.ReleaseAll(NewDraft());
            for (var person = 0; person < people; person++)
            {
                for (var left = _random.Next(11); left > 0 && Judge(person); left--) { }
            }
        }

        /// <summary>The opinion that each person has, and whether somebody else wrote it.</summary>
        public Dictionary<int, (string Text, bool HasJoined)> Held { get; } = [];

        public int Judges =>
            _judges.Union(Held.Where(static it => it.Value.HasJoined).Select(static it => it.Key)).Count();

        public (int Agreed, int Judged) CountsOf(string text)
        {
            var stances = _stances[text];
            var joined = Held.Count(it => it.Value == (text, true) && !stances.ContainsKey(it.Key));
            return (
                joined + stances.Values.Count(static it => it == Stance.Agree),
                joined + stances.Values.Count(static it => it != Stance.Skip)
            );
        }

        public RoundRanking Close() =>
            new(
                new RoundRow(
                    1,
                    "c-1",
                    1,
                    "问题",
                    5,
                    "m-0",
                    Noon,
                    Noon,
                    Noon,
                    RoundStage.Published,
                    _play.Secrets.People,
                    0
                ),
                OpinionResult
                    .GetAll(_play.Secrets)
                    .Select(it => new OpinionRow(
                        it.Id,
                        _play.Secrets.Find(it.Id)!.Text!,
                        null,
                        null,
                        1,
                        it.Joined,
                        it.Seen,
                        it.Standing,
                        it.Judged,
                        it.Agreed,
                        null,
                        false,
                        null,
                        null,
                        null,
                        null
                    )),
                new Dictionary<string, OpinionReply>()
            );

        private static UnitOfWork NewDraft() => new("g-1", 1, 0, Noon);

        private static Actor Person(int n) => HubFixture.Actor($"m-{n}");

        private RoundHand? Do(RoundMove move) => _play.Decide(move, NewDraft()).Hand;

        private void Act(int person, int step, int texts)
        {
            var (who, choice, text) = (Person(person), _random.Next(10), $"意见{_random.Next(texts)}");
            if (
                choice < 4
                && Do(new GiveOpinion(who, 1, $"key-of-step-{step:00000}", text, Named: choice == 0)) is not null
            )
            {
                Take(person, text);
            }
            else if (
                choice is 4 or 5
                && !Held.ContainsKey(person)
                && Do(new ViewRound(who, 1, text))!.Alike is [var alike, ..]
            )
            {
                Assert.NotNull(Do(new JoinOpinion(who, 1, alike.Id)));
                Take(person, alike.Text);
            }
            else if (choice == 6 && Held.Remove(person))
            {
                Do(new WithdrawOpinion(who, 1, Do(new ViewRound(who, 1))!.Own!.Id));
            }
            else if (choice > 6)
            {
                Judge(person);
            }
        }

        private void Take(int person, string text)
        {
            var joins = Held.Values.Any(it => it.Text == text);
            Held.Add(person, (text, joins));
            if (!joins)
            {
                _stances[text] = [];
            }
            else if (_lastJudged.GetValueOrDefault(person) == text && _stances[text].ContainsKey(person))
            {
                _stances[text][person] = Stance.Agree;
            }
        }

        private bool Judge(int person)
        {
            if (Do(new DealOpinion(Person(person), 1))!.Next is not { } next)
            {
                return false;
            }

            // An opinion's last digit says how popular it is.
            var stance =
                _random.Next(5) == 0 ? Stance.Skip
                : _random.Next(9) < next.Text[^1] - '0' + 2 ? Stance.Agree
                : Stance.Disagree;
            Do(new JudgeOpinion(Person(person), 1, next.Id, stance));
            _stances[next.Text].Add(person, stance);
            _lastJudged[person] = next.Text;
            _judges.Add(person);
            return true;
        }
    }
}
