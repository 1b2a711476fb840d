using System.Net.Sockets;
using System.Security.Authentication;
using Modules;
using Platform.Core;
using Platform.Notifications;
using Silo.Settings;

namespace Silo.Check;

/// <summary>Calls each provider that is set up. Nobody gets a message.</summary>
internal sealed class ProviderCheck(IServiceProvider services, ServerSettings server)
{
    private static readonly TimeSpan MaxCall = TimeSpan.FromSeconds(10);

    /// <summary>How far this machine's clock is ahead of each server's that told its time.</summary>
    public List<(Bilingual Other, TimeSpan Ahead)> Clocks { get; } = [];

    public async IAsyncEnumerable<Finding> RunAsync()
    {
        var any = false;
        foreach (var section in SettingKeys.Sections)
        {
            await foreach (var finding in ProbeAsync(section))
            {
                any |= section.Name is not ("S3" or "Offsite");
                yield return finding;
            }
        }

        if (!any)
        {
            yield return Finding.Warn(
                new("消息渠道", "channels"),
                new(
                    "尚未配置：会议通知只能送到打开着的页面和允许通知的浏览器",
                    "none is set up: a summons reaches only open pages, and browsers that allow notices"
                ),
                new(
                    "请配置企业微信（WeCom）、钉钉（DingTalk）、飞书（Feishu）、邮件（Mail）或短信（Sms）",
                    "set up WeCom, DingTalk, Feishu, Mail or Sms"
                )
            );
        }
    }

    private async IAsyncEnumerable<Finding> ProbeAsync(Section section)
    {
        var subject = new Bilingual(ChineseName(section.Name), section.Name);
        if (section.Faults(services) is [_, ..] faults)
        {
            yield return Finding.Fail(
                subject,
                new(
                    string.Join("；", faults.Select(static it => it.Zh)),
                    string.Join("; ", faults.Select(static it => it.En))
                ),
                new("改正之前 Hub 无法启动", "the hub does not start until this is corrected")
            );
            yield break;
        }

        var provider = Provider(section.Name);
        List<Uri> addresses = provider?.Address is { } own
            ? [own]
            :
            [
                .. from it in server.Resolve([section], SettingHistory.Empty.Values())
                where it.Setting.IsAddress && it.Value.Source != SettingSource.Default
                select new Uri(it.Value.Text),
            ];
        if (provider is { IsOn: false })
        {
            yield break;
        }

        var reached = new List<Finding>();
        foreach (var address in addresses.Distinct())
        {
            var isHttp = address.Scheme is "http" or "https";
            reached.Add(await (isHttp ? ReachAsync(subject, address) : ConnectAsync(subject, address)));
        }

        var tried =
            provider is null || reached.Exists(static it => it.Verdict == Verdict.Fail)
                ? ProbeResult.Untried
                : await provider.Probe();
        foreach (var finding in tried.WasCalled ? [Get(subject, tried, provider is IChannel or SmsProbe)] : reached)
        {
            yield return finding;
        }
    }

    private static Finding Get(Bilingual subject, ProbeResult tried, bool sends)
    {
        Bilingual advice = new(
            $"请按 docs/operate/providers 中的说明，核对 {subject.En}:… 各项设置和服务商的管理后台",
            $"compare the settings {subject.En}:… and the provider's console with its page in docs/operate/providers"
        );
        return tried switch
        {
            { Fault: { } fault } => Finding.Fail(subject, fault, advice),
            { Doubt: { } doubt } => Finding.Warn(subject, doubt, advice),
            { Done: { } done } => Finding.Ok(subject, done),
            _ => Finding.Ok(
                subject,
                sends
                    ? new(
                        "验证通过；可在“系统管理”里用“发给自己”实际发一条消息",
                        "it lets the hub in; 发给自己 in the console sends a real message"
                    )
                    : new("验证通过", "it lets the hub in")
            ),
        };
    }

