using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What past rounds need from their officers: a new owner for a promise, or an amendment of a signed order.</summary>
internal sealed class RoundFollowUps(HubDatabase database, MinutesService minutes, SignedRankingCheck orders)
    : IFeature,
        IWorklistSource
{
    public async Task<IEnumerable<WorkItem>> GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (OfficerScope.NodesOf(officer, Rights.AuthorizeOfficer) is not [_, ..] nodes)
        {
            return [];
        }

        // Once a meeting's log is erased, its replies cannot be changed and its order cannot be worked out.
        // With `|| ''`, the few open promises and unranked opinions are read first, and not every meeting.
        Sql isNear = $"g.voided = 0 and g.log_erased_at is null and g.node || '' in ({OfficerScope.Answered(nodes)})";
        var rows = await database.Query<Row>(
            $"""
            select g.id, g.type, g.topic, g.node_path as path, g.summoner, 'PromiseOwner' as kind
            from opinion_reply r join gathering g on g.id = r.gathering
            where {OpinionReplies.IsOpenPromise} and {isNear} and {OpinionReplies.HasLeft($"r.owner", $"g.id")}
            union
            select g.id, g.type, g.topic, g.node_path as path, g.summoner, 'RoundOrder' as kind from gathering g
            where g.id in (select gathering from opinion where standing is null) and g.state || '' = 'Signed' and {isNear}
            order by kind, id
            """,
            cancellation
        );
        var items = new List<WorkItem>();
        foreach (var row in rows.Where(it => RosterScope.IsOfficer(it.Type, it.Path, it.Summoner, officer)))
        {
            var item = new WorkItem(row.Kind, row.Id, row.Topic, Since: null, Due: null);
            if (row.Kind == WorkItemKind.PromiseOwner)
            {
                items.Add(item with { To = PromiseNotices.PathOf(row.Id) });
            }
            else if (await minutes.NewestSigned(row.Id) is { } signed && await orders.IsWrong(row.Id, signed))
            {
                items.Add(item with { To = $"/minutes/{row.Id}" });
            }
        }

        return items;
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        GatheringType Type,
        string Topic,
        string Path,
        string Summoner,
        WorkItemKind Kind
    );
}
