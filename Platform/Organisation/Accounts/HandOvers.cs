using System.Security.Cryptography;
using System.Text;

namespace Platform.Organisation;

/// <summary>
/// Carries a cookie's token to another address or browser, once. It stays the same session, so it is no fresher there, and
/// signing out ends it in both places. The database holds neither the token nor the code.
/// </summary>
public sealed class HandOvers(HubDatabase database, TimeProvider clock) : IFeature
{
    public static readonly TimeSpan Life = TimeSpan.FromMinutes(5);

    /// <summary>Codes of one token that work at a time.</summary>
    private const int MaxCodes = 5;

    /// <summary>Answers the code.</summary>
    /// <param name="gathering">A guest's; empty for a member.</param>
    public async Task<string> Offer(string token, string gathering = "")
    {
        var (code, holder, now) = (SessionToken.Create(), SessionToken.IdOf(token), clock.Now());
        var seal = Convert.ToBase64String(Mask(Encoding.UTF8.GetBytes(token), code));
        await database.Execute(
            $"""
            delete from hand_over where until <= {now} or (holder = {holder} and id not in (
                select id from hand_over where holder = {holder} order by until desc limit {MaxCodes - 1}))
            """
        );
        await database.Execute(
            $"""
            insert into hand_over (id, holder, gathering, sealed, until)
            values ({SessionToken.IdOf(code)}, {holder}, {gathering}, {seal}, {now + Life})
            """
        );
        return code;
    }

    /// <summary>The token; null where the code is unknown, used or too old.</summary>
    public async Task<string?> Take(string code, string gathering = "")
    {
        Sql row =
            $"hand_over where id = {SessionToken.IdOf(code)} and gathering = {gathering} and until > {clock.Now()}";
        return
            await database.First<string>($"select sealed from {row}") is { } seal
            && await database.Execute($"delete from {row}") > 0
            ? Encoding.UTF8.GetString(Mask(Convert.FromBase64String(seal), code))
            : null;
    }

    /// <summary>A one-time pad: each code is random, and masks one token.</summary>
    private static byte[] Mask(byte[] bytes, string code) =>
        [
            .. HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(code), bytes.Length)
                .Zip(bytes, static (pad, it) => (byte)(pad ^ it)),
        ];
}

public static class HandOverRefusals
{
    public static readonly Refusal Spent = new(
        "hand-over.spent",
        "这个链接已经用过或已过期。请回到原来的页面再点一次，或在这里重新进入。",
        "This link has been used or has expired. Get a new one on the page that you came from, or enter again here.",
        404
    );

    public static readonly Refusal OtherMember = new(
        "hand-over.other-member",
        "这个浏览器已登录另一个账号。请先退出，再登录你自己的账号。",
        "This browser is signed in to another account. Sign out first, then sign in to your own."
    );
}
