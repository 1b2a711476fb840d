using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>
/// Does for everybody who stands on one node what <see cref="StandingChange"/> does for one: each gets a note, a new
/// version, and a home membership that begins where the old one ends. Category and relation stay. Set-based, so nobody
/// who came a moment before is forgotten.
/// </summary>
/// <param name="To">A running node.</param>
/// <param name="Cause">Why, a word of the program: <c>merge</c>, <c>dissolve</c> ….</param>
public sealed record StandingSweep(string From, string To, string Cause, string Source, string Actor, DateTimeOffset At)
    : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() =>
        new Changes()
            // The target has to run: members of a dissolved node would be nowhere.
            .Must($"update node set dissolved_at = null where id = {To} and dissolved_at is null")
            .May(
                $"""
                insert into organisation_change (at, kind, subject, version, cause, source, actor,
                    from_node, from_category, from_relation, to_node, to_category, to_relation)
                select {At}, 'Standing', id, version + 1, {Cause}, {Source}, {Actor}, node, category, relation, {To},
                    category, relation
                from member where node = {From} order by id
                """
            )
            // Also what a member had there as a guest: who stands on a roster is no guest of it.
            .May(
                $"""
                update membership set until = {At}
                where until is null and member in (select m.id from member m where m.node = {From})
                    and (kind = 'Home' or (node = {To} and kind in ('Card', 'Seat')))
                """
            )
            // Who came to the target in this very millisecond has such a row already.
            .May(
                $"""
                insert into membership (member, node, since, kind)
                select id, {To}, {At}, 'Home' from member where node = {From}
                on conflict (member, node, since) do update set until = null, kind = 'Home'
                """
            )
            .May($"update member set node = {To}, version = version + 1 where node = {From}")
            .Rows;
}
