using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Journal;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>IT gets the whole chain, without names and without what is confidential.</summary>
[Trait("Database", "Both")]
public sealed class AuditExportTests(HubServer hub) : IClassFixture<HubServer>, IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_file_misses_no_position_and_has_confidential_kinds_as_position_and_hash()
    {
        var file = _folder["logs/audit.jsonl"];
        var export = Export(new AuditOptions { File = file });
        await RecordAsync("consultation.take", "office.appoint");
        await export.Round();
        Assert.Single(await export.Troubles(hub.Clock.GetUtcNow().AddMinutes(5), default));

        Directory.CreateDirectory(_folder["logs"]);
        await File.WriteAllTextAsync(file, """{"posi""");
        await export.Round();
        await RecordAsync("dues.look", "roster.look");
        await export.Round();

        var lines = (await File.ReadAllLinesAsync(file))[1..];
        AssertWhole(lines, (await export.Sinks())[0].Position);
        Assert.Contains(lines, static line => line.Contains("roster.look", StringComparison.Ordinal));
        Assert.Empty(await export.Troubles(hub.Clock.GetUtcNow().AddMinutes(5), default));
    }

    [Fact]
    public async Task A_new_file_is_closed_to_other_users()
    {
        Tools.RequireUnix();
        var file = _folder["private.jsonl"];
        await RecordAsync("roster.look");

        await Export(new AuditOptions { File = file }).Round();

        Assert.True(OperatingSystem.IsWindows() || !File.GetUnixFileMode(file).HasFlag(UnixFileMode.OtherRead));
    }

    [Fact]
    public async Task Syslog_gets_every_position_over_TLS_although_the_server_closed_first()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(TimeProvider.System.GetUtcNow().AddDays(-1), TimeProvider.System.GetUtcNow().AddDays(1))
            .ForServer();
        await File.WriteAllTextAsync(_folder["ca.pem"], certificate.ExportCertificatePem());
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var export = Export(
            new AuditOptions
            {
                Syslog = new Uri($"tls://localhost:{((IPEndPoint)server.LocalEndpoint).Port}"),
                SyslogCa = _folder["ca.pem"],
            }
        );
        await RecordAsync("consultation.take", "office.appoint");

        var messages = new List<string>();
        export.Linger = TimeSpan.FromMinutes(1);
        await Task.WhenAll(export.Round(), ReceiveAsync(breaks: true));
        Assert.Equal(0, (await export.Sinks())[0].Position);
        export.Linger = TimeSpan.Zero;
        var round = export.Round();
        while (!round.IsCompleted)
        {
            await await Task.WhenAny(round, ReceiveAsync(breaks: false));
        }

        Assert.All(messages, static it =>
            Assert.Matches(@"^<110>1 (-|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z) - hub - audit - \{", it)
        );
        AssertWhole(
            [.. messages.Select(static it => it[it.IndexOf('{', StringComparison.Ordinal)..])],
            (await export.Sinks())[0].Position
        );

        async Task ReceiveAsync(bool breaks)
        {
            await using var tls = new SslStream(new NetworkStream(await server.AcceptSocketAsync(), ownsSocket: true));
            await tls.AuthenticateAsServerAsync(certificate);
            if (breaks)
            {
                // In order and without a reset, like a server that is shutting down.
                await tls.ShutdownAsync();
                await tls.CopyToAsync(Stream.Null)
                    .ConfigureAwait(
                        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                    );
                return;
            }

            using var reader = new StreamReader(tls, leaveOpen: true);
            var rest = await reader.ReadToEndAsync();
            while (rest.Split(' ', 2) is [var octets, var after])
            {
                messages.Add(after[..int.Parse(octets, CultureInfo.InvariantCulture)]);
                rest = after[messages[^1].Length..];
            }
        }
    }

    [Fact]
    public async Task The_auditing_operator_reads_ids_instead_of_names_and_verifies_the_chain()
    {
        using var auditor = await hub.OperatorAsync(Duty.Audit);
        await RecordAsync("consultation.take", "office.appoint");

        var page = (await auditor.GetAsync("/api/admin/audit")).Expect(HttpStatusCode.OK);

        var entries = page.Json.GetProperty("entries").EnumerateArray().ToList();
        Assert.Contains(entries, static it =>
            it.TryGetProperty("actor", out var actor) && actor.GetString() == Tenant.Officer.Id
        );
        // An operator may be called hub, or like an id.
        Assert.Contains(entries, static it =>
            it.TryGetProperty("actor", out var actor)
            && actor.GetString()!.StartsWith("operator:it-", StringComparison.Ordinal)
        );
        Assert.DoesNotMatch(
            $"{Tenant.Officer.Name}|{Tenant.Member.Name}|consultation",
            string.Concat(entries.SelectMany(static it => it.EnumerateObject()).Select(static it => $"{it.Value}"))
        );
        Assert.False(
            (await auditor.PostAsync("/api/admin/audit/verify"))
                .Expect(HttpStatusCode.OK)
                .Json.TryGetProperty("break", out _)
        );
    }

    private static void AssertWhole(string[] lines, long head)
    {
        var entries = lines.Select(static line => JsonDocument.Parse(line).RootElement).ToList();
        Assert.Equal(
            Enumerable.Range(1, (int)head),
            entries.Select(static it => it.GetProperty("position").GetInt32())
        );
        Assert.Contains(entries, static it =>
            it.EnumerateObject().Select(static field => field.Name).SequenceEqual(["position", "hash"])
        );
        Assert.All(lines, static line => Assert.DoesNotMatch("consultation|dues", line));
    }

    private AuditExport Export(AuditOptions options) =>
        new(
            hub.Services.GetRequiredService<HubDatabase>(),
            hub.Services.GetRequiredService<AuditTrail>(),
            Options.Create(options),
            hub.Clock
        );

    private async Task RecordAsync(params string[] actions) =>
        Assert.Equal(
            Commit.Done,
            await hub
                .Services.GetRequiredService<IJournal>()
                .AppendAsync(
                    new AuditWrites([
                        .. actions.Select(action => new AuditWrite(
                            hub.Clock.GetUtcNow(),
                            Tenant.Officer.Id,
                            action,
                            Tenant.Member.Id,
                            ""
                        )),
                    ])
                )
        );
}
