namespace Platform.Organisation;

/// <summary>The one way in which an invitation opens an account.</summary>
internal static class Joining
{
    /// <summary>The kind of notice that makes the officers' pages about invitations read again.</summary>
    public const string Notice = "invitations";

    /// <summary>
    /// Gives a first password to an account that nobody has used and no operator has locked. The officer who vouches could be
    /// the one who chose it, so dues stay locked as after a sign-in code.
    /// </summary>
    /// <param name="officer">Null for the first secretary, for whom the set-up link vouches.</param>
    /// <param name="isClaim">
    /// Its owner is not there to be signed in. Until they are, a slip can still replace the password.
    /// </param>
    public static Changes Open(string member, string hash, string? officer, DateTimeOffset now, bool isClaim = false)
    {
        var changes = new Changes()
            .May(
                $"insert into credential (member, hash, must_change, failures) values ({member}, '', 1, 0) on conflict do nothing"
            )
            .Must(
                $"""
                update credential set hash = {hash}, must_change = 0, code_until = null, claimed = {isClaim}
                where member = {member} and locked_at is null and (must_change = 1 or hash = '' or claimed = 1)
                    and not {SignedIn.Ever($"{member}")}
                """
            )
            .May($"delete from slip where member = {member}");
        return officer is null ? changes : changes.Then(IdentityLock.AfterInvitation(member, officer, now));
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class InvitationActions
{
    public const string Slip = "account.slip";
    public const string Join = "account.join";
    public const string GroupCode = "account.group-code";
    public const string Confirm = "account.claim-confirm";
    public const string Refuse = "account.claim-refuse";
}
