namespace Grains.Organisation;

/// <summary>Lets a command refresh the open pages of a branch.</summary>
public static class BranchPages
{
    /// <summary>Tells those who have the branch's page open.</summary>
    public static Changes TellPage(this Changes changes, string node, string kind, string id)
    {
        changes.AfterCommit(grains => grains.GetGrain<IBranchGrain>(node).Notice(new Notice(kind, id)).Ignore());
        return DeskGrain.Follows(kind) ? changes.TellDesk(node) : changes;
    }
}
