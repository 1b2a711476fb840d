using System.Globalization;
using System.Text.RegularExpressions;
using Platform.Http;
using Platform.Storage.Postgres;
using Silo.Hosting;

namespace Web.Tests.Hosting;

/// <summary>The samples for Compose and Kubernetes agree with the program and with each other.</summary>
public sealed class ContainerSampleTests
{
    /// <summary>Two pools, and three connections outside them.</summary>
    private const int ConnectionsOfProcess = (2 * PostgresDatabase.PoolSize) + 3;
    private const int ReservedByPostgres = 3;
    private const int DrainSeconds = 10;
    private static readonly string Compose = Read("deploy/compose.yaml");
    private static readonly string Pods = Read("deploy/kubernetes.yaml");
    private static readonly string Ingress = Read("deploy/ingress.yaml");
    private static readonly string Image = Read("Silo/Container.targets");

    [Fact]
    public void The_database_has_connections_for_every_hub_and_one_more_process()
    {
        Assert.InRange(Number(Compose, @"max_connections=(\d+)"), Needed(All(Compose, @"<<: \*(hub)").Length), 500);
        Assert.InRange(Number(Pods, @"max_connections=(\d+)"), Needed(Number(Pods, @"replicas: (\d+)")), 500);

        static int Needed(int hubs) => ((hubs + 1) * ConnectionsOfProcess) + ReservedByPostgres;
    }

    [Fact]
    public void Ports_and_user_are_those_of_the_image()
    {
        var (port, user) = (One(Image, @"ContainerPort Include=""(\d+)"), One(Image, @"<ContainerUser>(\d+)"));

        Assert.Equal(
            [port, $"{ClusterSettings.UsualSiloPort}", $"{ClusterSettings.UsualGatewayPort}"],
            All(Pods, @"containerPort: (\d+)")
        );
        Assert.Equal(port, One(Compose, @"(?:- 127\.0\.0\.1:\d+:|/dev/tcp/127\.0\.0\.1/)(\d+)"));
        Assert.Equal(
            All(Compose, @"- (127\.0\.0\.1:\d+):"),
            All(Read("deploy/monitoring/prometheus.yml"), @"(127\.0\.0\.1:50\d+)")
        );
        Assert.Equal(user, One(Pods, @"(?:runAsUser|fsGroup): (\d+)"));
        Assert.All(["deploy/Dockerfile", "deploy/ldap.Dockerfile"], file =>
            Assert.Equal(user, All(Read(file), @"USER (\w+)")[^1])
        );
    }

    [Fact]
    public void What_the_hub_and_LibreOffice_write_to_is_mounted()
    {
        var data = One(Image, @"""HUB__Data"" Value=""([^""]+)");

        Assert.Equal(data, One(Compose, @"- data-\d:(\S+)"));
        Assert.Equal("/tmp", One(Compose, @"tmpfs: \[(\S+)\]"));
        Assert.Superset(
            new HashSet<string>
            {
                data,
                $"{data}/{VerificationFiles.Folder}",
                "/tmp",
                One(Pods, @"value: (/\w+)/database"),
            },
            All(Pods, @"mountPath: ([\w/]+)").ToHashSet()
        );
    }

    [Fact]
    public void Backups_go_to_a_volume_that_lasts_and_their_key_is_given_from_outside()
    {
        var folder = One(Compose, @"HUB__Backups__Folder: (\S+)");

        Assert.Equal([folder, folder], All(Compose, @"- backups:(\S+)"));
        Assert.Contains("HUB__Backups__Secret: ${HUB_BACKUP_KEY:?", Compose, StringComparison.Ordinal);
        Assert.Equal(folder, One(Read("deploy/Dockerfile"), @"install -d -o 10001 -g 10001 (\S+)"));
        Assert.Equal(folder, One(Pods, @"HUB__Backups__Folder\s+value: (\S+)"));
        Assert.Equal(folder, One(Pods, @"name: backups, mountPath: ([\w/]+)"));
        Assert.Matches(@"- name: backups\s+persistentVolumeClaim:", Pods);
        Assert.Equal("/secrets", One(Pods, @"HUB__Backups__Secret__FILE\s+value: (/\w+)/"));
    }

    [Fact]
    public void Each_hub_knows_its_own_address_its_proxy_and_where_people_open_it()
    {
        Assert.Equal(All(Compose, @"ipv4_address: (\S+)")[1..], All(Compose, @"--cluster-address, ([\d.]+)"));
        Assert.Equal(One(Compose, @"gateway: (\S+)"), One(Compose, @"HUB__Proxies: (\S+)"));
        Assert.Contains("HUB__Url: ${HUB_URL:?", Compose, StringComparison.Ordinal);
        Assert.Equal(One(Pods, @"value: https://(\S+)"), One(Ingress, @"- hosts?: \[?([\w.]+)"));
    }

    [Fact]
    public void The_ingress_takes_the_largest_upload_waits_for_the_slowest_and_logs_nothing()
    {
        var controller = Read("deploy/ingress-controller.yaml");
        var converting = new UploadOptions().ConvertSeconds;

        Assert.Equal(
            One(Read("deploy/nginx.conf"), @"client_max_body_size (\w+)"),
            One(Ingress, @"proxy-body-size: (\w+)")
        );
        Assert.True(Number(Ingress, @"proxy-read-timeout: ""(\d+)") > converting + (converting / 2));
        Assert.InRange(Number(controller, @"upstream-keepalive-timeout: ""(\d+)"), 1, 10);
        Assert.Equal(["off", "off"], All(Ingress, @"buffering: ""(\w+)"));
        Assert.Equal("false", One(Ingress, @"enable-access-log: ""(\w+)"));
        Assert.Equal("emerg", One(controller, @"error-log-level: (\w+)"));
    }

    [Fact]
    public void No_probe_of_a_pod_depends_on_the_database() =>
        Assert.Equal(
            ["/health/live", "/health/live", "/health/open"],
            ((string[])["startup", "liveness", "readiness"]).Select(static probe =>
                One(Pods, $@"{probe}Probe:\s+httpGet: {{ path: ([\w/]+)")
            )
        );

    [Fact]
    public void A_hub_is_given_the_time_to_drain()
    {
        Assert.True(Number(Compose, @"stop_grace_period: (\d+)s") > DrainSeconds);
        Assert.True(
            Number(Pods, @"terminationGracePeriodSeconds: (\d+)") > Number(Pods, @"sleep, ""(\d+)") + DrainSeconds
        );
    }

    [Fact]
    public void The_image_has_the_packages_that_check_asks_for() =>
        Assert.Superset(
            All(Read("Silo/Check/ConverterCheck.cs"), @"\b(lib(?:reoffice|heif)-[a-z0-9-]+|ffmpeg)\b").ToHashSet(),
            All(Read("deploy/Dockerfile"), @"(?m)^    ([a-z0-9-]+) \\").ToHashSet()
        );

    private static string Read(string file) => File.ReadAllText(Path.Combine(Repository.Root(), file));

    private static string[] All(string text, string pattern)
    {
        string[] found = [.. Regex.Matches(text, pattern).Select(static it => it.Groups[1].Value)];
        Assert.NotEmpty(found);
        return found;
    }

    private static string One(string text, string pattern) => Assert.Single(All(text, pattern).Distinct());

    private static int Number(string text, string pattern) =>
        int.Parse(One(text, pattern), CultureInfo.InvariantCulture);
}
