using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Platform.Organisation;

/// <summary>
/// By what a session is known: 256 random bits that mean nothing by themselves. The hub keeps only their SHA-256, so a copy
/// of the database opens no session.
/// </summary>
public static class SessionToken
{
    private const int Bytes = 32;

    /// <summary>A fresh token, base64url.</summary>
    public static string Create() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(Bytes));

    /// <summary>The session's id: SHA-256 of the token's characters, lower-case hex.</summary>
    public static string IdOf(string token) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(token)));
}
