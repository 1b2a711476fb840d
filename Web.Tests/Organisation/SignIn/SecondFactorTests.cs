using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>
/// The second step with an authenticator app and with recovery codes. Passkeys need a browser, and are tried there.
/// </summary>
[Trait("Database", "Both")]
public sealed class SecondFactorTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(30);
    private Person _member = null!;
    private string _secret = "";
    private string[] _recovery = [];

    public async Task InitializeAsync() => _member = await hub.AddMemberAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_first_factor_ends_other_sessions_and_brings_10_recovery_codes_that_each_work_once()
    {
        using var before = await hub.SignInAsync(_member);
        await EnrolAsync(_member);

        (await before.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        Assert.Equal(10, _recovery.Distinct().Count());
        (await SignInAsync(_recovery[9].ToLowerInvariant())).Expect(HttpStatusCode.OK);
        (await SignInAsync(_recovery[9])).Expect(HttpStatusCode.BadRequest, "factor.wrong");
        Assert.DoesNotContain(_secret, hub.Logs.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_password_from_an_officer_leaves_the_factor_and_ends_a_sign_in_that_was_half_done()
    {
        await EnrolAsync(_member);
        using var half = await HalfAsync(Person.Password);
        using var officer = await hub.CallAsync(Tenant.Officer);
        var code = (await officer.PostAsync($"/api/members/{_member.Id}/code")).Json.GetProperty("code").GetString()!;

        (await FinishAsync(half, _recovery[0])).Expect(HttpStatusCode.Unauthorized, "sign-in.again");
        using var member = await HalfAsync(code);
        (await member.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        Assert.True(
            (await FinishAsync(member, Code(1))).Expect(HttpStatusCode.OK).Json.GetProperty("mustChange").GetBoolean()
        );
    }

    [Fact]
    public async Task Lost_factors_are_removed_under_the_rules_of_a_reset_by_an_officer_or_on_the_command_line()
    {
        var secretary = await hub.AddSecretaryAsync();
        await EnrolAsync(secretary);
        await EnrolAsync(_member);
        using var member = await HalfAsync(Person.Password);
        (await FinishAsync(member, _recovery[0])).Expect(HttpStatusCode.OK);
        using var officer = await hub.CallAsync(Tenant.Officer);

        (await officer.PostAsync($"/api/members/{secretary.Id}/factors/remove")).Expect(HttpStatusCode.NotFound);
        (await officer.PostAsync($"/api/members/{Tenant.Spare.Id}/factors/remove")).Expect(
            HttpStatusCode.Forbidden,
            "account.above"
        );
        (await officer.PostAsync($"/api/members/{_member.Id}/factors/remove")).Expect(HttpStatusCode.NoContent);
        await AccountCommand.RemoveFactorsAsync(hub.Storage, secretary.Number, TextWriter.Null, hub.Clock, default);

        (await member.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        foreach (var person in new[] { _member, secretary })
        {
            using var again = await hub.SignInAsync(person);
            Assert.Contains("factorRemoved", (await again.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_session_that_is_not_fresh_changes_no_factor_until_the_password_is_typed_again()
    {
        using var member = await hub.SignInAsync(_member);
        hub.Clock.Advance(AccountLimits.Fresh);

        (await member.PostAsync("/api/me/factors/app/offer")).Expect(HttpStatusCode.Forbidden, "factor.confirm");
        (await member.PostAsync("/api/me/factors/confirm", """{"password":"not the one"}""")).Expect(
            HttpStatusCode.BadRequest,
            "password.wrong"
        );
        (await member.PostAsync("/api/me/factors/drop")).Expect(HttpStatusCode.Forbidden, "factor.confirm");
        (await member.PostAsync("/api/me/factors/confirm", $$"""{"password":"{{Person.Password}}"}""")).Expect(
            HttpStatusCode.NoContent
        );
        (await member.PostAsync("/api/me/factors/app/offer")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task An_officer_whose_time_is_up_can_do_nothing_but_set_up_a_factor()
    {
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"insert into factor_duty (member, due_at) values ({_member.Id}, {hub.Clock.GetUtcNow().AddDays(1)})"
            );
        using var officer = await hub.SignInAsync(_member);
        using var program = await officer.ProgramAsync("read");
        Assert.Contains("factorDue", (await officer.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);

        hub.Clock.Advance(TimeSpan.FromDays(1));

        (await officer.GetAsync("/api/now")).Expect(HttpStatusCode.Forbidden, "factor.required");
        (await program.GetAsync("/api/now")).Expect(HttpStatusCode.Unauthorized, "token.unknown");
        Assert.True((await officer.GetAsync("/api/me")).Json.GetProperty("mustEnrol").GetBoolean());
        await EnrolAsync(_member);
        using var again = await HalfAsync(Person.Password);
        (await FinishAsync(again, Code(1))).Expect(HttpStatusCode.OK);
        (await again.GetAsync("/api/now")).Expect(HttpStatusCode.OK);
    }

    private string Code(int steps) => Authenticator.Code(_secret, hub.Clock.GetUtcNow() + (steps * Step));

    private async Task EnrolAsync(Person person)
    {
        using var caller = await hub.SignInAsync(person);
        _secret = (await caller.PostAsync("/api/me/factors/app/offer"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("key")
            .GetString()!;
        var added = (await caller.PostAsync("/api/me/factors/app", $$"""{"code":"{{Code(0)}}"}""")).Expect(
            HttpStatusCode.OK
        );
        _recovery = [.. added.Json.GetProperty("codes").EnumerateArray().Select(static it => it.GetString()!)];
    }

    private async Task<HubCaller> HalfAsync(string password)
    {
        var caller = hub.Anonymous();
        (
            await caller.PostAsync("/api/sign-in", $$"""{"number":"{{_member.Number}}","password":"{{password}}"}""")
        ).Expect(HttpStatusCode.Unauthorized, "sign-in.second-step");
        return caller;
    }

    private static Task<Reply> FinishAsync(HubCaller caller, string code) =>
        caller.PostAsync("/api/sign-in/second-step", $$"""{"code":"{{code}}"}""");

    private async Task<Reply> SignInAsync(string code)
    {
        using var caller = await HalfAsync(Person.Password);
        return await FinishAsync(caller, code);
    }
}
