namespace Grains.Gatherings;

/// <summary>
/// Finds signed records whose rounds are in a wrong order. That can only be a round which was closed without ranks: it put
/// opinions without counts last, numbered them by chance, ignored those who joined, and kept copies of one text apart.
/// </summary>
public sealed class SignedOrders(RoundResults results) : IFeature
{
    /// <summary>False once the opinions are erased, because an amendment would have nothing to go by.</summary>
    public async Task<bool> IsWrong(string gathering, MinutesVersion signed)
    {
        foreach (var round in signed.Body.Record?.Discussion?.Rounds ?? [])
        {
            if (
                await results.Sheet(gathering, round.Number) is { Standing: [{ Standing: null }, ..] } sheet
                && IsWrong(round, sheet)
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsWrong(RoundView signed, RoundSheet sheet)
    {
        var shown = Array.FindAll(signed.Opinions, static it => it.Hidden is null);
        var placed = Array.FindAll(shown, it => it.Place is not null && sheet.Stands(it.Id));
        var listed = signed
            .Opinions.SelectMany(static it => it.Merged.Prepend(it))
            .Select(static it => it.Id)
            .ToHashSet();
        var weakestLeader = placed
            .Where(static it => it.Place <= RoundLimits.Leading)
            .Min(it => sheet.Find(it.Id)?.Support);

        var lacksJoins = placed.Any(it => it.Judged != sheet.Find(it.Id)!.Judged);
        var lacksLeader = sheet.Standing.Any(it =>
            it.Joined > 0 && it.Support > weakestLeader && !listed.Contains(it.Id)
        );
        // A single opinion without a place is certainly the last.
        var isByChance =
            sheet.Standing.Count(it => sheet.PlaceOf(it.Id) is null) > 1
            && placed.Any(it => sheet.PlaceOf(it.Id) is null);
        var hasCopies = shown.DistinctBy(static it => Folded.Wording(it.Text)).Count() < shown.Length;
        return lacksJoins || lacksLeader || isByChance || hasCopies;
    }
}
