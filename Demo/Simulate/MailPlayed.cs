using System.Buffers;
using System.Net;
using System.Net.Sockets;
using MimeKit;
using Platform.Core;
using SmtpServer;
using SmtpServer.Mail;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace Demo.Simulate;

/// <summary>
/// A mail server without TLS that knows everybody but those who left. A mailbox is a phone like others.
/// </summary>
internal sealed class MailPlayed(Simulator phones) : MessageStore, IMailboxFilter, IMailboxFilterFactory
{
    private readonly HashSet<string> _ids = [];

    public int Port { get; private set; }

    /// <summary>The headers of what came last.</summary>
    public HeaderList? Last { get; private set; }

    /// <summary>Listens on a free port until it is cancelled.</summary>
    public static MailPlayed Start(Simulator phones, CancellationToken cancellation)
    {
        using (var free = new TcpListener(IPAddress.Loopback, 0))
        {
            free.Start();
            var played = new MailPlayed(phones) { Port = ((IPEndPoint)free.LocalEndpoint).Port };
            free.Stop();
            var services = new SmtpServer.ComponentModel.ServiceProvider();
            services.Add((IMessageStore)played);
            services.Add((IMailboxFilterFactory)played);
            var options = new SmtpServerOptionsBuilder()
                .ServerName("localhost")
                .Endpoint(
                    new EndpointDefinitionBuilder().Endpoint(new IPEndPoint(IPAddress.Loopback, played.Port)).Build()
                )
                .Build();
            _ = new SmtpServer.SmtpServer(options, services).StartAsync(cancellation);
            return played;
        }
    }

    public IMailboxFilter CreateInstance(ISessionContext context) => this;

    public Task<bool> CanAcceptFromAsync(
        ISessionContext context,
        IMailbox from,
        int size,
        CancellationToken cancellationToken
    ) => Task.FromResult(true);

    public Task<bool> CanDeliverToAsync(
        ISessionContext context,
        IMailbox to,
        IMailbox from,
        CancellationToken cancellationToken
    ) =>
        phones.IsGone(DeliveryChannel.Mail, to.AsAddress())
            ? throw new SmtpResponseException(SmtpResponse.MailboxUnavailable)
        : phones.Get(DeliveryChannel.Mail).CodeFor(to.AsAddress())?.Split(' ', 2) is [var code, var text]
            // Such as "452 4.2.2 mailbox full" (RFC 5321, section 4.2, and RFC 3463).
            ? throw new SmtpResponseException(new SmtpResponse(Enum.Parse<SmtpReplyCode>(code), text))
        : Task.FromResult(true);

    public override async Task<SmtpResponse> SaveAsync(
        ISessionContext context,
        IMessageTransaction transaction,
        ReadOnlySequence<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        using var content = new MemoryStream(buffer.ToArray());
        var message = MimeMessage.Load(content, cancellationToken);
        var faults = phones.Get(DeliveryChannel.Mail);
        if (faults.Hangs)
        {
            await phones.Hang();
        }

        if (faults.Busy || faults.Hangs)
        {
            return new SmtpResponse(SmtpReplyCode.ServiceUnavailable, "later");
        }

        Last = message.Headers;
        phones.Take(() =>
        {
            // Programs that read mail show one of two with the same id.
            foreach (var to in transaction.To.Where(_ => _ids.Add($"{message.MessageId}")))
            {
                phones.Ring(
                    DeliveryChannel.Mail,
                    to.AsAddress(),
                    message.Subject ?? "",
                    message.TextBody?.Trim() ?? ""
                );
            }

            return Microsoft.AspNetCore.Http.Results.Ok();
        });
        if (faults.Loses)
        {
            await context.Pipe.Output.CompleteAsync();
        }

        return SmtpResponse.Ok;
    }
}
