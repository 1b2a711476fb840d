using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>Origin, headers, silence about what is not one's business.</summary>
[Trait("Database", "Both")]
public sealed class SecurityTests(TalkativeHub hub) : IClassFixture<TalkativeHub>
{
    [Theory]
    [InlineData(null, "own")]
    [InlineData("0", "own")]
    [InlineData("1", "https://evil.example")]
    [InlineData("1", "null")]
    public async Task A_state_changing_request_from_elsewhere_is_refused(string? client, string origin)
    {
        using var caller = await hub.SignInAsync(Tenant.Member);
        var request = new HttpRequestMessage(HttpMethod.Post, "/api/sign-out") { Content = HubCaller.Json("{}") };
        request.Headers.Add("Origin", origin == "own" ? hub.Origin : origin);
        if (client is not null)
        {
            request.Headers.Add("X-Hub-Client", client);
        }

        (await caller.SendBareAsync(request)).Expect(HttpStatusCode.Forbidden, "request.origin");
        (await caller.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_cross_site_fetch_is_refused_even_with_the_header()
    {
        using var caller = await hub.SignInAsync(Tenant.Member);
        var request = new HttpRequestMessage(HttpMethod.Post, "/api/sign-out") { Content = HubCaller.Json("{}") };
        request.Headers.Add("X-Hub-Client", "1");
        request.Headers.Add("Sec-Fetch-Site", "cross-site");
        (await caller.SendBareAsync(request)).Expect(HttpStatusCode.Forbidden, "request.origin");
    }

    [Theory]
    [InlineData(null)]
    [InlineData("https://evil.example")]
    [InlineData("null")]
    public async Task The_live_socket_opens_only_from_the_hubs_own_pages(string? origin)
    {
        using var caller = await hub.SignInAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(hub.Origin, caller.Token, origin);
        Assert.Equal(403, socket.Status);
    }

    [Fact]
    public async Task Behind_a_proxy_the_hub_is_where_people_open_it_and_says_which_setting_tells_it_so()
    {
        const string Open = "https://hub.example.cn";
        var server = new HubServer();
        await server.InitializeAsync();
        try
        {
            using var caller = server.Anonymous();
            (await SignInAsync(caller)).Expect(HttpStatusCode.Forbidden, "request.origin");
            var line = Assert.Single(server.Logs.Text.Split('\n'), static line =>
                line.Contains(Open, StringComparison.Ordinal)
            );
            Assert.Contains(server.Origin, line, StringComparison.Ordinal);
            Assert.Contains($"HUB__Url={Open}", line, StringComparison.Ordinal);
        }
        finally
        {
            await server.DisposeAsync();
        }

        server = new HubServer { Settings = { Url = new Uri(Open) } };
        await server.InitializeAsync();
        try
        {
            using var caller = server.Anonymous();
            var reply = (await SignInAsync(caller)).Expect(HttpStatusCode.OK);
            Assert.Contains("secure", reply.Cookie, StringComparison.OrdinalIgnoreCase);
            Assert.NotNull(reply.Header("Strict-Transport-Security"));
            Assert.Contains("wss://hub.example.cn", reply.Header("Content-Security-Policy"), StringComparison.Ordinal);
            using (var own = await HubSocket.OpenAsync(server.Origin, caller.Token, Open))
            {
                Assert.Equal(101, own.Status);
            }

            using var foreign = await HubSocket.OpenAsync(server.Origin, caller.Token, server.Origin);
            Assert.Equal(403, foreign.Status);
        }
        finally
        {
            await server.DisposeAsync();
        }

        static Task<Reply> SignInAsync(HubCaller caller)
        {
            var body = $$"""{"number":"{{Tenant.Member.Number}}","password":"{{Person.Password}}"}""";
            return caller.SendAsync(
                new HttpRequestMessage(HttpMethod.Post, "/api/sign-in")
                {
                    Content = HubCaller.Json(body),
                    Headers = { { "Origin", Open } },
                }
            );
        }
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/api/me")]
    [InlineData("/api/nothing")]
    [InlineData("/assets/app-1a2b3c.js")]
    public async Task Every_answer_carries_the_protective_headers(string path)
    {
        using var caller = hub.Anonymous();
        var reply = await caller.GetAsync(path);
        var policy = reply.Header("Content-Security-Policy")!;
        foreach (
            var directive in new[]
            {
                "default-src 'self'",
                "script-src 'self' 'wasm-unsafe-eval';",
                "style-src 'self'",
                "img-src 'self' blob: data:",
                "connect-src 'self'",
                "worker-src 'self'",
                "manifest-src 'self'",
                "object-src 'none'",
                "base-uri 'none'",
                "frame-ancestors 'none'",
                "form-action 'self'",
            }
        )
        {
            Assert.Contains(directive, policy, StringComparison.Ordinal);
        }

        Assert.DoesNotContain("'unsafe", policy, StringComparison.Ordinal);
        Assert.Equal("nosniff", reply.Header("X-Content-Type-Options"));
        Assert.Equal("same-origin", reply.Header("Cross-Origin-Opener-Policy"));
        Assert.NotNull(reply.Header("Referrer-Policy"));
        Assert.NotNull(reply.Header("Permissions-Policy"));
        Assert.Null(reply.Header("Server"));
    }

    [Theory]
    [InlineData("/api/me", "empty", "default-src 'none'; frame-ancestors 'none'")]
    [InlineData("/api/me", "document", "default-src 'self';")]
    [InlineData("/", "empty", "default-src 'self';")]
    public async Task Only_data_for_a_script_gets_the_short_policy(string path, string destination, string policy)
    {
        using var caller = hub.Anonymous();

        var reply = await caller.SendAsync(
            new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Sec-Fetch-Dest", destination } } }
        );

        Assert.StartsWith(policy, reply.Header("Content-Security-Policy"), StringComparison.Ordinal);
        Assert.Equal("nosniff", reply.Header("X-Content-Type-Options"));
    }

    [Theory]
    [InlineData("Mozilla/5.0 (Linux; Android 10) AppleWebKit/537.36 Version/4.0 Chrome/80.0.3987.99 Mobile", true)]
    [InlineData("Mozilla/5.0 (Linux; Android 12) AppleWebKit/537.36 Version/4.0 Chrome/96.0.4664.45 Mobile", true)]
    [InlineData("Mozilla/5.0 (Linux; Android 12) AppleWebKit/537.36 Version/4.0 Chrome/97.0.4692.98 Mobile", false)]
    [InlineData("Mozilla/5.0 (iPhone; CPU iPhone OS 15_8 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148", true)]
    [InlineData("Mozilla/5.0 (iPhone; CPU iPhone OS 16_0 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148", false)]
    [InlineData("Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Version/18.1", false)]
    public async Task Only_a_browser_that_knows_no_keyword_for_WebAssembly_may_evaluate(string browser, bool may)
    {
        using var caller = hub.Anonymous();
        var request = new HttpRequestMessage(HttpMethod.Get, "/");
        request.Headers.TryAddWithoutValidation("User-Agent", browser);

        var policy = (await caller.SendAsync(request)).Header("Content-Security-Policy")!;

        Assert.Equal(may, policy.Contains("'unsafe-eval'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_sign_that_no_database_holds_is_refused_and_no_fault()
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        string[] paths =
        [
            "/api/nodes/%00/offices",
            "/api/nodes/b%00/development",
            "/api/censuses/%00",
            "/api/audit?node=%00",
            $"/api/censuses/{CensusScenes.NewId()}?node=%00",
        ];
        foreach (var path in paths)
        {
            Assert.InRange((int)(await officer.GetAsync(path)).Status, 400, 404);
        }

        const string Body =
            """{"requestId":"r-nul","member":"m\u0000","role":"deputy","years":3,"branch":"\u0000","category":"full","relation":"unknown","club":"l\u0000"}""";
        foreach (
            var path in new[]
            {
                $"/api/nodes/{Tenant.Branch}/offices",
                $"/api/nodes/{Tenant.Branch}/clubs",
                "/api/declarations/d-none/accept",
                "/api/nodes/%00/offices",
            }
        )
        {
            Assert.InRange((int)(await officer.PostAsync(path, Body)).Status, 400, 404);
        }
    }

    [Fact]
    public async Task A_sign_that_no_database_holds_finds_nothing_in_a_list_and_spoils_nothing_else()
    {
        string[] ids = ["b\0", Tenant.Branch];

        var found = await hub
            .Services.GetRequiredService<HubDatabase>()
            .Query<string>($"select id from node where id in {ids}");

        Assert.Equal([Tenant.Branch], found);
    }

    [Fact]
    public async Task A_members_answers_are_kept_by_no_cache()
    {
        using var caller = await hub.SignInAsync(Tenant.Member);
        Assert.Contains(
            "no-store",
            (await caller.GetAsync("/api/me")).Header("Cache-Control"),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("hub-session=")]
    [InlineData("hub-session=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("hub-session=' or 1=1 --")]
    public async Task A_made_up_cookie_is_no_session(string cookie)
    {
        using var caller = hub.Anonymous();
        var request = new HttpRequestMessage(HttpMethod.Get, "/api/me");
        request.Headers.TryAddWithoutValidation("Cookie", cookie);
        (await caller.SendBareAsync(request)).Expect(HttpStatusCode.Unauthorized, "request.not-signed-in");
    }

    [Fact]
    public async Task No_log_line_holds_a_password_a_token_a_number_or_what_people_wrote()
    {
        const string Secret = "绝密-7f3a91";
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var id = await hub.OpenAsync(Secret);
        await officer.PostAsync($"/api/gatherings/{id}/excuse", $$"""{"reason":"{{Secret}}"}""");
        await officer.PostAsync("/api/sign-in", $$"""{"number":"{{Tenant.Spare.Number}}","password":"{{Secret}}"}""");
        await officer.PostAsync("/api/gatherings", $$"""{"topic":"{{Secret}}",""");
        await officer.GetAsync($"/api/gatherings/{id}/log?after={Uri.EscapeDataString(Secret)}");
        var log = hub.Logs.Text;
        Assert.DoesNotContain(Secret, log, StringComparison.Ordinal);
        Assert.DoesNotContain(officer.Token!, log, StringComparison.Ordinal);
        Assert.DoesNotContain(Person.Password, log, StringComparison.Ordinal);
        Assert.DoesNotContain(Tenant.Spare.Number, log, StringComparison.Ordinal);
        Assert.DoesNotContain(Tenant.Officer.Number, log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_answer_but_the_own_page_holds_a_registration_number()
    {
        var id = await hub.CloseAsync();
        using var officer = await hub.SignInAsync(Tenant.Officer);
        foreach (
            var path in new[]
            {
                "/api/now",
                "/api/nodes",
                $"/api/nodes/{Tenant.Branch}",
                "/api/points",
                "/api/attendance",
                "/api/me/sessions",
                $"/api/gatherings/{id}",
                $"/api/gatherings/{id}/log",
                $"/api/gatherings/{id}/roster",
                $"/api/gatherings/{id}/attendance.csv",
                $"/api/gatherings/{id}/minutes",
            }
        )
        {
            var text = (await officer.GetAsync(path)).Expect(HttpStatusCode.OK).Text;
            Assert.All(Tenant.People, person => Assert.DoesNotContain(person.Number, text, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task The_client_is_cached_by_its_name()
    {
        using var caller = hub.Anonymous();
        var asset = (await caller.GetAsync("/assets/app-1a2b3c.js")).Expect(HttpStatusCode.OK);
        Assert.Contains("immutable", asset.Header("Cache-Control"), StringComparison.Ordinal);
        Assert.Equal("no-cache", (await caller.GetAsync("/sw.js")).Header("Cache-Control"));
        var page = (await caller.GetAsync("/gatherings/g-1")).Expect(HttpStatusCode.OK);
        Assert.Equal("no-cache", page.Header("Cache-Control"));
        Assert.Equal("text/html", page.ContentHeaders.ContentType!.MediaType);
        (await caller.GetAsync("/assets/gone-000000.js")).Expect(HttpStatusCode.NotFound);
        (await caller.GetAsync("/../data/hub.db")).Expect(HttpStatusCode.NotFound);
    }

    [Theory]
    [InlineData("gzip, br", "br", "by brotli")]
    [InlineData("gzip", "gzip", "by gzip")]
    [InlineData("identity", null, "xxx")]
    public async Task The_client_travels_as_its_build_compressed_it(string accepted, string? encoding, string begins)
    {
        using var caller = hub.Anonymous();
        var request = new HttpRequestMessage(HttpMethod.Get, "/assets/app-1a2b3c.js");
        request.Headers.Add("Accept-Encoding", accepted);
        var reply = await caller.SendAsync(request);
        Assert.Equal(encoding, reply.Header("Content-Encoding"));
        Assert.StartsWith(begins, reply.Text, StringComparison.Ordinal);
        (await caller.GetAsync("/assets/app-1a2b3c.js.br")).Expect(HttpStatusCode.NotFound);
    }
}
