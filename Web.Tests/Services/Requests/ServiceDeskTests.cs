using System.Net;
using Web.Tests.Support;

namespace Web.Tests.Services;

/// <summary>办事 over HTTP, for those who have no account: the visitor with a code, and the agency with a link.</summary>
[Trait("Database", "Both")]
public sealed class ServiceDeskTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Code = "9KQ2M-0TX9Z-DA4RV-C0DE1";
    private const string Link = "9KQ2M-0TX9Z-DA4RV-11NK1";

    [Fact]
    public async Task A_visitor_follows_a_request_by_code_and_an_agency_answers_by_its_link_until_that_is_revoked()
    {
        using var officer = await hub.CallAsync(Tenant.OfficerElsewhere);
        using var outside = hub.Anonymous();
        var (agency, contact, id) = await FileAsync(officer, Code, Link);

        var parts = (await ByCodeAsync("/api/agency-link/parts", Link)).Expect(HttpStatusCode.OK);
        Assert.Equal(
            ["一层加隔断"],
            parts
                .Json.GetProperty("parts")[0]
                .GetProperty("texts")
                .EnumerateArray()
                .Select(static it => it.GetProperty("text").GetString())
        );
        Assert.DoesNotMatch("陈先生|13800001111|小店装修", parts.Text);
        (await ByCodeAsync("/api/case-code", Link)).Expect(HttpStatusCode.NotFound);
        (await ByCodeAsync("/api/agency-link/parts", Code)).Expect(HttpStatusCode.NotFound);

        (await AnswerAsync()).Expect(HttpStatusCode.NoContent);
        Assert.Equal(
            "yes",
            (await ByCodeAsync("/api/case-code", Code))
                .Json.GetProperty("summary")
                .GetProperty("parts")[0]
                .GetProperty("outcome")
                .GetString()
        );
        Assert.False(
            (await ByCodeAsync("/api/case-code/service", Code))
                .Expect(HttpStatusCode.OK)
                .Json.TryGetProperty("broker", out _)
        );

        await DoAsync($"/api/agencies/{agency}/links", $$""" "contact":"{{contact}}" """);
        (await AnswerAsync()).Expect(HttpStatusCode.NotFound);
        await DoAsync(
            $"/api/service-requests/{id}/calls",
            $$""" "agency":"{{agency}}","answer":"no","text":"通道太窄","who":"杨科长","at":{{hub.Clock.GetUtcNow().ToUnixTimeMilliseconds()}} """
        );

        Task<Reply> DoAsync(string path, string fields) => SendAsync(officer, path, fields, HttpStatusCode.NoContent);
        Task<Reply> ByCodeAsync(string path, string code) => outside.PostAsync(path, $$"""{"code":"{{code}}"}""");
        Task<Reply> AnswerAsync() =>
            outside.PostAsync(
                "/api/agency-link/answers",
                $$$"""{"code":"{{{Link}}}","part":{"requestId":"{{{Moves.Request()}}}","case":"{{{id}}}","answer":"yes"}}"""
            );
    }

    [Fact]
    public async Task A_code_or_link_opens_nothing_in_the_browser_of_its_issuer_and_its_holder_can_replace_it()
    {
        const string Seen = "9KQ2M-0TX9Z-DA4RV-C0DE2",
            SeenLink = "9KQ2M-0TX9Z-DA4RV-11NK2";
        using var officer = await hub.CallAsync(Tenant.OfficerElsewhere);
        using var holder = await hub.CallAsync(Tenant.Member);
        await FileAsync(officer, Seen, SeenLink);

        foreach (
            var (door, read, code) in new[] { ("/api/case-code", "", Seen), ("/api/agency-link", "/parts", SeenLink) }
        )
        {
            var own = $"8{code[1..]}";
            await SendAsync(officer, door + read, $$""" "code":"{{code}}" """, HttpStatusCode.Forbidden);
            await SendAsync(
                officer,
                $"{door}/replace",
                $$""" "code":"{{code}}","next":"{{own}}" """,
                HttpStatusCode.Forbidden
            );
            await SendAsync(
                holder,
                $"{door}/replace",
                $$""" "code":"{{code}}","next":"{{own}}" """,
                HttpStatusCode.NoContent
            );
            await SendAsync(holder, door + read, $$""" "code":"{{code}}" """, HttpStatusCode.NotFound);
            await SendAsync(holder, door + read, $$""" "code":"{{own}}" """, HttpStatusCode.OK);
        }
    }

    private static async Task<Reply> SendAsync(HubCaller by, string path, string fields, HttpStatusCode status) =>
        (await by.PostAsync(path, $$"""{"requestId":"{{Moves.Request()}}",{{fields}}}""")).Expect(status);

    /// <summary>A visitor's request, with a part for an agency whose contact has a link.</summary>
    private static async Task<(string Agency, string? Contact, string Id)> FileAsync(
        HubCaller officer,
        string code,
        string link
    )
    {
        var agency = await IdAsync(
            "/api/agencies",
            $$""" "node":"{{Tenant.Elsewhere}}","kind":"agency","name":"消防{{link[^1]}}" """
        );
        await DoAsync($"/api/agencies/{agency}/contacts", """ "name":"杨科长","phone":"" """);
        var contact = (await officer.GetAsync("/api/agencies"))
            .Json.GetProperty("agencies")
            .EnumerateArray()
            .Single(it => it.GetProperty("id").GetString() == agency)
            .GetProperty("contacts")[0]
            .GetProperty("id")
            .GetString();
        await DoAsync($"/api/agencies/{agency}/links", $$""" "contact":"{{contact}}","code":"{{link}}" """);
        var id = await IdAsync(
            "/api/service-requests",
            $$""" "subject":"小店装修","text":"我的电话别给人","visitor":{"name":"陈先生","phone":"13800001111","code":"{{code}}"} """
        );
        await DoAsync($"/api/service-requests/{id}/parts", $$""" "agencies":["{{agency}}"],"text":"一层加隔断" """);
        return (agency, contact, id);

        Task<Reply> DoAsync(string path, string fields) => SendAsync(officer, path, fields, HttpStatusCode.NoContent);
        async Task<string> IdAsync(string path, string fields) =>
            (await SendAsync(officer, path, fields, HttpStatusCode.OK)).Json.GetProperty("id").GetString()!;
    }
}
