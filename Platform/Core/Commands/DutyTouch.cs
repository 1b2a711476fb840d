using Platform.Storage;

namespace Platform.Core;

/// <summary>
/// Says in the commit of a fact that duties may follow from it. Supervision works them out within seconds.
/// </summary>
public static class DutyTouch
{
    public const int GatheringTurn = 0;
    private const int NodeTurn = 1;
    private const int CrowdTurn = 2;
    private const int Few = 4;

    /// <summary>The gathering's attendance, kind or signature has changed.</summary>
    public static Changes TouchGathering(this Changes changes, string gathering) =>
        changes.May(Row(gathering, null, GatheringTurn));

    /// <summary>Something else that proves a duty of this branch, or of this group's branch, has changed.</summary>
    /// <param name="year">The earliest year that it may concern; null for the running one.</param>
    public static Changes TouchDuties(this Changes changes, string node, int? year = null) =>
        changes.May(Row(node, year, NodeTurn));

    /// <summary>
    /// Many at once come last unless they are <paramref name="awaited"/>: billing a province must not keep a signature
    /// waiting.
    /// </summary>
    public static Changes TouchDuties(
        this Changes changes,
        IReadOnlyCollection<(string Node, int? Year)> nodes,
        bool awaited = false
    ) =>
        changes.Insert($"duty_touch (id, subject, year, turn)", nodes, it =>
            $"{Ids.New("")}, {it.Node}, {(long?)it.Year}, {(awaited || nodes.Count <= Few ? NodeTurn : CrowdTurn)}"
        );

    /// <param name="nodes">Selects the <c>id</c> of each.</param>
    public static Sql Rows(Sql nodes) =>
        $"insert into duty_touch (id, subject, turn) select {Ids.New("")} || id, id, {CrowdTurn} from ({nodes}) touched";

    public static Sql Row(string subject, long? year, int turn) =>
        $"insert into duty_touch (id, subject, year, turn) values ({Ids.New("")}, {subject}, {year}, {turn})";

    /// <summary>These have been worked out.</summary>
    public static Sql Remove(Sql which) => $"delete from duty_touch where {which}";
}
