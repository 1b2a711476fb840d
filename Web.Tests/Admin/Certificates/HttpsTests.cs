using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Platform.Core;
using Platform.Http;
using Platform.Storage;
using Silo.Check;
using Silo.Commands;
using Web.Tests.Support;
using static System.Net.HttpStatusCode;

namespace Web.Tests.Admin;

/// <summary>The hub's own port, with a self-made certificate and with one that it is given.</summary>
[Trait("Category", "Slow")]
public sealed class HttpsTests : IAsyncLifetime
{
    private const string Hsts = "Strict-Transport-Security";
    private readonly TestAuthority _issuer = new();

    private StartedHub Hub { get; } = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Hub.DisposeAsync();

    [Fact]
    public async Task With_plain_http_allowed_one_port_answers_both_schemes_with_a_certificate_that_is_kept()
    {
        await Hub.StartAsync(static it => it with { PlainHttp = true });
        await Hub.AddTenantAsync();
        var caller = new NamedCaller(Hub);
        foreach (var origin in new[] { Hub.Plain, Hub.Secure })
        {
            Assert.Null((await caller.SignInAsync(origin, Tenant.Officer)).Header(Hsts));
            var view = (await caller.GetAsync($"{origin}/api/https")).Json;
            Assert.Equal(
                ["afterWarning", Hub.Secure, Hub.Plain],
                view.EnumerateObject().Select(static it => $"{it.Value}")
            );
            var local = origin.Replace(TestAuthority.Host, "127.0.0.1", StringComparison.Ordinal);
            var token = caller.Cookies.GetAllCookies()["hub-session"]!.Value;
            using var socket = await HubSocket.OpenAsync(local, token, local, caller.Shown);
            Assert.Equal(101, socket.Status);
        }

        Assert.Contains(
            $"\"{Hub.Plain}/",
            (await caller.PostAsync($"{Hub.Secure}/api/me/calendar")).Text,
            StringComparison.Ordinal
        );
        var made = caller.Shown!;
        Assert.True(made.MatchesHostname("127.0.0.1") && (made.NotAfter - made.NotBefore).TotalDays <= 825);
        await Hub.StartAsync();
        Assert.Equal(made.Thumbprint, await ShownAsync());

        var later = new ShiftedClock(TimeProvider.System.GetUtcNow());
        later.Advance(TimeSpan.FromDays(819));
        var renewed = await new SelfMadeCertificate(Hub.Get<HubDatabase>(), later).Ensure(["hub"]);
        Assert.True(renewed.Own().NotAfter > made.NotAfter.AddYears(2));
    }

    [Fact]
    public async Task Signing_out_on_one_scheme_ends_the_session_on_the_other()
    {
        await Hub.StartAsync();
        await Hub.AddTenantAsync();
        foreach (var origin in new[] { Hub.Plain, Hub.Secure })
        {
            var caller = new NamedCaller(Hub);
            await caller.SignInAsync(Hub.Plain, Tenant.Member);
            await caller.SignInAsync(Hub.Secure, Tenant.Member);

            (await caller.PostAsync($"{origin}/api/sign-out")).Expect(NoContent);

            Assert.Equal(0, await Hub.Get<HubDatabase>().First<long>($"select count(*) from session"));
        }
    }

    [Fact]
    public async Task An_uploaded_certificate_is_used_at_once_and_a_bad_one_changes_nothing()
    {
        await Hub.StartAsync();
        var (it, made, first, second) = (await OperatorAsync(), await ShownAsync(), _issuer.Issue(), _issuer.Issue());
        (await UploadAsync(it, Hub.Plain, _issuer.Issue("other.test"))).Expect(BadRequest, "https.name");
        (await UploadAsync(it, Hub.Plain, first, "/check")).Expect(OK);
        Assert.Equal(made, await ShownAsync());

        (await UploadAsync(it, Hub.Plain, first)).Expect(OK);
        (await UploadAsync(it, Hub.Secure, _issuer.Issue(from: -9, until: -1))).Expect(BadRequest, "https.expired");
        Assert.Equal(first.Thumbprint, await ShownAsync());
        var old = (await it.GetAsync($"http://127.0.0.1:{Hub.Port}/guest/g-1?code=a%2Bb")).Expect(TemporaryRedirect);
        Assert.Equal($"{Hub.Secure}/guest/g-1?code=a%2Bb", old.Header("Location"));
        (await it.GetAsync($"{Hub.Plain}/health/live")).Expect(OK);

        Assert.Equal("max-age=86400", (await UploadAsync(it, Hub.Secure, second)).Expect(OK).Header(Hsts));
        await Hub.StartAsync();
        Assert.Equal(second.Thumbprint, await ShownAsync());
        Assert.StartsWith("CN=hub.test", (await CheckAsync("certificate")).State.En, StringComparison.Ordinal);

        Assert.Equal(
            "max-age=0",
            (await it.SendAsync(HttpMethod.Delete, $"{Hub.Secure}/api/admin/certificate")).Header(Hsts)
        );
        Assert.Equal(made, await ShownAsync());
        (await it.GetAsync($"{Hub.Plain}/api/admin/me")).Expect(OK);
        Assert.Equal(
            3,
            await Hub.Get<HubDatabase>()
                .First<long>($"select count(*) from audit where action like 'https.%' and actor <> 'hub'")
        );
    }

