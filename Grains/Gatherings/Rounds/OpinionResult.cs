namespace Grains.Gatherings;

/// <summary>All that is kept of an opinion's judgments when its round closes.</summary>
/// <param name="Standing">From 1. Equal opinions share it. With few judges an order would tell how they judged, so it is 0 for all.</param>
/// <param name="Judged">With those who joined it. Null, like <paramref name="Agreed"/>, if they are too few to be told.</param>
public sealed record OpinionResult(string Id, int Joined, int Seen, int Standing, int? Judged, int? Agreed)
{
    /// <summary>The order is decided here, because counts that are too small to be stored still belong in it.</summary>
    public static IEnumerable<OpinionResult> GetAll(RoundBox box)
    {
        var isOrdered = box.Players.Count(static it => it.HasJoined || !it.Seen.IsEmpty) >= RoundLimits.Crowd;
        var ranks = box
            .Cards.Where(static it => it.Text is not null)
            .GroupBy(static it => (Wilson.Lower(it.Support, it.Voices), Wilson.Upper(it.Support, it.Voices)))
            .OrderByDescending(static it => it.Key)
            .Index();
        return from rank in ranks
            from card in rank.Item
            let isTold = card.Voices >= RoundLimits.Crowd
            orderby card.Key
            select new OpinionResult(
                card.Id,
                card.Joined,
                card.Seen,
                isOrdered ? rank.Index + 1 : 0,
                isTold ? card.Voices : null,
                isTold ? card.Support : null
            );
    }
}
