namespace Modules.Study;

/// <summary>The training figures that the root's secretary may change.</summary>
/// <param name="Version">0 for the defaults.</param>
/// <param name="OfficerHours">The yearly target of secretaries and committee members.</param>
[method: ExplicitConstructor]
public sealed record TrainingPolicy(
    long Version,
    int OfficerHours,
    int CertificateYears,
    string Reason,
    string Source,
    DateOnly Since
);

/// <summary>Changes the policy from a day on. A running year keeps its target, and certificates their end date.</summary>
/// <param name="Version">The last version the officer has seen.</param>
public sealed record SetTrainingPolicy(
    string? RequestId,
    long Version,
    int OfficerHours,
    int CertificateYears,
    [Text(200)] string? Reason,
    [Text(200)] string? Source,
    DateOnly Since
);

/// <summary>Keeps every version of the training policy.</summary>
public sealed class TrainingPolicies(CommandRunner commands, HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int MaxHours = 500;
    private const int MaxYears = 10;
    private static readonly TrainingPolicy Default = new(
        0,
        OfficerHours: 56,
        CertificateYears: 3,
        "",
        "",
        DateOnly.MinValue
    );

    public async Task<TrainingPolicy> On(DateOnly day) =>
        await database.First<TrainingPolicy>(
            $"select * from training_policy where since <= {day} order by version desc limit 1"
        ) ?? Default;

    /// <summary>The last version, which may not apply yet.</summary>
    public Task<TrainingPolicy> Latest() => On(DateOnly.MaxValue);

    public Task<Refusal?> Set(Actor actor, SetTrainingPolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"training-policy {request.Version}", async now =>
            Rights.AuthorizePolicy(actor) is { } refusal ? refusal
            : Texts.Required(() => request.Reason) is not { } reason
            || Texts.Required(() => request.Source) is not { } source
                ? CommonRefusals.PolicyReason
            : request.OfficerHours is < HourRules.MemberTarget or > MaxHours
            || request.CertificateYears is < 1 or > MaxYears
            || request.Since < calendar.DateOf(now)
                ? TrainingRefusals.Policy
            : request.Version != (await Latest()).Version ? TrainingRefusals.Version
            : new Changes()
                .Audit(TrainingActions.Policy, "training-policy", $"version {request.Version + 1}")
                .Must(
                    $"""
                    insert into training_policy (version, officer_hours, certificate_years, reason, source, since)
                    values ({request.Version
                        + 1}, {request.OfficerHours}, {request.CertificateYears}, {reason}, {source},
                        {request.Since})
                    """
                )
        );
}
