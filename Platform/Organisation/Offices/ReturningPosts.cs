namespace Platform.Organisation;

/// <summary>Posts that ended only because of something that is now taken back.</summary>
public sealed class ReturningPosts(HubDatabase database) : IFeature
{
    /// <summary>
    /// They are held again from now until the end that their terms had. One whose term is over stays ended, and so does a
    /// secretary's post that somebody else has taken.
    /// </summary>
    /// <param name="ended">A condition on the ended post <c>o</c>.</param>
    public async Task<Changes> Resume(Sql ended, DateTimeOffset now)
    {
        Sql returning = $"""
            from office o where {ended} and (o.term_until is null or o.term_until > {now})
                and not exists (select 1 from office held where held.node = o.node and held.role = o.role
                    and held.ended_at is null and (held.member = o.member or held.role = {Role.Secretary}))
            """;
        var changes = new Changes();
        foreach (
            var (member, node, role, since) in await database.Query<(string, string, Role, DateTimeOffset)>(
                $"select o.member, o.node, o.role, o.since {returning}"
            )
        )
        {
            changes
                .Then(Promotion.Get(member, node, role))
                .Must(
                    $"""
                    insert into office (member, node, role, since, until, appointed_by, election, reason, began_on, is_new_term)
                    select member, node, role, {now}, term_until, appointed_by, election, reason, began_on, is_new_term from office
                    where member = {member} and node = {node} and role = {role} and since = {since}
                    """
                )
                .TouchDuties(node)
                .Push(member, NoticeKinds.Me, member)
                .NotifyPage(node, NoticeKinds.Offices, node);
        }

        return changes;
    }
}
