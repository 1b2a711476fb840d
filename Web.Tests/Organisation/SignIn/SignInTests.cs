using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>
/// Signing in, out, and changing the password. Each test has a member of its own, because locks and sessions linger.
/// </summary>
[Trait("Database", "Both")]
public sealed class SignInTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private Person _member = null!;

    public async Task InitializeAsync() => _member = await hub.AddMemberAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_right_password_opens_a_session_and_answers_the_member()
    {
        using var caller = hub.Anonymous();
        var me = await caller.SignInAsync(Tenant.Officer.Number, Person.Password);

        Assert.Contains("httponly", me.Cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("samesite=strict", me.Cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("path=/", me.Cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("max-age=2592000", me.Cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(43, caller.Token!.Length);
        Assert.Equal("secretary", me.Json.GetProperty("offices")[0].GetProperty("role").GetString());
        Assert.Equal(Tenant.BranchName, me.Json.GetProperty("nodePath")[1].GetProperty("name").GetString());
        (await caller.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("{0} ")]
    [InlineData("　{0}")]
    public async Task Spaces_around_a_number_are_forgiven(string shape)
    {
        using var caller = hub.Anonymous();
        await caller.SignInAsync(string.Format(null, shape, _member.Number), Person.Password);
        Assert.Contains(_member.Id, (await caller.GetAsync("/api/me")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Full_width_digits_in_groups_are_read_as_digits()
    {
        var typed = string.Concat(
            _member.Number.Select(static (c, i) => (i is 6 or 12 ? " " : "") + (char)(c - '0' + '０'))
        );
        using var caller = hub.Anonymous();
        await caller.SignInAsync(typed, Person.Password);
        Assert.Contains(_member.Id, (await caller.GetAsync("/api/me")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_number_and_a_wrong_password_get_the_same_answers_and_the_same_waits()
    {
        using var held = hub.Clock.Hold();
        var unknown = RegistrationNumber.Mint(110_108, 2019, 7, 777);
        for (var attempt = 0; attempt < SignInThrottle.Free * 3; attempt++)
        {
            using var caller = hub.Anonymous();
            var known = await Try(caller, _member.Number, "wrong password");
            var nobody = await Try(caller, unknown, "wrong password");
            Assert.Equal(
                attempt < SignInThrottle.Free ? HttpStatusCode.Unauthorized : HttpStatusCode.TooManyRequests,
                known.Status
            );
            Assert.Equal((known.Status, known.Text), (nobody.Status, nobody.Text));
            Assert.Equal(Plain(known), Plain(nobody));
        }

        static string[] Plain(Reply reply) =>
            [
                .. reply
                    .Headers.Concat(reply.ContentHeaders)
                    .Where(static header => header.Key != "Date")
                    .Select(static header => $"{header.Key}: {string.Join(',', header.Value)}")
                    .Order(),
            ];
    }

    [Fact]
    public async Task A_malformed_number_is_told_apart_because_anyone_can_compute_it()
    {
        using var caller = hub.Anonymous();
        (await Try(caller, "123", "x")).Expect(HttpStatusCode.BadRequest, "sign-in.shape");
        var last = _member.Number[^1] == '0' ? '1' : '0';
        (await Try(caller, _member.Number[..^1] + last, "x")).Expect(HttpStatusCode.BadRequest, "number.check-digit");
    }

    [Theory]
    [InlineData("")]
    [InlineData("{")]
    [InlineData("[]")]
    [InlineData("{\"number\":5}")]
    [InlineData("{\"number\":\"1\"}")]
    public async Task A_malformed_body_is_refused_plainly(string body)
    {
        using var caller = hub.Anonymous();
        (await caller.PostAsync("/api/sign-in", body)).Expect(HttpStatusCode.BadRequest, "request.invalid");
    }

    [Fact]
    public async Task Only_json_is_read()
    {
        using var caller = hub.Anonymous();
        var request = new HttpRequestMessage(HttpMethod.Post, "/api/sign-in")
        {
            Content = new StringContent("number=1"),
        };
        (await caller.SendAsync(request)).Expect(HttpStatusCode.UnsupportedMediaType, "request.invalid");
    }

    [Fact]
    public async Task A_body_over_the_limit_is_refused()
    {
        using var caller = hub.Anonymous();
        var reply = await Try(caller, _member.Number, new string('x', 100_000));
        reply.Expect(HttpStatusCode.RequestEntityTooLarge, "request.too-large");
    }

    [Fact]
    public async Task Signing_out_ends_this_session_only()
    {
        using var one = await hub.SignInAsync(_member);
        using var other = await hub.SignInAsync(_member);
        var token = one.Token;
        (await one.PostAsync("/api/sign-out")).Expect(HttpStatusCode.NoContent);
        Assert.Null(one.Token);
        one.Token = token;
        (await one.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized, "request.not-signed-in");
        (await other.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Signing_out_everywhere_ends_every_session()
    {
        using var one = await hub.SignInAsync(_member);
        using var other = await hub.SignInAsync(_member);
        (await one.PostAsync("/api/sign-out", """{"everywhere":true}""")).Expect(HttpStatusCode.NoContent);
        (await other.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_session_ends_by_itself_after_thirty_days()
    {
        using var caller = await hub.SignInAsync(_member);
        hub.Clock.Advance(AccountLimits.SessionLife);
        (await caller.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task Sessions_are_listed_and_any_may_be_ended_from_any()
    {
        using var one = await hub.SignInAsync(_member);
        using var other = await hub.SignInAsync(_member);
        var sessions = (await one.GetAsync("/api/me/sessions"))
            .Expect(HttpStatusCode.OK)
            .Json.EnumerateArray()
            .ToArray();
        Assert.Equal(2, sessions.Length);
        Assert.Single(sessions, static s => s.GetProperty("current").GetBoolean());
        var id = sessions.Single(static s => !s.GetProperty("current").GetBoolean()).GetProperty("id").GetString();
        (await one.DeleteAsync($"/api/me/sessions/{id}")).Expect(HttpStatusCode.NoContent);
        (await other.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        (await one.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Nobody_ends_another_members_session()
    {
        using var mine = await hub.SignInAsync(_member);
        using var theirs = await hub.SignInAsync(Tenant.Officer);
        var id = SessionToken.IdOf(theirs.Token!);
        (await mine.DeleteAsync($"/api/me/sessions/{id}")).Expect(HttpStatusCode.NoContent);
        (await theirs.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_first_sign_in_may_do_nothing_but_set_a_password()
    {
        // Another test moves the clock past the end of the tenant's first codes.
        var fresh = await hub.AddMemberAsync();
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update credential set must_change = 1 where member = {fresh.Id}");
        using var caller = await hub.SignInAsync(fresh);
        Assert.True((await caller.GetAsync("/api/me")).Json.GetProperty("mustChange").GetBoolean());
        (await caller.GetAsync("/api/now")).Expect(HttpStatusCode.Forbidden, "password.must-change");
        (await Change(caller, Person.Password, "a long new password")).Expect(HttpStatusCode.NoContent);
        (await caller.GetAsync("/api/now")).Expect(HttpStatusCode.OK);
        using var again = hub.Anonymous();
        await again.SignInAsync(fresh.Number, "a long new password");
        (await Try(again, fresh.Number, Person.Password)).Expect(HttpStatusCode.Unauthorized, "sign-in.wrong");
    }

    [Fact]
    public async Task Whoever_signs_in_on_an_eleventh_device_is_signed_out_on_the_first_at_once()
    {
        using var first = await hub.SignInAsync(_member);
        (await first.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
        for (var i = 0; i < AccountLimits.MaxSessions; i++)
        {
            using var next = await hub.SignInAsync(_member);
        }

        (await first.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task A_new_password_ends_every_other_session()
    {
        using var one = await hub.SignInAsync(_member);
        using var other = await hub.SignInAsync(_member);
        (await other.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
        (await Change(one, Person.Password, "a long new password")).Expect(HttpStatusCode.NoContent);
        hub.Clock.Advance(hub.Settings.SessionTrust);
        (await other.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        (await one.GetAsync("/api/me")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task A_weak_password_is_refused_with_words_that_say_what_would_be_better()
    {
        using var caller = await hub.SignInAsync(_member);
        foreach (
            var (next, advice) in new[]
            {
                ("short", "password.length"),
                (Person.Password, "password.same"),
                (_member.Number, "password.personal"),
                ("aaaaaaaaaaaa", "password.pattern"),
            }
        )
        {
            var reply = (await Change(caller, Person.Password, next)).Expect(
                HttpStatusCode.BadRequest,
                "password.weak"
            );
            Assert.Equal(advice, reply.Json.GetProperty("fields").GetProperty("next").GetProperty("rule").GetString());
        }
    }

    [Fact]
    public async Task Guessing_the_current_password_is_slowed_down_for_that_session_alone()
    {
        using var held = hub.Clock.Hold();
        using var thief = await hub.SignInAsync(_member);
        using var owner = await hub.SignInAsync(_member);
        for (var attempt = 0; attempt < SignInThrottle.Free; attempt++)
        {
            (await Change(thief, "wrong", "a long new password")).Expect(HttpStatusCode.BadRequest, "password.wrong");
        }

        (await Change(thief, Person.Password, "a long new password")).Expect(
            HttpStatusCode.TooManyRequests,
            "sign-in.too-many"
        );
        (await Change(owner, Person.Password, "a long new password")).Expect(HttpStatusCode.NoContent);
    }

    private static Task<Reply> Try(HubCaller caller, string number, string password) =>
        caller.PostAsync("/api/sign-in", $$"""{"number":"{{number}}","password":"{{password}}"}""");

    private static Task<Reply> Change(HubCaller caller, string current, string next) =>
        caller.PostAsync("/api/password", $$"""{"current":"{{current}}","next":"{{next}}"}""");
}
