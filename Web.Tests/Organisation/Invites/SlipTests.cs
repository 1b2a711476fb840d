using System.Net;
using Grains.Members;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Personal slips, and who counts as having joined.</summary>
public sealed class SlipTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private NewBranch _branch = null!;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync() => _branch = await NewBranch.FoundAsync(hub);

    public Task DisposeAsync()
    {
        _branch.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task A_slip_and_a_password_sign_the_member_in_once()
    {
        var member = await _branch.AddAsync("卢博");
        var code = await _branch.SlipAsync(member);
        using var phone = hub.Anonymous();

        var invited = (
            await phone.SendAsync("/api/join/slip", new { code = code.ToLowerInvariant().Replace('-', ' ') })
        ).Expect(HttpStatusCode.OK);
        Assert.Equal(
            $$"""{"name":"卢博","branch":"第{{_branch.Secretary.Serial}}支部","hasPhone":true}""",
            invited.Text
        );
        (await AcceptAsync(phone, code, "lubo" + member.Phone)).Expect(
            HttpStatusCode.BadRequest,
            AccountRefusals.PasswordWeak.Rule
        );
        Assert.Equal(member.Id, (await AcceptAsync(phone, code)).Expect(HttpStatusCode.OK).Json.Text("member"));
        (await phone.GetAsync("/api/now")).Expect(HttpStatusCode.OK);

        using var other = hub.Anonymous();
        (await AcceptAsync(other, code, "another quiet meadow 93")).Expect(HttpStatusCode.NotFound, "invitation.slip");
        (await other.SendAsync("/api/sign-in", new { number = member.Number, password = Person.Password })).Expect(
            HttpStatusCode.Unauthorized
        );
        await other.SignInAsync(member.Phone!, NewBranch.Password);
        Assert.Equal(
            [(_branch.Secretary.Id, "account.slip"), (member.Id, "account.join")],
            await Audit.OfAsync(hub, member.Id)
        );
    }

    [Fact]
    public async Task Of_several_who_use_one_slip_at_once_one_gets_in()
    {
        var code = await _branch.SlipAsync(await _branch.AddAsync("卢博"));

        var replies = await Task.WhenAll(
            Enumerable
                .Range(0, 6)
                .Select(async nth =>
                {
                    using var phone = hub.Anonymous();
                    return await AcceptAsync(phone, code, NewBranch.Password + nth);
                })
        );

        Assert.Single(replies, static it => it.Status == HttpStatusCode.OK);
        Assert.Equal(5, replies.Count(static it => it.Rule == "invitation.slip"));
    }

    [Fact]
    public async Task A_slip_ends_after_seven_days_and_with_a_newer_slip_or_code()
    {
        var member = await _branch.AddAsync("卢博");
        var (first, second) = (await _branch.SlipAsync(member), await _branch.SlipAsync(member));
        Assert.Equal((false, true), (await WorksAsync(first), await WorksAsync(second)));

        (await _branch.Officer.PostAsync($"/api/members/{member.Id}/code")).Expect(HttpStatusCode.OK);
        Assert.False(await WorksAsync(second));

        var third = await _branch.SlipAsync(member);
        hub.Clock.Advance(AccountLimits.CodeLife - TimeSpan.FromMinutes(1));
        Assert.True(await WorksAsync(third));
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.False(await WorksAsync(third));
    }

    [Fact]
    public async Task An_imports_code_works_beside_a_slip_and_no_slip_opens_an_account_in_use()
    {
        var member = await _branch.AddAsync("卢博");
        var code = await _branch.SlipAsync(member);
        using var phone = hub.Anonymous();

        await phone.SignInAsync(member.Number, Person.Password);
        Assert.False(await WorksAsync(code));
        (await phone.SendAsync("/api/password", new { current = Person.Password, next = NewBranch.Password })).Expect(
            HttpStatusCode.NoContent
        );
        (await phone.PostAsync("/api/sign-out")).Expect(HttpStatusCode.NoContent);

        Assert.False(await WorksAsync(code));
        (
            await _branch.Officer.SendAsync($"/api/nodes/{_branch.Id}/slips", new { members = new[] { member.Id } })
        ).Expect(HttpStatusCode.Conflict, "invitation.joined");
    }

    [Fact]
    public async Task A_slip_never_goes_upwards_or_sideways_and_does_not_rise_with_the_member()
    {
        var (deputy, member) = (await _branch.AddAsync("沈行莹", Role.Deputy), await _branch.AddAsync("卢博"));
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        using var beside = await hub.SignInAsync(Tenant.OfficerElsewhere);

        var own = (await _branch.Officer.GetAsync($"/api/nodes/{_branch.Id}/invitees")).Expect(HttpStatusCode.OK).Json;
        Assert.Equal(["卢博"], own.Texts("people", "name"));
        Assert.Equal(["沈行莹"], own.Texts("fromAbove", "name"));
        (
            await _branch.Officer.SendAsync(
                $"/api/nodes/{_branch.Id}/slips",
                new { members = new[] { member.Id, deputy.Id } }
            )
        ).Expect(HttpStatusCode.Forbidden, "account.above");
        (await beside.SendAsync($"/api/nodes/{Tenant.Elsewhere}/slips", new { members = new[] { member.Id } })).Expect(
            HttpStatusCode.NotFound
        );

        var committee = (await above.GetAsync($"/api/nodes/{Tenant.Root}/invitees")).Expect(HttpStatusCode.OK).Json;
        Assert.Contains(deputy.Id, committee.Texts("people", "member"));
        Assert.DoesNotContain(member.Id, committee.Texts("people", "member"));
        Assert.Contains(_branch.Id, committee.Texts("below", "node"));
        Assert.True(await WorksAsync(await _branch.SlipAsync(deputy, above)));

        var code = await _branch.SlipAsync(member);
        Assert.Null(
            await hub
                .Services.GetRequiredService<OfficeService>()
                .Appoint(
                    await hub.ActorAsync(Tenant.OfficerAbove),
                    _branch.Id,
                    new(Moves.Request(), member.Id, Role.Organisation, 3, "届中调整")
                )
        );
        Assert.False(await WorksAsync(code));
    }

    [Fact]
    public async Task A_slip_ends_with_its_issuers_post_and_opens_no_locked_account()
    {
        var (locked, other) = (await _branch.AddAsync("卢博"), await _branch.AddAsync("何静"));
        var (first, second) = (await _branch.SlipAsync(locked), await _branch.SlipAsync(other));

        await Database.Execute($"update credential set locked_at = 1 where member = {locked.Id}");
        Assert.Equal((false, true), (await WorksAsync(first), await WorksAsync(second)));
        Assert.Null(
            await hub
                .Services.GetRequiredService<OfficeService>()
                .End(
                    await hub.ActorAsync(_branch.Secretary),
                    _branch.Id,
                    new(Moves.Request(), _branch.Secretary.Id, Role.Secretary, null, false)
                )
        );
        Assert.False(await WorksAsync(second));
    }

    [Fact]
    public async Task A_slip_locks_dues_as_a_sign_in_code_does()
    {
        var member = await _branch.AddAsync("卢博");
        using var phone = hub.Anonymous();

        (await AcceptAsync(phone, await _branch.SlipAsync(member))).Expect(HttpStatusCode.OK);

        Assert.Equal(_branch.Secretary.Id, await Database.First<string>($"select {IdentityLock.Issuer(member.Id)}"));
    }

    [Fact]
    public async Task Who_has_signed_in_once_has_joined_also_after_signing_out_and_a_new_code()
    {
        var (forgetful, coded, _) = (
            await _branch.AddAsync("卢博"),
            await _branch.AddAsync("何静"),
            await _branch.AddAsync("罗健")
        );
        using var phone = hub.Anonymous();
        (await AcceptAsync(phone, await _branch.SlipAsync(forgetful))).Expect(HttpStatusCode.OK);
        await hub.GrainFactory.GetGrain<IMemberGrain>(forgetful.Id).Visit();

        (await _branch.Officer.PostAsync($"/api/members/{forgetful.Id}/code")).Expect(HttpStatusCode.OK);
        (await _branch.Officer.PostAsync($"/api/members/{coded.Id}/code")).Expect(HttpStatusCode.OK);

        var missing = (await _branch.Officer.GetAsync($"/api/nodes/{_branch.Id}/members?notJoined=true"))
            .Expect(HttpStatusCode.OK)
            .Json;
        Assert.Equal(["何静", "罗健"], missing.Texts("lines", "name"));
        Assert.Equal(
            $$$"""
            {"turnout":{"node":"{{{_branch.Id}}}","name":"第{{{_branch.Secretary.Serial}}}支部","people":4,"joined":2},"claims":[],
            "hasGathered":false,"reachesClosedPhones":false,"address":{"origin":"{{{hub.Origin}}}","isLocal":true}}
            """.ReplaceLineEndings(""),
            (await _branch.JoiningAsync()).GetRawText()
        );
    }

    private static Task<Reply> AcceptAsync(HubCaller phone, string code, string password = NewBranch.Password) =>
        phone.SendAsync("/api/join/slip/accept", new { code, password });

    private async Task<bool> WorksAsync(string code)
    {
        using var phone = hub.Anonymous();
        return (await phone.SendAsync("/api/join/slip", new { code })).Status == HttpStatusCode.OK;
    }
}
