using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Notifications;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>The phone number as a way in: signing in with it, and replacing a forgotten password by SMS.</summary>
public sealed partial class PhoneTests
{
    private const string Mobile = "13912345678";
    private const string Chosen = "kettle orbit walnut";

    /// <summary>Not in the branch that the other tests summon.</summary>
    private static readonly Person Forgetful = Tenant.OffRoster;

    [Theory]
    [InlineData("13912345678")]
    [InlineData("+86 139 1234 5678")]
    [InlineData("0086 139 1234 5678")]
    [InlineData("＋８６　１３９－１２３４－５６７８")]
    public async Task A_member_signs_in_with_the_phone_number_however_it_is_typed(string typed)
    {
        await ListPhoneAsync();

        Assert.Equal(
            Forgetful.Id,
            (await SignInAsync(typed, Person.Password)).Expect(HttpStatusCode.OK).Json.GetProperty("member").GetString()
        );
    }

    [Fact]
    public async Task A_phone_that_is_listed_for_two_signs_in_neither_and_their_officers_get_the_list()
    {
        await VerifyPhoneAsync();
        await Database.Execute($"update member set phone = {Mobile} where id = {Tenant.Member.Id}");
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        using var member = await hub.CallAsync(Tenant.Member);

        Assert.Equal(
            (await SignInAsync(Forgetful.Number, "not the password")).Text,
            (await SignInAsync(Mobile, Person.Password)).Expect(HttpStatusCode.Unauthorized).Text
        );
        (await SignInAsync(Forgetful.Number, Person.Password)).Expect(HttpStatusCode.OK);
        Assert.False(await SendsCodeAsync());
        Assert.Equal([Tenant.Member.Id], await SharingAsync(officer, Tenant.Branch));
        Assert.Equal([Tenant.Member.Id, Forgetful.Id], await SharingAsync(above, Tenant.Root));
        // A member gets the usual list, which says nothing about phones.
        Assert.Contains(Tenant.Officer.Id, await SharingAsync(member, Tenant.Branch));

        static async Task<string[]> SharingAsync(HubCaller reader, string node) =>
            [
                .. (await reader.GetAsync($"/api/nodes/{node}/members?sharedPhone=true"))
                    .Json.GetProperty("lines")
                    .EnumerateArray()
                    .Select(static it => it.GetProperty("member").GetString()!),
            ];
    }

