namespace Modules.Admin;

/// <summary>
/// Watches the certificates that nodes serve themselves. A proxy's certificate is not seen from here.
/// </summary>
public sealed class CertificateWatch(HubDatabase database, HubCalendar calendar) : IFeature, IWatch
{
    /// <summary>With less than this left, a certificate of 90 days or more has to be renewed.</summary>
    public static readonly TimeSpan Warning = TimeSpan.FromDays(30);

    /// <summary>A node that has not spoken for <see cref="Gone"/> no longer serves its certificate.</summary>
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(10),
        Gone = TimeSpan.FromMinutes(30);

    private (DateTimeOffset ExpiresAt, DateTimeOffset At) _noted;

    /// <summary>A third of a certificate's life, up to <see cref="Warning"/>.</summary>
    public static TimeSpan WarningFor(TimeSpan? life) => life / 3 is { } third && third < Warning ? third : Warning;

    /// <summary>Says that this node no longer serves a certificate that anybody has to renew.</summary>
    public async Task Forget(string node)
    {
        if (_noted != default)
        {
            await database.Execute($"delete from served_certificate where node = {node}");
            _noted = default;
        }
    }

    /// <summary>Says which certificate this node serves. It may be called often: it writes only what is news.</summary>
    public async Task Note(string node, DateTimeOffset expiresAt, DateTimeOffset now, DateTimeOffset? validFrom = null)
    {
        if (expiresAt != _noted.ExpiresAt || now - _noted.At >= Again)
        {
            await database.Execute($"delete from served_certificate where seen_at < {now - Gone}");
            await database.Execute(
                $"""
                insert into served_certificate (node, expires_at, seen_at, warning)
                values ({node}, {expiresAt}, {now}, {(long)WarningFor(expiresAt - validFrom).TotalMilliseconds})
                on conflict (node) do update set expires_at = excluded.expires_at, seen_at = excluded.seen_at,
                    warning = excluded.warning
                """
            );
            _noted = (expiresAt, now);
        }
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        from it in await database.Query<(string Node, long ExpiresAt)>(
            $"""
            select node, expires_at from served_certificate where seen_at >= {now - Gone}
                and expires_at - coalesce(warning, {(long)Warning.TotalMilliseconds}) < {now} order by node
            """,
            cancellation
        )
        let day = calendar.DateOf(DateTimeOffset.FromUnixTimeMilliseconds(it.ExpiresAt))
        select new Trouble(
            $"certificate {it.Node}",
            $"{it.Node} 的 HTTPS 证书有效期至 {day:yyyy-MM-dd}。请上传新证书或更换证书文件，不用重启。",
            $"The HTTPS certificate of {it.Node} is valid until {day:yyyy-MM-dd}. Upload a new one or replace its files; no restart is needed.",
            "/admin/https"
        );
}
