namespace Modules.Registry;

/// <summary>
/// A refusal to correct a member's data can be appealed against. Undone, the request is open again, for somebody else than who refused
/// it. A disputed figure has its own way up.
/// </summary>
internal sealed class RefusedCorrections(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Correction;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, c.id, m.node, c.decided_at as at, c.field as what, c.answer as reason,
                c.decided_by as decider
            from correction c join member m on m.id = c.member where c.member = {member}
                and c.state = {CorrectionState.Refused} and c.about = ''
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(
            (
                officer.Member == decision.Decider
                    ? Rights.AuthorizePersonnel(officer, path)
                    : DataRights.AuthorizeStanding(officer, kind, path)
            )
                is null
        );

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        await database.First<long>(
            $"select count(*) from correction where member = {member.Member} and field = {decision.What} and state = 'Open'"
        ) > 0
            ? CommonRefusals.AppealUndo
            : new Changes()
                .Push(member.Member, CorrectionService.Notice, decision.Id)
                .NotifyWorklist(member.Node)
                .Must(
                    $"""
                    update correction set state = 'Open', barred = coalesce({decision.Decider}, barred),
                        due_at = {HubCalendar.Usual.LastMoment(now, CorrectionService.TermDays)},
                        answer = null, decided_by = null, decided_at = null, reminded_at = null
                    where id = {decision.Id} and state = {CorrectionState.Refused}
                    """
                );
}