    private static string ChineseName(string section) =>
        section switch
        {
            "WeCom" => "企业微信",
            "DingTalk" => "钉钉",
            "Feishu" => "飞书",
            "Mail" => "邮件",
            "Sms" => "短信",
            "Oidc" => "公司账号登录",
            "Directory" => "员工目录",
            "Payments" => "支付",
            "S3" => "对象存储",
            "Backups" => "备份",
            "Audit" => "审计外送",
            "Platforms" => "其他平台",
            "Offsite" => "异地备份",
            _ => section,
        };

    // By name, because the other features need a database to be made.
    private IProbeable? Provider(string section) =>
        HubModules.Types.FirstOrDefault(type =>
            (type.Name == section || type.Name == $"{section}Probe") && type.IsAssignableTo(typeof(IProbeable))
        )
            is { } type
            ? (IProbeable)services.GetRequiredService(type)
            : null;

    /// <summary>For directories and syslog servers.</summary>
    private static async Task<Finding> ConnectAsync(Bilingual subject, Uri address)
    {
        const int Ldaps = 636,
            Syslog = 6514;
        var port =
            address.Port > 0 ? address.Port
            : address.Scheme == "ldaps" ? Ldaps
            : Syslog;
        using var socket = new TcpClient();
        using var patience = new CancellationTokenSource(MaxCall);
        try
        {
            await socket.ConnectAsync(address.IdnHost, port, patience.Token);
            return Finding.Ok(
                subject,
                new(
                    $"{address.Host}:{port} 可以连接；未检查它的证书",
                    $"{address.Host}:{port} takes connections; its certificate was not tried"
                )
            );
        }
        catch (Exception fault) when (fault is SocketException or OperationCanceledException)
        {
            return Finding.Fail(
                subject,
                new($"{address.Host}:{port} 没有应答", $"{address.Host}:{port} does not answer"),
                new("请检查地址，并在防火墙上放行", "check the address, and open the firewall for it")
            );
        }
    }

    /// <summary>Any answer will do: it shows that the name, the way there and the certificate are right.</summary>
    private async Task<Finding> ReachAsync(Bilingual subject, Uri address)
    {
        var origin = new UriBuilder(address.Scheme, address.Host, address.Port).Uri;
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false }) { Timeout = MaxCall };
        try
        {
            using var answer = await http.GetAsync(origin, HttpCompletionOption.ResponseHeadersRead);
            if (answer.Headers.Date is { } theirs)
            {
                Clocks.Add((subject, TimeProvider.System.GetUtcNow() - theirs));
            }

            // MerchantCheck tries the merchants' keys.
            Bilingual rest =
                subject.En == "Payments"
                    ? new("", "")
                    : new(
                        "；密钥是否有效，要实际调用才能确定",
                        "; whether it takes the hub's key shows only with a real call"
                    );
            return Finding.Ok(subject, new($"{origin} 可以访问{rest.Zh}", $"{origin} answers{rest.En}"));
        }
        catch (HttpRequestException fault) when (fault.InnerException is AuthenticationException)
        {
            return Finding.Fail(
                subject,
                new($"{origin} 的证书不受信任", $"the certificate of {origin} is not trusted"),
                new(
                    "请用 SSL_CERT_FILE 指定单位的根证书，并检查本机的时钟",
                    "name the company's own CA in SSL_CERT_FILE, and look at this machine's clock"
                )
            );
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
        {
            return fault is HttpRequestException { HttpRequestError: HttpRequestError.NameResolutionError }
                ? Finding.Fail(
                    subject,
                    new($"无法解析域名 {origin.Host}", $"the name {origin.Host} is not known"),
                    new(
                        "请检查地址和本机的 DNS，或用 HTTPS_PROXY 指定出口代理",
                        "check the address and this machine's DNS, or name the outgoing proxy in HTTPS_PROXY"
                    )
                )
                : Finding.Fail(
                    subject,
                    new($"{origin} 没有应答", $"{origin} does not answer"),
                    new(
                        "请在防火墙上放行，或用 HTTPS_PROXY 指定出口代理",
                        "open the firewall for it, or name the outgoing proxy in HTTPS_PROXY"
                    )
                );
        }
    }
}
