using Storage;

namespace Grains.Core;

/// <summary>What using the hub leaves behind: sessions, what people were told, and what they read.</summary>
public sealed class Traces(HubDatabase database, RetentionPolicies policies) : IFeature, IExpiring
{
    private static readonly Kept Told = new(90, KeptUnit.Days), Read = new(13, KeptUnit.Months);

    public async Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        var sessions = await policies.Of(DataKind.Sessions);
        var (firstDay, yesterday) = (DateOnly.FromDateTime(Read.Before(now).UtcDateTime), now.AddDays(-1));
        Sql expired = $"select min(expires_at) from session where expires_at < {now}";
        Sql cleared = $"cleared_item is not null and day < {DateOnly.FromDateTime(yesterday.UtcDateTime)}";
        Sql clearedDue = $"select count(*) from reading where {cleared}";
        return
        [
            Expiry.Rows(database, DataKind.Sessions, sessions, "session", "expires_at", $"expires_at < {sessions.Before(now)}") with { Oldest = expired },
            .. ((string[])["inbox", "activity_notice", "reach", "channel_minute"]).Select(table => Expiry.Rows(database, DataKind.Inbox, Told, table, "at", $"at < {Told.Before(now)}")),
            Expiry.Rows(database, DataKind.Inbox, Told, "address_code", "at", $"at < {yesterday}"),
            Expiry.Rows(database, DataKind.Inbox, Told, "account_claim", "at", $"until < {now}"),
            .. ((string[])["reading", "quiz_answer"]).Select(table => Expiry.Rows(database, DataKind.Reading, Read, table, "day", $"day < {firstDay}")),
            Expiry.Rows(database, DataKind.Reading, Read, "study_opened", "at", $"at < {Read.Before(now)}"),
            new Expiry(DataKind.Reading, Read, $"null", clearedDue, () => database.Execute($"update reading set cleared_item = null where {cleared}")),
        ];
    }
}
