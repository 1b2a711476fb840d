using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>A disputed hiding waits for the gathering's other officers and for the level above.</summary>
internal sealed class DisputedOpinions(HubDatabase database) : IFeature, IWorklistSource
{
    public async Task<IEnumerable<WorkItem>> GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var gatherings = await database.Query<Row>(
            $"""
            select g.id, g.type, g.topic, g.node_path as path, g.summoner, min(o.disputed_on) as since
            from opinion o join gathering g on g.id = o.gathering
            where o.dispute is not null and o.upheld_why is null and o.hidden_by <> {Flow.OpinionDispute.Barred(
                officer
            )}
                and g.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer, Rights.AuthorizeOfficer))})
            group by g.id, g.type, g.topic, g.node_path, g.summoner order by since, g.id limit {Paging.Max}
            """,
            cancellation
        );
        return gatherings
            .Where(it => RosterScope.IsOfficer(it.Type, it.Path, it.Summoner, officer))
            .Select(static it => new WorkItem(WorkItemKind.Opinion, it.Id, it.Topic, it.Since, Due: null)
            {
                To = $"{PromiseNotices.PathOf(it.Id)}?hidden",
            });
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        GatheringType Type,
        string Topic,
        string Path,
        string Summoner,
        DateTimeOffset Since
    );
}
