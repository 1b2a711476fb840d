using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>
/// Operators have accounts of their own, with two factors, and can shut a member's account without learning whose it
/// is.
/// </summary>
[Trait("Database", "Both")]
public sealed class OperatorTests(HubServer hub) : IClassFixture<HubServer>, IDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(30);

    private readonly string _name = Operators.NewName();
    private readonly HubCaller _caller = hub.Anonymous();
    private string _key = "";

    private OperatorAccounts Accounts => hub.Services.GetRequiredService<OperatorAccounts>();

    public void Dispose() => _caller.Dispose();

    [Fact]
    public async Task The_first_code_opens_nothing_until_a_password_and_a_second_factor_are_set_and_then_never_again()
    {
        var first = await AddAsync();
        (await SignInAsync(first, "")).Expect(HttpStatusCode.Unauthorized, "operator.wrong");
        (await SignInAsync(first, Code())).Expect(HttpStatusCode.Forbidden, "password.must-change");
        (await SignInAsync(first, Code(), next: $"{_name}{_name}")).Expect(HttpStatusCode.BadRequest, "password.weak");
        (await _caller.GetAsync("/api/admin/me")).Expect(HttpStatusCode.Unauthorized, "operator.signed-out");

        (await SignInAsync(first, Code(), Operators.Password)).Expect(HttpStatusCode.OK);

        Assert.Equal(_name, (await _caller.GetAsync("/api/admin/me")).Json.GetProperty("name").GetString());
        hub.Clock.Advance(Step);
        (await SignInAsync(first, Code(), "another long password 99")).Expect(
            HttpStatusCode.Unauthorized,
            "operator.wrong"
        );
        (await KeyAsync(first)).Expect(HttpStatusCode.Unauthorized, "operator.first-code");
        (await KeyAsync(Operators.Password)).Expect(HttpStatusCode.Unauthorized, "operator.first-code");
    }

    [Fact]
    public async Task An_operators_first_code_lasts_seven_days()
    {
        var first = await AddAsync();
        hub.Clock.Advance(TimeSpan.FromDays(7));
        (await SignInAsync(first, Code(), Operators.Password)).Expect(HttpStatusCode.Unauthorized, "operator.wrong");
    }

    [Fact]
    public async Task An_operator_needs_both_factors_and_each_code_works_once()
    {
        await BeginAsync();
        hub.Clock.Advance(Step);
        (await SignInAsync(Operators.Password, "")).Expect(HttpStatusCode.Unauthorized, "operator.wrong");
        (await SignInAsync("not the password", Code())).Expect(HttpStatusCode.Unauthorized, "operator.wrong");

        var code = Code();
        var both = await Task.WhenAll(SignInAsync(Operators.Password, code), SignInAsync(Operators.Password, code));

        Assert.Equal([null, "operator.code-used"], both.Select(static it => it.Rule).Order());
    }

    [Fact]
    public async Task Guessing_an_operators_second_factor_is_slowed_down()
    {
        await BeginAsync();
        using var held = hub.Clock.Hold();
        for (var guess = 0; guess < SignInThrottle.Free; guess++)
        {
            (await SignInAsync(Operators.Password, "x")).Expect(HttpStatusCode.Unauthorized);
        }

        (await SignInAsync(Operators.Password, Code())).Expect(HttpStatusCode.TooManyRequests);
    }

    [Fact]
    public async Task After_30_idle_minutes_an_operator_has_to_sign_in_again()
    {
        using var caller = await hub.OperatorAsync();
        for (var visit = 0; visit < 2; visit++)
        {
            hub.Clock.Advance(TimeSpan.FromMinutes(29));
            (await caller.GetAsync("/api/admin/overview")).Expect(HttpStatusCode.OK);
        }

        hub.Clock.Advance(TimeSpan.FromMinutes(30));

        (await caller.GetAsync("/api/admin/overview")).Expect(HttpStatusCode.Unauthorized, "operator.signed-out");
    }

    [Fact]
    public async Task A_reset_or_a_removal_ends_an_operators_sessions_and_both_factors()
    {
        await BeginAsync();
        var (old, again) = (_key, InitialCode.Create());
        Assert.Null(await Accounts.Reset(_name, InitialCode.Hash(again)));
        (await _caller.GetAsync("/api/admin/me")).Expect(HttpStatusCode.Unauthorized);
        _key = (await KeyAsync(again)).Json.GetProperty("key").GetString()!;
        Assert.NotEqual(old, _key);
        (await SignInAsync(again, Code(), Operators.Password)).Expect(HttpStatusCode.OK);

        Assert.Null(await Accounts.Remove(_name));

        (await _caller.GetAsync("/api/admin/me")).Expect(HttpStatusCode.Unauthorized);
        hub.Clock.Advance(Step);
        (await SignInAsync(Operators.Password, Code())).Expect(HttpStatusCode.Unauthorized, "operator.wrong");
    }

    [Fact]
    public async Task Separated_duties_take_three_people_with_one_duty_each()
    {
        foreach (var other in await Accounts.All())
        {
            await Accounts.Remove(other.Name);
        }

        Assert.Null(await Accounts.Add("甲甲", [Duty.System], ""));
        Assert.Null(await Accounts.Add("乙乙", [Duty.Security, Duty.Audit], ""));
        Assert.Equal(OperatorRefusals.Three, await Accounts.Separate(on: true));
        Assert.Null(await Accounts.SetDuties("乙乙", [Duty.Security]));
        Assert.Equal(OperatorRefusals.Three, await Accounts.Separate(on: true));
        Assert.Null(await Accounts.Add("丙丙", [Duty.Audit], ""));

        Assert.Null(await Accounts.Separate(on: true));

        Refusal?[] refusals =
        [
            await Accounts.SetDuties("甲甲", [Duty.System, Duty.Audit]),
            await Accounts.Add("丁丁", [Duty.System, Duty.Audit], ""),
        ];
        Assert.Null(await Accounts.Separate(on: false));
        Assert.All(refusals, static it => Assert.Equal(OperatorRefusals.Three, it));
    }

    [Fact]
    public async Task An_operator_locks_an_account_by_its_exact_number_and_learns_nothing_about_the_person()
    {
        var person = await hub.AddMemberAsync();
        using var member = await hub.SignInAsync(person);
        using var security = await hub.OperatorAsync(Duty.Security);
        Assert.Equal("""{"sessions":1}""", (await TakeAsync("look")).Text);
        (
            await security.PostAsync("/api/admin/accounts", $$"""{"number":"{{person.Number[..18]}}","step":"look"}""")
        ).Expect(HttpStatusCode.BadRequest);

        Assert.Equal(
            ["lockedAt", "sessions"],
            (await TakeAsync("lock")).Json.EnumerateObject().Select(static it => it.Name).Order()
        );

        (await member.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        (await TryAsync("a wrong password")).Expect(HttpStatusCode.Unauthorized, "sign-in.wrong");
        (await TryAsync(Person.Password)).Expect(HttpStatusCode.Forbidden, "account.locked");
        await TakeAsync("unlock");
        (await TryAsync(Person.Password)).Expect(HttpStatusCode.OK);
        Assert.Equal("""{"sessions":0}""", (await TakeAsync("endSessions")).Text);
        (await member.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        Assert.Equal(
            ["account.look", "account.lock", "account.unlock", "account.end-sessions"],
            (await Audit.OfAsync(hub, person.Id))
                .Where(static it => it.Item1.StartsWith("op-", StringComparison.Ordinal))
                .Select(static it => it.Item2)
        );

        async Task<Reply> TakeAsync(string step) =>
            (
                await security.PostAsync(
                    "/api/admin/accounts",
                    $$"""{"number":"{{person.Number}}","step":"{{step}}"}"""
                )
            ).Expect(HttpStatusCode.OK);
        Task<Reply> TryAsync(string password) =>
            member.PostAsync("/api/sign-in", $$"""{"number":"{{person.Number}}","password":"{{password}}"}""");
    }

    [Theory]
    [InlineData("add", "wang", "--duty", "7")]
    [InlineData("duties", "wang", "7")]
    public void A_duty_on_the_command_line_is_one_of_the_three(params string[] words) =>
        Assert.NotEmpty(Silo.Commands.OperatorCommand.Create().Parse(words).Errors);

    [Theory]
    [InlineData(85, 0)]
    [InlineData(86, 1)]
    public void A_disk_that_is_over_85_percent_full_is_a_trouble(int percent, int troubles) =>
        Assert.Equal(troubles, DiskWatch.GetAll(percent, 100 - percent).Count());

    [Fact]
    public void An_authenticator_code_is_that_of_RFC_6238_and_counts_one_step_either_way()
    {
        const string Secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
        var at = DateTimeOffset.FromUnixTimeSeconds(1_111_111_109);
        Assert.Equal(
            [false, true, true, true, false],
            Enumerable
                .Range(-2, 5)
                .Select(steps => Authenticator.StepOf(Secret, "０８１ 804", at + (steps * Step)) is not null)
        );
        Assert.Null(Authenticator.StepOf("", "081804", at));
    }

    private string Code() => Authenticator.Code(_key, hub.Clock.GetUtcNow());

    private async Task<string> AddAsync()
    {
        var first = InitialCode.Create();
        Assert.Null(await Accounts.Add(_name, [Duty.System], InitialCode.Hash(first)));
        _key = (await KeyAsync(first)).Expect(HttpStatusCode.OK).Json.GetProperty("key").GetString()!;
        return first;
    }

    private async Task BeginAsync() =>
        (await SignInAsync(await AddAsync(), Code(), Operators.Password)).Expect(HttpStatusCode.OK);

    private Task<Reply> KeyAsync(string password) =>
        _caller.PostAsync("/api/admin/key", JsonSerializer.Serialize(new { name = _name, password }));

    private Task<Reply> SignInAsync(string password, string code, string? next = null) =>
        _caller.PostAsync(
            "/api/admin/sign-in",
            JsonSerializer.Serialize(
                new
                {
                    name = _name,
                    password,
                    code,
                    next,
                }
            )
        );
}
