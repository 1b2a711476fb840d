using Grains.Gatherings;
using Platform.Core;

namespace Demo.Seed;

/// <summary>One of the demo's people in one round. They know only what the room has answered them.</summary>
internal sealed class DemoPlayer(Actor who, int round, Random random)
{
    private const int SkipsOneOf = 14;
    private const int SupportOfVisitors = 75;

    private RoundHand? _hand;

    /// <summary>What they have come to say, until they have said it.</summary>
    public DemoOpinion? Thought { get; set; }

    /// <summary>The key under which they write it. Without one, they look for somebody who has written the same.</summary>
    public string? Key { get; init; }

    /// <summary>Seconds until their next move.</summary>
    public int Pause { get; set; }

    public bool IsBusy => _hand is null or { Next: not null } || Thought is not null;

    private OpinionText? Same =>
        _hand?.Alike?.FirstOrDefault(it => DemoOpinions.Find(it.Text)?.Subject == Thought?.Subject);

    public RoundMove Move()
    {
        if (Thought is not null)
        {
            return Key is not null ? new GiveOpinion(who, round, Key, Thought.Text)
                : Same is { } same ? new JoinOpinion(who, round, same.Id)
                : new ViewRound(who, round, Thought.Text);
        }

        // They go on for a late opinion, as a visitor's mostly is.
        return _hand?.Next is { } next
            ? new JudgeOpinion(who, round, next.Id, StanceOn(next.Text))
            : new DealOpinion(who, round, More: _hand is { Judged: >= RoundLimits.TargetJudgments, Unread: > 0 });
    }

    public void Hear(RoundMove move, RoomAnswer answer)
    {
        // Still on the way to their seat.
        if (answer.Refusal?.Rule == GatheringRefusals.NotInside.Rule)
        {
            return;
        }

        _hand = answer.Hand;
        Thought = move is ViewRound && Same is not null ? Thought : null;
    }

    private Stance StanceOn(string text) =>
        random.Next(SkipsOneOf) == 0 ? Stance.Skip
        : random.Next(100) < (DemoOpinions.Find(text)?.Support ?? SupportOfVisitors) ? Stance.Agree
        : Stance.Disagree;
}
