using System.Net;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary><c>deploy/nginx-cluster.conf</c> and <c>nginx-main.conf</c> in a real nginx, before one hub that works and one that is frozen.</summary>
[Trait("Category", "Slow")]
public sealed class ClusterProxyTests : IAsyncLifetime
{
    private readonly HubServer _hub = new();
    private readonly SampleProxy _proxy = new();

    /// <summary>The kernel takes its connections, and nobody ever reads them.</summary>
    private readonly TcpListener _frozen = new(IPAddress.Loopback, 0);
    private readonly HttpClient _http = new(LoopbackTls.Handler()) { Timeout = Timing.Hang };

    public async Task InitializeAsync()
    {
        (_hub.Settings.Url, _hub.Settings.Proxies) = (new Uri(_proxy.Url), [IPNetwork.Parse("127.0.0.1/32")]);
        _hub.Settings.IsInCluster = true;
        await _hub.InitializeAsync();
        _frozen.Start();
    }

    public async Task DisposeAsync()
    {
        _http.Dispose();
        _frozen.Dispose();
        await _proxy.DisposeAsync();
        await _hub.DisposeAsync();
    }

    [Fact]
    public async Task No_request_waits_for_a_frozen_node_and_no_line_tells_of_a_reporter()
    {
        await _proxy.StartAsync([$"http://{_frozen.LocalEndpoint}", _hub.Origin]);
        var token = (await Provision.FillAsync(_hub.Services, 1))[0];

        // The first request is the one that meets the frozen node.
        await EventuallyAsync(() => _http.GetStringAsync($"{_proxy.Url}/sw.js"));
        await EventuallyAsync(() => _http.GetStringAsync($"{_proxy.Url}/assets/app-1a2b3c.js"));
        var room = await EventuallyAsync(() => Summons.OpenAsync(_proxy.Url, token, default));
        await EventuallyAsync(async () =>
        {
            using var member = new LeanClient(new Tally());
            await member.ConnectAsync(_proxy.Url, token, default);
            await member.JoinAsync(room);
            return await member.PostAsync(room, "c-1", "到") is (true, var seq) ? seq : throw new IOException();
        });

        Assert.Contains("/api/gatherings", _proxy.Logged, StringComparison.Ordinal);
        Assert.DoesNotContain("/sw.js", _proxy.Logged, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requests_share_one_connection_to_each_node()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0", "http://127.0.0.1:0", "http://127.0.0.1:0");
        await using var nodes = builder.Build();
        nodes.Run(static context =>
            context.Response.WriteAsync($"{context.Connection.LocalPort} {context.Connection.Id}")
        );
        await nodes.StartAsync();
        await _proxy.StartAsync([.. nodes.Urls]);

        var answers = new List<string>();
        for (var i = 0; i < 30; i++)
        {
            answers.Add(await EventuallyAsync(() => _http.GetStringAsync($"{_proxy.Url}/api/me")));
        }

        var reused = answers.CountBy(static it => it).Where(static it => it.Value > 1);
        Assert.Equal(3, reused.DistinctBy(static it => it.Key.Split(' ')[0]).Count());
    }

    [Theory]
    [InlineData("GET", "/sw.js")]
    [InlineData("POST", "/api/box/reports")]
    public async Task Without_an_open_node_a_request_is_told_to_come_again_and_leaves_no_line(
        string method,
        string path
    )
    {
        await _proxy.StartAsync([$"http://127.0.0.1:{FreePort.Find()}", $"http://127.0.0.1:{FreePort.Find()}"]);
        using var request = new HttpRequestMessage(new HttpMethod(method), _proxy.Url + path);

        using var answer = await _http.SendAsync(request);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Equal(TimeSpan.FromSeconds(2), answer.Headers.RetryAfter!.Delta);
        Assert.Equal("hub.busy", (await answer.Content.ReadFromJsonAsync<JsonObject>())!["rule"]!.ToString());
        Assert.DoesNotContain(path, _proxy.Logged, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_an_open_node_a_browser_gets_a_page_that_reloads()
    {
        await _proxy.StartAsync([$"http://127.0.0.1:{FreePort.Find()}", $"http://127.0.0.1:{FreePort.Find()}"]);
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{_proxy.Url}/box/")
        {
            Headers = { { "Accept", "text/html" } },
        };

        using var answer = await _http.SendAsync(request);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Equal("text/html; charset=utf-8", $"{answer.Content.Headers.ContentType}");
        Assert.Contains("http-equiv=\"refresh\"", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.DoesNotContain("/box/", _proxy.Logged, StringComparison.Ordinal);
    }

    [Fact]
    public async Task More_pages_stay_open_than_Debians_main_file_allows()
    {
        // Each takes two of a worker's connections, of which Debian allows 768.
        var people = 400 * Math.Min(Environment.ProcessorCount, 4);
        _hub.Services.GetRequiredService<LiveOptions>().HandshakesPerCore = 0;
        await _proxy.StartAsync(_hub.Origin);
        var tokens = await Provision.FillAsync(_hub.Services, people);
        var pages = Array.ConvertAll(tokens, static _ => new LeanClient(new Tally()));
        try
        {
            await Parallel.ForAsync(0, people, (nth, stop) =>
                new(pages[nth].ConnectAsync(_proxy.Url, tokens[nth], stop))
            );

            Assert.Contains("live", await _http.GetStringAsync($"{_proxy.Url}/health/live"), StringComparison.Ordinal);
            Assert.DoesNotContain("worker_connections are not enough", _proxy.Logged, StringComparison.Ordinal);
        }
        finally
        {
            Array.ForEach(pages, static page => page.Dispose());
        }
    }

    // On a busy machine the hub itself may miss the proxy's patience. A request that went to the frozen node would never end.
    private static async Task<T> EventuallyAsync<T>(Func<Task<T>> ask)
    {
        using var patience = new CancellationTokenSource(Timing.Hang);
        while (true)
        {
            try
            {
                return await ask().WaitAsync(patience.Token);
            }
            catch (Exception) when (!patience.IsCancellationRequested)
            {
                // Again.
            }
        }
    }
}
