using System.Net;
using static Platform.Core.ProviderErrorKind;

namespace Platform.Organisation;

/// <summary>Why a sign-in through OpenID Connect failed.</summary>
internal sealed class OidcException(ProviderError error) : Exception
{
    public ProviderError Error => error;

    /// <summary>The server knows the client, and objects to something else in the request.</summary>
    public bool IsAboutTheRequest { get; private init; }

    /// <param name="code">The <c>error</c> of RFC 6749, section 5.2.</param>
    public static OidcException OfAnswer(HttpStatusCode status, string? code, string path) =>
        code switch
        {
            _ when status >= HttpStatusCode.InternalServerError => new(
                ProviderError.Outage(code ?? $"HTTP {(int)status}")
            ),
            _ when status == HttpStatusCode.TooManyRequests => new(ProviderError.Busy(code ?? "HTTP 429")),
            "invalid_client" or "unauthorized_client" => OfClient(code),
            null when status == HttpStatusCode.Unauthorized => OfClient("HTTP 401"),
            null => new(
                new(
                    Lasting,
                    $"HTTP {(int)status}",
                    $"服务器拒绝了对 {path} 的调用。请检查 Oidc:Issuer。",
                    $"The server refuses {path}. Check Oidc:Issuer."
                )
            ),
            "invalid_grant" => new(Retry(code)) { IsAboutTheRequest = true },
            _ => new(ProviderError.Unknown(code)) { IsAboutTheRequest = true },
        };

    public static OidcException OfAnotherSignIn() => new(Retry("nonce"));

    public static OidcException OfToken(string cause) =>
        new(
            new(
                Lasting,
                cause,
                "服务器签发的令牌通不过校验。请关闭令牌加密，用 RS256 或 ES256 签名；用 HS256 时，密钥至少要有 32 个字符。",
                "The server's token is not valid. Turn token encryption off, and sign with RS256 or ES256, or with HS256 and a secret of 32 characters or more."
            )
        );

    public static OidcException OfIssuer() =>
        new(
            new(
                Lasting,
                "issuer",
                "服务器自报的名称与 Oidc:Issuer 不一致。",
                "The server calls itself by another name than Oidc:Issuer."
            )
        );

    public static OidcException OfAddress() =>
        new(
            new(
                Lasting,
                "address",
                "服务器的某个地址不是 https，或在内网而没有设置 Oidc:Inside。",
                "An address of the server is not https, or is in the own network without Oidc:Inside."
            )
        );

    private static OidcException OfClient(string code) =>
        new(
            new(
                Lasting,
                code,
                "服务器不认可 Oidc:Client 或 Oidc:Secret。",
                "The server refuses Oidc:Client or Oidc:Secret."
            )
        );

    private static ProviderError Retry(string code) =>
        new(
            Individual,
            code,
            "登录凭证已用过、已过期，或属于另一次登录。本人重新登录即可。",
            "A code was used, had expired or belonged to another sign-in. That person can try again."
        );
}
