using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Platform.Notifications;

/// <summary>
/// Judges a mail server's certificate. A company's own CA often has no revocation list, and a closed network cannot
/// fetch one, so only a list that names the certificate counts against it.
/// </summary>
internal sealed class MailCertificates
{
    /// <summary>A firewall that drops the request must not use up the time for connecting.</summary>
    private static readonly TimeSpan ListTimeout = TimeSpan.FromSeconds(2);

    public bool WasRevoked { get; private set; }

    /// <param name="errors">Of a handshake that has not looked at revocation.</param>
    public bool Accepts(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors != SslPolicyErrors.None || certificate is not X509Certificate2 server || chain is null)
        {
            return false;
        }

        using var again = new X509Chain { ChainPolicy = chain.ChainPolicy.Clone() };
        (again.ChainPolicy.RevocationMode, again.ChainPolicy.UrlRetrievalTimeout) = (
            X509RevocationMode.Online,
            ListTimeout
        );
        again.Build(server);
        WasRevoked = again.ChainStatus.Any(static status => status.Status.HasFlag(X509ChainStatusFlags.Revoked));
        return !WasRevoked;
    }
}
