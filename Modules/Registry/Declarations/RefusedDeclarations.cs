namespace Modules.Registry;

/// <summary>
/// A member can appeal a refused declaration until they make a new one. If the refusal is annulled, the declaration
/// returns to its desk.
/// </summary>
internal sealed class RefusedDeclarations(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Declaration;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, d.id, d.node, d.decided_at as at, '' as what, d.answer as reason,
                d.decided_by as decider
            from declaration d where d.member = {member} and d.state = 'Answered'
                and not exists (select 1 from declaration later where later.member = d.member
                    and later.state <> 'Answered' and later.at >= d.at)
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(Rights.AuthorizePersonnel(officer, path) is null);

    /// <summary>Whoever has found a branch meanwhile has nothing left to wait for.</summary>
    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            DeclarationRules.ValidateMember(member.Category, member.Relation) is not null
                ? new Changes()
                : new Changes()
                    .Must(
                        $"update declaration set state = 'Waiting', answer = '', decided_by = null, decided_at = null where id = {decision.Id} and state = 'Answered'"
                    )
                    .Push(member.Member, NoticeKinds.Me, member.Member)
                    .NotifyPage(decision.Node, NoticeKinds.Declarations, decision.Node)
        );
}
