namespace Grains.Gatherings;

/// <summary>The votes for, the votes against and the abstentions, for a motion or for one candidate.</summary>
[GenerateSerializer, Immutable, Alias("vote-marks")]
public sealed record Marks([property: Id(0)] int Ayes, [property: Id(1)] int Noes, [property: Id(2)] int Abstentions)
{
    internal static readonly Marks None = new(0, 0, 0);

    internal int Total => Ayes + Noes + Abstentions;

    internal Marks Plus(Marks more) => new(Ayes + more.Ayes, Noes + more.Noes, Abstentions + more.Abstentions);
}

/// <summary>The votes for someone who was written in.</summary>
/// <param name="Person">A member's id, or a name that only one electable member has.</param>
[GenerateSerializer, Immutable, Alias("vote-write-in")]
public sealed record WriteIn([property: Id(0)] string Person, [property: Id(1)] int Ayes);

/// <summary>The count of the paper ballots.</summary>
/// <param name="Lines">One for a motion; otherwise one for each candidate, in ballot order.</param>
[GenerateSerializer, Immutable, Alias("paper-count")]
public sealed record PaperCount(
    [property: Id(0)] PaperSums Sums,
    [property: Id(1)] Marks[] Lines,
    [property: Id(2)] WriteIn[] WriteIns
);

/// <summary>Checks that the numbers typed in for a vote on paper add up.</summary>
public static class PaperCountRules
{
    /// <summary>
    /// The first wrong sum and its field, or null. More ballots returned than issued is not a typing error: it voids
    /// the vote, so this returns null and the caller must also ask <see cref="IsVoid"/>.
    /// </summary>
    /// <param name="seats">1 for a motion.</param>
    public static VoteAnswer? Check(PaperCount count, int present, int seats)
    {
        var (issued, returned, valid, invalid) = count.Sums;
        if (issued > present)
        {
            return new VoteAnswer(VoteRefusals.PaperIssued, "issued");
        }

        if (IsVoid(count))
        {
            return null;
        }

        if (valid + invalid != returned)
        {
            return new VoteAnswer(VoteRefusals.PaperReturned, "valid");
        }

        if (Array.FindIndex(count.Lines, line => line.Total != valid) is >= 0 and var wrongIndex)
        {
            return new VoteAnswer(VoteRefusals.PaperLine, $"lines.{wrongIndex}");
        }

        // Each write-in takes a vote against one of the listed candidates.
        var writtenIn = count.WriteIns.Sum(static one => (long)one.Ayes);
        if (count.WriteIns.Any(one => one.Ayes > valid) || writtenIn > count.Lines.Sum(static line => line.Noes))
        {
            return new VoteAnswer(VoteRefusals.PaperWriteIns, "writeIns");
        }

        return count.Lines.Sum(static line => line.Ayes) + writtenIn > seats * valid
            ? new VoteAnswer(VoteRefusals.PaperAyes, "lines")
            : null;
    }

    public static bool IsVoid(PaperCount count) => count.Sums.Returned > count.Sums.Issued;
}
