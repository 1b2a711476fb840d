using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>
/// What a member is and where: all that rights follow from. <paramref name="Version"/> grows with each change.
/// </summary>
[GenerateSerializer, Immutable, Alias("standing")]
public sealed record Standing(
    [property: Id(0)] string Member,
    [property: Id(1)] long Version,
    [property: Id(2)] string Node,
    [property: Id(3)] Category Category,
    [property: Id(4)] Relation Relation
);

/// <summary>
/// Changes a member's standing, and with it the roster the member stands on: the old membership ends and the new one
/// begins in the same statement of the journal, so there is never none and never two.
/// </summary>
/// <param name="Version">
/// The version decided on. Where the row has another by now nothing of the batch is written.
/// </param>
/// <param name="Cause">Why, a word of the program: <c>transfer</c>, <c>development</c>, <c>merge</c> ….</param>
/// <param name="Source">What it came of, such as the id of a case; empty where there is none.</param>
public sealed record StandingChange(
    string Member,
    long Version,
    string Node,
    Category Category,
    Relation Relation,
    DateTimeOffset At,
    string Cause,
    string Source,
    string Actor
) : RelationWrite
{
    /// <summary>A condition on a row <c>c</c> of <c>organisation_change</c>: a transfer to another node that was not taken back.</summary>
    internal static Sql IsTransfer =>
        $"""
            c.kind = 'Standing' and c.cause = 'transfer' and c.from_node <> c.to_node and c.source not like '%/undone'
            and not exists (select 1 from organisation_change back
                where back.subject = c.subject and back.kind = 'Standing' and back.source = c.source || '/undone')
            """;

    /// <summary>Follows a move that takes an earlier one back, so that the member's chats reach as far back as they did.</summary>
    public static Sql Resume(string member, DateTimeOffset at) =>
        $"""
            update membership set resumes = (
                select coalesce(was.resumes, was.since) from membership was
                where was.member = {member} and was.node = membership.node and was.kind = 'Home' and was.until is not null
                order by was.since desc limit 1)
            where member = {member} and kind = 'Home' and until is null and since = {at}
            """;

    // The change is noted first, while the row still says what was; into a dissolved node nobody goes. A relation has been
    // in a pocket since its letter was issued.
    public override IEnumerable<RowWrite> Rows() =>
        new Changes()
            .Must(
                $"""
                insert into organisation_change (at, kind, subject, version, cause, source, actor,
                    from_node, from_category, from_relation, to_node, to_category, to_relation)
                select {At}, 'Standing', id, version + 1, {Cause}, {Source}, {Actor}, node, category, relation, {Node},
                    {Category}, {Relation}
                from member where id = {Member} and version = {Version}
                    and exists (select 1 from node n where n.id = {Node} and n.dissolved_at is null)
                """
            )
            .May(
                $"update membership set until = {At} where member = {Member} and kind = 'Home' and until is null and node <> {Node}"
            )
            .May(
                $"""
                insert into membership (member, node, since, kind)
                select {Member}, {Node}, {At}, 'Home'
                where not exists (select 1 from membership where member = {Member} and kind = 'Home' and until is null)
                """
            )
            .Must(
                $"""
                update member set node = {Node}, category = {Category}, relation = {Relation}, version = version + 1,
                    away_since = case when relation in ('TemporaryLetter', 'Pocket', 'Unknown') then away_since
                        when {Relation} in ('TemporaryLetter', 'Pocket', 'Unknown') then coalesce(
                            (select max(t.issued_at) from transfer t where t.member = {Member}
                                and t.issued_at is not null and t.received_at is null), {At}) end
                where id = {Member} and version = {Version}
                """
            )
            .Rows;
}
