namespace Grains.Gatherings;

/// <summary>
/// Chooses the opinion that a person judges next: first one that lacks its ten judgments, then one that may still lead.
/// It never looks at how that person has judged.
/// </summary>
internal sealed class Dealer(IReadOnlyList<OpinionCard> cards, Random random)
{
    /// <summary>Twice the twenty that are to be ordered, because the twentieth is only known against those behind it.</summary>
    private const int Contenders = 40;
    private const int DealsBetweenRankings = 20;

    /// <summary>Somebody who holds an opinion for longer may have put the phone away.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private OpinionCard[] _ranked = [];
    private int _dealsSinceRanking;

    /// <summary>Skips count for half, so that an opinion which nobody can judge is not dealt for ever.</summary>
    public static bool IsUnread(OpinionCard card) => card.Judged < RoundLimits.Hand && card.Seen < 2 * RoundLimits.Hand;

    /// <summary>The least judged of those that lack their first judgments.</summary>
    public OpinionCard? Unread(RoundPlayer player, DateTimeOffset now)
    {
        var (chosen, fewest, equals) = ((OpinionCard?)null, RoundLimits.Hand, 0);
        for (var i = 0; i < cards.Count; i++)
        {
            var card = cards[i];
            var expected = card.Judged + (now - card.DealtAt < Patience ? card.Held : 0);
            if (expected > fewest || expected >= RoundLimits.Hand || !IsUnread(card) || !player.MayJudge(card))
            {
                continue;
            }

            // By lot among equals, so that the order of dealing does not tell the order of writing.
            (fewest, equals) = (expected, expected < fewest ? 1 : equals + 1);
            chosen = random.Next(equals) == 0 ? card : chosen;
        }

        return chosen;
    }

    /// <summary>One of those whose support may be highest, by the upper bound. Null if the person has judged them all.</summary>
    public OpinionCard? Promising(RoundPlayer player)
    {
        if (_ranked.Length != cards.Count || ++_dealsSinceRanking >= DealsBetweenRankings)
        {
            _ranked = [.. cards.OrderByDescending(static it => it.IsInPlay ? Wilson.Upper(it.Support, it.Voices) : -1)];
            _dealsSinceRanking = 0;
        }

        var open = _ranked.Where(player.MayJudge).Take(Contenders).ToArray();
        return open.Length == 0 ? null : open[random.Next(open.Length)];
    }
}
