namespace Modules.Study;

/// <summary>What members have read and answered.</summary>
internal sealed class ReadingExpiry(HubDatabase database) : IFeature, IExpiring
{
    private static readonly Kept Read = new(13, KeptUnit.Months);

    public Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        var firstDay = DateOnly.FromDateTime(Read.Before(now).UtcDateTime);
        Sql cleared = $"cleared_item is not null and day < {DateOnly.FromDateTime(now.AddDays(-1).UtcDateTime)}";
        Sql clearedDue = $"select count(*) from reading where {cleared}";
        IEnumerable<Expiry> all =
        [
            Expiry.Rows(database, DataKind.Reading, Read, "reading", "day", $"day < {firstDay}"),
            Expiry.Rows(database, DataKind.Reading, Read, "quiz_answer", "day", $"day < {firstDay}"),
            Expiry.Rows(database, DataKind.Reading, Read, "study_opened", "at", $"at < {Read.Before(now)}"),
            new Expiry(DataKind.Reading, Read, $"null", clearedDue, () =>
                database.Execute($"update reading set cleared_item = null where {cleared}")
            ),
        ];
        return Task.FromResult(all);
    }
}
