using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Core;

[Trait("Database", "Both")]
public sealed class PartTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private static readonly string[] OptionalRoutes =
    [
        "/api/study",
        "/api/training",
        "/api/me/dues",
        $"/api/nodes/{Tenant.Branch}/elections",
        $"/api/nodes/{Tenant.Branch}/bulletins",
        "/api/task-books",
        "/api/enterprises",
        "/api/vacancies",
        "/api/agencies",
        "/api/activities",
    ];

    private HubCaller _root = null!;
    private HubCaller _officer = null!;

    public async Task InitializeAsync()
    {
        _root = await hub.CallAsync(Tenant.OfficerAbove);
        _officer = await hub.CallAsync(Tenant.Officer);
    }

    public async Task DisposeAsync()
    {
        await _root.SwitchAllAsync(on: true);
        _root.Dispose();
        _officer.Dispose();
    }

    [Fact]
    public async Task A_part_that_is_off_is_refused_with_a_sentence_and_comes_back_with_its_data()
    {
        var scene = await Scene.SetAsync(hub);
        using var member = await hub.CallAsync(Tenant.Member);
        var item = (await member.GetAsync($"/api/study/items/{scene.Study}")).Expect(HttpStatusCode.OK).Text;
        var waited = await KindsAsync(_officer, "/api/desk", "matters");
        Assert.Superset(new HashSet<string> { "venue" }, waited);
        Assert.Contains("service", await KindsAsync(member, "/api/me/cases", "items"));

        await _root.SwitchAllAsync(on: false);

        foreach (var route in OptionalRoutes)
        {
            var refused = (await _officer.GetAsync(route)).Expect(HttpStatusCode.Forbidden, "part.off");
            Assert.Contains("没有开启", refused.Json.GetProperty("zh").GetString(), StringComparison.Ordinal);
        }

        Assert.Equal(10, (await member.GetAsync("/api/me")).Json.GetProperty("off").GetArrayLength());
        Assert.Subset(
            new HashSet<string>
            {
                "card",
                "case",
                "census",
                "chat",
                "consultation",
                "correction",
                "declaration",
                "development",
                "flags",
                "minutes",
                "proposal",
                "transfer",
            },
            await KindsAsync(_officer, "/api/desk", "matters")
        );
        Assert.DoesNotContain("service", await KindsAsync(member, "/api/me/cases", "items"));
        Assert.Empty(
            (await KindsAsync(member, "/api/me/notices", "notices")).Intersect([
                "activity",
                "training",
                "election",
                "naming",
                "contact",
            ])
        );
        Assert.Equal(
            0,
            (await member.GetAsync("/api/today")).Json.GetProperty("study").GetProperty("items").GetArrayLength()
        );

        await _root.SwitchAllAsync(on: true);

        Assert.Equal(item, (await member.GetAsync($"/api/study/items/{scene.Study}")).Text);
        Assert.Superset(new HashSet<string> { "venue" }, await KindsAsync(_officer, "/api/desk", "matters"));
        Assert.Contains("service", await KindsAsync(member, "/api/me/cases", "items"));
    }

    [Fact]
    public async Task Appeals_reports_and_a_members_own_data_cannot_be_switched_off()
    {
        await _root.SwitchAllAsync(on: false);

        foreach (
            var route in (string[])
                [
                    "/api/me/decisions",
                    "/api/me/data.zip",
                    "/api/me/month",
                    "/api/me/hours",
                    "/api/me/life",
                    "/api/today/cards",
                ]
        )
        {
            (await _officer.GetAsync(route)).Expect(HttpStatusCode.OK);
        }

        (await _root.GetAsync("/api/disclosure-policy")).Expect(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Duties_that_rely_on_a_part_do_not_apply_while_it_is_off()
    {
        Assert.Superset(new HashSet<string> { "dues", "evaluation", "lesson" }, await DutiesAsync());

        (await _root.SwitchAsync(OptionalPart.Dues, on: false)).Expect(HttpStatusCode.NoContent);
        (await _root.SwitchAsync(OptionalPart.Elections, on: false)).Expect(HttpStatusCode.NoContent);

        var left = await DutiesAsync();
        Assert.Contains("lesson", left);
        Assert.Empty(left.Intersect(["dues", "evaluation", "election"]));

        async Task<HashSet<string>> DutiesAsync() =>
            Values((await _officer.GetAsync($"/api/nodes/{Tenant.Branch}/duties")).Json.GetProperty("rows"), "id");
    }

    [Fact]
    public async Task A_part_cannot_be_switched_on_without_the_one_that_it_is_built_on()
    {
        await _root.SwitchAllAsync(on: false);

        (await _root.SwitchAsync(OptionalPart.Training, on: true)).Expect(HttpStatusCode.Conflict, "part.needs");
    }

    [Fact]
    public async Task Dues_stay_on_while_a_payment_is_open()
    {
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute(
            $"""
            insert into dues_order (id, member, books, node, channel, fen, bill, state, at)
            values ('o-open', {Tenant.Spare.Id}, {Tenant.Root}, {Tenant.Branch}, 'Alipay', 100, '[]', 'Open', 0)
            """
        );

        (await _root.SwitchAsync(OptionalPart.Dues, on: false)).Expect(HttpStatusCode.Conflict, "dues.under-way");

        await database.Execute($"delete from dues_order where id = 'o-open'");
        (await _root.SwitchAsync(OptionalPart.Dues, on: false)).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task A_reset_account_can_be_confirmed_while_dues_are_off()
    {
        var person = await hub.AddMemberAsync();
        (await _root.SwitchAsync(OptionalPart.Dues, on: false)).Expect(HttpStatusCode.NoContent);
        var code = (await _officer.PostAsync($"/api/members/{person.Id}/code")).Json.GetProperty("code").GetString()!;
        using var member = hub.Anonymous();
        await member.SignInAsync(person.Number, code);
        (
            await member.PostAsync("/api/password", $$"""{"current":"{{code}}","next":"lantern walnut harbour 47"}""")
        ).Expect(HttpStatusCode.NoContent);

        var id = (await _root.WaitingAsync("identity"))!.Value.GetProperty("id").GetString();
        Assert.Equal(
            person.Name,
            (await _root.GetAsync("/api/identity-checks")).Json[0].GetProperty("name").GetString()
        );
        (
            await _root.PostAsync(
                $"/api/dues/requests/{id}",
                $$"""{"requestId":"{{Moves.Request()}}","grant":true,"answer":""}"""
            )
        ).Expect(HttpStatusCode.NoContent);

        Assert.Null(await _root.WaitingAsync("identity"));
    }

    private static async Task<HashSet<string>> KindsAsync(HubCaller caller, string route, string list) =>
        Values((await caller.GetAsync(route)).Expect(HttpStatusCode.OK).Json.GetProperty(list), "kind");

    private static HashSet<string> Values(JsonElement list, string field) =>
        [.. list.EnumerateArray().Select(it => it.GetProperty(field).GetString()!)];
}
