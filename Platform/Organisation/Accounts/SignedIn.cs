namespace Platform.Organisation;

/// <summary>Who has ever signed in. Everybody else is 未激活.</summary>
public static class SignedIn
{
    /// <summary>
    /// A condition on a member's id. A password of one's own and a session can both be taken away by a new sign-in code, but the days
    /// of one's visits stay.
    /// </summary>
    public static Sql Ever(Sql member) =>
        $"""
            (exists (select 1 from credential own where own.member = {member} and own.must_change = 0 and own.hash <> ''
                and own.claimed = 0)
                or exists (select 1 from participation visit where visit.member = {member} and visit.kind = 'login')
                or exists (select 1 from session opened where opened.member = {member}))
            """;
}
