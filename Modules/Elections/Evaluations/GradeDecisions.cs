namespace Modules.Elections;

/// <summary>
/// A grade below 优秀 can be appealed against once it is released. Undone, the member has no grade for that year.
/// </summary>
internal sealed class GradeDecisions(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Grade;

    /// <summary>The latest new version of the grade <c>g</c>, unless a dispute has been answered since.</summary>
    private static Sql Revision =>
        $"""
            from remedy r where r.member = g.member and r.subject = e.id and r.at >= coalesce(g.answered_at, 0)
            order by r.at desc limit 1
            """;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, e.id, e.node, coalesce((select r.at {Revision}), g.answered_at, e.at) as at,
                g.grade as what,
                coalesce(g.reason, '') as reason,
                coalesce((select r.made_by {Revision}), {Decision.LastActor(
                EvaluationActions.Grade,
                $"g.member",
                $"e.id"
            )}) as decider
            from evaluation_grade g join evaluation e on e.id = g.evaluation
            where g.member = {member} and e.review_ends_at is not null and g.grade <> {Grade.Excellent}
            """
        );

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            Notify(decision, member.Member)
                .Must(
                    $"update evaluation_grade set grade = null, reason = null where evaluation = {decision.Id} and member = {member.Member} and grade = {decision.What}"
                )
        );

    public Changes Redo(Decision decision, string member, DateTimeOffset now) =>
        Notify(decision, member)
            .May(
                $"update evaluation_grade set grade = {decision.What}, reason = {decision.Reason} where evaluation = {decision.Id} and member = {member} and grade is null"
            );

    private static Changes Notify(Decision decision, string member) =>
        new Changes()
            .Must($"update evaluation set version = version + 1 where id = {decision.Id}")
            .Push(member, ElectionNotices.Changed, decision.Id);
}
