using Storage;

namespace Grains.Admin;

/// <summary>
/// Watches the certificates that nodes serve themselves. A proxy's certificate is not seen from here.
/// </summary>
public sealed class CertificateWatch(HubDatabase database, HubCalendar calendar) : IFeature, IWatch
{
    /// <summary>With less than this left, a certificate has to be renewed.</summary>
    public static readonly TimeSpan Warning = TimeSpan.FromDays(30);

    /// <summary>A node that has not spoken for <see cref="Gone"/> no longer serves its certificate.</summary>
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(10),
        Gone = TimeSpan.FromMinutes(30);

    private (DateTimeOffset ExpiresAt, DateTimeOffset At) _noted;

    /// <summary>Says which certificate this node serves. It may be called often: it writes only what is news.</summary>
    public async Task Note(string node, DateTimeOffset expiresAt, DateTimeOffset now)
    {
        if (expiresAt != _noted.ExpiresAt || now - _noted.At >= Again)
        {
            await database.Execute($"delete from served_certificate where seen_at < {now - Gone}");
            await database.Execute(
                $"""
                insert into served_certificate (node, expires_at, seen_at) values ({node}, {expiresAt}, {now})
                on conflict (node) do update set expires_at = excluded.expires_at, seen_at = excluded.seen_at
                """
            );
            _noted = (expiresAt, now);
        }
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        from it in await database.Query<(string Node, long ExpiresAt)>(
            $"select node, expires_at from served_certificate where seen_at >= {now - Gone} and expires_at < {now + Warning} order by node",
            cancellation
        )
        let day = calendar.DateOf(DateTimeOffset.FromUnixTimeMilliseconds(it.ExpiresAt))
        select new Trouble(
            $"certificate {it.Node}",
            $"{it.Node} 的 HTTPS 证书有效期至 {day:yyyy-MM-dd}。请更换证书和私钥文件，不用重启。",
            $"The HTTPS certificate of {it.Node} is valid until {day:yyyy-MM-dd}. Replace its files; no restart is needed.",
            "/admin"
        );
}
