namespace Platform.Core;

/// <summary>
/// Queues a branch or a gathering for the recalculation of duties, the obligations that a branch must meet each year,
/// such as holding meetings. A command adds a row to <c>duty_touch</c> in its own commit, and a job of the Supervision
/// module processes it within seconds. The column <c>turn</c> is a priority: lower values go first.
/// </summary>
public static class DutyTouch
{
    public const int GatheringPriority = 0;
    private const int NodePriority = 1;
    private const int BulkPriority = 2;
    private const int MaxNodesBeforeBulk = 4;

    /// <summary>Call this when the gathering's attendance, kind or signature has changed.</summary>
    public static Changes TouchGathering(this Changes changes, string gathering) =>
        changes.May(Row(gathering, null, GatheringPriority));

    /// <summary>Call this when other evidence for a duty of this branch or group has changed.</summary>
    /// <param name="year">The earliest year that the change may affect, or null for the current year.</param>
    public static Changes TouchDuties(this Changes changes, string node, int? year = null) =>
        changes.May(Row(node, year, NodePriority));

    /// <summary>
    /// Queues several organisations. More than a few get the lowest priority unless somebody is waiting for the result
    /// (<paramref name="awaited"/>), so that billing a whole province does not delay the effect of one signature.
    /// </summary>
    public static Changes TouchDuties(
        this Changes changes,
        IReadOnlyCollection<(string Node, int? Year)> nodes,
        bool awaited = false
    ) =>
        changes.Insert($"duty_touch (id, subject, year, turn)", nodes, it =>
            $"{Ids.New("")}, {it.Node}, {(long?)it.Year}, {(awaited || nodes.Count <= MaxNodesBeforeBulk ? NodePriority : BulkPriority)}"
        );

    /// <summary>
    /// Returns the SQL that queues many organisations with the lowest priority. Each row's key is one new id followed
    /// by the organisation's.
    /// </summary>
    /// <param name="nodes">A query that selects the <c>id</c> of each.</param>
    public static Sql Rows(Sql nodes) =>
        $"insert into duty_touch (id, subject, turn) select {Ids.New("")} || id, id, {BulkPriority} from ({nodes}) touched";

    /// <summary>Returns the SQL that queues one gathering or organisation (a node: a branch or a group).</summary>
    public static Sql Row(string subject, long? year, int priority) =>
        $"insert into duty_touch (id, subject, year, turn) values ({Ids.New("")}, {subject}, {year}, {priority})";

    /// <summary>Returns the SQL that deletes the rows which have been processed.</summary>
    public static Sql Remove(Sql which) => $"delete from duty_touch where {which}";
}
