using System.Security.Cryptography;
using System.Text;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using Microsoft.Extensions.Options;
using MimeKit;

namespace Platform.Notifications;

/// <summary>The server that takes the hub's mail. Without <see cref="Host"/> the channel is off.</summary>
[Section("Mail", Applies.OnServer)]
public sealed class MailOptions : IChannelSettings
{
    public string Host { get; set; } = "";

    /// <summary>465 speaks TLS from the first byte, any other begins with it (STARTTLS).</summary>
    public int Port { get; set; } = 465;

    /// <summary>False only where the way to the server is safe by itself.</summary>
    public bool Tls { get; set; } = true;

    public string User { get; set; } = "";

    public string Password { get; set; } = "";

    /// <summary>The sender's address.</summary>
    public string From { get; set; } = "";

    IEnumerable<Bilingual> IChannelSettings.Faults(string name)
    {
        foreach (
            var missing in SettingFaults
                .Missing(name, (nameof(Host), Host.Length > 0), (nameof(From), From.Length > 0))
                .Concat(
                    SettingFaults.Missing(
                        name,
                        (nameof(User), User.Length > 0),
                        (nameof(Password), Password.Length > 0)
                    )
                )
        )
        {
            yield return missing;
        }

        if (From.Length > 0 && !MailboxAddress.TryParse(From, out _))
        {
            yield return new Bilingual(
                $"{name}:{nameof(From)} 须是邮箱地址",
                $"{name}:{nameof(From)} has to be a mail address"
            );
        }

        if (Port is < 1 or > 65_535)
        {
            yield return new Bilingual(
                $"{name}:{nameof(Port)} 须在 1 到 65535 之间",
                $"{name}:{nameof(Port)} lies between 1 and 65535"
            );
        }
    }
}