    [Fact]
    public async Task Other_nodes_follow_an_upload_and_a_withdrawal_on_the_command_line()
    {
        await Hub.StartAsync();
        var other = new OwnHttps(new WebSettings());
        using var node = ActivatorUtilities.CreateInstance<StoredCertificates>(Hub.Services, other);
        var (made, own) = (await ShownAsync(), _issuer.Issue());
        await node.Follow();
        (await UploadAsync(await OperatorAsync(), Hub.Plain, own)).Expect(OK);
        await node.Follow();
        Assert.Equal(own.Thumbprint, other.Served!.Own.Thumbprint);

        await using var command = HubProcess.Start(
            TestDatabase.Settings(Hub.Storage.Postgres),
            "certificate",
            "withdraw",
            "--data",
            Hub.Storage.Data
        );
        Assert.Equal(ExitCode.Done, (await command.EndAsync()).Code);

        await node.Follow();
        Assert.Equal(made, other.Served.Own.Thumbprint);
    }

    [Fact]
    public async Task A_backup_brings_the_certificate_back_and_without_its_key_the_hub_makes_its_own()
    {
        await Hub.StartAsync();
        var (own, file, key) = (_issuer.Issue(), Hub.Folder["backup.hub"], Hub.Folder["data/hub.key"]);
        (await UploadAsync(await OperatorAsync(), Hub.Plain, own)).Expect(OK);
        await BackupCommand.BackupAsync(file, Hub.Storage, null, TextWriter.Null, default);

        await RestoreAsync("whole", key);
        Assert.Equal(own.Thumbprint, await ShownAsync());
        await RestoreAsync("keyless", null);
        (await new NamedCaller(Hub).GetAsync($"{Hub.Plain}/api/https")).Expect(OK);

        async Task RestoreAsync(string folder, string? with)
        {
            var target = new StorageOptions { Data = Hub.Folder[folder] };
            await BackupCommand.RestoreAsync(file, target, with, TextWriter.Null, default);
            await Hub.StartAsync(it => it with { Data = target.Data, Database = null });
        }
    }

