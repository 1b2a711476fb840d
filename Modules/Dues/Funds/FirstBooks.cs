namespace Modules.Dues;

/// <summary>Opens the books of a branch that runs a hub on its own.</summary>
internal sealed class FirstBooks(HubCalendar calendar) : IFeature, IBranchSetup
{
    // A committee's finance officer opens its books with the balances that they take over. A branch may have no such officer.
    public Changes Prepare(string branch, DateTimeOffset now)
    {
        var month = calendar.DateOf(now).FirstOfMonth();
        return Closing.Opening(branch, month, [], now).Must(Billing.Again(month)).Audit(FundActions.Open, "");
    }
}
