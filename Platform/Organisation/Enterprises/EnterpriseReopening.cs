namespace Platform.Organisation;

/// <summary>Takes back the closing or merging of an enterprise.</summary>
public sealed record ReopenEnterprise(string? RequestId);

/// <summary>
/// An enterprise that was ended by mistake runs again, with the people and the staff that a merge passed on. Its seat stays ended.
/// </summary>
public sealed class EnterpriseReopening(TreeService tree, TreeQueries nodes, EnterpriseRegistry registry) : IFeature
{
    public Task<OrganisationAnswer> Reopen(Actor actor, string id, ReopenEnterprise request) =>
        tree.Run(actor, request.RequestId, EnterpriseActions.Reopen, $"reopen {id}", async change =>
        {
            if (await registry.One(id) is not { } enterprise || !Rights.IsOfficerOf(actor, enterprise.NodePath))
            {
                return CommonRefusals.NotFound;
            }

            return TreeRules.AuthorizeBelow(actor, enterprise.NodePath) is { } refusal ? refusal
                : enterprise.State == EnterpriseState.Active ? EnterpriseRefusals.Running
                : await nodes.One(enterprise.Node) is null ? EnterpriseRefusals.CoverEnded
                : TreeService
                    .Touch(enterprise.Node)
                    .May(
                        $"""
                        update enterprise_member set enterprise = {id}, passed_from = null
                        where enterprise = {enterprise.MergedInto ?? ""} and passed_from = {id} and ended_at is null
                        """
                    )
                    .May(
                        $"""
                        update enterprise set staff = staff - (select passed_staff from enterprise was where was.id = {id})
                        where id = {enterprise.MergedInto ?? ""}
                            and staff >= (select passed_staff from enterprise was where was.id = {id})
                        """
                    )
                    .Must(
                        $"update enterprise set state = {EnterpriseState.Active}, merged_into = null, passed_staff = 0 where id = {id}"
                    )
                    .Must(EnterpriseService.Note(id, "reopened", change))
                    .Answer(OrganisationAnswer.Text(id));
        });
}
