using System.Security.Authentication;

namespace Platform.Core;

/// <summary>Whom a provider's error concerns, and whether it ends by itself. The names are stored.</summary>
public enum ProviderErrorKind
{
    /// <summary>It concerns one person or one order. All others are served.</summary>
    Individual,

    /// <summary>The provider is busy, and takes the same call later.</summary>
    Passing,

    /// <summary>It lasts until somebody corrects a setting, a permission or a contract.</summary>
    Lasting,

    /// <summary>The provider did not answer.</summary>
    Outage,
}

/// <summary>What Hub uses a provider for. Each use fails and recovers by itself.</summary>
/// <param name="Key">Stored, such as <c>DingTalk/sign-in</c>.</param>
public sealed record ProviderUse(string Key, string Zh, string En);

/// <summary>
/// Why a call to a provider failed, and what to do. The sentences are Hub's own: a provider's text may quote phone
/// numbers, codes or keys.
/// </summary>
/// <param name="Code">The provider's error code.</param>
/// <param name="RequestId">The provider's id of the call, which its support asks for. Empty if it gave none.</param>
public sealed record ProviderError(ProviderErrorKind Kind, string Code, string Zh, string En, string RequestId = "")
{
    private const int MaxLength = 100;

    public string Code { get; init; } = Printable(Code);

    public string RequestId { get; init; } = Printable(RequestId);

    /// <summary>A call that got no usable answer.</summary>
    public static ProviderError Unanswered(Exception fault) =>
        fault switch
        {
            HttpRequestException { InnerException: AuthenticationException } => new(
                ProviderErrorKind.Lasting,
                "TLS",
                "对方的证书不受信任。如果公司代理换了证书，请用 SSL_CERT_FILE 指定公司的根证书。",
                "The certificate is not trusted. If the company's proxy replaces it, name its CA in SSL_CERT_FILE."
            ),
            HttpRequestException { HttpRequestError: HttpRequestError.NameResolutionError } => new(
                ProviderErrorKind.Outage,
                "DNS",
                "解析不了对方的域名。请检查地址、DNS 和 HTTPS_PROXY。",
                "The provider's name cannot be resolved. Check the address, DNS and HTTPS_PROXY."
            ),
            HttpRequestException { StatusCode: { } status } => Outage($"HTTP {(int)status}"),
            HttpRequestException call => Outage($"{call.HttpRequestError}"),
            OperationCanceledException => Outage("Timeout"),
            _ => Outage("UnreadableAnswer"),
        };

    public static ProviderError Outage(string code, string requestId = "") =>
        new(ProviderErrorKind.Outage, code, "对方没有正常应答。", "The provider does not answer properly.", requestId);

    public static ProviderError Busy(string code, string requestId = "") =>
        new(
            ProviderErrorKind.Passing,
            code,
            "对方繁忙或调用太频繁，稍后自动重试。",
            "The provider is busy or gets too many calls. Hub tries again.",
            requestId
        );

    /// <summary>A refusal that Hub has no advice for.</summary>
    public static ProviderError Unknown(string code, string requestId = "") =>
        new(
            ProviderErrorKind.Lasting,
            code,
            "对方拒绝了调用。请按错误码查阅对方的文档。",
            "The provider refuses the call. Look the code up in its documentation.",
            requestId
        );

    /// <summary>One line for <c>hub check</c>.</summary>
    public Bilingual Line() =>
        new($"{Code}{(RequestId.Length > 0 ? $"（请求编号 {RequestId}）" : "")}：{Zh}", ToString());

    /// <summary>One line for the log.</summary>
    public override string ToString() => $"{Code}{(RequestId.Length > 0 ? $" (request {RequestId})" : "")}: {En}";

    private static string Printable(string text) =>
        string.Concat(text.Where(static sign => sign is >= ' ' and <= '~').Take(MaxLength));
}
