namespace Modules.Study;

/// <summary>Takes back the cancelling of a class or the closing of a course. Places and the waiting list are as they were.</summary>
public sealed class ClassRestoring(
    CommandRunner commands,
    HubDatabase database,
    ClassStore store,
    TrainingNotices notices
) : IFeature
{
    public Task<Refusal?> Restore(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"restore {id}", async now =>
        {
            if (await store.Organised(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            if (await Check(row, now) is { } refusal)
            {
                return refusal;
            }

            var record = new DecisionRecord(AmendmentKind.ClassRestored, id, row.Title)
            {
                TakesBack = AmendmentKind.ClassCancelled,
                Audience = Classes.Enrolled(id),
                Urgency = Urgency.Soon,
            };
            return new Changes()
                .Must(
                    $"""
                    update training_class set state = {ClassState.Open}, cancel_reason = null, version = version + 1,
                        base = (select b.id from training_base b where b.id = training_class.base and b.removed_at is null)
                    where id = {id} and version = {row.Version}
                    """
                )
                .Audit(TrainingActions.Restore, row.Node, id)
                .Then(await notices.Refresh(id, Classes.Enrolled(id)))
                .Then(await notices.RefreshDesk(id))
                .Then(record.By(actor, request.Reason, now));
        });

    internal async Task<Refusal?> Check(ClassRow row, DateTimeOffset now)
    {
        if (row.State != ClassState.Cancelled)
        {
            return AmendmentRefusals.Nothing;
        }

        if (!row.Online && row.EndsAt <= now)
        {
            return AmendmentRefusals.Over;
        }

        var living = await database.First<string>(
            $"select id from node where id = {row.Node} and dissolved_at is null"
        );
        return living is null ? AmendmentRefusals.NodeEnded : null;
    }
}
