using System.Net;
using System.Text;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>Where a collector is named, figures and traces reach it.</summary>
[Trait("Category", "Slow")]
public sealed class OtlpTests
{
    private static readonly TimeSpan Patience = Timing.Hang;

    [Fact]
    public async Task Figures_and_traces_go_to_the_collector_that_is_named()
    {
        var folder = Directory.CreateTempSubdirectory("hub-otlp-").FullName;
        var address = $"http://127.0.0.1:{FreePort.Find()}";
        using var collector = new HttpListener { Prefixes = { address + "/" } };
        collector.Start();
        var settings = new Dictionary<string, string>
        {
            ["OTEL_EXPORTER_OTLP_ENDPOINT"] = address,
            ["OTEL_EXPORTER_OTLP_PROTOCOL"] = "http/protobuf",
            ["OTEL_METRIC_EXPORT_INTERVAL"] = "300",
            ["OTEL_BSP_SCHEDULE_DELAY"] = "300",
        };
        await using (
            var hub = await ServerProcess.StartAsync(Repository.Hub, ["run", "--port", "0", "--data", folder], settings)
        )
        {
            using var http = new HttpClient();
            using var ask = new HttpRequestMessage(HttpMethod.Post, $"{hub.Url}/api/box/units")
            {
                Content = HubCaller.Json("""{"word":"人事"}"""),
                Headers = { { OwnOrigin.Header, "1" }, { "traceparent", Parent("reporter-trace-1") } },
            };
            (await http.SendAsync(ask)).EnsureSuccessStatusCode();
            http.DefaultRequestHeaders.Add("traceparent", Parent("ordinary-trace-2"));
            await http.GetStringAsync($"{hub.Url}/health/ready");
            var told = new Dictionary<string, string>(StringComparer.Ordinal);
            bool Holds(string path, string name) =>
                told.GetValueOrDefault(path, "").Contains(name, StringComparison.Ordinal);
            using var patience = new CancellationTokenSource(Patience);
            // Names are written as they are in the binary form.
            while (
                !Holds("/v1/metrics", "dotnet.gc")
                || !Holds("/v1/traces", "Microsoft.AspNetCore")
                || !Holds("/v1/traces", "ordinary-trace-2")
            )
            {
                var context = await collector.GetContextAsync().WaitAsync(patience.Token);
                using var body = new MemoryStream();
                await context.Request.InputStream.CopyToAsync(body);
                var path = context.Request.Url!.AbsolutePath;
                told[path] = told.GetValueOrDefault(path, "") + Encoding.UTF8.GetString(body.ToArray());
                context.Response.Close();
            }

            Assert.All(told.Values, static text => Assert.Contains("service.name", text, StringComparison.Ordinal));
            // The reporter came first, so their request would be here by now.
            Assert.All(told.Values, static text =>
                Assert.DoesNotMatch(@"reporter-trace-1|/box|kestrel\.connection\.duration", text)
            );
        }

        Directory.Delete(folder, recursive: true);
    }

    /// <summary>The header of a sampled trace whose id reads as these 16 letters.</summary>
    private static string Parent(string id) =>
        $"00-{Convert.ToHexStringLower(Encoding.ASCII.GetBytes(id))}-00f067aa0ba902b7-01";
}
