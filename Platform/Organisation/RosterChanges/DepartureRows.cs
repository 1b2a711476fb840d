namespace Platform.Organisation;

/// <summary>
/// The statements that take people off the roster and bring them back. Nothing is deleted: they move to 系统外, where
/// nobody counts or governs them. Any number of people take the same statements.
/// </summary>
public static class DepartureRows
{
    public static Changes Leave(RosterStep step)
    {
        var (members, now, outside) = (step.People, step.Now, OutsideFounded.Node);
        // Somebody who has only moved away is still a member of the Party.
        Sql category = step.First.Ends(EndReason.TransferredOut) ? (Sql)$"m.category" : (Sql)$"{Category.Guest}";
        return new Changes()
            .Write(new OutsideFounded(now, step.Actor.Member))
            .Must(
                $"""
                insert into former_member (change, member, category, relation, phone, staff_number, locked_at)
                select c.id, m.id, m.category, m.relation, m.phone, m.staff_number,
                    (select locked_at from credential where member = m.id)
                from roster_change c join member m on m.id = c.member
                where {step.Holds} and not exists (select 1 from roster_change c join member x on x.id = c.member
                    where {step.Holds} and x.version <> c.version)
                """
            )
            .Must(
                $"""
                insert into organisation_change (at, kind, subject, version, cause, source, actor,
                    from_node, from_category, from_relation, to_node, to_category, to_relation)
                select {now}, 'Standing', m.id, m.version + 1, {RosterDraft.Cause}, c.id, {step.Actor.Member}, m.node,
                    m.category, m.relation, {outside}, {category}, {Relation.Unknown}
                from roster_change c join member m on m.id = c.member where {step.Holds} order by m.id
                """
            )
            .May(
                $"""
                update roster_change as c set node = (select node from member where id = c.member) where {step.Holds}
                """
            )
            .May(
                $"""
                update membership set until = case when since > {step.Since} then since else {step.Since} end
                where member in {members} and kind = 'Home' and until is null
                """
            )
            .May($"update membership set until = {now} where member in {members} and kind = 'Seat' and until is null")
            .Must(
                $"""
                insert into membership (member, node, since, kind)
                select id, {outside}, {now}, 'Home' from member where id in {members}
                on conflict (member, node, since) do update set until = null
                """
            )
            .Must(
                $"""
                update member as m set node = {outside}, category = {category}, relation = {Relation.Unknown},
                    version = version + 1
                where id in {members}
                """
            )
            .May(EndPosts($"member in {members}", step.Actor, now))
            .May(
                $"update roster_change set state = 'Withdrawn', changed_at = {now} where member in {members} and state = 'Waiting'"
            )
            .May(InboxLines.Silence($"member in {members}"))
            .Then(CloseAccounts(step));
    }

    /// <summary>A registration number has 19 digits; whatever follows them marks it as let go.</summary>
    /// <param name="home">Where they stood, or the organisation that has taken its place.</param>
    public static Changes Return(RosterChange change, RosterEntry entry, Standing home, Actor actor, DateTimeOffset now)
    {
        var member = change.Member;
        Sql former = $"from former_member where change = {change.Id}";
        return new Changes()
            .May($"delete from membership where member = {member} and kind = 'Home' and until is null")
            .May(
                $"""
                update membership set until = null where member = {member} and kind = 'Home' and node = {home.Node}
                    and since = (select max(since) from membership where member = {member} and kind = 'Home')
                """
            )
            .Write(
                new StandingChange(
                    member,
                    entry.Version,
                    home.Node,
                    home.Category,
                    home.Relation,
                    now,
                    RosterDraft.Cause,
                    change.Id,
                    actor.Member
                )
            )
            .May(
                $"""
                update membership set until = null where member = {member} and kind = 'Seat'
                    and until = {change.DecidedAt}
                    and exists (select 1 from enterprise e where e.holder = {member} and e.seat = membership.node)
                """
            )
            .Must(
                $"""
                update member set number = substr(number, 1, 19), phone = coalesce(phone, (select phone {former})),
                    staff_number = coalesce(staff_number, (select staff_number {former}))
                where id = {member}
                """
            )
            .May(
                $"update credential set locked_at = (select locked_at {former}) where member = {member} and locked_at = {change.DecidedAt}"
            )
            .May(ResumePosts(change, now))
            .Must($"delete {former}");
    }

