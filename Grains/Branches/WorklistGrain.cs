using Platform.Storage;

namespace Grains.Branches;

[StatelessWorker(1), GrainType("desk")]
public sealed class WorklistGrain(HubDatabase database) : Grain, IWorklistGrain
{
    /// <summary>
    /// Everybody with a post at the node, and above it up to the nearest organisation that has somebody to keep files.
    /// </summary>
    public async Task Changed(string node)
    {
        var line = NodePaths.Upwards(await database.First<string>($"select path from node where id = {node}") ?? "");
        var posts = await database.Query<(string Member, string Node, Role Role)>(
            $"select member, node, role from office where node in {line} and ended_at is null"
        );
        var above = Array.FindIndex(line, id =>
            id != node && posts.Any(it => it.Node == id && it.Role is Role.Secretary or Role.Deputy)
        );
        foreach (
            var member in posts
                .Where(it => above < 0 || Array.IndexOf(line, it.Node) <= above)
                .Select(static it => it.Member)
                .Distinct()
        )
        {
            GrainFactory.Notify(member, new Notice(NoticeKinds.Desk, node));
        }
    }
}