/// <summary>Mail through the company's server, to addresses that their owners have confirmed.</summary>
public sealed class Mail(
    IOptions<MailOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ProviderErrors errors,
    RestoreHold? hold = null
) : IChannel, IProbeable, IFeature
{
    private const int ImplicitTls = 465;
    private static readonly TimeSpan MaxCall = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(1);
    private static readonly ProviderUse Use = new("Mail", "邮件", "Mail");
    private DateTimeOffset _until;

    public DeliveryChannel Way => DeliveryChannel.Mail;

    public bool IsOn => options.Value.Host.Length > 0;

    /// <summary>They go one by one through one connection: nobody sees who else got it.</summary>
    public int AtOnce => 20;

    public Task<Delivery> Send(IReadOnlyCollection<string> addresses, MessageCard card) =>
        Send(addresses, card.Text, $"{new Uri(hub.Value.Url, card.Path)}\n", card.ForOperator, card.Until);

    /// <summary>An address that a mail can go to, as it is stored; null: it is none, or more than that.</summary>
    public static string? Read(string? typed) =>
        typed is { Length: <= 254 }
        && typed.All(static sign => sign > ' ')
        && MailboxAddress.TryParse(typed, out var box)
        && box.Address == typed
        && box.Name is null or ""
        && typed.Split('@') is [_, var domain]
        && IsName(domain)
            ? typed.ToLowerInvariant()
            : null;

    /// <summary>A domain, and not the number of a machine.</summary>
    private static bool IsName(string domain) =>
        Uri.CheckHostName(domain) == UriHostNameType.Dns
        && domain.LastIndexOf('.') is > 0 and var dot
        && domain[(dot + 1)..].Any(char.IsLetter);

    /// <param name="until">When the reminder lapses. It tells a second attempt from a later mail with the same words.</param>
    internal async Task<Delivery> Send(
        IReadOnlyCollection<string> addresses,
        string subject,
        string text,
        bool forOperator = false,
        DateTimeOffset? until = null
    )
    {
        if (hold is not null && await hold.IsOn())
        {
            return Delivery.Held(addresses);
        }

        if (!forOperator && clock.Now() < _until)
        {
            return new Delivery(_until, (Miss.Away, addresses));
        }

        var (each, handed, certificates) = (new List<Delivery>(), false, new MailCertificates());
        var occasion = until is { } end ? $"{end.ToUnixTimeMilliseconds()}" : $"{Guid.NewGuid()}";
        using var server = new SmtpClient();
        try
        {
            await Open(server, certificates);
            foreach (var address in addresses)
            {
                handed = true;
                each.Add(await SendOne(server, Letter(address, subject, text, occasion), address));
                handed = false;
            }

            await Within(end => server.DisconnectAsync(quit: true, end));
        }
        catch (Exception fault) when (IsAway(fault))
        {
            var error = MailErrors.Get(fault, certificates);
            await errors.Note(Use, error);
            _until = clock.Now() + Again;
            // What a server has refused by its answer it has not taken.
            var left = addresses.Skip(each.Count).ToList();
            var unsure = left.Take(handed && fault is not CommandException ? 1 : 0);
            each.Add(
                new Delivery(_until, (Miss.Unsure, unsure), (Miss.Away, left)) { Why = error.Code, Error = error }
            );
        }

        return Delivery.Combine(each);
    }

    public async Task<ProbeResult> Probe()
    {
        var certificates = new MailCertificates();
        using var server = new SmtpClient();
        try
        {
            await Open(server, certificates);
            await Within(end => server.DisconnectAsync(quit: true, end));
            return ProbeResult.Well;
        }
        catch (Exception fault) when (IsAway(fault))
        {
            var place = $"{options.Value.Host}:{options.Value.Port}";
            var error = MailErrors.Get(fault, certificates).Line();
            return new ProbeResult(new Bilingual($"{place}：{error.Zh}", $"{place}: {error.En}"));
        }
    }

    /// <summary>Whatever the server says about this one mail, the others follow while it stays connected.</summary>
    private async Task<Delivery> SendOne(SmtpClient server, MimeMessage letter, string address)
    {
        try
        {
            await Within(end => server.SendAsync(letter, end));
        }
        catch (SmtpCommandException refused)
            when (server.IsConnected
                && refused
                    is {
                        ErrorCode: not SmtpErrorCode.SenderNotAccepted,
                        StatusCode: not SmtpStatusCode.ServiceNotAvailable
                    }
            )
        {
            var error = MailErrors.Get(refused);
            await errors.Note(Use, error);
            var isFinal = error.Kind == ProviderErrorKind.Individual;
            return new Delivery(isFinal ? null : clock.Now() + Again, (isFinal ? Miss.Refused : Miss.Away, [address]))
            {
                Why = error.Code,
                Error = error,
            };
        }

        await errors.Works(Use);
        return Delivery.ToAll;
    }

    private async Task Open(SmtpClient server, MailCertificates certificates)
    {
        (server.CheckCertificateRevocation, server.ServerCertificateValidationCallback) = (false, certificates.Accepts);
        var app = options.Value;
        await Within(end =>
            server.ConnectAsync(
                app.Host,
                app.Port,
                !app.Tls ? SecureSocketOptions.None
                    : app.Port == ImplicitTls ? SecureSocketOptions.SslOnConnect
                    : SecureSocketOptions.StartTls,
                end
            )
        );
        if (app.User.Length > 0)
        {
            await Within(end => server.AuthenticateAsync(app.User, app.Password, end));
        }
    }

    private static bool IsAway(Exception fault) =>
        fault
            is IOException
                or OperationCanceledException
                or System.Net.Sockets.SocketException
                or CommandException
                or ProtocolException
                or AuthenticationException
                or SslHandshakeException
                or ServiceNotConnectedException
                or NotSupportedException;

    private MimeMessage Letter(string address, string subject, string text, string occasion) =>
        new()
        {
            From = { MailboxAddress.Parse(options.Value.From) },
            To = { MailboxAddress.Parse(address) },
            // A line break would begin a header of its own.
            Subject = PlainText.Clean(subject),
            // Programs that read mail show one of two with the same id.
            MessageId =
                $"{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{address} {occasion} {subject} {text}")))[..32]}@{hub.Value.Url.Host}",
            Body = new TextPart("plain") { Text = text },
        };

    private static async Task Within(Func<CancellationToken, Task> call)
    {
        using var end = new CancellationTokenSource(MaxCall);
        await call(end.Token);
    }
}
