namespace Platform.Notifications;

/// <summary>Lines of the inbox, attempts to deliver them, and verification codes.</summary>
public sealed class InboxExpiry(HubDatabase database) : IFeature, IExpiring
{
    public Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        IEnumerable<Expiry> all =
        [
            Expiry.Notices(database, "inbox", now),
            Expiry.Notices(database, "reach", now),
            Expiry.Notices(database, "channel_minute", now),
            Expiry.Notices(database, "address_code", now, $"at < {now.AddDays(-1)}"),
        ];
        return Task.FromResult(all);
    }
}
