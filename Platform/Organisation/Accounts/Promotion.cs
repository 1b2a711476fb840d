namespace Platform.Organisation;

/// <summary>
/// A reset never goes upwards, and neither does a way in that an officer prepared before the member rose above them.
/// </summary>
internal static class Promotion
{
    /// <summary>Part of the commit in which the member takes an office at this node.</summary>
    public static Changes Get(string member, string node, Role role)
    {
        // A 工号 or a phone may be the officer's own. What rests on it lets nobody in until the member has used the password.
        var entered = Identities
            .Doubt(member, Below($"entered_by", node, orBeside: true))
            .May(
                $"""
                update contact set proven_until = null
                where member = {member} and channel = {DeliveryChannel.Sms}
                    and exists (select 1 from member m where m.id = {member}
                    and {Below($"m.phone_by", node, orBeside: true)})
                """
            );

        // So may the password, where nobody has confirmed who used the officer's code. It takes a new code, which now comes from above.
        // A post of work beside that officer opens nothing that they don't have; dues stay locked anyway.
        var doubtful = VoidsPassword(member, node, role);
        return entered
            .May($"delete from slip where member = {member}")
            .May($"update credential set must_change = 1, code_until = 0 where member = {member} and {doubtful}")
            .May($"update contact set vouches = 0, proven_until = null where member = {member} and {doubtful}")
            .May($"update oidc_identity set vouches = 0 where member = {member} and {doubtful}")
            .May($"delete from session where member = {member} and {doubtful}")
            // A second factor of that officer's would keep the member out.
            .May($"delete from authenticator where member = {member} and {doubtful}")
            .May($"delete from passkey where member = {member} and {doubtful}")
            .May($"delete from recovery_code where member = {member} and {doubtful}")
            .May($"delete from api_token where made_by = {member} and {doubtful}")
            .May($"delete from calendar_address where member = {member} and {doubtful}");
    }

    /// <summary>Whether taking this office would void the member's password.</summary>
    public static Sql VoidsPassword(string member, string node, Role role) =>
        Below(IdentityLock.Issuer(member), node, orBeside: !Rights.IsPostOfWork(role));

    // Nobody is above the root, so its own officers count as that.
    private static Sql Below(Sql officer, string node, bool orBeside) =>
        $"""
            ({officer} is not null and not exists (
                select 1 from office o join node a on a.id = o.node join node n on n.id = {node}
                where o.member = {officer} and o.ended_at is null and substr(n.path, 1, length(a.path)) = a.path
                    and (a.id <> n.id or a.parent is null or {orBeside} = 0)))
            """;
}
