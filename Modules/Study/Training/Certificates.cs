namespace Modules.Study;

public enum CertificateState
{
    Valid,
    Expired,
    Revoked,
}

/// <summary>A certificate as its holder and the organiser see it.</summary>
[method: ExplicitConstructor]
public sealed record Certificate(
    string Id,
    string Class,
    string Member,
    string Title,
    DateTimeOffset IssuedAt,
    DateTimeOffset ExpiresAt,
    CertificateState State,
    string? RevokeReason
);

/// <summary>What anyone with the certificate's address can see. <paramref name="Name"/> is masked, as in 王*明.</summary>
public sealed record PublicCertificate(
    string Name,
    string Title,
    DateOnly IssuedOn,
    DateOnly ExpiresOn,
    CertificateState State
);

/// <summary>Revokes a participant's certificate for good. The holder sees the reason; the public page does not.</summary>
public sealed record RevokeCertificate(string? RequestId, string? Member, [Text(200)] string? Reason);

/// <summary>Certificates are issued by the check-in or exam that completes them, and are never deleted.</summary>
[PartOf(OptionalPart.Training)]
public sealed class Certificates(
    CommandRunner commands,
    HubDatabase database,
    ClassStore store,
    TrainingPolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    private const int BatchSize = 200;
    internal static readonly TimeSpan ReminderLead = TimeSpan.FromDays(60);

    public JobInfo Info { get; } =
        new("training-certificates", "提醒培训证书到期", "Warn of expiring training certificates");

    public Task<IReadOnlyList<Certificate>> OfMember(string member) => Query($"t.member = {member}");

    public async Task<PublicCertificate?> Verify(string id) =>
        await Query($"t.id = {id}") is [var it]
            ? new PublicCertificate(
                ClassRules.Mask((await database.First<string>($"select name from member where id = {it.Member}"))!),
                it.Title,
                calendar.DateOf(it.IssuedAt),
                calendar.DateOf(it.ExpiresAt),
                it.State
            )
            : null;

    public Task<Refusal?> Revoke(Actor actor, string id, RevokeCertificate request) =>
        commands.Run(actor.Member, request.RequestId, $"revoke {id} {request.Member}", async now =>
            await store.Organised(actor, id) is null ? CommonRefusals.NotFound
            : Texts.Required(() => request.Reason) is not { } reason ? TrainingRefusals.Reason
            : await Query($"t.class = {id} and t.member = {request.Member ?? ""}") is not [var certificate]
                ? CommonRefusals.NotFound
            : certificate.State == CertificateState.Revoked ? TrainingRefusals.Version
            : TrainingNotices
                .Send(TrainingNoticeKind.Revoked, id, certificate.Member, now)
                .Must(
                    $"update training_certificate set revoked_at = {now}, revoke_reason = {reason}, remind_at = null where id = {certificate.Id} and revoked_at is null"
                )
                .Audit(TrainingActions.Revoke, certificate.Member, id)
        );

    /// <summary>Reminds each holder once before the certificate expires.</summary>
    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        await JobTurn.All(
            await database.Query<(string Id, string Class, string Member)>(
                $"select id, class, member from training_certificate where remind_at <= {now} order by remind_at limit {BatchSize}",
                cancellation
            ),
            due =>
                commands.Run(
                    TrainingNotices
                        .Send(TrainingNoticeKind.Expiring, due.Class, due.Member, now)
                        .Must(
                            $"update training_certificate set remind_at = null where id = {due.Id} and remind_at is not null"
                        )
                )
        );

    /// <summary>
    /// Both conditions are tested inside the transaction, so a check-in and an exam that arrive together cannot miss
    /// each other.
    /// </summary>
    public static Sql IssueIfEarned(string id, string member, DateTimeOffset now, DateTimeOffset expires) =>
        $"""
            insert into training_certificate (id, class, member, issued_at, expires_at, remind_at)
            select {Ids.New("z-")}, c.id, {member}, {now}, {expires}, {expires - ReminderLead} from training_class c
            where c.id = {id} and c.online = 0
                and exists (select 1 from training_attempt where class = c.id and member = {member}
                    and score >= {ClassRules.PassMark})
                and 100 * (select count(*) from training_check_in where class = c.id and member = {member})
                    >= {ClassRules.CertificatePercent} * (select count(*) from training_half_day where class = c.id)
            on conflict do nothing
            """;

    internal async Task<Sql> IssueIfEarned(string id, string member, DateTimeOffset now) =>
        IssueIfEarned(
            id,
            member,
            now,
            now.ToOffset(calendar.Offset).AddYears((await policies.On(calendar.DateOf(now))).CertificateYears)
        );

    internal Task<IReadOnlyList<Certificate>> OfClass(string id) => Query($"t.class = {id}");

    private Task<IReadOnlyList<Certificate>> Query(Sql condition) =>
        database.Query<Certificate>(
            $"""
            select t.id, t.class, t.member, c.title, t.issued_at, t.expires_at,
                case when t.revoked_at is not null then 'Revoked' when t.expires_at <= {clock.Now()} then 'Expired'
                    else 'Valid' end as state, t.revoke_reason
            from training_certificate t join training_class c on c.id = t.class where {condition}
                order by t.issued_at desc, t.id
            """
        );
}
