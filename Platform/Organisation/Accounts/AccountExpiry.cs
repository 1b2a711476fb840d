namespace Platform.Organisation;

/// <summary>Sessions, and claims to an account.</summary>
public sealed class AccountExpiry(HubDatabase database, RetentionPolicies policies) : IFeature, IExpiring
{
    public async Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        var sessions = await policies.Get(DataKind.Sessions);
        Sql oldest = $"select min(expires_at) from session where expires_at < {now}";
        return
        [
            Expiry.Rows(
                database,
                DataKind.Sessions,
                sessions,
                "session",
                "expires_at",
                $"expires_at < {sessions.Before(now)}"
            ) with
            {
                Oldest = oldest,
            },
            Expiry.Notices(database, "account_claim", now, $"until < {now}"),
        ];
    }
}
