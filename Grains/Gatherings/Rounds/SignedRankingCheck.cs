namespace Grains.Gatherings;

/// <summary>
/// Checks whether signed minutes list a round's opinions in a wrong order, so that officers can be asked to amend them.
/// This only affects rounds that an earlier release stored without ranks. Their lists put opinions without counts last,
/// numbered them arbitrarily, ignored members who had joined an opinion, and kept copies of one text apart.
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

        var lacksJoins = placed.Any(it => it.Judged != ranking.Find(it.Id)!.Judged);
        var lacksLeader = ranking.Standing.Any(it =>
            it.Joined > 0 && it.Support > weakestLeader && !listed.Contains(it.Id)
        );
        // A single opinion without a place is certainly the last.
        var isByChance =
            ranking.Standing.Count(it => ranking.PlaceOf(it.Id) is null) > 1
            && placed.Any(it => ranking.PlaceOf(it.Id) is null);
        var hasCopies = shown.DistinctBy(static it => Folded.Wording(it.Text)).Count() < shown.Length;
        return lacksJoins || lacksLeader || isByChance || hasCopies;
    }
}
