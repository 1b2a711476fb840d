using System.Net;
using System.Text.Json;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>Links of contacts, applicants and banks, over HTTP.</summary>
[Trait("Database", "Both")]
public sealed class EnterpriseContactTests(TalkativeHub hub) : IClassFixture<TalkativeHub>
{
    [Fact]
    public async Task Links_reach_no_log_and_no_audit_and_revoked_ones_answer_like_unknown_ones()
    {
        var person = await hub.AddSecretaryAsync();
        using var secretary = await hub.CallAsync(person);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        using var outsider = hub.Anonymous();
        var (enterprise, link, applicant, lastDay) = (
            Moves.NewId("e-"),
            Moves.NewId(""),
            Moves.NewId(""),
            $"{hub.Clock.GetUtcNow().AddDays(20):yyyy-MM-dd}"
        );
        await SendAsync(
            above,
            "/api/enterprises",
            new
            {
                id = enterprise,
                name = "青桐数据",
                node = person.Node,
            }
        );
        await SendAsync(
            secretary,
            $"/api/enterprises/{enterprise}/contact",
            new
            {
                link,
                name = "周经理",
                lastDay,
            }
        );
        var selection = (
            await SendAsync(
                above,
                "/api/selections",
                new
                {
                    enterprise,
                    title = "专职书记",
                    text = "负责党建",
                    lastDay,
                }
            )
        ).Json.GetProperty("id").GetString();
        await SendAsync(
            outsider,
            $"/api/vacancies/{selection}/apply",
            new
            {
                link = applicant,
                name = "报名的人",
                phone = "13800138000",
                statement = "五年党务",
            }
        );
        await SendAsync(
            outsider,
            "/api/enterprise-contact/filings",
            new
            {
                link,
                change = new
                {
                    kind = "dismissal",
                    effectiveOn = lastDay,
                    text = "部门撤销",
                },
            }
        );
        await SendAsync(
            outsider,
            "/api/enterprise-contact/attestations/ask",
            new
            {
                link,
                bank = "杭州银行",
                purpose = "授信",
                days = 90,
            }
        );
        var id = (await secretary.GetAsync("/api/attestations")).Json[0].GetProperty("id").GetString();
        await SendAsync(secretary, $"/api/attestations/{id}/consent", new { });

        var page = await SendAsync(outsider, "/api/enterprise-contact", new { link });
        Assert.DoesNotMatch($"{person.Name}|{person.Id}|报名的人", page.Text);
        var code = page.Json.GetProperty("attestations")[0].GetProperty("link").GetString()!;
        Assert.Equal(
            """{"state":"invalid"}""",
            (await SendAsync(outsider, "/api/attestations/check", new { link })).Text
        );
        Assert.Equal(
            "valid",
            (await SendAsync(outsider, "/api/attestations/check", new { link = code }))
                .Json.GetProperty("state")
                .GetString()
        );
        await SendAsync(outsider, $"/api/enterprise-contact/attestations/{id}/revoke", new { link });
        Assert.Equal(
            """{"state":"invalid"}""",
            (await SendAsync(outsider, "/api/attestations/check", new { link = code })).Text
        );

        var contact = (await secretary.GetAsync($"/api/enterprises/{enterprise}/contact"))
            .Json.GetProperty("links")[0]
            .GetProperty("id")
            .GetString();
        await SendAsync(secretary, $"/api/enterprises/{enterprise}/contact/revoke", new { contact });
        var unknown = (
            await outsider.PostAsync("/api/enterprise-contact", JsonSerializer.Serialize(new { link = applicant }))
        ).Expect(HttpStatusCode.NotFound, "link.invalid");
        Assert.Equal(
            unknown.Text,
            (await outsider.PostAsync("/api/enterprise-contact", JsonSerializer.Serialize(new { link }))).Text
        );

        (await above.GetAsync("/api/contract-filings")).Expect(HttpStatusCode.OK);
        (await above.GetAsync($"/api/selections/{selection}")).Expect(HttpStatusCode.OK);
        Assert.Contains("contract.look", (await secretary.GetAsync("/api/me/looks")).Text, StringComparison.Ordinal);
        Assert.Contains((Tenant.OfficerAbove.Id, "selection.look"), await Audit.OfAsync(hub, selection!));
        foreach (var secret in new[] { link, applicant, code })
        {
            Assert.DoesNotContain(secret, hub.Logs.Text, StringComparison.Ordinal);
            Assert.Empty(await Audit.HoldingAsync(hub, secret));
        }
    }

    [Fact]
    public async Task Attestation_links_allow_30_tries_a_minute_per_address()
    {
        Tools.RequireLinux();
        // Another loopback address than the other tests', whose tries would count too.
        using var handler = new SocketsHttpHandler
        {
            ConnectCallback = static async (context, cancellation) =>
            {
                var socket = new System.Net.Sockets.Socket(
                    System.Net.Sockets.SocketType.Stream,
                    System.Net.Sockets.ProtocolType.Tcp
                );
                socket.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.30"), 0));
                await socket.ConnectAsync(context.DnsEndPoint, cancellation);
                return new System.Net.Sockets.NetworkStream(socket, ownsSocket: true);
            },
        };
        using var bank = new HttpClient(handler)
        {
            BaseAddress = new Uri(hub.Origin),
            DefaultRequestHeaders = { { OwnOrigin.Header, "1" } },
        };
        var answers = new List<HttpStatusCode>();
        for (var nth = 0; nth < 31; nth++)
        {
            using var body = HubCaller.Json($$"""{"link":"{{Moves.NewId("")}}"}""");
            using var answer = await bank.PostAsync(new Uri("/api/attestations/check", UriKind.Relative), body);
            answers.Add(answer.StatusCode);
        }

        Assert.Equal([.. Enumerable.Repeat(HttpStatusCode.OK, 30), HttpStatusCode.TooManyRequests], answers);
        using var other = hub.Anonymous();
        (await other.PostAsync("/api/attestations/check")).Expect(HttpStatusCode.OK);
    }

    private static async Task<Reply> SendAsync(HubCaller caller, string path, object body)
    {
        var json = JsonSerializer.SerializeToNode(body)!;
        json["requestId"] = Moves.Request();
        var reply = await caller.PostAsync(path, json.ToJsonString());
        Assert.True(reply.Status is HttpStatusCode.OK or HttpStatusCode.NoContent, $"{path}: {reply.Text}");
        return reply;
    }
}
