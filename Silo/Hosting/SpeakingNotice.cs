using System.Net;
using Platform.Core;
using Platform.Http;

namespace Silo.Hosting;

/// <summary>Who will be able to speak, as the start and <c>check</c> say it.</summary>
/// <param name="Advice">Null where everybody can.</param>
internal sealed record SpeakingNotice(string En, string Zh, Bilingual? Advice)
{
    private static readonly Bilingual GetOne = new(
        "在设置页或 /admin/https 上传正式证书（docs/operate/https.zh-CN.md）",
        "upload a public certificate in the set-up or at /admin/https (docs/operate/https.md)"
    );

    private static readonly SpeakingNotice Everybody = new(
        "everybody can listen and speak, over HTTPS",
        "所有人都能收听和发言。",
        null
    );

    /// <param name="served">May be null for a self-made one.</param>
    public static SpeakingNotice From(RunSettings settings, ServedCertificate? served, DateTimeOffset now)
    {
        if (served is { Source: not CertificateSource.SelfMade })
        {
            return served.WhoSpeaks(now) == WhoSpeaks.Everybody
                ? Everybody
                : new(
                    "devices that trust the HTTPS certificate can listen and speak; other browsers warn first, and messengers may show nothing",
                    "信任这张证书的设备能收听和发言；其他浏览器会先警告，微信等应用里可能打不开。",
                    new(
                        "请使用公共机构签发的有效证书，并带上完整的证书链（docs/operate/https.zh-CN.md）",
                        "use a valid certificate from a public authority, with its whole chain (docs/operate/https.md)"
                    )
                );
        }

        return (settings.Url?.Scheme, HasProxy: settings.Proxies.Count > 0) switch
        {
            ("https", true) => Everybody,
            ("https", false) => new(
                "everybody can speak if a proxy serves HTTPS; without one, every browser warns of the self-made certificate",
                "如果由代理提供 HTTPS，所有人都能发言；否则浏览器都会对自签证书发出警告。",
                new(
                    $"请把 Proxies 设为代理的地址，或{GetOne.Zh}",
                    $"set Proxies to the proxy's address, or {GetOne.En}"
                )
            ),
            (_, true) => new(
                "everybody can listen, but nobody can speak unless the proxy serves HTTPS",
                "所有人都能收听；代理开通 HTTPS 之前，没有人能发言。",
                new(
                    "请为代理配置证书，并让 Url 以 https:// 开头",
                    "give the proxy a certificate, and begin Url with https://"
                )
            ),
            (null, false) when IPAddress.IsLoopback(settings.Listen) => new(
                "only this machine can listen and speak; with --listen 0.0.0.0 others can too, over HTTPS after a browser warning",
                "只有本机能收听和发言；加上 --listen 0.0.0.0 后，其他人确认浏览器的警告后也能通过 HTTPS 收听和发言。",
                new(
                    $"请设置 Listen；要免去警告，请{GetOne.Zh}",
                    $"set Listen; to spare people the warning, {GetOne.En}"
                )
            ),
            _ when settings.RequiresHttps => new(
                "everybody can listen and speak over HTTPS, after a browser warning about the self-made certificate; 微信, 钉钉 and 飞书 may show nothing",
                "所有人都能通过 HTTPS 收听和发言，但要先确认浏览器对自签证书的警告；在微信、钉钉、飞书里可能打不开，要改用手机浏览器。",
                new($"要免去警告，请{GetOne.Zh}", $"to spare people the warning, {GetOne.En}")
            ),
            _ => new(
                "everybody can listen; to speak, people go to HTTPS on the same port and accept a browser warning, outside 微信, 钉钉 and 飞书",
                "所有人都能收听；发言的人要转到同一端口的 HTTPS 地址并确认浏览器的警告，在微信、钉钉、飞书里要改用手机浏览器。",
                new($"要让所有人都能直接发言，请{GetOne.Zh}", $"to let everybody speak at once, {GetOne.En}")
            ),
        };
    }
}
