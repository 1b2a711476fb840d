using System.Net;
using System.Net.Sockets;
using Demo.Simulate;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Sockets;
using Platform.Storage;
using Silo.Check;
using Silo.Commands;
using Silo.Hosting;
using Web.Tests.Support;
using ClockWatch = Modules.Admin.ClockWatch;

namespace Web.Tests.Hosting;

/// <summary><c>check</c> lists what will not work and what to do, and changes nothing.</summary>
public sealed class CheckTests : IDisposable
{
    private const string Hush = "hush";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    internal static RunSettings Usual(string data) =>
        new(IPAddress.Loopback, 0, data, null, Demo: false, Roles.Both, LogLevel.Warning, ClusterSettings.None);

    [Fact]
    public async Task Check_signs_in_at_each_provider_messages_nobody_and_leaves_nothing_behind()
    {
        var phones = new Simulator(TestDate.Clock)
        {
            Faults = new ProviderFaults(Stranger: true, Only: DeliveryChannel.WeCom),
        };
        await using var providers = await Simulator.StartAsync(phones, 0, default);
        var url = providers.Urls.First();
        var (_, lines) = await CheckAsync(
            Usual(_folder["data"]),
            $"WeCom:Base={url}",
            "WeCom:Corp=a",
            "WeCom:Agent=1",
            $"WeCom:Secret={Hush}",
            $"DingTalk:Base={url}",
            "DingTalk:Key=a",
            "DingTalk:Agent=1",
            $"DingTalk:Secret={Hush}",
            $"Feishu:Base={url}",
            "Feishu:App=a",
            "Feishu:Tenant=demo",
            $"Feishu:Secret={Hush}",
            "Mail:Host=127.0.0.1",
            $"Mail:Port={phones.Mail.Port}",
            "Mail:Tls=false",
            "Mail:From=hub@example.cn",
            $"Sms:Gateway={url}{SmsPlayed.Path}",
            $"Sms:Secret={SmsPlayed.Secret}"
        );

        Assert.All(["port", "certificate", "database", "backups", "DingTalk", "Feishu", "Mail", "Sms"], subject =>
            Assert.Matches($@"(?m)^ok +{subject} ", lines)
        );
        Assert.Matches(@"FAIL +WeCom .* add [\d.]+ to 企业可信IP", lines);
        Assert.DoesNotContain(Hush, lines, StringComparison.Ordinal);
        Assert.Empty(phones.Rung);
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public async Task Check_says_whether_io_uring_is_on()
    {
        var (_, usual) = await CheckAsync(Usual(_folder["data"]));
        var (_, switchedOff) = await CheckAsync(Usual(_folder["data"]), "Live:IoUring=false");

        Assert.Matches(SendRing.TryOpen() is null ? "io_uring +off: this system" : "io_uring +on", usual);
        Assert.Matches("io_uring +off: Live:IoUring", switchedOff);
    }

    [Theory]
    [InlineData("demo", "ok")]
    [InlineData(Simulator.WrongSecret, "FAIL")]
    public async Task Check_finds_a_wrong_secret_at_the_messengers_the_oidc_server_and_the_directory(
        string secret,
        string verdict
    )
    {
        var company = new Simulator(TestDate.Clock);
        await using var providers = await Simulator.StartAsync(company, 0, default);
        var url = providers.Urls.First();
        company.Staff["zhang"] = new Demo.Simulate.Employee("1001");

        var (_, lines) = await CheckAsync(
            Usual(_folder["data"]),
            $"WeCom:Base={url}",
            "WeCom:Corp=a",
            "WeCom:Agent=1",
            $"WeCom:Secret={secret}",
            $"DingTalk:Base={url}",
            "DingTalk:Key=a",
            "DingTalk:Agent=1",
            $"DingTalk:Secret={secret}",
            $"Feishu:Base={url}",
            "Feishu:App=a",
            "Feishu:Tenant=demo",
            $"Feishu:Secret={secret}",
            $"Oidc:Issuer={url}{OidcPlayed.Path}",
            "Oidc:Inside=true",
            $"Oidc:Client={OidcPlayed.Client}",
            $"Oidc:Secret={secret}",
            $"Directory:Url={company.Directory.Url}",
            "Directory:Tls=false",
            $"Directory:User={DirectoryPlayed.User}",
            $"Directory:Password={secret}",
            $"Directory:Base={DirectoryPlayed.Base}"
        );

        Assert.All(["WeCom", "DingTalk", "Feishu", "Oidc", "Directory"], subject =>
            Assert.Matches($"(?m)^{verdict} +{subject} .*(lets the hub in|refuses)", lines)
        );
    }

    [Fact]
    public async Task Check_lists_everything_that_will_not_work_with_what_to_do()
    {
        Tools.RequireUnix();
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        var (code, lines) = await CheckAsync(
            Usual("/proc/hub") with
            {
                Port = ((IPEndPoint)taken.LocalEndpoint).Port,
                Database = $"Host=127.0.0.1;Port=1;Username=x;Password={Hush}",
                Certificate = _folder["none.pem"],
                Url = new Uri("http://hub.example.cn"),
            },
            $"WeCom:Secret={Hush}",
            $"Platforms:Gateway=http://127.0.0.1:1/{Hush}",
            $"Platforms:Secret={Hush}",
            "Audit:Syslog=tls://127.0.0.1:1",
            $"Directory:File={_folder["none.csv"]}"
        );

        Assert.Equal(ExitCode.CheckFailed, code);
        Assert.All(
            ["folder", "port", "address", "certificate", "database", "WeCom", "Platforms", "Audit", "Directory"],
            subject => Assert.Matches($@"(?m)^FAIL +{subject} .+\n +→ \w", lines)
        );
        Assert.DoesNotContain(Hush, lines, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hub.example.cn", 31, "Ok")]
    [InlineData("hub.example.cn", 29, "Warn")]
    [InlineData("hub.example.cn", -1, "Fail")]
    [InlineData("other.example.cn", 31, "Fail")]
    public void A_certificate_has_to_be_for_the_hubs_address_and_have_30_days_left(
        string host,
        int days,
        string verdict
    )
    {
        var clock = new FakeClock();
        TestCertificates.Write(_folder["hub.pem"], _folder["hub.key"], host, clock.GetUtcNow().AddDays(days));
        var settings = Usual(_folder.Path) with
        {
            Certificate = _folder["hub.pem"],
            Key = _folder["hub.key"],
            Url = new Uri("https://hub.example.cn"),
        };
        Assert.Equal(verdict, $"{MachineCheck.Certificate(settings, clock).Verdict}");
    }

    [Theory]
    [InlineData(0, 5, "Ok")]
    [InlineData(0, -6, "Warn")]
    [InlineData(0, 31, "Fail")]
    [InlineData(3_600, 0, "Fail")]
    public void The_clock_is_held_against_other_servers_and_against_the_audit(int auditAhead, int ahead, string verdict)
    {
        var now = new FakeClock().GetUtcNow();
        Assert.Equal(
            verdict,
            $"{ClockCheck.Run(now, now.AddSeconds(auditAhead), TimeSpan.FromSeconds(ahead), [], false).Verdict}"
        );
    }

    [Theory]
    [InlineData(0.9, 3, "Ok")]
    [InlineData(1.1, 3, "Warn")]
    [InlineData(-2, 0, "Warn")]
    [InlineData(2, 31, "Fail")]
    public void In_a_cluster_the_clock_may_differ_from_the_databases_by_a_second(
        double database,
        int provider,
        string verdict
    )
    {
        var finding = ClockCheck.Run(
            TestDate.Now,
            null,
            TimeSpan.FromSeconds(database),
            [(new("短信", "Sms"), TimeSpan.FromSeconds(provider))],
            isInCluster: true
        );

        Assert.Equal(verdict, $"{finding.Verdict}");
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Every_node_knows_of_a_wrong_clock_until_it_is_right_or_its_node_is_gone()
    {
        var storage = new StorageOptions { Data = _folder.Path, Postgres = await TestDatabase.CreateAsync() };
        await using (var database = await HubDatabase.OpenAsync(storage))
        {
            ClockWatch own = new(database, NullLogger<ClockWatch>.Instance),
                other = new(database, NullLogger<ClockWatch>.Instance);
            var fast = new ShiftedClock(TimeProvider.System.GetUtcNow().AddMinutes(5));

            await own.Compare("web-1", fast, default);
            await other.Compare("web-2", TimeProvider.System, default);
            Assert.Matches("web-1 is .* s ahead of", Assert.Single(await other.Troubles(TestDate.Now, default)).En);

            await own.Compare("web-1", TimeProvider.System, default);
            Assert.Empty(await other.Troubles(TestDate.Now, default));

            await own.Compare("web-1", fast, default);
            await database.Execute($"update wrong_clock set seen_at = seen_at - 180000");
            Assert.Empty(await other.Troubles(TestDate.Now, default));
        }

        await TestDatabase.DropAsync(storage.Postgres);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Each_construct_works_on_the_database_and_the_trial_leaves_nothing_in_it()
    {
        var storage = new StorageOptions { Data = _folder.Path, Postgres = await TestDatabase.CreateAsync() };
        var (_, findings) = await DatabaseCheck.RunAsync(storage, default);

        Assert.True(findings.Count > 12);
        Assert.All(findings, static finding => Assert.True(finding.Verdict == Verdict.Ok, finding.State.En));
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
        await using (var database = HubDatabase.Connect(storage))
        {
            Assert.False(await database.HasTableAsync("hub_trial", default));
        }

        await TestDatabase.DropAsync(storage.Postgres);
    }

    [Theory]
    [InlineData("--lang=zh", "失败  企业微信     缺少 WeCom:Corp；", @"^1 项失败，\d+ 项需要注意$")]
    [InlineData("--quiet", "FAIL  WeCom        WeCom:Corp is missing; ", @"^1 failed, \d+ to look at$")]
    public async Task Check_speaks_Chinese_on_request_and_never_by_the_locale(string option, string finding, string sum)
    {
        await using var check = HubProcess.Start(
            new Dictionary<string, string> { ["LANG"] = "zh_CN.UTF-8", ["HUB__Language"] = "zh" },
            "check",
            option,
            "--port=0",
            $"--data={_folder["data"]}",
            $"--WeCom:Secret={Hush}",
            "--Uploads:LibreOffice=off",
            "--Uploads:FreeMegabytes=1"
        );

        var lines = (await check.ReadAllAsync()).TrimEnd().Split(Environment.NewLine);

        Assert.Contains(lines, line => line.StartsWith(finding, StringComparison.Ordinal));
        Assert.Matches(sum, lines[^1]);
        Assert.Equal(ExitCode.CheckFailed, (await check.EndAsync()).Code);
    }

    [Fact]
    public async Task Database_check_names_every_construct_in_Chinese()
    {
        await using var check = HubProcess.Start("database", "check", "--lang", "zh-CN", "--data", _folder.Path);

        var lines = (await check.ReadAllAsync()).TrimEnd().Split(Environment.NewLine);

        Assert.All(lines[..^1], static line => Assert.Matches(@"^正常  数据库 .*\p{IsCJKUnifiedIdeographs}", line));
        Assert.Equal("0 项失败，0 项需要注意", lines[^1]);
    }

    internal static async Task<(int Code, string Lines)> CheckAsync(RunSettings settings, params string[] given)
    {
        foreach (var pair in given.Select(static it => it.Split('=', 2)))
        {
            settings.Server.Given[pair[0]] = new SettingValue(pair[1], SettingSource.Environment);
        }

        using var output = new StringWriter();
        return (
            await Finding.ReportAsync(CheckCommand.FindAsync(settings, settings.Clock, default), output),
            output.ToString()
        );
    }
}
