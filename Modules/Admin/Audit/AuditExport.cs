using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Options;

namespace Modules.Admin;

/// <summary>Where a copy of the audit goes.</summary>
[Section("Audit", Applies.OnServer)]
internal sealed class AuditOptions : IChannelSettings
{
    /// <summary>
    /// A file that gets one line of JSON for each entry. In a cluster, on a volume that all silos share.
    /// </summary>
    public string File { get; set; } = "";

    /// <summary>A syslog server, such as <c>tls://logs.example.cn:6514</c>.</summary>
    public Uri? Syslog { get; set; }

    /// <summary>A PEM file with the CA of that server, if the system does not trust it.</summary>
    public string SyslogCa { get; set; } = "";

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        Syslog is null or { IsAbsoluteUri: true, Scheme: "tls", Host.Length: > 0 }
            ? []
            :
            [
                new Bilingual(
                    $"{name}:{nameof(Syslog)} 的格式应为 tls://host:6514",
                    $"{name}:{nameof(Syslog)} has to look like tls://host:6514"
                ),
            ];
}

/// <summary>How far a file or a syslog server has the audit.</summary>
[method: ExplicitConstructor]
internal sealed record AuditSink(string Sink, long Position, DateTimeOffset? FailedAt, string Why);

/// <summary>
/// Copies the audit to a file and to syslog (RFC 5424 over TLS, RFC 5425). A position counts as sent only once the file
/// is on disk or the server has closed in order, so after a fault an entry comes twice rather than not at all.
/// </summary>
internal sealed class AuditExport(
    HubDatabase database,
    AuditTrail trail,
    IOptions<AuditOptions> options,
    TimeProvider clock
) : IFeature, IJob, IWatch
{
    private const int Page = 5_000;
    private const int SyslogPort = 6514;

    /// <summary>Facility 13, "log audit", with severity 6, "informational".</summary>
    private const int Priority = (13 * 8) + 6;
    private static readonly TimeSpan MaxCall = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan WarnAfter = TimeSpan.FromMinutes(5);
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    /// <summary>How long a syslog server has to keep the connection open after a page.</summary>
    internal TimeSpan Linger { get; set; } = TimeSpan.FromSeconds(1);

    // A test copy's chain goes another way than the real one, under the same positions, so it must not be sent.
    public JobInfo Info { get; } =
        new("audit-export", "外送审计记录", "Export the audit")
        {
            Every = TimeSpan.FromSeconds(5),
            Patience = TimeSpan.FromHours(1),
            SendsOut = true,
        };

    /// <summary>Those that are set, also before their first entry.</summary>
    public async Task<AuditSink[]> Sinks(CancellationToken cancellation = default)
    {
        string[] set =
        [
            .. new[] { options.Value.File, options.Value.Syslog?.OriginalString ?? "" }.Where(static it =>
                it.Length > 0
            ),
        ];
        var known =
            set.Length == 0
                ? []
                : await database.Query<AuditSink>(
                    $"select sink, position, failed_at, why from audit_export",
                    cancellation
                );
        return [.. set.Select(sink => known.FirstOrDefault(it => it.Sink == sink) ?? new AuditSink(sink, 0, null, ""))];
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        from it in await Sinks(cancellation)
        where it.FailedAt <= now - WarnAfter
        select new Trouble(
            $"audit/{it.Sink}",
            $"审计记录送不到 {it.Sink}（{it.Why}）。恢复后会自动补齐。",
            $"The audit can't be sent to {it.Sink} ({it.Why}). It will catch up once that works again.",
            "/admin/audit"
        );

    public async ValueTask<bool> IsEnabled() => await Sinks() is not [];

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Round();

    internal async Task Round() => await JobTurn.All(await Sinks(), CatchUp);

    private async Task CatchUp(AuditSink sink)
    {
        try
        {
            while (await trail.After(sink.Position, Page) is [.., var last] entries)
            {
                await (
                    sink.Sink == options.Value.File ? Append(sink.Sink, entries) : Send(new Uri(sink.Sink), entries)
                );
                await Keep(sink = sink with { Position = last.Position, FailedAt = null, Why = "" });
            }
        }
        catch (Exception fault)
            when (fault
                    is IOException
                        or UnauthorizedAccessException
                        or SocketException
                        or AuthenticationException
                        or CryptographicException
                        or OperationCanceledException
            )
        {
            JobTurn.FailWithOwnAlarm();
            await Keep(
                sink with
                {
                    FailedAt = sink.FailedAt ?? clock.Now(),
                    Why =
                        fault is OperationCanceledException ? $"No answer within {MaxCall.Seconds} s." : fault.Message,
                }
            );
        }
    }

    private Task<int> Keep(AuditSink sink) =>
        database.Execute(
            $"""
            insert into audit_export (sink, position, failed_at, why)
                values ({sink.Sink}, {sink.Position}, {sink.FailedAt}, {sink.Why})
            on conflict (sink) do update set position = excluded.position, failed_at = excluded.failed_at,
                why = excluded.why
            """
        );

    // Reopened for every page, so that logrotate can move the file.
    private static async Task Append(string path, TrailEntry[] entries)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.ReadWrite,
            Share = FileShare.ReadWrite,
        };
        if (!OperatingSystem.IsWindows())
        {
            // A collector reads it as a member of the hub's group.
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        }

        await using var file = new FileStream(path, options);
        file.Position = Math.Max(0, file.Length - 1);
        // A crash may have left half a line.
        var torn = file.ReadByte() is not (-1 or '\n');
        await file.WriteAsync(
            Encoding.UTF8.GetBytes(
                (torn ? "\n" : "")
                    + string.Concat(entries.Select(static it => JsonSerializer.Serialize(it, Json) + "\n"))
            )
        );
        file.Flush(flushToDisk: true);
    }

    // Syslog acknowledges nothing. But a server answers our close with its own only after it has read everything (RFC 5425 §4.4).
    private async Task Send(Uri server, TrailEntry[] entries)
    {
        using var end = new CancellationTokenSource(MaxCall);
        using var client = new TcpClient();
        await client.ConnectAsync(server.IdnHost, server.Port > 0 ? server.Port : SyslogPort, end.Token);
        await using var tls = new SslStream(client.GetStream());
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions { TargetHost = server.IdnHost, CertificateChainPolicy = Trust() },
            end.Token
        );
        var closed = tls.CopyToAsync(Stream.Null, end.Token);
        await tls.WriteAsync(Encoding.ASCII.GetBytes(string.Concat(entries.Select(Frame))), end.Token);
        // A server that is shutting down closes by itself, which must not be taken for that answer.
        if (await Task.WhenAny(closed, Task.Delay(Linger, end.Token)) == closed)
        {
            await closed;
            throw new IOException("The server closed the connection first.");
        }

        await tls.ShutdownAsync();
        client.Client.Shutdown(SocketShutdown.Send);
        await closed;
    }

    // The JSON is ASCII, so its length in characters is that in octets.
    private static string Frame(TrailEntry entry)
    {
        var at = entry.At is { } moment
            ? FormattableString.Invariant($"{moment.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'}")
            : "-";
        var message = $"<{Priority}>1 {at} - hub - audit - {JsonSerializer.Serialize(entry, Json)}";
        return $"{message.Length} {message}";
    }

    private X509ChainPolicy? Trust()
    {
        if (options.Value.SyslogCa is not { Length: > 0 } ca)
        {
            return null;
        }

        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPemFile(ca);
        return policy;
    }
}
