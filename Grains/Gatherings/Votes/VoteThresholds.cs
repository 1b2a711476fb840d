namespace Grains.Gatherings;

/// <summary>
/// How many voters must be present and how many must agree. Whole numbers only, so nothing depends on rounding.
/// </summary>
public static class VoteThresholds
{
    /// <summary>With fewer voters present, or fewer ballots, a secret vote on phones would hardly be secret.</summary>
    public const int MinVotersOnPhones = SecretBoxes.MinVoters;

    /// <summary>Bounds every typed number, so that no sum overflows.</summary>
    public const int MaxVoters = 1_000_000;

    /// <summary>
    /// The fewest of those entitled to vote (<paramref name="voters"/>) who must be present for a vote to open.
    /// <paramref name="halfIsEnough"/> is the meeting policy's setting for ordinary resolutions.
    /// </summary>
    public static int Quorum(VoteRule rule, int voters, bool halfIsEnough = true) =>
        rule switch
        {
            VoteRule.Resolution when halfIsEnough => AtLeast(1, 2, voters),
            VoteRule.Personnel => AtLeast(2, 3, voters),
            VoteRule.Election => AtLeast(4, 5, voters),
            _ => Majority(voters),
        };

    /// <summary>The smallest number that is over half.</summary>
    public static int Majority(int voters) => (voters / 2) + 1;

    /// <summary>The fewest ayes that pass a motion or elect a candidate. The base is all entitled to vote.</summary>
    public static int Ayes(Majority majority, int voters, int present) =>
        majority switch
        {
            Gatherings.Majority.Base => Majority(voters),
            Gatherings.Majority.Present => Majority(present),
            Gatherings.Majority.HalfOfPresent => AtLeast(1, 2, present),
            // Majority.None: the most votes win.
            _ => 1,
        };

    private static int AtLeast(int numerator, int denominator, int of) =>
        ((numerator * of) + denominator - 1) / denominator;
}
