using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Cases;

/// <summary>Cases over HTTP: what is on record of them, and for whom.</summary>
[Trait("Database", "Both")]
public sealed class CaseTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task An_appeal_is_on_record_above_and_nowhere_for_the_secretary_it_is_against()
    {
        using var member = await hub.CallAsync(await hub.AddMemberAsync());
        using var secretary = await hub.CallAsync(Tenant.Officer);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);

        var id = (
            await member.PostAsync(
                "/api/appeals",
                $$"""
                {"requestId":"{{Moves.Request()}}","typed":{"kind":"sanction","body":"{{Tenant.Branch}}","day":"2020-01-01"},"subject":"对警告不服","text":"那天我在出差"}
                """
            )
        ).Expect(HttpStatusCode.OK).Json.GetProperty("id").GetString()!;
        (await above.GetAsync($"/api/cases/{id}")).Expect(HttpStatusCode.OK);

        Assert.Contains(id, (await above.GetAsync("/api/audit?kind=case")).Text, StringComparison.Ordinal);
        Assert.NotNull(await above.WaitingAsync("case"));
        var line = (await above.GetAsync("/api/desk/names"))
            .Json.EnumerateArray()
            .Single(static it => it.GetProperty("kind").GetString() == "case");
        Assert.StartsWith("党员new", line.GetProperty("name").GetString(), StringComparison.Ordinal);
        Assert.Equal("对警告不服", line.GetProperty("detail").GetString());
        Assert.Contains(CaseActions.Look, (await member.GetAsync("/api/me/looks")).Text, StringComparison.Ordinal);
        foreach (var path in new[] { "/api/audit", "/api/cases", "/api/me/cases", "/api/desk", "/api/me/looks" })
        {
            Assert.DoesNotContain(
                id,
                (await secretary.GetAsync(path)).Expect(HttpStatusCode.OK).Text,
                StringComparison.Ordinal
            );
        }

        Assert.Equal(
            (await secretary.GetAsync("/api/cases/cs-unknown")).Text,
            (await secretary.GetAsync($"/api/cases/{id}")).Expect(HttpStatusCode.NotFound).Text
        );
    }

    [Fact]
    public async Task A_code_opens_its_case_however_it_is_typed()
    {
        var party = new CaseParty(CaseParty.Filer, PartyRole.Owner, "陈先生")
        {
            Secret = CaseCodes.SecretOf("7KQ2M-0TX9Z-DA4RV-B1234"),
        };
        var filing = new NewCase(CaseKind.Appeal, Tenant.Elsewhere, Limit.WorkingDays(3), "装修", "", party);
        var commands = hub.Services.GetRequiredService<CommandRunner>();
        Assert.Null(
            await commands.Run(
                await hub.Services.GetRequiredService<CaseService>().File(CaseCaller.Hub, filing, hub.Clock.Now())
            )
        );
        using var visitor = hub.Anonymous();

        (
            await visitor.PostAsync(
                "/api/case-code/steps",
                $$$"""
                {"code":"7kq2m0tx9z da4rvb1234","step":{"requestId":"{{{Moves.Request()}}}","step":"write","text":"三层","readers":"all"}}
                """
            )
        ).Expect(HttpStatusCode.NoContent);

        var entries = (await visitor.PostAsync("/api/case-code", """{"code":"7KQ2M0TX9ZDA4RVB1234"}"""))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("entries");
        Assert.Equal(
            ("陈先生", "三层"),
            (entries[1].GetProperty("author").GetString(), entries[1].GetProperty("text").GetString())
        );
    }

    [Fact]
    public async Task A_page_that_is_open_by_a_code_may_ask_on_while_guessing_is_held_to_30_a_minute()
    {
        var party = new CaseParty(CaseParty.Filer, PartyRole.Owner, "陈先生")
        {
            Secret = CaseCodes.SecretOf("7KQ2M-0TX9Z-DA4RV-B5678"),
        };
        var filing = new NewCase(CaseKind.Appeal, Tenant.Elsewhere, Limit.WorkingDays(3), "装修", "", party);
        Assert.Null(
            await hub
                .Services.GetRequiredService<CommandRunner>()
                .Run(await hub.Services.GetRequiredService<CaseService>().File(CaseCaller.Hub, filing, hub.Clock.Now()))
        );
        using var throttle = new DeclarationThrottle(new WebSettings());
        using var tries = new CodeTries(throttle);
        var (context, cases) = (new DefaultHttpContext(), hub.Services.GetRequiredService<CaseService>());
        Task<(CodeHolder? Found, Refused? Wait)> TryAsync(string end) =>
            tries.Open(context, $"7KQ2M-0TX9Z-DA4RV-B{end}", code => cases.ByCode(code));

        Assert.NotNull((await TryAsync("5678")).Found);
        for (var guess = 1; guess < 30; guess++)
        {
            Assert.Equal((null, null), await TryAsync($"{guess:0000}"));
        }

        Assert.NotNull((await TryAsync("0001")).Wait);
        Assert.NotNull((await TryAsync("5678")).Found);
    }
}
