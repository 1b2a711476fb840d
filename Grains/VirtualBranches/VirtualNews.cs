using Platform.Organisation;

namespace Grains.VirtualBranches;

/// <summary>
/// Tells all members or applicants of a change that they can see, whichever page they have open. Joins and ballots come by
/// the thousand, so only the branch's page hears of them. Clients reload when they reconnect.
/// </summary>
internal static class VirtualNews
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
        }

        if (isPublic || before.Secretary != after.Secretary || before.Election?.Id != after.Election?.Id)
        {
            NotifyMembers(grains, after.Node, notice).Ignore();
        }
    }

    private static async Task NotifyMembers(IGrainFactory grains, string node, Notice notice)
    {
        var online = await grains.GetGrain<IBranchGrain>(node).Online();
        grains.NotifyEach(online.Select(member => new MemberNotice(member, notice)));
    }

    private static (string, string, string, string?, VirtualState, bool, bool) Settings(VirtualBranchRow row) =>
        (row.Name, row.Topic, row.About, row.County, row.State, row.OpenJoining, row.MemberSummons);
}
