using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>
/// Notifies the online members and the applicants of a virtual branch about a change that they can see, whichever page
/// they have open. Joins and ballots come by the thousand, so they are left out: only the branch's own page is notified
/// of those. Offline clients need no notice, because they reload when they reconnect.
/// </summary>
internal static class VirtualNotifications
{
    public static void Notify(
        IGrainFactory grains,
        VirtualBranchRow before,
        VirtualBranchRow after,
        IEnumerable<string> applicants
    )
    {
        var notice = new Notice(VirtualService.NoticeKind, after.Node);
        var isPublic = Settings(before) != Settings(after);
        if (isPublic)
        {
            grains.NotifyEach(applicants.Select(member => new MemberNotice(member, notice)));
            grains.GetGrain<IBranchGrain>(after.Node).NoteFiguresChanged().Ignore();
        }

        if (isPublic || before.Secretary != after.Secretary || before.Election?.Id != after.Election?.Id)
        {
            NotifyMembers(grains, after.Node, notice).Ignore();
        }
    }

    private static async Task NotifyMembers(IGrainFactory grains, string node, Notice notice)
    {
        var online = await grains.GetGrain<IBranchGrain>(node).GetOnlineMembers();
        grains.NotifyEach(online.Select(member => new MemberNotice(member, notice)));
    }

    private static (string, string, string, string?, VirtualState, bool, bool) Settings(VirtualBranchRow row) =>
        (row.Name, row.Topic, row.About, row.County, row.State, row.OpenJoining, row.MemberSummons);
}
