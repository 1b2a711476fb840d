using System.Net;
using System.Net.Sockets;
using Demo.Simulate;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Mail, and calls to addresses that people set themselves.</summary>
public sealed class MailTests : IAsyncLifetime
{
    private readonly SimulatedProviders _providers = new();
    private readonly Simulator _provider;

    public MailTests() => _provider = _providers.Simulator;

    public Task InitializeAsync() => _providers.StartAsync();

    public async Task DisposeAsync() => await _providers.DisposeAsync();

    [Fact]
    public async Task A_line_break_begins_no_header()
    {
        Assert.Empty((await Mail().Send(["a@example.cn"], "提醒\r\nBcc: b@example.cn", "text")).Missed);

        Assert.Equal("提醒 Bcc: b@example.cn", Assert.Single(_provider.Rung).Title);
        Assert.False(_provider.Mail.Last!.Contains("Bcc"));
    }

    [Theory]
    [InlineData("a@example.cn", "a@example.cn")]
    [InlineData("Li.Hong@Example.cn", "li.hong@example.cn")]
    [InlineData("a@example.cn\r\nBcc: b@example.cn", null)]
    [InlineData("a@example.cn,b@example.cn", null)]
    [InlineData("A <a@example.cn>", null)]
    [InlineData("root@localhost", null)]
    [InlineData("gu@[127.0.0.1]", null)]
    [InlineData("gu@127.0.0.1", null)]
    [InlineData("gu@[IPv6:::1]", null)]
    [InlineData("gu@mail.example.cn", "gu@mail.example.cn")]
    [InlineData("", null)]
    public void An_address_is_one_address(string typed, string? read) =>
        Assert.Equal(read, Platform.Notifications.Mail.Read(typed));

    [Fact]
    public async Task Who_has_no_mailbox_is_named_and_the_others_get_a_mail_each()
    {
        _provider.Faults = new ProviderFaults(Gone: ["b@example.cn"]);

        var delivery = await Mail().Send(["a@example.cn", "b@example.cn", "c@example.cn"], "提醒", "text");

        Assert.Equal(
            ("b@example.cn", Miss.Refused),
            Assert.Single(delivery.Missed.Select(static one => (one.Key, one.Value)))
        );
        Assert.Equal(["a@example.cn", "c@example.cn"], _provider.Rung.Select(static it => it.User));
    }

    [Theory]
    [InlineData("452 4.2.2 mailbox full", Miss.Away, "Warning")]
    [InlineData("552 5.2.2 over quota", Miss.Refused, "Warning")]
    [InlineData("554 5.7.1 relay access denied", Miss.Away, "Error")]
    public async Task Whatever_the_server_says_of_one_mailbox_the_others_get_their_mail(
        string reply,
        Miss miss,
        string level
    )
    {
        _provider.Faults = new ProviderFaults(Refuses: new() { ["b@example.cn"] = reply });
        var mail = Mail();

        var delivery = await mail.Send(["a@example.cn", "b@example.cn", "c@example.cn"], "提醒", "text");
        await mail.Send(["d@example.cn"], "提醒", "text");

        Assert.Equal(KeyValuePair.Create("b@example.cn", miss), Assert.Single(delivery.Missed));
        Assert.Equal(["a@example.cn", "c@example.cn", "d@example.cn"], _provider.Rung.Select(static it => it.User));
        Assert.Matches($"^{level} .* error {reply[..9]}:", _providers.Logs.Text);
    }

    [Fact]
    public async Task A_later_mail_with_the_same_words_has_another_id_and_a_second_attempt_has_the_same()
    {
        var (mail, card) = (Mail(), new MessageCard("你有一条提醒 · 09:00", "/me/notices", TestDate.Now));

        foreach (var it in new[] { card, card with { Again = true }, card with { Until = card.Until.AddMonths(1) } })
        {
            Assert.Empty((await mail.Send(["a@example.cn"], it)).Missed);
        }

        Assert.Equal(["a@example.cn", "a@example.cn"], _provider.Rung.Select(static it => it.User));
    }

    [Fact]
    public async Task A_server_that_wants_no_mail_now_or_speaks_no_tls_gets_none()
    {
        _provider.Faults = new ProviderFaults(Busy: true);
        Assert.Equal(Miss.Away, (await Mail().Send(["a@example.cn"], "提醒", "text")).Find("a@example.cn"));
        _provider.Faults = new ProviderFaults();

        Assert.Equal(Miss.Away, (await Mail(tls: true).Send(["a@example.cn"], "提醒", "text")).Find("a@example.cn"));

        Assert.Empty(_provider.Rung);
    }

    [Theory]
    [InlineData("https://updates.push.services.mozilla.com/wpush/v2/x", true)]
    [InlineData("http://updates.push.services.mozilla.com/wpush/v2/x", false)]
    [InlineData("https://localhost/x", false)]
    [InlineData("https://127.0.0.1/x", false)]
    [InlineData("https://2130706433/x", false)]
    [InlineData("https://10.1.2.3/x", false)]
    [InlineData("https://169.254.169.254/latest", false)]
    [InlineData("https://[::1]/x", false)]
    [InlineData("https://[::ffff:192.168.1.1]/x", false)]
    [InlineData("https://[fd00::1]/x", false)]
    [InlineData("https://[::10.1.2.3]/x", false)]
    [InlineData("https://[64:ff9b:1::a01:203]/x", false)]
    [InlineData("https://a:b@push.example.cn/x", false)]
    [InlineData("file:///etc/passwd", false)]
    public void People_set_only_addresses_outside_of_the_own_network(string typed, bool taken)
    {
        using var outside = new Outside(Options.Create(new OutsideOptions()));
        Assert.Equal(taken, outside.Read(typed) is not null);
    }

