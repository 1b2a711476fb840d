using Grains.Text;

namespace Grains.Funds;

/// <summary>How a policy changes one account of the standard chart.</summary>
/// <param name="Name">Empty for the standard name.</param>
/// <param name="Closed">Officers can't choose it for new entries. What Hub books by itself is not affected.</param>
public sealed record AccountRule(FundAccount Account, string Name, bool Closed)
{
    private const int NameMost = 20;

    internal static bool AreValid(AccountRule[] rules) =>
        rules.All(static it => it is { Name: not null } && it.Name == PlainText.Clean(it.Name) && PlainText.CodePoints(it.Name) <= NameMost && (!it.Closed || CanClose(it.Account)))
        && rules.DistinctBy(static it => it.Account).Count() == rules.Length;

    private static bool CanClose(FundAccount account) => account is FundAccount.FromAbove or (>= FundAccount.Interest and <= FundAccount.Incentives);
}
