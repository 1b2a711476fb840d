using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Modules.Admin;
using Platform.Core;
using Platform.Http;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>What is in <c>deploy/monitoring</c> is valid, and asks only for what a hub tells.</summary>
public sealed partial class MonitoringSampleTests
{
    private static readonly string Samples = Path.Combine(Repository.Root(), "deploy", "monitoring");

    [Theory]
    [InlineData("check rules alerts.yml")]
    [InlineData("check config prometheus.yml")]
    [InlineData("test rules alerts.test.yml")]
    public async Task Promtool_accepts_the_samples(string command)
    {
        var promtool = Tools.Require("promtool");
        using var folder = new TemporaryFolder();
        foreach (var file in Directory.GetFiles(Samples, "*.yml"))
        {
            File.Copy(file, folder[Path.GetFileName(file)]);
        }

        await File.WriteAllTextAsync(folder["metrics-token"], "collector");
        var words = command.Split(' ');
        using var run = Process.Start(
            new ProcessStartInfo(promtool, [words[0], words[1], folder[words[2]]])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var said = string.Concat(
            await Task.WhenAll(run.StandardOutput.ReadToEndAsync(), run.StandardError.ReadToEndAsync())
                .WaitAsync(Timing.Hang)
        );
        await run.WaitForExitAsync();

        Assert.True(run.ExitCode == 0, said);
        Assert.Contains("SUCCESS", said, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_alert_has_a_case_in_which_it_fires_and_one_in_which_it_does_not()
    {
        var (alerts, cases) = (Rule().Matches(Read("alerts.yml")), Read("alerts.test.yml"));

        Assert.Equal(Read("alerts.yml").Split("- alert:").Length - 1, alerts.Count);
        Assert.All(alerts.Select(static it => it.Groups["name"].Value), name =>
        {
            Assert.Matches($@"alertname: {name}, eval_time: \w+, exp_alerts: \[\]", cases);
            Assert.Matches($@"alertname: {name}\s+eval_time: \w+\s+exp_alerts:\s+- exp_labels", cases);
        });
    }

    [Fact]
    public void A_query_needs_its_metrics_with_the_labels_of_selector_grouping_and_caption() =>
        Assert.Equal(
            ["a_total: code kind rule", "b: kind rule"],
            new PromQuery(
                """sum by (instance, kind) (rate(a_total{job="x", code=~"5.."}[5m])) > 0 or b offset 1h""",
                "{{ $labels.rule }}"
            )
                .Needs()
                .Select(static it => $"{it.Metric}: {string.Join(' ', it.Labels)}")
        );

    [Fact]
    public async Task A_hub_tells_every_metric_and_label_that_the_rules_and_the_dashboard_use()
    {
        var rules = Rule()
            .Matches(Read("alerts.yml"))
            .Select(static it => new PromQuery(it.Groups["expr"].Value, it.Groups["summary"].Value));
        var panels = JsonNode.Parse(Read("dashboard.json"))!["panels"]!
            .AsArray()
            .SelectMany(static panel => panel!["targets"]!.AsArray())
            .Select(static it => new PromQuery($"{it!["expr"]}", $"{it["legendFormat"]}"));
        var needs = rules.Concat(panels).SelectMany(static query => query.Needs()).ToList();
        var hub = new HubServer();
        await hub.InitializeAsync();
        try
        {
            await ExerciseAsync(hub);
            var lines = (await hub.FiguresAsync()).Split('\n');

            Assert.True(needs.Count > 30, "The samples were not read.");
            Assert.Empty(
                needs
                    .Where(need => !lines.Any(line => Tells(line, need.Metric, need.Labels)))
                    .Select(static need => $"{need.Metric} {string.Join(' ', need.Labels)}")
            );
            Assert.Contains("hub_database_writable 1", lines);
            Assert.Contains("hub_job_alarm{name=\"session-cleanup\"} 0", lines);
            Assert.Contains(lines, static line => Tells(line, "hub_job_success_age_seconds", ["name"]));
            Assert.Contains("hub_certificate_warning_seconds 0", lines);
            // Anything finer would show a confidential report.
            Assert.Matches(@"(?m)^hub_disk_used_percent \d{1,3}$", string.Join('\n', lines));
        }
        finally
        {
            await hub.DisposeAsync();
        }
    }

    /// <summary>Histograms and labels appear only once something has happened.</summary>
    private static async Task ExerciseAsync(HubServer hub)
    {
        var counts = hub.GrainFactory.GetGrain<ICountsGrain>(ICountsGrain.Key);
        await counts.CatchUp();
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"insert into organisation_change (at, kind, subject, version, cause, source, actor) values (1, 'Node', {Tenant.Branch}, 0, 'sector', '', '')"
            );
        await counts.CatchUp();

        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"insert into backup (at, file, bytes, seconds, audit_head) values (1, 'hub.zip', 1, 1, '')");
        await hub.Services.GetServices<IHostedService>().OfType<BackupMeter>().Single().Refresh(default);

        await hub.Services.RunJobsAsync(hub.Services.GetRequiredService<EndedSessions>());
        await hub.Services.GetRequiredService<JobMonitor>().Read();
        var gathering = await hub.OpenAsync();
        await using var client = await RoomClient.EnterAsync(hub, Tenant.Member, gathering);
        await client.Hub.Ask("Hide", gathering, 1, "不行");
        // A round that takes less than a millisecond records no lag.
        hub.Services.GetRequiredService<LiveMeter>().Round(frames: 1, bytes: 1, milliseconds: 1, lag: 1);
        await client.Hub.Ask("Post", gathering, new { clientId = "m-1", text = "一" });

        hub.Services.GetRequiredService<LiveOptions>().ConnectionsPerAddress = 1;
        using var caller = await hub.SignInAsync(Tenant.Member);
        var handshake = new HttpRequestMessage(HttpMethod.Get, "/hub") { Headers = { { "Origin", hub.Origin } } };
        (await caller.SendAsync(handshake)).Expect(HttpStatusCode.ServiceUnavailable);

        hub.Services.GetRequiredService<OwnHttps>().Served = new ServedCertificate(
            CertificateSource.SelfMade,
            TestCertificates.Create("hub.example.cn", TimeProvider.System.GetUtcNow().AddDays(90)),
            new(static () => throw new InvalidOperationException("This hub answers plain HTTP only.")),
            IsTrusted: false,
            Host: null
        );
    }

    private static bool Tells(string line, string metric, string[] labels) =>
        line.Split('{', ' ')[0] == metric
        && labels.All(label => line.Replace('{', ',').Contains($",{label}=\"", StringComparison.Ordinal));

    private static string Read(string file) => File.ReadAllText(Path.Combine(Samples, file));

    [GeneratedRegex(
        @"- alert: (?<name>\w+)\s+expr: (?<expr>.+?)\s+(?:for|labels):.+?summary: (?<summary>[^\n]+)",
        RegexOptions.Singleline
    )]
    private static partial Regex Rule();
}