    [Fact]
    public async Task Wrong_passwords_by_phone_and_by_registration_number_are_counted_together()
    {
        await ListPhoneAsync();
        for (var attempt = 0; attempt < SignInThrottle.Free; attempt++)
        {
            (await SignInAsync(attempt % 2 == 0 ? Mobile : Forgetful.Number, "not the password")).Expect(
                HttpStatusCode.Unauthorized
            );
        }

        // Each further try doubles the wait, so it outlasts a slow machine.
        for (var attempt = 0; attempt < 5; attempt++)
        {
            hub.Clock.Advance(SignInThrottle.MaxWait);
            (await SignInAsync(Mobile, "not the password")).Expect(HttpStatusCode.Unauthorized);
        }

        (await SignInAsync(Forgetful.Number, Person.Password)).Expect(HttpStatusCode.TooManyRequests);
        hub.Clock.Advance(SignInThrottle.MaxWait);
        (await SignInAsync(Mobile, Person.Password)).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_code_to_the_verified_phone_replaces_the_password_once_ends_all_sessions_and_the_member_is_told()
    {
        await VerifyPhoneAsync();
        using var before = await hub.SignInAsync(Forgetful);
        var code = await ResetCodeAsync();

        // A password that is weak for anybody uses up no try.
        for (var attempt = 0; attempt < 5; attempt++)
        {
            (await ResetAsync(code, "password1234")).Expect(HttpStatusCode.BadRequest, "password.weak");
        }

        (await ResetAsync(code, Forgetful.Number)).Expect(HttpStatusCode.BadRequest, "password.weak");
        var both = await Task.WhenAll(ResetAsync(code), ResetAsync(code));

        Assert.Equal(
            [HttpStatusCode.NoContent, HttpStatusCode.BadRequest],
            both.Select(static it => it.Status).Order()
        );
        (await before.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        (await SignInAsync(Mobile, Person.Password)).Expect(HttpStatusCode.Unauthorized);
        using var after = hub.Anonymous();
        await after.SignInAsync(Mobile, Chosen);
        Assert.Contains(
            (await after.GetAsync("/api/me/notices")).Json.GetProperty("notices").EnumerateArray(),
            static it => it.GetProperty("kind").GetString() == "reset"
        );
        Assert.Contains(await RoundAsync(), static it => it.User == "Off");
        Assert.DoesNotContain(Mobile, hub.Logs.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(4, 4, HttpStatusCode.NoContent)]
    [InlineData(5, 0, HttpStatusCode.BadRequest)]
    [InlineData(0, 5, HttpStatusCode.BadRequest)]
    public async Task A_reset_code_has_6_digits_allows_5_tries_and_is_valid_for_5_minutes(
        int wrongTries,
        int minutes,
        HttpStatusCode answer
    )
    {
        await VerifyPhoneAsync();
        var code = await ResetCodeAsync();
        Assert.Matches("^[0-9]{6}$", code);

        for (var attempt = 0; attempt < wrongTries; attempt++)
        {
            (await ResetAsync("wrong")).Expect(HttpStatusCode.BadRequest, "address.code");
        }

        hub.Clock.Advance(TimeSpan.FromMinutes(minutes));

        (await ResetAsync(code)).Expect(answer);
    }

    [Fact]
    public async Task Only_a_phone_that_was_verified_in_the_last_12_months_and_is_still_on_the_roster_gets_a_reset_code()
    {
        await ListPhoneAsync();
        Assert.False(await SendsCodeAsync());

        await VerifyPhoneAsync();
        Assert.True(await SendsCodeAsync());
        await Database.Execute($"update member set phone = '13900000000' where id = {Forgetful.Id}");
        Assert.False(await SendsCodeAsync());

        await VerifyPhoneAsync();
        var due = hub.Clock.GetUtcNow().AddMonths(12);
        Assert.InRange(
            await Database.First<DateTimeOffset>($"select proven_until from contact where address = {Mobile}"),
            due.AddDays(-4),
            due.AddDays(4)
        );
        await Database.Execute($"update contact set proven_until = {hub.Clock.GetUtcNow()} where address = {Mobile}");
        Assert.False(await SendsCodeAsync());
        using var member = await hub.SignInAsync(Forgetful);
        Assert.DoesNotContain(
            Mobile,
            (await member.GetAsync("/api/me/phone")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_reset_answers_alike_for_a_members_phone_and_for_any_other()
    {
        await VerifyPhoneAsync();
        await ResetCodeAsync();
        using var caller = hub.Anonymous();

        (await caller.PostAsync("/api/password/reset/code", """{"phone":"13900000000"}""")).Expect(
            HttpStatusCode.NoContent
        );
        Assert.Equal((await ResetAsync("wrong")).Text, (await ResetAsync("wrong", phone: "13900000000")).Text);
    }

    [Fact]
    public async Task An_officers_code_is_valid_for_7_days_and_the_phone_has_to_be_verified_again()
    {
        await VerifyPhoneAsync();
        var sent = await ResetCodeAsync();
        using var officer = await hub.SignInAsync(Tenant.OfficerElsewhere);
        var code = (await officer.PostAsync($"/api/members/{Forgetful.Id}/code", "{}"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("code")
            .GetString()!;
        (await ResetAsync(sent)).Expect(HttpStatusCode.BadRequest, "address.code");
        Assert.False(await SendsCodeAsync());

        hub.Clock.Advance(TimeSpan.FromDays(7) - TimeSpan.FromMinutes(10));
        using var member = hub.Anonymous();
        await member.SignInAsync(Mobile, code);
        hub.Clock.Advance(TimeSpan.FromMinutes(10));

        (await SignInAsync(Mobile, code)).Expect(HttpStatusCode.Forbidden, "sign-in.code-expired");
        (await member.PostAsync("/api/password", $$"""{"current":"{{code}}","next":"{{Chosen}}"}""")).Expect(
            HttpStatusCode.Forbidden,
            "sign-in.code-expired"
        );
    }

    [Fact]
    public async Task The_notice_of_an_officers_code_goes_by_SMS_too_and_only_once()
    {
        await VerifyPhoneAsync();
        using var officer = await hub.SignInAsync(Tenant.OfficerElsewhere);
        var before = _provider.Rung.Count;
        (await officer.PostAsync($"/api/members/{Forgetful.Id}/code", "{}")).Expect(HttpStatusCode.OK);

        await RoundAsync();
        hub.Clock.Advance(TimeSpan.FromMinutes(2));
        await RoundAsync();

        Assert.Contains(_provider.Rung.Skip(before), static it => it.User == "Off");
        Assert.StartsWith(
            "你有一条提醒",
            Assert.Single(_provider.Rung.Skip(before), static it => it.User == Mobile).Title,
            StringComparison.Ordinal
        );
        await ListPhoneAsync();
    }

    /// <summary>Puts the phone on the roster, and restores the usual password.</summary>
    private async Task ListPhoneAsync()
    {
        SmsOn();
        await Database.Execute($"delete from address_code");
        await Database.Execute($"update member set phone = {Mobile} where id = {Forgetful.Id}");
        await Database.Execute(
            $"update credential set hash = {InitialCode.Hash(Person.Password)}, must_change = 0 where member = {Forgetful.Id}"
        );
    }

    private async Task VerifyPhoneAsync()
    {
        await ListPhoneAsync();
        using var member = await hub.SignInAsync(Forgetful);
        (await member.PostAsync("/api/me/phone/code", """{"channel":"sms"}""")).Expect(HttpStatusCode.NoContent);
        (
            await member.PostAsync(
                "/api/me/phone/confirm",
                $$"""{"channel":"sms","code":"{{_provider.Rung[^1].Title[4..]}}"}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
    }

    private async Task<bool> SendsCodeAsync()
    {
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        var before = _provider.Rung.Count(static it => it.User == Mobile);
        await hub.Services.GetRequiredService<PhoneResets>().RequestCode(Mobile);
        return _provider.Rung.Count(static it => it.User == Mobile) > before;
    }

    private async Task<string> ResetCodeAsync()
    {
        using var caller = hub.Anonymous();
        var before = _provider.Rung.Count;
        (await caller.PostAsync("/api/password/reset/code", """{"phone":"+86 139 1234 5678"}""")).Expect(
            HttpStatusCode.NoContent
        );
        using var patience = new CancellationTokenSource(Timing.Hang);
        return Assert.Single(await _provider.After(before, patience.Token)).Title[4..];
    }

    private async Task<Reply> ResetAsync(string code, string next = Chosen, string phone = Mobile)
    {
        using var caller = hub.Anonymous();
        return await caller.PostAsync(
            "/api/password/reset",
            $$"""{"phone":"{{phone}}","code":"{{code}}","next":"{{next}}"}"""
        );
    }

    private async Task<Reply> SignInAsync(string number, string password)
    {
        using var caller = hub.Anonymous();
        return await caller.PostAsync("/api/sign-in", $$"""{"number":"{{number}}","password":"{{password}}"}""");
    }
}
