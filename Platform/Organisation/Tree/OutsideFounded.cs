using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>
/// The place of those who have left the hub's organisation: outside the tree, without officers, so that nobody governs
/// or counts them and each still stands on exactly one roster. Founded with the first who leaves.
/// </summary>
public sealed record OutsideFounded(DateTimeOffset At, string Actor) : RelationWrite
{
    public const string Node = OutsideTree.NoBranch;

    public override IEnumerable<RowWrite> Rows() =>
        new Changes()
            .May(
                $"""
                insert into node (id, kind, name, path, created_at)
                    values ({Node}, 'Branch', '系统外', '/x-outside/', {At}) on conflict do nothing
                """
            )
            .May(
                $"""
                insert into organisation_change (at, kind, subject, version, cause, source, actor)
                select {At}, 'Node', {Node}, 0, 'founded', '', {Actor}
                where not exists (select 1 from organisation_change where subject = {Node} and kind = 'Node')
                """
            )
            .Rows;
}
