namespace Modules.Cases;

/// <summary>What the root's secretary may change about reports.</summary>
/// <param name="Version">0 for the defaults.</param>
/// <param name="Hours">Reports reach their desks every so many hours, counted from midnight.</param>
/// <param name="Years">So long after its end the keys of a report are destroyed.</param>
[method: ExplicitConstructor]
internal sealed record DisclosurePolicy(
    long Version,
    int Hours,
    int Years,
    string Reason,
    string Source,
    DateOnly Since
);

/// <summary>Changes the policy from a later day on. Reports that have ended keep their date, so nobody can have one destroyed early.</summary>
/// <param name="Version">The last version the officer has seen.</param>
internal sealed record SetDisclosurePolicy(
    string? RequestId,
    long Version,
    int Hours,
    int Years,
    [Text(200)] string? Reason,
    [Text(200)] string? Source,
    DateOnly Since
);

/// <summary>Keeps every version of the policy on reports.</summary>
internal sealed class DisclosurePolicies(CommandRunner commands, HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int DayHours = 24;
    private const int MaxYears = 30;
    private static readonly DisclosurePolicy Default = new(0, Hours: 1, Years: 2, "", "", DateOnly.MinValue);

    public async Task<DisclosurePolicy> On(DateOnly day) =>
        await database.First<DisclosurePolicy>(
            $"select * from disclosure_policy where since <= {day} order by version desc limit 1"
        ) ?? Default;

    /// <summary>The last version, which may not apply yet.</summary>
    public Task<DisclosurePolicy> Latest() => On(DateOnly.MaxValue);

    public Task<Refusal?> Set(Actor actor, SetDisclosurePolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"disclosure-policy {request.Version}", async now =>
            Rights.AuthorizePolicy(actor) is { } refusal ? refusal
            : Texts.Required(() => request.Reason) is not { } reason
            || Texts.Required(() => request.Source) is not { } source
                ? CommonRefusals.PolicyReason
            : request.Hours < 1
            || DayHours % request.Hours != 0
            || request.Years is < 1 or > MaxYears
            || request.Since <= calendar.DateOf(now)
                ? DisclosureRefusals.Policy
            : request.Version != (await Latest()).Version ? DisclosureRefusals.Changed
            : new Changes()
                .Audit(DisclosureActions.Policy, "disclosure-policy", $"version {request.Version + 1}")
                .Must(
                    $"""
                    insert into disclosure_policy (version, hours, years, reason, source, since)
                    values ({request.Version
                        + 1}, {request.Hours}, {request.Years}, {reason}, {source}, {request.Since})
                    """
                )
        );
}

/// <summary>What the audit calls that which is done here. Nothing about a single report is ever in it.</summary>
internal static class DisclosureActions
{
    public const string Policy = "disclosure.policy";
}
