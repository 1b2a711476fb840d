namespace Platform.Organisation;

/// <summary>Tells officers that somebody has joined or waits for them.</summary>
public sealed class InvitationNews(HubDatabase database) : IFeature
{
    /// <summary>To those who keep the files at the node of this path, above it and below it.</summary>
    internal async Task<Changes> Around(string path)
    {
        var line = NodePaths.Upwards(path);
        var keepers = await database.Query<Keeper>(
            $"""
            select o.node, o.member from office o join node n on n.id = o.node
            where o.role in ('Secretary', 'Deputy', 'Organisation') and o.ended_at is null
                and (n.id in {line} or (n.path > {path} and n.path < {Paths.End(path)}))
                and exists (select 1 from session s where s.member = o.member)
            """
        );
        var notice = new Notice(Joining.Notice, line[0]);
        return keepers
            .Select(static it => it.Node)
            .Distinct()
            .Aggregate(
                new Changes().NotifyEach([
                    .. keepers
                        .Select(static it => it.Member)
                        .Distinct()
                        .Select(member => new MemberNotice(member, notice)),
                ]),
                static (changes, node) => changes.NotifyWorklist(node)
            );
    }
}
