namespace Platform.Organisation;

/// <summary>
/// Lets web nodes learn of ended sessions without comparing all that they hold. A trigger lists each one in the transaction
/// that deletes or limits it, so no announcement is needed. Its reads do not queue behind pages.
/// </summary>
public sealed class EndedSessions(HubDatabase database) : IFeature, IJob
{
    /// <summary>At least so long after its commit an end stays listed.</summary>
    public static readonly TimeSpan Listed = TimeSpan.FromMinutes(1);

    private const int MaxList = 5_000;
    private const int Chunk = 1_000;

    private static readonly Sql List = $"select id from ended_session limit {MaxList}";

    public JobInfo Info { get; } = new("session-cleanup", "清理已退出的登录", "Clear ended sessions");

    /// <summary>Null if they are too many to list.</summary>
    public async Task<HashSet<string>?> Lately() =>
        await database.QueryAside<string>(List) is { Count: < MaxList } ids ? [.. ids] : null;

    /// <summary>Changes in a failover, which can lose a session without listing it.</summary>
    public async Task<string> Server() => (await database.QueryAside<string>(database.ServerIdentity))[0];

    /// <summary>When each of these expires. Those that have ended or must set a password are left out.</summary>
    public async Task<Dictionary<string, DateTimeOffset>> Expiries(IEnumerable<string> sessions, DateTimeOffset now)
    {
        var open = new List<(string, DateTimeOffset)>();
        foreach (var ids in sessions.Distinct().Chunk(Chunk))
        {
            Sql running = $"""
                select s.id, s.expires_at from session s left join credential c on c.member = s.member
                where s.id in {ids} and s.expires_at > {now} and (s.provider is not null or coalesce(c.must_change, 0) = 0)
                """;
            open.AddRange(await database.QueryAside<(string, DateTimeOffset)>(running));
        }

        return open.ToDictionary();
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        Sql old = $"noticed_at < {now - Listed}";
        if (
            await database.First<string>(
                $"select id from ended_session where noticed_at is null or {old} limit 1",
                cancellation
            )
            is not null
        )
        {
            await database.Execute($"delete from ended_session where {old}", cancellation);
            await database.Execute(
                $"update ended_session set noticed_at = {now} where noticed_at is null",
                cancellation
            );
        }
    }
}
