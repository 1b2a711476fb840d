using Microsoft.Extensions.Options;

namespace Platform.Http;

/// <summary>
/// Gives links in messages the address that QR codes have, on a hub without the setting Url. Behind a container's or a cloud's
/// network only a browser knows that address, so the hub keeps the one at which a top officer last invited people.
/// </summary>
public sealed class LinkAddress(LinkAddressStore store, OwnAddress own, OwnHttps https, IOptions<InboxOptions> links)
    : IWebFeature
{
    /// <summary>Where the hub listens. Null if Url is set or the port is not open yet, and then links are left alone.</summary>
    public Uri? Listening { get; set; }

    /// <summary>A caller can name any host, so only the officers of the top organisation are believed.</summary>
    public async Task Learn(Actor actor, HttpRequest request, CancellationToken cancellation)
    {
        if (Listening is null || Rights.AuthorizeOperator(actor) is not null)
        {
            return;
        }

        var opened = new Uri(https.SharedOrigin(request));
        var origin = opened.IsLoopback || OwnAddress.IsEveryAddress(opened) ? null : opened.AbsoluteUri;
        if (origin != await store.Read(cancellation))
        {
            await store.Write(origin, cancellation);
            await Refresh(cancellation);
        }
    }

    /// <summary>Follows what another node has learned, a new certificate, and a new address of the machine.</summary>
    public async Task Refresh(CancellationToken cancellation)
    {
        if (Listening is null)
        {
            return;
        }

        var opened = new Uri(await store.Read(cancellation) ?? own.For(Listening).Origin);
        var address = new UriBuilder(opened) { Host = OwnAddress.IsEveryAddress(opened) ? "127.0.0.1" : opened.Host };
        if (Listening.Scheme == Uri.UriSchemeHttps)
        {
            address.Scheme = Uri.UriSchemeHttps;
        }

        if (https.Served is { Source: not CertificateSource.SelfMade } served)
        {
            address.Scheme = Uri.UriSchemeHttps;
            address.Host = served.Covers(address.Host) ? address.Host : served.Host ?? address.Host;
        }

        links.Value.Url = address.Uri;
    }
}
