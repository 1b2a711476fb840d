namespace Modules.Supervision;

/// <summary>The figures of selections and contract changes that the root's secretary may change.</summary>
/// <param name="Version">0 for the defaults.</param>
/// <param name="AnswerDays">Working days in which the level above answers a filing.</param>
[method: ExplicitConstructor]
internal sealed record ContactPolicy(
    long Version,
    int PassMark,
    int AnswerDays,
    string Reason,
    string Source,
    DateOnly Since
);

/// <summary>Changes the policy from a day on. A selection or filing that is under way keeps the figures it began with.</summary>
/// <param name="Version">The last version the officer has seen.</param>
internal sealed record SetContactPolicy(
    string? RequestId,
    long Version,
    int PassMark,
    int AnswerDays,
    [Text(100)] string? Reason,
    [Text(100)] string? Source,
    DateOnly Since
);

/// <summary>Keeps every version of the policy.</summary>
internal sealed class ContactPolicies(CommandRunner commands, HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int MaxAnswerDays = 60;
    private static readonly ContactPolicy Default = new(0, PassMark: 60, AnswerDays: 10, "", "", DateOnly.MinValue);

    public async Task<ContactPolicy> At(DateTimeOffset now) =>
        (await Versions()).First(it => it.Since <= calendar.DateOf(now));

    /// <summary>The latest first, which may not apply yet.</summary>
    public async Task<ContactPolicy[]> Versions() =>
        [.. await database.Query<ContactPolicy>($"select * from contact_policy order by version desc"), Default];

    public Task<Refusal?> Set(Actor actor, SetContactPolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"contact-policy {request.Version}", async now =>
            Rights.AuthorizePolicy(actor) is { } refusal ? refusal
            : Texts.Required(() => request.Reason) is not { } reason
            || Texts.Required(() => request.Source) is not { } source
                ? CommonRefusals.PolicyReason
            : request.PassMark is < 1 or > 100
            || request.AnswerDays is < 1 or > MaxAnswerDays
            || request.Since < calendar.DateOf(now)
                ? ContactRefusals.Policy
            : request.Version != (await Versions())[0].Version ? SettingRefusals.Changed
            : new Changes()
                .Audit(ContactActions.Policy, actor.Node, $"version {request.Version + 1}")
                .Must(
                    $"""
                    insert into contact_policy (version, pass_mark, answer_days, reason, source, since)
                    values ({request.Version + 1}, {request.PassMark}, {request.AnswerDays}, {reason}, {source},
                        {request.Since})
                    """
                )
        );
}
