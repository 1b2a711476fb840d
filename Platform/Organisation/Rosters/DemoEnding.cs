namespace Platform.Organisation;

/// <summary>What an import of people does to a demo, in the browser and at the command line alike.</summary>
/// <param name="SignIn">Null where the importer's own password goes on.</param>
public sealed record DemoEnding(KeptSignIn? SignIn, IReadOnlyList<Sql> Statements)
{
    /// <summary>Null where the import closes no accounts.</summary>
    public static async Task<DemoEnding?> OfAsync(
        PrintedAccounts printed,
        RosterPlan plan,
        string? importer,
        string? session
    )
    {
        if (!await printed.AreClosedBy(plan))
        {
            return null;
        }

        var (number, password) = (await printed.NumberToKeep(importer), InitialCode.Create());
        return new DemoEnding(
            number is null ? null : new KeptSignIn(number, password),
            PrintedAccounts.Close(session ?? "", number ?? "", new Passwords().Hash(password))
        );
    }
}
