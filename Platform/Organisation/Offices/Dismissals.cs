namespace Platform.Organisation;

/// <summary>
/// A dismissal can be appealed against. Undone, the post is held again from now until the end that its term had.
/// </summary>
public sealed class Dismissals(HubDatabase database, IOrganisationStore organisation) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Dismissal;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, o.node as id, o.node, o.ended_at as at, o.role as what, '' as reason,
                o.ended_by as decider from office o
            where o.member = {member} and o.ended_why = 'dismissed'
                and not exists (select 1 from office n where n.member = o.member and n.node = o.node and n.role = o.role
                    and n.since > o.since and n.ended_at is null)
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(Rights.AuthorizeAppoint(officer, Enum.Parse<Role>(decision.What), kind, path) is null);

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        if (await organisation.Node(decision.Id, default) is not { } node)
        {
            return CommonRefusals.AppealUndo;
        }

        var role = Enum.Parse<Role>(decision.What);
        Sql dismissed =
            $"from office where member = {member.Member} and node = {node.Id} and role = {role} and ended_at = {decision.At}";
        if (await database.First<long>($"select count(*) {dismissed} and term_until <= {now}") > 0)
        {
            return new Changes();
        }

        var isFree =
            await database.First<long>(
                $"""
                select count(*) from node n where n.id = {node.Id} and n.dissolved_at is null
                    and not exists (select 1 from office o where o.node = n.id and o.role = {role}
                        and o.role = {Role.Secretary} and o.ended_at is null)
                """
            ) > 0;
        // Somebody who was sent in never had their home there. Somebody who has moved away since would have lost the post by that.
        var isInReach =
            member.Path.StartsWith(node.Path, StringComparison.Ordinal)
            || await database.First<long>(
                $"""
                select count(*) from membership where member = {member.Member} and kind = 'Home'
                    and until >= {decision.At}
                """
            ) == 0;
        return
            !isFree
            || OfficeRules.AuthorizeHolder(
                reviewer,
                role,
                node.Kind,
                node.Path,
                member.Category,
                member.Relation,
                isInReach
            )
                is not null
            ? CommonRefusals.AppealUndo
            : Notify(node.Id, member.Member)
                .Then(Promotion.Get(member.Member, node.Id, role))
                .Must(
                    $"""
                    insert into office (member, node, role, since, until, appointed_by, election, reason, began_on, is_new_term)
                    select member, node, role, {now}, term_until, appointed_by, election, reason, began_on, is_new_term {dismissed}
                    """
                );
    }

    // The time in between is no second dismissal.
    public Changes Redo(Decision decision, string member, DateTimeOffset now) =>
        Notify(decision.Id, member)
            .May(
                $"""
                update office set until = {now}, ended_at = {now} where member = {member} and node = {decision.Id}
                    and role = {decision.What} and ended_at is null
                """
            );

    private static Changes Notify(string node, string member) =>
        new Changes()
            .TouchDuties(node)
            .Push(member, NoticeKinds.Me, member)
            .NotifyPage(node, NoticeKinds.Offices, node)
            .NotifyWorklist(node);
}
