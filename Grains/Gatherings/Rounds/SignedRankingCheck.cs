namespace Grains.Gatherings;

/// <summary>
/// Checks whether signed minutes list the opinions of a round (members' answers to the chair's question) in a wrong
/// order, so that officers can be asked to amend them. This only affects rounds that an earlier release stored without
/// ranks. Their lists put opinions without counts last, numbered them arbitrarily, ignored members who had joined
/// (adopted) an opinion, and kept copies of one text apart.
/// </summary>
public sealed class SignedRankingCheck(RoundResults results) : IFeature
{
    /// <summary>
    /// Returns false once the opinions are erased, because there would be nothing to base an amendment on.
    /// </summary>
    public async Task<bool> IsWrong(string gathering, MinutesVersion signed)
    {
        foreach (var round in signed.Body.Record?.Discussion?.Rounds ?? [])
        {
            // The pattern selects a round stored without ranks: the first of its listed opinions has none.
            if (
                await results.GetRanking(gathering, round.Number) is { Standing: [{ Standing: null }, ..] } ranking
                && IsWrong(round, ranking)
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsWrong(RoundView signed, RoundRanking ranking)
    {
        var shown = Array.FindAll(signed.Opinions, static it => it.Hidden is null);
        var placed = Array.FindAll(shown, it => it.Place is not null && ranking.Stands(it.Id));
        var listed = signed
            .Opinions.SelectMany(static it => it.Merged.Prepend(it))
            .Select(static it => it.Id)
            .ToHashSet();
        var weakestLeader = placed
            .Where(static it => it.Place <= RoundLimits.Leading)
            .Min(it => ranking.Find(it.Id)?.Support);

        // The ranking's Judged includes those who joined, so a different signed count has left them out.
        var lacksJoins = placed.Any(it => it.Judged != ranking.Find(it.Id)!.Judged);
        var omitsJoinedOpinionAboveLeaders = ranking.Standing.Any(it =>
            it.Joined > 0 && it.Support > weakestLeader && !listed.Contains(it.Id)
        );
        // The minutes number an opinion that the ranking cannot place. A single such opinion is certainly the last.
        var isNumberedArbitrarily =
            ranking.Standing.Count(it => ranking.PlaceOf(it.Id) is null) > 1
            && placed.Any(it => ranking.PlaceOf(it.Id) is null);
        var hasCopies = shown.DistinctBy(static it => Folded.Wording(it.Text)).Count() < shown.Length;
        return lacksJoins || omitsJoinedOpinionAboveLeaders || isNumberedArbitrarily || hasCopies;
    }
}
