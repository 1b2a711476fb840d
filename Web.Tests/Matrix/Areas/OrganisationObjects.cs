using System.Text.Json.Nodes;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

internal sealed class OrganisationObjects(Setting on)
{
    private const string Enterprise = $"/api/enterprises/{OrganisationFixture.Enterprise}";

    public Task MakeAsync() =>
        on.Operation.Words switch
        {
            ["setup", var step, ..] => SetupAsync(step),
            ["imports"] when !on.Operation.Reads => CheckedRosterAsync("/api/imports"),
            ["imports", "{id}"] => CheckedRosterAsync("/api/imports"),
            ["sign-in", "second-step"] => SecondStepAsync(),
            ["me", "factors", "app"] => AuthenticatorAsync(),
            ["hand-over", "take"] => HandOverAsync(),
            ["join", "slip", ..] => SlipAsync(),
            ["join", .. var steps] => ClaimAsync(steps[^1]),
            [_, "tokens", "{id}"] => TokenAsync(),
            ["enterprises", _, "withdraw"] => DeclaredAsync(),
            ["enterprises", _, "end"] => EnterpriseAsync(),
            ["org", "nodes", _, "move" or "merge" or "dissolve"] => BranchAsync(),
            ["members", _, "code"] => MemberAsync(),
            ["owner-checks", _] => ResetAccountAsync(),
            _ => Task.CompletedTask,
        };

    private async Task SetupAsync(string step)
    {
        // Opens the set-up again, which is far quicker than a new hub after each first secretary.
        await on.Database.Execute($"update setup set ended_at = null");
        await on.Database.Execute($"delete from session");
        await on.Database.Execute($"delete from participation");
        await on.Database.Execute($"update credential set must_change = 1");
        var link = await on.Get<SetupLinks>().Issue(alone: true);
        Assert.NotNull(link);
        on.Headers[SetupRoutes.Header] = link;
        var root = await on.Database.First<string>($"select id from node where parent is null")
            ?? (await on.PostAsync(null, "/api/setup/organisation", new { name = "第二支部", kind = "branch" }))
                .GetProperty("organisation")
                .Text("id");
        if (on.Operation.Words is [_, "roster"])
        {
            await CheckedRosterAsync(on.Operation.Path);
        }

        if (step == "secretary")
        {
            var serial = 100 + await on.Database.First<int>($"select count(*) from member");
            var first = new Person(
                $"first{serial}",
                serial,
                root,
                Category.Full,
                Relation.Registered,
                MustChange: true
            );
            await on.Get<RosterWriter>().ImportAsync(new RosterPlan([], [Tenant.RowOf(first)], []));
            on.Given["member"] = first.Id;
        }
    }

    private async Task CheckedRosterAsync(string route)
    {
        using var caller = on.Operation.NeedsEmptyHub
            ? on.Hub.Anonymous()
            : await on.Hub.CallAsync(Tenant.OfficerAbove);
        var lines = await caller.SendAsync(on.Request("POST", $"{route}/check", Sending.Roster()));
        var report = JsonNode.Parse(lines.Text.Trim().Split('\n')[^1])!["report"]!;
        (on.Given["?hash"], on.Given["?tree"]) = (
            (string?)report["hash"],
            (string?)report["tree"] ?? new string('0', 64)
        );
    }

    private async Task SecondStepAsync()
    {
        var person = await on.Hub.AddSecretaryAsync();
        var key = (await on.PostAsync(person, "/api/me/factors/app/offer", new { })).Text("key");
        var added = await on.PostAsync(person, "/api/me/factors/app", new { code = Authenticator.Code(key, on.Now) });
        await on.Holder.SendAsync("/api/sign-in", new { number = person.Number, password = Person.Password });
        (on.Given["code"], on.Given["passkey"]) = (added.GetProperty("codes")[0].GetString(), null);
    }

    private async Task AuthenticatorAsync()
    {
        var person = await on.Hub.AddSecretaryAsync();
        await on.Holder.SignInAsync(person.Number, Person.Password);
        var key = (await on.PostAsync(null, "/api/me/factors/app/offer", new { })).Text("key");
        on.Given["code"] = Authenticator.Code(key, on.Now);
    }

    private async Task HandOverAsync() =>
        on.GiveKey("code", (await on.PostAsync(Tenant.Member, "/api/hand-over", new { })).Text("code"));

    private async Task SlipAsync()
    {
        using var branch = await NewBranch.FoundAsync(on.Hub);
        on.GiveKey("code", await branch.SlipAsync(await branch.AddAsync("卢博")));
    }

    private async Task ClaimAsync(string step)
    {
        using var branch = await NewBranch.FoundAsync(on.Hub);
        var (member, code, ticket) = (await branch.AddAsync("卢博"), await branch.GroupCodeAsync(), Moves.NewId(""));
        (on.Given["name"], on.Given["phone"]) = (member.Name, member.Phone);
        on.GiveKey("code", code);
        on.GiveKey("ticket", ticket);
        if (step is "status" or "enter")
        {
            await on.PostAsync(
                null,
                "/api/join/claim",
                new
                {
                    code,
                    ticket,
                    member.Name,
                    member.Phone,
                    NewBranch.Password,
                }
            );
            await branch.DecideAsync(confirm: true, await branch.ClaimsAsync());
        }
    }

    private async Task TokenAsync()
    {
        using var owner = await on.Hub.CallAsync(Tenant.Officer);
        await on.Database.Execute($"delete from api_token");
        using var program = await owner.ProgramAsync("read");
        await on.FindAsync($"select id from api_token");
    }

    private async Task DeclaredAsync() =>
        on.Given["id"] = (
            await on.PostAsync(Tenant.Officer, $"{Enterprise}/declare", new { name = Moves.NewId(), category = "full" })
        ).Text("id");

    private async Task EnterpriseAsync()
    {
        var id = Moves.NewId("e-");
        await on.PostAsync(
            Tenant.OfficerAbove,
            "/api/enterprises",
            new
            {
                id,
                name = id,
                staff = 3,
                node = Tenant.Branch,
            }
        );
        on.Given["/id"] = id;
    }

    private async Task BranchAsync() => on.Given["/id"] = (await on.Hub.AddSecretaryAsync()).Node;

    private async Task ResetAccountAsync()
    {
        var (id, member) = (Moves.NewId("d-"), await on.Hub.AddMemberAsync());
        await on.Database.Execute(
            $"""
            insert into dues_request (id, member, kind, state, desk, since, quarters, note, answer, at, is_reset)
            values ({id}, {member.Id}, 'Identity', 'Pending', {Tenant.Branch}, {new DateOnly(
                2026,
                1,
                1
            )}, 0, '本人请求确认', '', {on.Now}, 1)
            """
        );
        on.Given["/id"] = id;
    }

    private async Task MemberAsync() => on.Given["/id"] = (await on.Hub.AddSecretaryAsync()).Id;
}
