using System.Data.Common;
using System.Net;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging.Abstractions;
using Modules.Admin;
using Platform.Core;
using Platform.Http;
using Platform.Storage;
using Silo.Commands;
using Silo.Hosting;

namespace Silo.Check;

/// <summary>The address and the certificate that people will meet, and who can speak with them.</summary>
internal static class HttpsCheck
{
    public static async Task<Finding[]> RunAsync(
        RunSettings settings,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var uploaded = settings.UsesStoredCertificate ? await UploadedAsync(settings, clock, cancellation) : null;
        var served = uploaded ?? InFiles(settings, clock);
        Finding[] found =
        [
            MachineCheck.Address(settings, uploaded is not null),
            Certificate(settings, served, clock),
            .. Warnings(served),
        ];
        if (!settings.Roles.HasFlag(Roles.Web) || (settings.Certificate is not null && served is null))
        {
            return found;
        }

        var notice = SpeakingNotice.From(settings, served, clock.GetUtcNow());
        return
        [
            .. found,
            new(
                notice.Advice is null ? Verdict.Ok : Verdict.Warn,
                new("发言", "speaking"),
                new(notice.Zh, notice.En),
                notice.Advice
            ),
        ];
    }

    /// <summary>Whether the hub was given a certificate, so that an https address needs no proxy.</summary>
    public static async Task<bool> HasCertificateAsync(
        RunSettings settings,
        TimeProvider clock,
        CancellationToken cancellation
    ) => settings.Certificate is not null || await UploadedAsync(settings, clock, cancellation) is not null;

    private static Finding Certificate(RunSettings settings, ServedCertificate? served, TimeProvider clock)
    {
        Bilingual subject = new("证书", "certificate"),
            selfMade = settings.PlainHttp
                ? new(
                    "系统自签：同一端口同时提供 HTTP 和 HTTPS",
                    "self-made: the port answers both plain HTTP and HTTPS"
                )
                : new("系统自签：其他机器会转到 HTTPS", "self-made: other machines are led to HTTPS"),
            advice =
                new(
                    "浏览器会发出警告；请向公共机构申请证书（docs/operate/https.zh-CN.md）",
                    "browsers will warn of it; get one from a public authority (docs/operate/https.md)"
                );
        if (served is null && settings.UsesStoredCertificate)
        {
            // Only this machine, or a proxy on it, gets to such a port.
            return IPAddress.IsLoopback(settings.Listen) && settings.Url?.Scheme != Uri.UriSchemeHttp
                ? Finding.Ok(subject, selfMade)
                : Finding.Warn(subject, selfMade, advice);
        }

        var finding = served is null
            ? MachineCheck.Certificate(settings, clock)
            : MachineCheck.NameAndDates(served.Own, settings.Url, clock);
        if (finding.Verdict != Verdict.Ok || served is not { IsTrusted: false })
        {
            return finding;
        }

        Bilingual doubt = served.IsSelfSigned
            ? new("它是自签名证书", "it is self-signed")
            : new("本机不信任它的签发机构", "its chain leads to no authority that this machine knows");
        return Finding.Warn(
            subject,
            new($"{finding.State.Zh}，但{doubt.Zh}", $"{finding.State.En}, but {doubt.En}"),
            advice
        );
    }

    private static IEnumerable<Finding> Warnings(ServedCertificate? served) =>
        (served is null ? [] : CertificateInfo.From(served.Context.Value).Warnings).Select(static it =>
            Finding.Warn(
                new("证书", "certificate"),
                new(it.Zh, it.En),
                new(
                    "请重新签发，否则这些设备连收听也不行（docs/operate/https.zh-CN.md）",
                    "have it issued again, or those devices cannot even listen (docs/operate/https.md)"
                )
            )
        );

    /// <summary>Null also where they cannot be read, which <see cref="MachineCheck.Certificate"/> reports.</summary>
    private static ServedCertificate? InFiles(RunSettings settings, TimeProvider clock)
    {
        if (settings.Certificate is null)
        {
            return null;
        }

        try
        {
            var files = new ServerCertificate(settings.Certificate, settings.Key, clock);
            return StoredCertificates.Serve(CertificateSource.Files, files.Current(NullLogger.Instance), host: null);
        }
        catch (Exception fault) when (fault is CommandException or CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Null also where the database cannot be asked, which its own check reports.</summary>
    private static async Task<ServedCertificate?> UploadedAsync(
        RunSettings settings,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            return
                database is not null
                && await database.HasTableAsync("uploaded_certificate", cancellation)
                && await new UploadedCertificates(database, clock).Read() is { } uploaded
                ? StoredCertificates.Serve(uploaded)
                : null;
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            return null;
        }
    }
}
