namespace Platform.Organisation;

/// <summary>Puts right the kind that a node was founded or imported with.</summary>
public sealed record CorrectNodeKind(string? RequestId, NodeKind? Kind, FieldValues? Was = null) : IEdit;

/// <summary>A node takes another kind only if it could have been founded as that, with all that it has now.</summary>
public sealed class NodeKinds(HubDatabase database, TreeService tree, TreeQueries nodes, EnterpriseRegistry enterprises)
    : IFeature
{
    public Task<OrganisationAnswer> Correct(Actor actor, string id, CorrectNodeKind request) =>
        tree.Run(actor, request.RequestId, TreeActions.Kind, $"kind {id} {request.Kind}", async change =>
        {
            if (await nodes.Seen(actor, id) is not { } node)
            {
                return CommonRefusals.NotFound;
            }

            if (TreeRules.AuthorizeNode(actor, node.Path) is { } refusal)
            {
                return refusal;
            }

            if (Edits.Merge(request, request with { Kind = node.Kind }, out var edit) is { } clash)
            {
                return clash;
            }

            if (edit.Kind is not { } kind || !TreeRules.InTree(kind))
            {
                return CommonRefusals.Invalid;
            }

            return kind == node.Kind ? TreeRefusals.Same
                : !RosterPath.MayStand(kind, (await nodes.One(node.Parent))?.Kind) ? TreeRefusals.Kind
                : !await Fits(node, kind) ? TreeRefusals.KindUnfit
                : Involves(NodeKind.Committee, node, kind) && await tree.IsNeeded(id) ? TreeRefusals.KindInUse
                : TreeService
                    .Set(node, change, "kind", "", $"kind = {kind}")
                    .TouchDuties(id)
                    .Answer(OrganisationAnswer.Text(id));
        });

    private static bool Involves(NodeKind one, TreeNode node, NodeKind kind) => node.Kind == one || kind == one;

    private async Task<bool> Fits(TreeNode node, NodeKind kind)
    {
        var children = await database.Query<string>(
            $"select distinct kind from node where parent = {node.Id} and dissolved_at is null"
        );
        var roles = await database.Query<string>(
            $"select distinct role from office where node = {node.Id} and ended_at is null"
        );
        var hasCentre =
            await database.First<string>($"select grid from grid_centre where grid = {node.Id}") is not null;
        var coversAlike = EnterpriseService.Covers(kind) && !Involves(NodeKind.JointBranch, node, kind);
        return !Involves(NodeKind.Group, node, kind)
            && !hasCentre
            && TreeRules.Takes(kind, node.Kind, await tree.Reach(node))
            && children.All(child => RosterPath.MayStand(Enum.Parse<NodeKind>(child), kind))
            && roles.All(role => OfficeRules.Has(kind, Enum.Parse<Role>(role)))
            && (coversAlike || await enterprises.Units(node.Id) == 0);
    }
}