    [Fact]
    public async Task A_hub_whose_url_is_http_on_port_80_has_its_secure_address_on_that_port()
    {
        await Hub.StartAsync(static it => it with { Url = new Uri("http://hub.test"), PlainHttp = true });
        var it = await OperatorAsync();
        var view = (await it.GetAsync("https://hub.test:80/api/https")).Json;
        Assert.Equal("http://hub.test", view.GetProperty("sharedOrigin").GetString());
        Assert.Equal(Verdict.Warn, (await CheckAsync("certificate")).Verdict);

        (await UploadAsync(it, "https://hub.test:80", _issuer.Issue())).Expect(OK);

        Assert.Equal("https://hub.test:80/a", (await it.GetAsync("http://hub.test/a")).Header("Location"));
        Assert.Null((await it.GetAsync("https://hub.test:80/api/https")).Header(Hsts));
        Assert.Equal(Verdict.Warn, (await CheckAsync("address")).Verdict);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Behind_a_plain_proxy_nobody_can_speak_and_no_certificate_is_taken(bool isNamed)
    {
        await Hub.StartAsync(it => it with { Proxies = isNamed ? [IPNetwork.Parse("127.0.0.1/32")] : [] });
        var it = await OperatorAsync();
        it.Headers["X-Forwarded-For"] = "192.0.2.1";

        Assert.Equal("nobody", (await it.GetAsync($"{Hub.Plain}/api/https")).Json.GetProperty("speakers").GetString());
        (await UploadAsync(it, Hub.Plain, _issuer.Issue())).Expect(Conflict, "https.proxy");
        Assert.Equal(Verdict.Warn, (await CheckAsync("speaking")).Verdict);
    }

    [Fact]
    public async Task With_self_signed_files_http_redirects_nothing_insists_on_https_and_check_warns()
    {
        var (file, key) = (Hub.Folder["hub.pem"], Hub.Folder["hub.key"]);
        TestCertificates.Write(file, key, TestAuthority.Host, TimeProvider.System.GetUtcNow().AddDays(99));
        await Hub.StartAsync(it => it with { Certificate = file, Key = key });
        var it = await OperatorAsync();

        Assert.Equal($"{Hub.Secure}/a?b", (await it.GetAsync($"{Hub.Plain}/a?b")).Header("Location"));
        Assert.Null(
            (await UploadAsync(it, Hub.Secure, _issuer.Issue())).Expect(Conflict, "https.on-server").Header(Hsts)
        );
        Assert.Equal(Verdict.Warn, (await CheckAsync("certificate")).Verdict);
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(1, true)]
    public async Task A_six_day_certificate_warns_in_the_last_third_of_its_life(int daysLeft, bool warns)
    {
        await Hub.PrepareAsync();
        await using var database = await HubDatabase.OpenAsync(Hub.Storage);
        var (own, now) = (_issuer.Issue(from: daysLeft - 6, until: daysLeft), TimeProvider.System.GetUtcNow());
        var watch = new CertificateWatch(database, new());
        await watch.Note("web-1:443", own.NotAfter, now, own.NotBefore);

        Assert.Equal(warns, (await watch.Troubles(now, default)).Any());
        Assert.Equal(
            warns ? Verdict.Warn : Verdict.Ok,
            MachineCheck.NameAndDates(own, null, TimeProvider.System).Verdict
        );
    }

    [Fact]
    public async Task A_certificate_that_iPhones_refuse_gets_a_warning_before_and_after_its_upload()
    {
        await Hub.StartAsync();
        var (it, tenYears) = (await OperatorAsync(), _issuer.Issue(until: 3650));

        Assert.Empty(await WarningsAsync(_issuer.Issue(from: -1, until: 823)));
        Assert.Equal(["life"], await WarningsAsync(_issuer.Issue(from: -1, until: 825)));
        Assert.Equal(["purpose"], await WarningsAsync(_issuer.Issue(hasPurpose: false)));
        (await UploadAsync(it, Hub.Plain, tenYears)).Expect(OK);

        Assert.Contains(await HttpsCheck.RunAsync(Hub.Settings, TimeProvider.System, default), static finding =>
            finding.Verdict == Verdict.Warn && finding.State.En.Contains("they allow 825", StringComparison.Ordinal)
        );
        var trusted = Hub.Get<OwnHttps>().Served! with { IsTrusted = true };
        Assert.Equal(WhoSpeaks.WhereTrusted, trusted.WhoSpeaks(TimeProvider.System.GetUtcNow()));

        async Task<string[]> WarningsAsync(X509Certificate2 own)
        {
            var facts = (await UploadAsync(it, Hub.Plain, own, "/check")).Expect(OK).Json;
            return
            [
                .. facts.GetProperty("warnings").EnumerateArray().Select(static one => $"{one.GetProperty("kind")}"),
            ];
        }
    }

    private async Task<Finding> CheckAsync(string subject) =>
        (await HttpsCheck.RunAsync(Hub.Settings, TimeProvider.System, default)).First(it => it.Subject.En == subject);

    private Task<Reply> UploadAsync(NamedCaller caller, string origin, X509Certificate2 own, string step = "") =>
        caller.PostAsync($"{origin}/api/admin/certificate{step}", new { files = new[] { _issuer.NginxZip(own) } });

    private async Task<string> ShownAsync()
    {
        var caller = new NamedCaller(Hub);
        await caller.GetAsync($"{Hub.Secure}/health/live");
        return caller.Shown!.Thumbprint;
    }

    private async Task<NamedCaller> OperatorAsync()
    {
        var (caller, token) = (new NamedCaller(Hub), await Hub.Services.OperatorSessionAsync(Duty.System));
        caller.Cookies.Add(new Uri(Hub.Plain), new Cookie(Caller.OperatorScheme, token));
        return caller;
    }
}
