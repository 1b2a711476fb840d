using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Audit;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>
/// New sign-in codes for forgotten passwords, from an officer and from the operator. Each test has a member of its own,
/// because sessions end.
/// </summary>
[Trait("Database", "Both")]
public sealed class CodeTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private Person _member = null!;

    public async Task InitializeAsync() => _member = await hub.AddMemberAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData(Tenant.Root)]
    [InlineData(Tenant.Branch)]
    public async Task A_code_that_a_branchs_officer_has_used_does_not_rise_with_the_member(string node)
    {
        const string Chosen = "lantern walnut harbour 47";
        var person = await hub.AddMemberAsync();
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        using var thief = hub.Anonymous();
        var code = (await officer.PostAsync($"/api/members/{person.Id}/code"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("code")
            .GetString()!;
        await thief.SignInAsync(person.Number, code);
        (await thief.PostAsync("/api/password", $$"""{"current":"{{code}}","next":"{{Chosen}}"}""")).Expect(
            HttpStatusCode.NoContent
        );
        using var program = await thief.ProgramAsync("read");
        var key = (await thief.PostAsync("/api/me/factors/app/offer"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("key")
            .GetString()!;
        (
            await thief.PostAsync(
                "/api/me/factors/app",
                $$"""{"code":"{{Authenticator.Code(key, hub.Clock.GetUtcNow())}}"}"""
            )
        ).Expect(HttpStatusCode.OK);

        Assert.Null(
            await hub
                .Services.GetRequiredService<OfficeService>()
                .Appoint(
                    await hub.ActorAsync(Tenant.OfficerAbove),
                    node,
                    new(Moves.Request(), person.Id, Role.Deputy, 3, "届中调整")
                )
        );

        // At once, although this node still believes the session.
        (await thief.PostAsync($"/api/members/{Tenant.Spare.Id}/code")).Expect(HttpStatusCode.Unauthorized);
        (await program.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        (await thief.PostAsync("/api/sign-in", $$"""{"number":"{{person.Number}}","password":"{{Chosen}}"}""")).Expect(
            HttpStatusCode.Forbidden,
            "sign-in.code-expired"
        );
        // The factor that the thief planted does not keep the member out.
        await thief.SignInAsync(
            person.Number,
            (await above.PostAsync($"/api/members/{person.Id}/code"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("code")
                .GetString()!
        );
        await hub
            .Services.GetRequiredService<Platform.Storage.HubDatabase>()
            .Execute($"delete from office where member = {person.Id}");
    }

    [Fact]
    public async Task An_officers_new_code_signs_in_once_all_sessions_have_ended_and_the_member_is_told()
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var member = await hub.SignInAsync(_member);
        var code = (await GiveAsync(officer, _member)).Expect(HttpStatusCode.OK).Json.GetProperty("code").GetString()!;
        (await member.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);

        using var fresh = hub.Anonymous();
        (await TryAsync(fresh, Person.Password)).Expect(HttpStatusCode.Unauthorized, "sign-in.wrong");
        // As it is dictated by phone.
        (await TryAsync(fresh, code.ToLowerInvariant().Replace('-', ' '))).Expect(HttpStatusCode.OK);
        (await fresh.GetAsync("/api/now")).Expect(HttpStatusCode.Forbidden, "password.must-change");
        (await fresh.PostAsync("/api/password", $$"""{"current":"{{code}}","next":"a long new password"}""")).Expect(
            HttpStatusCode.NoContent
        );
        var notice = Assert.Single(
            (await fresh.GetAsync("/api/me/notices")).Json.GetProperty("notices").EnumerateArray(),
            static one => one.GetProperty("kind").GetString() == "code"
        );
        Assert.Equal(
            (Tenant.Officer.Name, true),
            (notice.GetProperty("name").GetString(), notice.GetProperty("new").GetBoolean())
        );
        (await fresh.PostAsync("/api/me/inbox/read", """{"place":"me"}""")).Expect(HttpStatusCode.NoContent);
        Assert.All((await fresh.GetAsync("/api/me/notices")).Json.GetProperty("notices").EnumerateArray(), static one =>
            Assert.False(one.GetProperty("new").GetBoolean())
        );
        Assert.Contains((Tenant.Officer.Id, "account.code"), await Audit.OfAsync(hub, _member.Id));
        Assert.Empty(await Audit.HoldingAsync(hub, code));
    }

    [Theory]
    [InlineData(Role.Organisation, "/b-root/", true)]
    [InlineData(Role.Publicity, "/b-root/", false)]
    [InlineData(Role.Organisation, "/b-root/b-one/", false)]
    public void At_the_root_another_officer_of_the_root_gives_the_code_and_never_the_own_branch(
        Role role,
        string path,
        bool may
    )
    {
        var secretary = new Actor(
            "m-1",
            "",
            Category.Full,
            Relation.Registered,
            Tenant.Branch,
            "/b-root/b-one/",
            [new Office(Role.Secretary, Tenant.Root, "/b-root/")]
        );

        Assert.Equal(
            may,
            AccountRules.AuthorizeCode(
                secretary with
                {
                    Member = "m-2",
                    Offices = [new Office(role, path.Split('/')[^2], path)],
                },
                secretary
            )
                is null
        );
    }

    [Fact]
    public async Task S18_a_new_code_never_goes_upwards_or_sideways()
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        using var elsewhere = await hub.SignInAsync(Tenant.OfficerElsewhere);
        using var member = await hub.SignInAsync(_member);
        (await GiveAsync(officer, Tenant.OfficerAbove)).Expect(HttpStatusCode.NotFound);
        (await GiveAsync(elsewhere, _member)).Expect(HttpStatusCode.NotFound);
        (await GiveAsync(member, Tenant.Activist)).Expect(HttpStatusCode.NotFound);
        (await GiveAsync(officer, Tenant.Officer)).Expect(HttpStatusCode.Forbidden, "account.own");
        // An officer of the same branch: only the committee stands above that post.
        (await GiveAsync(officer, Tenant.Spare)).Expect(HttpStatusCode.Forbidden, "account.above");
        foreach (var person in new[] { Tenant.Spare, await hub.AddSecretaryAsync() })
        {
            (await GiveAsync(above, person)).Expect(HttpStatusCode.OK);
        }
    }

    [Fact]
    public async Task S18_a_code_that_an_officer_has_kept_does_not_open_an_office_that_the_member_takes_later()
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        var code = (await GiveAsync(officer, _member)).Expect(HttpStatusCode.OK).Json.GetProperty("code").GetString()!;
        hub.Clock.Advance(TimeSpan.FromSeconds(1));

        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"insert into office (member, node, role, since) values ({_member.Id}, {Tenant.Root}, 'Deputy', {hub.Clock.GetUtcNow()})"
            );

        using var caller = hub.Anonymous();
        (await TryAsync(caller, code)).Expect(HttpStatusCode.Forbidden, "sign-in.code-expired");
    }

    [Fact]
    public async Task Who_leads_a_virtual_branch_gets_a_new_code_from_their_own_branch()
    {
        await hub.FoundAsync();
        Assert.NotEmpty((await hub.ActorAsync(Tenant.NonRegistered)).Offices);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var elsewhere = await hub.SignInAsync(Tenant.OfficerElsewhere);
        (await GiveAsync(elsewhere, Tenant.NonRegistered)).Expect(HttpStatusCode.NotFound);
        (await GiveAsync(officer, Tenant.NonRegistered)).Expect(HttpStatusCode.OK);
        Assert.Contains((Tenant.Officer.Id, "account.code"), await Audit.OfAsync(hub, Tenant.NonRegistered.Id));
    }

    [Fact]
    public async Task The_operators_new_code_holds_in_the_hub_that_runs()
    {
        using var held = hub.Clock.Hold();
        using var member = await hub.SignInAsync(_member);
        using var socket = await HubSocket.OpenAsync(hub.Origin, member.Token, hub.Origin);
        using var caller = hub.Anonymous();
        for (var attempt = 0; attempt < SignInThrottle.Free; attempt++)
        {
            (await TryAsync(caller, "wrong")).Expect(HttpStatusCode.Unauthorized);
        }

        (await TryAsync(caller, Person.Password)).Expect(HttpStatusCode.TooManyRequests);
        var said = new StringWriter();
        Assert.Equal(
            ExitCode.Done,
            await AccountCommand.GiveAsync(
                hub.Storage,
                $" {_member.Number[..6]} {_member.Number[6..]}",
                said,
                hub.Clock,
                default
            )
        );
        var code = said.ToString().Split('\n')[0].Split(": ")[1].Trim();

        hub.Clock.Advance(hub.Settings.SessionTrust);
        (await member.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
        (await TryAsync(caller, code)).Expect(HttpStatusCode.OK);
        Assert.Contains(("hub", "account.code"), await Audit.OfAsync(hub, _member.Id));
        await using var database = await HubDatabase.OpenAsync(hub.Storage);
        Assert.Null((await new AuditVerifier(database).RunAsync()).Break);
    }

    [Theory]
    [InlineData("110108", ExitCode.BadOption)]
    [InlineData("1101082019070000040", ExitCode.BadOption)]
    [InlineData(null, ExitCode.NoMember)]
    public async Task A_number_that_nobody_has_changes_nothing_and_is_told_by_its_exit_code(string? number, int code)
    {
        number ??= RegistrationNumber.Mint(110_108, 2019, 7, 777);
        var fault = await Assert.ThrowsAsync<CommandException>(() =>
            AccountCommand.GiveAsync(hub.Storage, number, TextWriter.Null, hub.Clock, default)
        );
        Assert.Equal(code, fault.ExitCode);
    }

    private static Task<Reply> GiveAsync(HubCaller by, Person to) => by.PostAsync($"/api/members/{to.Id}/code");

    private Task<Reply> TryAsync(HubCaller caller, string password) =>
        caller.PostAsync("/api/sign-in", $$"""{"number":"{{_member.Number}}","password":"{{password}}"}""");
}
