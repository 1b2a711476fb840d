using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Remembers in the browser, for some minutes, who a provider says this is, until they have signed in with the password. Sealed
/// with the app's secret, so that nobody can name another's identity.
/// </summary>
public sealed class IdentityCookie(IEnumerable<IProvider> providers, TimeProvider clock) : IWebFeature
{
    private const string Name = "hub-outside";
    private static readonly TimeSpan Life = TimeSpan.FromMinutes(10);

    public void Keep(HttpContext context, IProvider provider, string subject)
    {
        var text = $"{provider.Provider} {(clock.Now() + Life).ToUnixTimeMilliseconds()} {subject}";
        Write(context, Name, $"{Seal(provider, text)} {text}");
    }

    /// <summary>Null where no provider said just now who this is.</summary>
    public (Provider Provider, string Subject)? Read(HttpContext context) =>
        context.Request.ReadCookie(Name)?.Split(' ', 4) is [var seal, var name, var until, var subject]
        && providers.FirstOrDefault(provider => provider.IsOn && provider.Provider.ToString() == name) is { } provider
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(seal),
            Encoding.UTF8.GetBytes(Seal(provider, $"{name} {until} {subject}"))
        )
        && long.Parse(until, CultureInfo.InvariantCulture) > clock.Now().ToUnixTimeMilliseconds()
            ? (provider.Provider, subject)
            : null;

    private static string Seal(IProvider provider, string text) =>
        Base64Url.EncodeToString(
            HMACSHA256.HashData(Encoding.UTF8.GetBytes(provider.Secret), Encoding.UTF8.GetBytes(text))
        );

    internal static void Write(HttpContext context, string name, string value) =>
        context.WriteCookie(name, value, Options(context));

    /// <summary>The browser comes back from another host: a strict cookie would stay behind.</summary>
    internal static CookieOptions Options(HttpContext context) =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = context.Request.IsHttps,
            Path = "/api/sign-in",
            MaxAge = Life,
            IsEssential = true,
        };
}
