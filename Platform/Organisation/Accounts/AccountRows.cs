namespace Platform.Organisation;

/// <summary>The changes that other areas make to accounts.</summary>
public static class AccountRows
{
    /// <summary>Opens an account with the first code that a query selects, in the column <c>hash</c>.</summary>
    public static Sql Open(string member, Sql code) =>
        $"insert into credential (member, hash, must_change, failures) select {member}, code.hash, 1, 0 from ({code}) code";

    /// <summary>Null unlocks the account.</summary>
    public static Sql Lock(string member, DateTimeOffset? at) =>
        $"""
            insert into credential (member, hash, must_change, failures, locked_at) values ({member}, '', 0, 0, {at})
            on conflict (member) do update set locked_at = excluded.locked_at
            """;

    /// <summary>Returns the ids of the sessions.</summary>
    public static Sql EndSessions(string member) => $"delete from session where member = {member} returning id";

    public static Sql EndCompanySessions(string[] members) =>
        $"delete from session where member in {members} and provider is not null";

    public static Sql UnlinkOidc(string[] members) => $"delete from oidc_identity where member in {members}";

    public static Sql Unlink(string[] members, string[] channels) =>
        $"delete from contact where member in {members} and channel in {channels}";

    /// <summary>Links an address from the company's directory, unless there is one.</summary>
    public static Sql LinkListed(string member, DeliveryChannel channel, string address) =>
        $"insert into contact (channel, address, member, vouches, listed) values ({channel}, {address}, {member}, 0, 1) on conflict do nothing";
}
