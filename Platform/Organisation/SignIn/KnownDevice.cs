using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// A cookie by which the hub knows a device on which the member has signed in before: a random mark, sealed with the hash
/// of the member's password. It opens nothing. It only lets the wrong passwords of others be counted apart, and is void
/// once the password is another. Nothing of it is stored.
/// </summary>
public static class KnownDevice
{
    public const string Cookie = "hub-device";
    private const int MarkBytes = 16;
    private const int MarkLength = 22;
    private const int Length = MarkLength + 43;
    private static readonly TimeSpan Life = TimeSpan.FromDays(400);

    /// <summary>The mark of the device where it is known to whoever has this hash; null where it is not.</summary>
    public static string? Read(HttpRequest request, string hash)
    {
        var value = request.ReadCookie(Cookie) is { Length: Length } cookie ? cookie : new string('-', Length);
        var mark = value[..MarkLength];
        return CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(Seal(mark, hash)),
            Encoding.UTF8.GetBytes(value[MarkLength..])
        )
            ? mark
            : null;
    }

    public static void Write(HttpContext context, string hash)
    {
        var mark = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(MarkBytes));
        context.WriteCookie(Cookie, mark + Seal(mark, hash), SessionCookie.Options(context.Request, Life));
    }

    private static string Seal(string mark, string hash) =>
        Base64Url.EncodeToString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(hash), Encoding.UTF8.GetBytes(mark)));
}
