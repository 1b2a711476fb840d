using System.Globalization;

namespace Modules.Supervision;

/// <summary>Takes back a talk that the caller recorded.</summary>
internal sealed record WithdrawTalk(
    string? RequestId,
    string? Member,
    DateOnly? Day,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>Takes an entry out of an activist's file.</summary>
internal sealed record WithdrawReview(
    string? RequestId,
    string? Review,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>Takes back why a duty was missed, so that the right reason can be given.</summary>
internal sealed record WithdrawMissedReason(
    string? RequestId,
    string? Duty,
    string? Period,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>Takes back what officers enter about duties. An activist can appeal against the loss of a review.</summary>
internal sealed class DutyAmendments(CommandRunner commands, HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.WithdrawnReview;

    /// <summary>A talk that the member has denied stays, so that it cannot be recorded again.</summary>
    public Task<Refusal?> Withdraw(Actor actor, NodeRow branch, WithdrawTalk request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw-talk {request.Member} {request.Day:O}", async now =>
        {
            var (member, day) = (request.Member ?? "", request.Day.GetValueOrDefault());
            Sql own = $"""
                member = {member} and day = {day} and officer = {actor.Member} and node = {branch.Id} and denied_at is null
                """;
            return Rights.AuthorizePersonnel(actor, branch.Path) is { } refusal ? refusal
                : await database.First<(string Id, int? ForYear)?>($"select id, for_year from talk where {own}")
                    is not var (id, forYear)
                    ? AmendmentRefusals.Nothing
                : PersonalDuties
                    .Changed(branch.Id, member, forYear ?? day.Year)
                    .Must($"delete from talk where {own}")
                    .Audit(DutyActions.WithdrawTalk, member)
                    .Then(
                        new DecisionRecord(AmendmentKind.Talk, id, day.Text()) { Members = [member] }.By(
                            actor,
                            request.Reason,
                            now
                        )
                    );
        });

    public Task<Refusal?> Withdraw(Actor actor, NodeRow branch, WithdrawReview request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw-review {request.Review}", async now =>
        {
            if (Rights.AuthorizePersonnel(actor, branch.Path) is { } refusal)
            {
                return refusal;
            }

            var id = request.Review ?? "";
            var found = await database.First<(string Member, DateOnly Day)?>(
                $"""
                select r.member, r.day from activist_review r join member m on m.id = r.member
                    join node n on n.id = m.node
                where r.id = {id} and r.withdrawn_at is null and n.path >= {branch.Path}
                    and n.path < {Paths.End(branch.Path)}
                """
            );
            return branch.Kind is not (NodeKind.Branch or NodeKind.JointBranch) || found is not var (member, day)
                    ? AmendmentRefusals.Nothing
                : Approval.Bars(actor, member) ? DutyRefusals.Self
                : PersonalDuties
                    .Changed(branch.Id, member, day.Year)
                    .Must($"update activist_review set withdrawn_at = {now} where id = {id} and withdrawn_at is null")
                    .Audit(DutyActions.WithdrawReview, member)
                    .Then(
                        new DecisionRecord(AmendmentKind.Review, id, day.Text())
                        {
                            Members = [member],
                            Page = branch.Id,
                        }.By(actor, request.Reason, now)
                    );
        });

    public Task<Refusal?> Withdraw(Actor actor, NodeRow node, WithdrawMissedReason request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"withdraw-reason {node.Id} {request.Duty} {request.Period}",
            async now =>
            {
                var (duty, period) = (request.Duty ?? "", request.Period ?? "");
                Sql missed = $"node = {node.Id} and duty = {duty} and period = {period} and state = 'Missed'";
                var note = new DecisionRecord(AmendmentKind.MissedReason, $"{node.Id}/{duty}/{period}", period)
                {
                    Node = node.Id,
                    Page = node.Id,
                };
                return Rights.AuthorizePersonnel(actor, node.Path) is { } refusal ? refusal
                    : await database.First<string>($"select reason from duty where {missed}") is not { } was
                        ? AmendmentRefusals.Nothing
                    : new Changes()
                        .Must($"update duty set reason = null, reason_by = null where {missed} and reason = {was}")
                        .Audit(DutyActions.WithdrawReason, node.Id, $"{duty} {period} {was}")
                        .NotifyPage(node.Id, DutyReckoner.Notice, node.Id)
                        .Then((note with { Word = was }).By(actor, request.Reason, now));
            }
        );

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, r.id, a.page as node, a.at, a.what, a.reason, a.actor as decider
            from activist_review r join amendment a on a.subject = r.id and a.at = r.withdrawn_at
            where r.member = {member}
            """
        );

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(SetWithdrawn(decision, member.Member, null));

    public Changes? Redo(Decision decision, string member, DateTimeOffset now) =>
        SetWithdrawn(decision, member, decision.At);

    private static Changes SetWithdrawn(Decision decision, string member, DateTimeOffset? at) =>
        PersonalDuties
            .Changed(decision.Node, member, DateOnly.Parse(decision.What, CultureInfo.InvariantCulture).Year)
            .May($"update activist_review set withdrawn_at = {at} where id = {decision.Id}");
}
