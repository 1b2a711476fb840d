using System.Text.RegularExpressions;
using MailKit.Net.Smtp;
using MailKit.Security;
using static Platform.Core.ProviderErrorKind;

namespace Platform.Notifications;

/// <summary>What a mail server's refusals mean (RFC 5321, section 4.2, and RFC 3463).</summary>
internal static partial class MailErrors
{
    public static ProviderError Get(Exception fault, MailCertificates certificates) =>
        fault switch
        {
            SmtpCommandException refused => Get(refused),
            AuthenticationException => new(
                Lasting,
                "AUTH",
                "邮件服务器不认可 Mail:User 或 Mail:Password。",
                "The server refuses Mail:User or Mail:Password."
            ),
            SslHandshakeException when certificates.WasRevoked => new(
                Lasting,
                "TLS",
                "邮件服务器的证书已被吊销。",
                "The server's certificate has been revoked."
            ),
            SslHandshakeException => new(
                Lasting,
                "TLS",
                "这个端口不使用 TLS，或证书不受信任。公司自己的根证书请用 SSL_CERT_FILE 指定。",
                "The port does not speak TLS, or the certificate is not trusted. SSL_CERT_FILE names the company's own CA."
            ),
            NotSupportedException => new(
                Lasting,
                "STARTTLS",
                "邮件服务器不支持 TLS，或不支持登录。",
                "The server offers no TLS, or no signing in."
            ),
            _ => ProviderError.Outage(fault is OperationCanceledException ? "Timeout" : "ConnectionError"),
        };

    public static ProviderError Get(SmtpCommandException refused)
    {
        var enhanced = EnhancedCode().Match(refused.Message).Value;
        var code = $"{refused.StatusCode:D} {enhanced}".Trim();
        if ((int)refused.StatusCode < 500)
        {
            return ProviderError.Busy(code);
        }

        // 5.7.x is the server's policy, such as against relaying.
        var isPolicy = refused.StatusCode == SmtpStatusCode.AuthenticationRequired || enhanced is ['5', '.', '7', ..];
        return refused.ErrorCode == SmtpErrorCode.RecipientNotAccepted && !isPolicy
            ? new(
                Individual,
                code,
                "个别邮箱不存在或收不了信。其他人不受影响。",
                "A mailbox is unknown or takes no mail. Nobody else is affected."
            )
            : new(
                Lasting,
                code,
                "邮件服务器拒绝发送。请确认 Mail:User 可以用 Mail:From 的名义向外发信。",
                "The server refuses to send. Mail:User has to be allowed to send as Mail:From, also to other domains."
            );
    }

    [GeneratedRegex(@"^[45]\.\d{1,3}\.\d{1,3}")]
    private static partial Regex EnhancedCode();
}
