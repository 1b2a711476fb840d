using System.Net;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>The code for the group chat, and the claims that are made with it.</summary>
public sealed class ClaimTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private readonly HubCaller _phone = hub.Anonymous();
    private NewBranch _branch = null!;
    private string _code = "";

    public async Task InitializeAsync()
    {
        _branch = await NewBranch.FoundAsync(hub);
        _code = await _branch.GroupCodeAsync();
    }

    public Task DisposeAsync()
    {
        _phone.Dispose();
        _branch.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task An_officer_confirms_several_claims_at_once_and_each_signs_its_device_in_once()
    {
        var (first, second) = (await _branch.AddAsync("卢博"), await _branch.AddAsync("阿依古丽·买买提"));
        var ticket = await ClaimAsync("卢 博", $"+86 {first.Phone}");
        await ClaimAsync("阿依古丽•买买提", second.Phone!);
        (await _phone.SendAsync("/api/join/claim/enter", new { ticket })).Expect(HttpStatusCode.NotFound);
        (await _phone.SendAsync("/api/sign-in", new { number = first.Phone, password = NewBranch.Password })).Expect(
            HttpStatusCode.Unauthorized
        );
        Assert.Equal(2, (await _branch.Officer.WaitingAsync("claim"))!.Value.GetProperty("count").GetInt32());

        var claims = await _branch.ClaimsAsync();
        Assert.Equal(["matches", "matches"], claims.Select(static it => it.Text("verdict")));
        (await _branch.DecideAsync(confirm: true, claims)).Expect(HttpStatusCode.NoContent);

        Assert.Equal("confirmed", await StateAsync(ticket));
        Assert.Equal(2, await NotJoinedAsync());
        await ClaimAsync("卢博", first.Phone!);
        Assert.Equal("active", Assert.Single(await _branch.ClaimsAsync()).Text("verdict"));
        (await _branch.DecideAsync(confirm: false, await _branch.ClaimsAsync())).Expect(HttpStatusCode.NoContent);
        Assert.Equal(
            first.Id,
            (await _phone.SendAsync("/api/join/claim/enter", new { ticket }))
                .Expect(HttpStatusCode.OK)
                .Json.Text("member")
        );
        (await _phone.SendAsync("/api/join/claim/enter", new { ticket })).Expect(HttpStatusCode.NotFound);
        await _phone.SignInAsync(second.Phone!, NewBranch.Password);
        Assert.Empty(await _branch.ClaimsAsync());
        var database = hub.Services.GetRequiredService<HubDatabase>();
        Assert.Equal(_branch.Secretary.Id, await database.First<string>($"select {IdentityLock.Issuer(first.Id)}"));
        Assert.Equal(0, await NotJoinedAsync());

        async Task<int> NotJoinedAsync()
        {
            var turnout = (await _branch.JoiningAsync()).GetProperty("turnout");
            return turnout.GetProperty("people").GetInt32() - turnout.GetProperty("joined").GetInt32();
        }
    }

    [Fact]
    public async Task The_answers_to_a_claim_are_the_same_for_anybody_on_the_roster_or_not()
    {
        var (member, deputy) = (await _branch.AddAsync("卢博"), await _branch.AddAsync("沈行莹", Role.Deputy));
        var answers = new List<string>();

        foreach (
            var (name, phone) in new[]
            {
                ("卢博", member.Phone),
                ("卢博", "13900000000"),
                ("沈行莹", deputy.Phone),
                ("路人", "13900000001"),
            }
        )
        {
            var ticket = Moves.NewId("");
            // Only somebody who knows the roster could call this password too personal.
            var made = await _phone.SendAsync(
                "/api/join/claim",
                new
                {
                    code = _code,
                    ticket,
                    name,
                    phone,
                    password = $"w!{member.Number[4..]}Zq",
                }
            );
            var status = await _phone.SendAsync("/api/join/claim/status", new { ticket });
            answers.Add(Regex.Replace($"{made.Status} {made.Text} {status.Text}", "[0-9]", "0"));
        }

        Assert.Equal(
            """OK {"state":"waiting","digits":"0000"} {"state":"waiting","digits":"0000"}""",
            Assert.Single(answers.Distinct())
        );
    }

    [Fact]
    public async Task People_who_wait_behind_one_address_do_not_use_up_its_requests_and_false_tickets_do()
    {
        const int Limit = 3;
        string[] tickets = [await ClaimAsync("卢博", "13900000001"), await ClaimAsync("卢青", "13900000002")];
        hub.Settings.RequestsPerMinute = Limit;
        try
        {
            foreach (var ticket in tickets.SelectMany(static it => Enumerable.Repeat(it, Limit)))
            {
                Assert.Equal("waiting", await StateAsync(ticket));
            }

            (await _phone.GetAsync("/api/setup")).Expect(HttpStatusCode.OK);
            Assert.Contains("request.too-many", await FloodAsync(_ => tickets[0]));
            Assert.Contains("request.too-many", await FloodAsync(static nth => $"false {nth}"));
        }
        finally
        {
            hub.Settings.RequestsPerMinute = 0;
        }

        Task<string?[]> FloodAsync(Func<int, string> ticket) =>
            Task.WhenAll(
                Enumerable
                    .Range(0, 40)
                    .Select(async nth =>
                        (await _phone.SendAsync("/api/join/claim/status", new { ticket = ticket(nth) })).Rule
                    )
            );
    }

    [Fact]
    public async Task Two_claims_to_one_person_are_a_conflict_until_one_is_turned_down()
    {
        var member = await _branch.AddAsync("卢博");
        var wrong = await ClaimAsync("卢博", member.Phone!, "another quiet meadow 93");
        var seen = Assert.Single(await _branch.ClaimsAsync());
        // With the committee's code, after the officer has read the list.
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        _code = (await above.PostAsync($"/api/nodes/{Tenant.Root}/group-code"))
            .Expect(HttpStatusCode.OK)
            .Json.Text("secret");
        var right = await ClaimAsync("卢博", member.Phone!);

        (await _branch.DecideAsync(confirm: true, seen)).Expect(HttpStatusCode.Conflict, "invitation.claim");
        Assert.Equal(["conflict", "conflict"], (await _branch.ClaimsAsync()).Select(static it => it.Text("verdict")));
        (await _branch.DecideAsync(confirm: false, seen)).Expect(HttpStatusCode.NoContent);
        (await _branch.DecideAsync(confirm: true, await _branch.ClaimsAsync())).Expect(HttpStatusCode.NoContent);

        Assert.Equal(("refused", "confirmed"), (await StateAsync(wrong), await StateAsync(right)));
        await _phone.SignInAsync(member.Phone!, NewBranch.Password);
    }

    [Fact]
    public async Task No_claim_opens_an_officers_account_one_in_use_or_one_that_it_does_not_fit()
    {
        var (deputy, active, reset) = (
            await _branch.AddAsync("沈行莹", Role.Deputy),
            await _branch.AddAsync("卢博"),
            await _branch.AddAsync("何静")
        );
        await _branch.AddAsync("罗健");
        await _branch.AddAsync("吴桐", hasPhone: false);
        await _branch.AddAsync("王芳");
        await _branch.AddAsync("王芳");
        (await _branch.Officer.PostAsync($"/api/members/{reset.Id}/code")).Expect(HttpStatusCode.OK);
        var expected = new Dictionary<string, (string Phone, string Verdict)>
        {
            ["沈行莹"] = (deputy.Phone!, "officer"),
            ["卢博"] = (active.Phone!, "active"),
            ["何静"] = (reset.Phone!, "active"),
            ["罗健"] = (NewBranch.NewPhone(), "otherPhone"),
            ["吴桐"] = (deputy.Phone!, "phoneTaken"),
            ["王芳"] = (NewBranch.NewPhone(), "namesakes"),
            ["路人"] = (active.Phone!, "unknown"),
        };
        foreach (var (name, (phone, _)) in expected)
        {
            await ClaimAsync(name, phone);
        }

        await _phone.SignInAsync(active.Number, Person.Password);

        var claims = await _branch.ClaimsAsync();
        Assert.Equal(expected.Count, claims.Length);
        foreach (var claim in claims)
        {
            Assert.Equal(expected[claim.Text("name")].Verdict, claim.Text("verdict"));
            (await _branch.DecideAsync(confirm: true, claim)).Expect(HttpStatusCode.Conflict, "invitation.claim");
        }
    }

    [Fact]
    public async Task Another_branch_neither_sees_nor_decides_a_claim_and_its_code_reaches_nobody_here()
    {
        var member = await _branch.AddAsync("卢博");
        using var other = await NewBranch.FoundAsync(hub);
        await ClaimAsync("卢博", member.Phone!);
        var claim = Assert.Single(await _branch.ClaimsAsync());

        Assert.Empty(await other.ClaimsAsync());
        (await other.DecideAsync(confirm: true, claim)).Expect(HttpStatusCode.Conflict, "invitation.claim");
        _code = await other.GroupCodeAsync();
        await ClaimAsync("卢博", member.Phone!);
        Assert.Equal("unknown", Assert.Single(await other.ClaimsAsync()).Text("verdict"));
        Assert.Equal("matches", Assert.Single(await _branch.ClaimsAsync()).Text("verdict"));
    }

    [Fact]
    public async Task Where_the_roster_has_no_phone_a_confirmed_claim_enters_it()
    {
        var (member, phone) = (await _branch.AddAsync("卢博", hasPhone: false), NewBranch.NewPhone());
        await ClaimAsync("卢博", phone);

        var claim = Assert.Single(await _branch.ClaimsAsync());
        Assert.Equal("noPhone", claim.Text("verdict"));
        (await _branch.DecideAsync(confirm: true, claim)).Expect(HttpStatusCode.NoContent);

        Assert.Equal(member.Id, (await _phone.SignInAsync(phone, NewBranch.Password)).Json.Text("member"));
    }

    [Fact]
    public async Task A_groups_code_stays_until_it_is_renewed_and_expires_with_its_claims()
    {
        var ticket = await ClaimAsync("卢博", NewBranch.NewPhone());
        Assert.Equal(_code, await _branch.GroupCodeAsync());
        var renewed = await _branch.GroupCodeAsync(renew: true);
        (await _phone.SendAsync("/api/join/group", new { code = _code })).Expect(
            HttpStatusCode.NotFound,
            "invitation.group"
        );
        Assert.Equal(
            $$"""{"organisation":"第{{_branch.Secretary.Serial}}支部"}""",
            (await _phone.SendAsync("/api/join/group", new { code = renewed })).Text
        );

        hub.Clock.Advance(AccountLimits.CodeLife);

        (await _phone.SendAsync("/api/join/group", new { code = renewed })).Expect(
            HttpStatusCode.NotFound,
            "invitation.group"
        );
        (await _phone.SendAsync("/api/join/claim/status", new { ticket })).Expect(HttpStatusCode.NotFound);
        Assert.Empty(await _branch.ClaimsAsync());
    }

    [Theory]
    [InlineData("", "13900000000", NewBranch.Password, "invitation.name")]
    [InlineData("卢博", "139", NewBranch.Password, "phone.shape")]
    [InlineData("卢博", "13958472036", "lubo13958472036", "password.weak")]
    public async Task What_is_typed_wrongly_is_said_and_not_kept(
        string name,
        string phone,
        string password,
        string rule
    )
    {
        (
            await _phone.SendAsync(
                "/api/join/claim",
                new
                {
                    code = _code,
                    ticket = Moves.NewId(""),
                    name,
                    phone,
                    password,
                }
            )
        ).Expect(HttpStatusCode.BadRequest, rule);
        Assert.Empty(await _branch.ClaimsAsync());
    }

    private async Task<string> ClaimAsync(string name, string phone, string password = NewBranch.Password)
    {
        var ticket = Moves.NewId("");
        (
            await _phone.SendAsync(
                "/api/join/claim",
                new
                {
                    code = _code,
                    ticket,
                    name,
                    phone,
                    password,
                }
            )
        ).Expect(HttpStatusCode.OK);
        return ticket;
    }

    private async Task<string> StateAsync(string ticket) =>
        (await _phone.SendAsync("/api/join/claim/status", new { ticket })).Expect(HttpStatusCode.OK).Json.Text("state");
}
