namespace Modules.Study;

/// <summary>Something that readers see differently from now on.</summary>
/// <param name="IsGone">It was withdrawn.</param>
/// <param name="Followers">
/// Members who follow one of the places. Whom else it concerns follows from where they belong.
/// </param>
public sealed record StudyNews(IReadOnlyList<Placed> Places, bool IsGone, IReadOnlySet<string> Followers)
{
    public Placed Item => Places.FirstOrDefault(static place => place.Place == place.Node) ?? Places[0];

    /// <summary>It appeared some time ago, and is in the feed again because it was picked, for example.</summary>
    public bool IsRepeat { get; init; }

    /// <summary>An emergency raises its alarm once, and only where it was published.</summary>
    public bool IsUrgent => !IsRepeat && Places.Count == 1 && Item is { UrgentAt: not null, Version: 1 };
}

/// <summary>
/// Reads, look by look, what has appeared, changed or gone. It asks the database, so nothing is missed that a message
/// could lose.
/// </summary>
public sealed class StudyFeed(HubDatabase database)
{
    /// <summary>An item is dated before its commit, and by another node's clock.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromMinutes(1);
    private long _seen = -1;
    private DateTimeOffset _until;

    /// <summary>What has happened since the last look; the first one finds nothing.</summary>
    public async Task<IReadOnlyList<StudyNews>> Next(DateTimeOffset now, CancellationToken cancellation = default)
    {
        var version = await database.First<long>($"select version from study_state where id = 1", cancellation);
        var (seen, until) = (_seen, _until);
        IReadOnlyList<string> ids =
            seen < 0
                ? []
                : await database.Query<string>(
                    $"""
                    select id from study_item where changed > {seen} and changed <= {version}
                    union select item from study_place where at > {until} and at <= {now}
                    """,
                    cancellation
                );
        IReadOnlyList<StudyNews> news = ids.Count == 0 ? [] : await Read([.. ids], now, cancellation);
        (_seen, _until) = (version, now);
        return [.. news.Select(it => it with { IsRepeat = until - it.Item.At > Slack })];
    }

    private async Task<IReadOnlyList<StudyNews>> Read(string[] ids, DateTimeOffset now, CancellationToken cancellation)
    {
        var places = await database.Query<Placed>(
            $"{Shelves.Select} where i.id in {ids} and p.at <= {now} order by i.id",
            cancellation
        );
        var gone = (
            await database.Query<string>(
                $"select id from study_item where id in {ids} and withdrawn_at is not null",
                cancellation
            )
        ).ToHashSet();
        string[] nodes = [.. places.Select(static place => place.Place).Distinct()];
        var followers = (
            await database.Query<(string Node, string Member)>(
                $"select value as node, member from study_choice where kind = 'Node' and value in {nodes}",
                cancellation
            )
        ).ToLookup(static it => it.Node, static it => it.Member);
        return
        [
            .. places
                .GroupBy(static place => place.Id)
                .Select(item => new StudyNews(
                    [.. item],
                    gone.Contains(item.Key),
                    item.SelectMany(place => followers[place.Place]).ToHashSet()
                )),
        ];
    }
}
