namespace Platform.Organisation;

/// <summary>What messages outside the hub may do and what signing in takes, as the organisation has decided.</summary>
/// <param name="Version">0: nobody has decided anything.</param>
/// <param name="Topic">In messengers they name the kind and the topic.</param>
/// <param name="Founded">So many a day reach one person about one branch or group that members founded.</param>
/// <param name="Sms">So many SMS go out a day; null: as many as the operator's setting allows.</param>
/// <param name="ProofMonths">A phone that is verified now can reset its owner's password for so long.</param>
/// <param name="OutsideDays">A sign-in through the company lasts so long.</param>
/// <param name="FactorOver">Officers who are responsible for more members than this must have a second factor.</param>
/// <param name="Source">The decision or document that it follows.</param>
[method: ExplicitConstructor]
public sealed record MessagePolicy(
    long Version,
    bool Topic,
    int Founded,
    int? Sms,
    int ProofMonths,
    int OutsideDays,
    int FactorOver,
    string Reason,
    string Source,
    DateTimeOffset Since
)
{
    public const int UsualFounded = 2;
    public const int MaxFounded = 10;
    public const int MaxProofMonths = 36;
    public const int MaxOutsideDays = 30;
    public static readonly MessagePolicy Usual = new(
        0,
        Topic: false,
        UsualFounded,
        Sms: null,
        ProofMonths: 12,
        OutsideDays: 7,
        FactorOver: 1_000,
        "",
        "",
        DateTimeOffset.UnixEpoch
    );
}

/// <summary>Decides what messages may do from a moment on.</summary>
/// <param name="Version">The last version the officer has seen; 0: none.</param>
/// <param name="Since">In Unix milliseconds.</param>
/// <param name="ProofMonths">If left out, it stays as it is.</param>
/// <param name="OutsideDays">If left out, it stays as it is.</param>
/// <param name="FactorOver">If left out, it stays as it is.</param>
public sealed record SetMessagePolicy(
    string? RequestId,
    long Version,
    bool Topic,
    int Founded,
    [Optional] int? Sms,
    [Optional] int? ProofMonths,
    [Optional] int? OutsideDays,
    [Optional] int? FactorOver,
    [Text(200)] string? Reason,
    [Text(200)] string? Source,
    long Since
);

/// <summary>The policy of the whole organisation, which the root's secretary sets.</summary>
public sealed class MessagePolicies(HubDatabase database, CommandRunner commands, TimeProvider clock) : IFeature
{
    private static readonly Sql Columns =
        $"select version, topic, founded, sms, proof_months, outside_days, factor_over, reason, source, since from message_policy";

    /// <summary>The one that holds now.</summary>
    public async Task<MessagePolicy> Now(CancellationToken cancellation = default) =>
        await database.First<MessagePolicy>(
            $"{Columns} where since <= {clock.Now()} order by version desc limit 1",
            cancellation
        ) ?? MessagePolicy.Usual;

    /// <summary>The one that was decided last, which may be still to come.</summary>
    public async Task<MessagePolicy> Latest(CancellationToken cancellation = default) =>
        await database.First<MessagePolicy>($"{Columns} order by version desc limit 1", cancellation)
        ?? MessagePolicy.Usual;

    public Task<Refusal?> Set(Actor actor, SetMessagePolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"message-policy/{request.Version}", async now =>
        {
            var (reason, source, last) = (
                Texts.Required(() => request.Reason),
                Texts.Required(() => request.Source),
                await Latest()
            );
            var refusal = Rights.AuthorizePolicy(actor)
                ?? (
                    reason is null || source is null ? CommonRefusals.PolicyReason
                    : request.Founded is < 0 or > MessagePolicy.MaxFounded
                    || request.Sms < 0
                    || request.ProofMonths is < 1 or > MessagePolicy.MaxProofMonths
                    || request.OutsideDays is < 1 or > MessagePolicy.MaxOutsideDays
                    || request.FactorOver < 0
                    || !Moments.Is(request.Since)
                        ? CommonRefusals.Invalid
                    : request.Version != last.Version ? OfficeRefusals.VotePolicyVersion
                    : null
                );
            return refusal is not null
                ? refusal
                : new Changes()
                    .Must(
                        $"""
                        insert into message_policy (version, topic, founded, sms, proof_months, outside_days,
                            factor_over, reason, source, since, decided_by, at)
                        values ({last.Version + 1}, {request.Topic}, {request.Founded}, {request.Sms},
                            {request.ProofMonths ?? last.ProofMonths}, {request.OutsideDays ?? last.OutsideDays},
                            {request.FactorOver
                            ?? last.FactorOver}, {reason}, {source}, {request.Since}, {actor.Member},
                            {now})
                        """
                    )
                    .Audit(MessagePolicyActions.Set, "message-policy", $"version {last.Version + 1}");
        });
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class MessagePolicyActions
{
    public const string Set = "message-policy.set";
}
