using System.Buffers.Text;

namespace Modules.Admin;

/// <param name="Files">Each in Base64.</param>
/// <param name="Password">Of a PFX or an encrypted key, unless it is in one of the files.</param>
internal sealed record CertificateUpload(string[]? Files, [Optional] string? Password)
{
    public override string ToString() => nameof(CertificateUpload);
}

/// <param name="Certificate">Absent behind a proxy.</param>
internal sealed record HttpsState(CertificateSource Source, CertificateInfo? Certificate, HttpsView Https);

/// <summary>What the set-up and the operators do with the hub's certificate.</summary>
internal sealed class CertificateService(
    CertificateRules rules,
    UploadedCertificates uploads,
    StoredCertificates stored,
    OwnHttps https,
    OwnAddress address,
    WebSettings settings,
    TimeProvider clock
) : IWebFeature
{
    public HttpsState State(HttpRequest request)
    {
        var view = HttpsView.From(request, https, address, clock);
        return https.ServedTo(request) is { } served
            ? new HttpsState(served.Source, CertificateInfo.From(served.Context.Value), view)
            : new HttpsState(CertificateSource.Proxy, null, view);
    }

    public Answer<CertificateInfo> Check(HttpRequest request, CertificateUpload upload)
    {
        var (pair, refusal) = Read(request, upload);
        return pair is null ? refusal! : CertificateInfo.From(pair.Open());
    }

    public async Task<Answer<HttpsState>> Install(HttpRequest request, CertificateUpload upload, string actorId)
    {
        var (pair, refusal) = Read(request, upload);
        if (pair is null)
        {
            return refusal!;
        }

        // What is stored must never keep a node from starting.
        _ = pair.Open();
        await uploads.Install(actorId, HostOf(request), pair);
        await stored.Follow();
        return State(request);
    }

    public async Task<Answer<HttpsState>> Withdraw(HttpContext context, string actorId)
    {
        if (
            await uploads.Withdraw(actorId)
            && https.Served?.Source is CertificateSource.Uploaded or CertificateSource.SelfMade
        )
        {
            await stored.Follow();
            // The last answer that this browser trusts lets it accept another certificate again.
            context.Response.Headers.StrictTransportSecurity = "max-age=0";
        }

        return State(context.Request);
    }

    private (CertificatePair? Pair, Refusal? Refusal) Read(HttpRequest request, CertificateUpload upload)
    {
        if (upload.Files is not { } files || files.Any(static it => it is null || !Base64.IsValid(it)))
        {
            return (null, CommonRefusals.Invalid);
        }

        var (pair, refusal) = https.ServedTo(request)?.Source switch
        {
            null => (null, HttpsRefusals.Proxy),
            CertificateSource.Files => (null, HttpsRefusals.OnServer),
            _ => rules.Read([.. files.Select(Convert.FromBase64String)], upload.Password ?? "", HostOf(request)),
        };
        return (pair, refusal?.Rule == HttpsRefusals.Name.Rule ? WithWayToName(refusal) : refusal);
    }

    // Everybody will be led to the name, so it has to be shown first that the name leads here.
    private Refusal WithWayToName(Refusal refusal) =>
        settings.Url is null
            ? refusal.And(
                "如果证书没有选错，请把它的域名解析到这台服务器，在地址栏里换成该域名（其余不变），再上传。",
                "If it is the right one, point its name at this server, open this page by that name, and upload it there."
            )
            : refusal.And(
                "如果证书没有选错，请先在服务器上把 Url 改成它的域名。",
                "If it is the right one, first set Url to its name on the server."
            );

    private static string HostOf(HttpRequest request) =>
        new HostString(request.Host.ToUriComponent()).Host.Trim('[', ']');
}
