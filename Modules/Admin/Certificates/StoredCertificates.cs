using System.Net.Security;

namespace Modules.Admin;

/// <summary>Has this node show the certificate that the database holds: the uploaded one, or else the self-made one.</summary>
public sealed class StoredCertificates(
    UploadedCertificates uploads,
    SelfMadeCertificate selfMade,
    OwnHttps https,
    WebSettings settings
) : IWebFeature, IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private string? _version;

    /// <summary>Takes over what was changed on any node. Each node calls it every two seconds.</summary>
    public async Task Follow()
    {
        await _turn.WaitAsync();
        try
        {
            if (
                https.Served is not { } served
                || await uploads.Version() != _version
                || (served.Source == CertificateSource.SelfMade && selfMade.IsDue(served.Own))
            )
            {
                var uploaded = await uploads.Read();
                https.Served = uploaded is null ? Serve(await selfMade.Ensure(Hosts())) : Serve(uploaded);
                _version = uploaded?.Version;
            }
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    public static ServedCertificate Serve(UploadedCertificate uploaded) =>
        Serve(CertificateSource.Uploaded, uploaded.Pair.Open(), uploaded.Host);

    /// <param name="host">Null: the certificate's first name.</param>
    public static ServedCertificate Serve(CertificateSource source, SslStreamCertificateContext context, string? host)
    {
        var facts = CertificateInfo.From(context);
        host ??= facts.Names.FirstOrDefault(static name => !name.StartsWith('*') && name != "localhost");
        return new ServedCertificate(source, context.TargetCertificate, new(context), facts.IsTrusted, host)
        {
            IsRefusedBySome = facts.Warnings.Length > 0,
        };
    }

    private static ServedCertificate Serve(CertificatePair made) =>
        new(CertificateSource.SelfMade, made.Own(), new(made.Open), IsTrusted: false, Host: null);

    private string[] Hosts() =>
        [
            settings.Url?.IdnHost ?? Environment.MachineName,
            "localhost",
            "127.0.0.1",
            "::1",
            .. OwnAddress.InNetworks().Select(static it => $"{it}"),
        ];
}