    [Fact]
    public async Task The_machines_own_public_address_is_as_little_called_as_loopback()
    {
        Assert.Contains(IPAddress.Loopback, Outside.Machine());
        var own = IPAddress.Parse("203.0.113.7");
        using var outside = new Outside(Options.Create(new OutsideOptions()), machine: () => [own]);
        Assert.Null(outside.Read("https://203.0.113.7/hub"));
        Assert.Null(outside.Read("https://[::ffff:203.0.113.7]/hub"));
        Assert.NotNull(outside.Read("https://203.0.113.8/hub"));
        await Assert.ThrowsAsync<HttpRequestException>(() => outside.Http.GetAsync(new Uri("https://203.0.113.7/hub")));

        using var trusted = new Outside(Options.Create(new OutsideOptions { Trusted = "203.0.113.7" }), machine: () =>
            [own]
        );
        Assert.NotNull(trusted.Read("https://203.0.113.7/hub"));
    }

    [Theory]
    [InlineData("https://fcm.googleapis.com/fcm/send/x", true)]
    [InlineData("https://fcm.googleapis.com:443/fcm/send/x", true)]
    [InlineData("https://fcm.googleapis.com:22/x", false)]
    [InlineData("https://push.example.cn:8443/x", true)]
    public void A_push_service_is_called_at_the_usual_port_unless_it_is_trusted(string typed, bool taken)
    {
        using var outside = new Outside(Options.Create(new OutsideOptions { Trusted = "push.example.cn" }));
        Assert.Equal(taken, outside.ReadUsual(typed) is not null);
    }

    [Fact]
    public async Task A_name_that_leads_into_the_own_network_is_not_called_and_redirects_are_not_followed()
    {
        using var outside = new Outside(Options.Create(new OutsideOptions()));
        var inside = new Uri(_providers.Url.Replace("127.0.0.1", "localhost", StringComparison.Ordinal));
        await Assert.ThrowsAsync<HttpRequestException>(() => outside.Http.GetAsync(inside));

        using var trusted = new Outside(Options.Create(new OutsideOptions { Trusted = "127.0.0.1" }));
        using var answer = await trusted.Http.GetAsync(new Uri($"{_providers.Url}/tap?user=a&url=/messages"));
        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
    }

    [Fact]
    public async Task Through_the_companys_proxy_no_name_leads_into_the_own_network_either()
    {
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        using var outside = new Outside(
            Options.Create(new OutsideOptions()),
            new Always(new Uri($"http://{proxy.LocalEndpoint}"))
        );
        await Assert.ThrowsAsync<HttpRequestException>(() => outside.Http.GetAsync(new Uri("https://localhost/x")));
        Assert.False(proxy.Pending());

        var call = outside.Http.GetAsync(new Uri("https://push.example.invalid/x"));
        using var requested = await proxy.AcceptTcpClientAsync();
        using var reader = new StreamReader(requested.GetStream());
        Assert.Equal("CONNECT push.example.invalid:443 HTTP/1.1", await reader.ReadLineAsync());
        await requested.GetStream().WriteAsync("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n"u8.ToArray());

        await Assert.ThrowsAsync<HttpRequestException>(() => call);
    }

    [Fact]
    public async Task What_never_left_the_hub_is_told_from_what_has_no_answer()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        using var http = ProviderCalls.Create();
        Assert.Equal(TimeSpan.FromSeconds(10), http.Timeout);

        // A firewall lets nothing through after the first greeting.
        using var late = new CancellationTokenSource();
        using var one = new StringContent("a");
        var behindTls = http.PostAsync(new Uri($"https://{server.LocalEndpoint}"), one, late.Token);
        using var firewall = await server.AcceptTcpClientAsync();
        await late.CancelAsync();
        Assert.True(ProviderCalls.IsUnsent(await Assert.ThrowsAnyAsync<OperationCanceledException>(() => behindTls)));

        // This one has read it, and says nothing.
        using var end = new CancellationTokenSource();
        using var two = new StringContent("a");
        var open = http.PostAsync(new Uri($"http://{server.LocalEndpoint}"), two, end.Token);
        using var silent = await server.AcceptTcpClientAsync();
        using var reader = new StreamReader(silent.GetStream());
        while (await reader.ReadLineAsync() is { Length: > 0 }) { }

        Assert.Equal('a', (char)reader.Read());
        await end.CancelAsync();
        Assert.False(ProviderCalls.IsUnsent(await Assert.ThrowsAnyAsync<OperationCanceledException>(() => open)));
    }

    private Mail Mail(bool tls = false) =>
        _providers.Client<Mail>(
            "Mail:Host=127.0.0.1",
            $"Mail:Port={_provider.Mail.Port}",
            $"Mail:Tls={tls}",
            "Mail:From=hub@example.cn"
        );

    private sealed class Always(Uri proxy) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri GetProxy(Uri destination) => proxy;

        public bool IsBypassed(Uri host) => false;
    }
}
