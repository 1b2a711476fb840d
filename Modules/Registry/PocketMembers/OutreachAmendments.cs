namespace Modules.Registry;

/// <summary>Takes back a recorded visit or call, or an invitation to transfer in.</summary>
/// <param name="At">When it was recorded, in Unix milliseconds, as the list shows it.</param>
internal sealed record WithdrawOutreach(
    string? RequestId,
    long At,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>It no longer counts, and the member can be sought again at once.</summary>
internal sealed class OutreachAmendments(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NameRule names
) : IFeature
{
    public Task<Refusal?> Withdraw(Actor actor, string member, WithdrawOutreach request) =>
        commands.Run(actor.Member, request.RequestId, $"{member}/withdraw-outreach {request.At}", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } it
                || !TransferRights.Covers(actor, it.Path)
                || !await names.Shows(actor, member)
            )
            {
                return CommonRefusals.NotFound;
            }

            Sql unanswered = $"""
                (outreach.target is null or ((outreach.answer is null or outreach.answer = 'Later')
                    and not exists (select 1 from transfer t where t.id = outreach.transfer)))
                """;
            var found = await database.First<(string Id, string Way, string Path, bool IsOpen)?>(
                $"""
                select outreach.id, outreach.way, n.path, case when {unanswered} then 1 else 0 end
                from outreach join node n on n.id = outreach.node
                where outreach.member = {member} and outreach.at = {request.At}
                """
            );
            return found is not var (id, way, path, isOpen) ? AmendmentRefusals.Nothing
                : !TransferRights.Covers(actor, path) ? RightRefusals.PersonnelOnly
                : !isOpen ? TransferRefusals.OutreachAnswered
                : new Changes()
                    .Must($"delete from outreach where id = {id} and {unanswered}")
                    .Push(member, Invitations.Notice, member)
                    .Audit(PocketActions.Withdraw, member, way)
                    .Then(
                        new DecisionRecord(AmendmentKind.Outreach, member) { Word = way, Members = [member] }.By(
                            actor,
                            request.Reason,
                            now
                        )
                    );
        });
}
