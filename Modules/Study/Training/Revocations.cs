namespace Modules.Study;

/// <summary>The revocation of a certificate can be appealed against. Undone, the certificate is valid again.</summary>
internal sealed class Revocations(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Certificate;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, c.id, c.node, t.revoked_at as at, c.title as what, t.revoke_reason as reason,
                {Decision.LastActor(TrainingActions.Revoke, $"t.member", $"c.id")} as decider
            from training_certificate t join training_class c on c.id = t.class where t.member = {member}
                and t.revoked_at is not null
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(TrainingRights.Organises(officer, path));

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            new Changes()
                .Must(
                    $"""
                    update training_certificate set revoked_at = null, revoke_reason = null,
                        remind_at = case when expires_at > {now + Certificates.ReminderLead}
                        then expires_at - {(long)Certificates.ReminderLead.TotalMilliseconds} end
                    where class = {decision.Id} and member = {member.Member} and revoked_at = {decision.At}
                    """
                )
                .May(
                    $"delete from training_notice where member = {member.Member} and subject = {decision.Id} and kind = {TrainingNoticeKind.Revoked}"
                )
                .Push(member.Member, TrainingNotices.Changed, decision.Id)
        );

    public Changes Redo(Decision decision, string member, DateTimeOffset now) =>
        new Changes()
            .Push(member, TrainingNotices.Changed, decision.Id)
            .May(
                $"""
                update training_certificate set revoked_at = {decision.At}, revoke_reason = {decision.Reason},
                    remind_at = null
                where class = {decision.Id} and member = {member} and revoked_at is null
                """
            );
}
