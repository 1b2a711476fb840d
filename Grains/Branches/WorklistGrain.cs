namespace Grains.Branches;

/// <summary>
/// Notifies officers that their worklist (待办) has changed, so that their open pages reload it. It holds no state. It
/// is a grain so that a command can start the lookup after its commit without waiting for it.
/// </summary>
[StatelessWorker(1), GrainType("desk")]
public sealed class WorklistGrain(HubDatabase database) : Grain, IWorklistGrain
{
    /// <summary>
    /// Notifies everybody who holds an office in the organisation <paramref name="node"/> or above it, up to and
    /// including the nearest higher organisation that has a secretary or a deputy.
    /// </summary>
    public async Task Changed(string node)
    {
        var ancestors = NodePaths.Upwards(
            await database.First<string>($"select path from node where id = {node}") ?? ""
        );
        var posts = await database.Query<(string Member, string Node, Role Role)>(
            $"select member, node, role from office where node in {ancestors} and ended_at is null"
        );
        var highestNotified = Array.FindIndex(ancestors, id =>
            id != node && posts.Any(it => it.Node == id && it.Role is Role.Secretary or Role.Deputy)
        );
        foreach (
            var member in posts
                .Where(it => highestNotified < 0 || Array.IndexOf(ancestors, it.Node) <= highestNotified)
                .Select(static it => it.Member)
                .Distinct()
        )
        {
            GrainFactory.Notify(member, new Notice(NoticeKinds.Desk, node));
        }
    }
}
