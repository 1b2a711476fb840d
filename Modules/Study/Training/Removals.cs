namespace Modules.Study;

/// <summary>
/// Removal from a class can be appealed against. Undone, the member has a free place again, or else is first on the
/// waiting list.
/// </summary>
internal sealed class Removals(HubDatabase database) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Enrolment;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, c.id, c.node, t.at, c.title as what, '' as reason,
                {Decision.LastActor(TrainingActions.Remove, $"t.member", $"c.id")} as decider
            from training_notice t join training_class c on c.id = t.subject
            where t.member = {member} and t.kind = {TrainingNoticeKind.Removed} and not exists (select 1
                from training_enrolment e where e.class = c.id and e.member = t.member)
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(TrainingRights.Organises(officer, path));

    public Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now) =>
        Task.FromResult(
            Lock(decision, member.Member)
                .Must(
                    $"delete from training_notice where member = {member.Member} and subject = {decision.Id} and kind = {TrainingNoticeKind.Removed}"
                )
                .May(
                    $"""
                    insert into training_enrolment (class, member, nth, placed, at)
                    select id, {member.Member}, (select coalesce(min(nth), 1) - 1 from training_enrolment
                        where class = {decision.Id}),
                        case when {Enrolments.FreePlaces(decision.Id)} > 0 then 1 else 0 end, {now}
                    from training_class where id = {decision.Id} and state = {ClassState.Open} and ends_at > {now}
                    """
                )
        );

    // Who has attended meanwhile keeps the place, as they would against the organiser.
    public Changes Redo(Decision decision, string member, DateTimeOffset now) =>
        Lock(decision, member)
            .May(
                $"""
                delete from training_enrolment where class = {decision.Id} and member = {member}
                    and not exists (select 1 from training_check_in where class = {decision.Id} and member = {member})
                """
            )
            .May(
                $"insert into training_notice (member, subject, kind, at) values ({member}, {decision.Id}, {TrainingNoticeKind.Removed}, {decision.At}) on conflict do nothing"
            )
            .Then(Enrolments.Fill(decision.Id, now));

    private static Changes Lock(Decision decision, string member) =>
        new Changes()
            .Must($"update training_class set version = version where id = {decision.Id}")
            .Push(member, TrainingNotices.Changed, decision.Id);
}
