namespace Modules.Dues;

/// <summary>How a policy changes one account of the standard chart, or adds one to it.</summary>
/// <param name="Name">Empty for the standard name.</param>
/// <param name="Closed">Officers can't choose it for new entries. What Hub books by itself is not affected.</param>
public sealed record AccountRule(FundAccount Account, [Text(AccountRule.MaxName)] string Name, bool Closed)
{
    internal const int MaxName = 20;

    /// <param name="before">
    /// The rules of the last version. An account that it added may have vouchers, so it has to keep a name.
    /// </param>
    internal static bool AreValid(AccountRule[] rules, AccountRule[] before) =>
        rules.All(static it =>
            it is { Name: not null }
            && it.Name == PlainText.Clean(it.Name)
            && PlainText.CodePoints(it.Name) <= MaxName
            && (!it.Closed || CanClose(it.Account))
            && (it.Name.Length > 0 || !IsAdded(it.Account))
        )
        && rules.DistinctBy(static it => it.Account).Count() == rules.Length
        && before.All(old => !IsAdded(old.Account) || rules.Any(it => it.Account == old.Account));

    internal static bool IsAdded(FundAccount? account) =>
        account
            is (>= FundAccount.AddedIncome1 and <= FundAccount.AddedIncome4)
                or (>= FundAccount.AddedUse1 and <= FundAccount.AddedUse8);

    private static bool CanClose(FundAccount account) =>
        account is FundAccount.FromAbove or (>= FundAccount.Interest and < FundAccount.Remitted);
}
