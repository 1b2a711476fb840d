namespace Modules.Study;

/// <summary>A lesson that was not released can be appealed for. Undone, it waits for review again.</summary>
internal sealed class DeclinedLessons(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Lesson;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, l.id, r.node, r.at, l.title as what, '' as reason,
                {Decision.LastActor(LessonActions.Decline, $"r.node", $"l.id")} as decider
            from lesson l join lesson_review r on r.lesson = l.id join node n on n.id = r.node
            where l.member = {member} and l.withdrawn_at is null and r.state = {LessonReviewState.Declined}
                and n.path like '/b-%'
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(officer.Member == decision.Decider && Rights.IsOfficerOf(officer, path));

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            new Changes()
                .Must(
                    $"update lesson_review set state = {LessonReviewState.Waiting}, at = {now} where lesson = {decision.Id} and node = {decision.Node} and state = {LessonReviewState.Declined}"
                )
                .Push(member.Member, LessonRules.Notice, decision.Id)
                .NotifyWorklist(decision.Node)
        );
}