    /// <summary>Selects somebody else who has been given the number that a removed record has let go.</summary>
    public static Sql NumberHolder(string member) =>
        $"select o.id from member m join member o on o.number = substr(m.number, 1, 19) where m.id = {member} and o.id <> m.id";

    /// <summary>Selects a record that was made since, with the person's name and their phone, 工号 or day of joining.</summary>
    public static Sql LaterRecord(RosterChange change) =>
        $"""
            select o.id from former_member f join member m on m.id = f.member join member o on o.name = m.name
            where f.change = {change.Id} and o.created_at >= {change.DecidedAt} and o.id <> {change.Other ?? ""}
                and o.node <> {OutsideFounded.Node}
                and (o.phone = f.phone or o.staff_number = f.staff_number
                    or (coalesce(o.phone, o.staff_number) is null and o.created_at > m.created_at
                        and (o.joined_on = m.joined_on or (o.node = {change.Node} and o.joined_on is null))))
            """;

    /// <summary>Whether somebody's death has been entered, confirmed or not.</summary>
    /// <param name="needsConfirmation">Where this holds, only a confirmed death counts.</param>
    public static Sql HasDied(Sql member, Sql needsConfirmation) =>
        $"""
            exists (select 1 from roster_change death where death.member = {member} and death.kind = 'End'
                and death.wanted = 'Deceased'
                and (death.state = 'Done' or (death.state = 'Waiting' and not ({needsConfirmation}))))
            """;

    /// <summary>Ends running posts in the tree so that <see cref="ResumePosts"/> finds them.</summary>
    public static Sql EndPosts(Sql which, Actor actor, DateTimeOffset now) =>
        $"""
            update office set term_until = until, until = {now}, ended_at = {now}, ended_by = {actor.Member}, ended_why = 'left'
            where {which} and substr(node, 1, 2) = 'b-' and ended_at is null and (until is null or until > {now})
            """;

    /// <summary>The posts that ended with the change go on, unless their term is over or there is another secretary.</summary>
    public static Sql ResumePosts(RosterChange change, DateTimeOffset now) =>
        $"""
            update office set until = term_until, term_until = null, ended_at = null, ended_by = null, ended_why = null
            where member = {change.Member} and ended_why = 'left' and ended_at = {change.DecidedAt}
                and (term_until is null or term_until > {now})
                and exists (select 1 from node n where n.id = office.node and n.dissolved_at is null)
                and not exists (select 1 from office o where o.node = office.node and o.role = office.role
                    and o.ended_at is null and (o.role = 'Secretary' or o.member = office.member))
            """;

    /// <summary>
    /// A living person keeps their account. A wrong record that nobody has used is locked, and lets go of its phone, 工号 and
    /// registration number, so that the right one can have them.
    /// </summary>
    private static Changes CloseAccounts(RosterStep step)
    {
        Sql unused = $"""
            (select c.member from roster_change c where {step.Holds} and c.kind <> 'End' and not {SignedIn.Ever(
                $"c.member"
            )})
            """;
        var locked = step.First.Ends(EndReason.Deceased) ? step.People : unused;
        var unreachable = step.First.Kind == RosterChangeKind.Merge ? step.People : unused;
        return new Changes()
            .May($"update member set number = number || '/' || id where id in {unused}")
            .May($"update member set phone = null, staff_number = null where id in {unreachable}")
            .May(
                $"""
                insert into credential (member, hash, must_change, failures, locked_at)
                select id, '', 1, 0, {step.Now} from member where id in {locked}
                on conflict (member) do update set locked_at = coalesce(credential.locked_at, excluded.locked_at)
                """
            )
            .May($"delete from session where member in {locked}");
    }
}
