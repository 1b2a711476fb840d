using System.Net.Sockets;
using System.Security.Authentication;
using Grains.Core;
using Grains.Notifications;
using Microsoft.Extensions.Options;
using Silo.Settings;

namespace Silo.Check;

/// <summary>Calls each provider that is set up. Nobody gets a message.</summary>
internal sealed class ProviderCheck(IServiceProvider services, ServerSettings server)
{
    private static readonly TimeSpan CallMost = TimeSpan.FromSeconds(10);

    /// <summary>How far this machine's clock is ahead of each server's that told its time.</summary>
    public List<(string Other, TimeSpan Ahead)> Clocks { get; } = [];

    public async IAsyncEnumerable<Finding> RunAsync()
    {
        var any = false;
        foreach (var section in SettingKeys.Sections)
        {
            await foreach (var finding in AskAsync(section))
            {
                any |= section.Name != "S3";
                yield return finding;
            }
        }

        if (!any)
        {
            yield return Finding.Warn(
                "channels",
                "none is set up: a summons reaches only open pages, and browsers that allow notices",
                "set up WeCom, DingTalk, Feishu, Mail or Sms"
            );
        }
    }

    private async IAsyncEnumerable<Finding> AskAsync(Section section)
    {
        if (Faults(section) is { } faults)
        {
            yield return Finding.Fail(section.Name, faults, "the hub does not start until this is corrected");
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
            reached.Add(await (isHttp ? ReachAsync(section.Name, address) : ConnectAsync(section.Name, address)));
        }

        var tried =
            provider is null || reached.Exists(static it => it.Verdict == Verdict.Fail)
                ? Tried.Untried
                : await provider.Try();
        foreach (var finding in tried.WasCalled ? [Of(section.Name, tried, provider is IChannel or SmsTrial)] : reached)
        {
            yield return finding;
        }
    }

    private static Finding Of(string subject, Tried tried, bool sends)
    {
        var advice = $"compare the settings {subject}:… and the provider's console with its page in docs/providers";
        return tried switch
        {
            { Fault: { } fault } => Finding.Fail(subject, fault, advice),
            { Doubt: { } doubt } => Finding.Warn(subject, doubt, advice),
            { Done: { } done } => Finding.Ok(subject, done),
            _ => Finding.Ok(
                subject,
                "it lets the hub in" + (sends ? "; 发给自己 in the console sends a real message" : "")
            ),
        };
    }

    // By name, because the other features need a database to be made.
    private ITriable? Provider(string section) =>
        typeof(ITriable)
            .Assembly.GetTypes()
            .FirstOrDefault(type =>
                (type.Name == section || type.Name == $"{section}Trial") && type.IsAssignableTo(typeof(ITriable))
            )
            is { } type
            ? (ITriable)services.GetRequiredService(type)
            : null;

    private string? Faults(Section section)
    {
        try
        {
            section.Running(services);
            return null;
        }
        catch (OptionsValidationException fault)
        {
            return fault.Message;
        }
    }

    /// <summary>For directories and syslog servers.</summary>
    private static async Task<Finding> ConnectAsync(string subject, Uri address)
    {
        const int Ldaps = 636,
            Syslog = 6514;
        var port =
            address.Port > 0 ? address.Port
            : address.Scheme == "ldaps" ? Ldaps
            : Syslog;
        using var socket = new TcpClient();
        using var patience = new CancellationTokenSource(CallMost);
        try
        {
            await socket.ConnectAsync(address.IdnHost, port, patience.Token);
            return Finding.Ok(subject, $"{address.Host}:{port} takes connections; its certificate was not tried");
        }
        catch (Exception fault) when (fault is SocketException or OperationCanceledException)
        {
            return Finding.Fail(
                subject,
                $"{address.Host}:{port} does not answer",
                "check the address, and open the firewall for it"
            );
        }
    }

    /// <summary>Any answer will do: it shows that the name, the way there and the certificate are right.</summary>
    private async Task<Finding> ReachAsync(string subject, Uri address)
    {
        var origin = new UriBuilder(address.Scheme, address.Host, address.Port).Uri;
        using var http = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false }) { Timeout = CallMost };
        try
        {
            using var answer = await http.GetAsync(origin, HttpCompletionOption.ResponseHeadersRead);
            if (answer.Headers.Date is { } theirs)
            {
                Clocks.Add((subject, TimeProvider.System.GetUtcNow() - theirs));
            }

            // MerchantCheck tries the merchants' keys.
            var rest = subject == "Payments" ? "" : "; whether it takes the hub's key shows only with a real call";
            return Finding.Ok(subject, $"{origin} answers{rest}");
        }
        catch (HttpRequestException fault) when (fault.InnerException is AuthenticationException)
        {
            return Finding.Fail(
                subject,
                $"the certificate of {origin} is not trusted",
                "name the company's own CA in SSL_CERT_FILE, and look at this machine's clock"
            );
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
        {
            return fault is HttpRequestException { HttpRequestError: HttpRequestError.NameResolutionError }
                ? Finding.Fail(
                    subject,
                    $"the name {origin.Host} is not known",
                    "check the address and this machine's DNS, or name the outgoing proxy in HTTPS_PROXY"
                )
                : Finding.Fail(
                    subject,
                    $"{origin} does not answer",
                    "open the firewall for it, or name the outgoing proxy in HTTPS_PROXY"
                );
        }
    }
}
