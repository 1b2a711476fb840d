namespace Platform.Organisation;

/// <summary>Lets a command refresh the open pages of a branch.</summary>
public static class BranchPages
{
    /// <summary>
    /// After the commit, notifies everybody who has the page of the branch <paramref name="node"/> open that the item
    /// with this kind and id has changed.
    /// </summary>
    public static Changes NotifyPage(this Changes changes, string node, string kind, string id)
    {
        changes.AfterCommit(grains => grains.GetGrain<IBranchGrain>(node).QueueNotice(new Notice(kind, id)).Ignore());
        return ChangesWorklist(kind) ? changes.NotifyWorklist(node) : changes;
    }

    /// <summary>After the commit, refreshes the open participation pages of these organisations and of all above them.</summary>
    public static Changes NotifyParticipation(this Changes changes, params string[] nodes) =>
        changes.AfterCommit(grains =>
        {
            foreach (var node in nodes)
            {
                grains.GetCachedGrain<IBranchGrain>(node).NoteFiguresChanged().Ignore();
            }
        });

    /// <summary>Whether a change of this kind may also add an item to the officers' worklist.</summary>
    private static bool ChangesWorklist(string kind) =>
        kind
            is "transfer"
                or "card"
                or "correction"
                or "election"
                or NoticeKinds.Declarations
                or NoticeKinds.Development
                or NoticeKinds.Offices;
}
