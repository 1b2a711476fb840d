using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

[Trait("Database", "Both")]
public sealed class PeopleSearchTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task A_person_is_found_by_name_pinyin_or_initials_and_by_phone_only_for_who_keeps_the_file()
    {
        var lubo = new Person("lubo", 9_001, Tenant.Branch, Category.Full, Relation.Registered);
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([], [Tenant.RowOf(lubo) with { Name = "卢博", Phone = "13800000003" }], []));

        foreach (var words in (string[])["lb", "LB", "lu bo", "ｌｕｂｏ", "博", "138 0000 0003", "0003"])
        {
            Assert.Equal(["卢博"], await FindAsync(Tenant.Officer, words));
        }

        Assert.Equal(["卢博"], await FindAsync(Tenant.Member, "lb"));
        Assert.Empty(await FindAsync(Tenant.Member, "13800000003"));
        Assert.Empty(await FindAsync(Tenant.OfficerElsewhere, "lb"));
        Assert.Empty(await FindAsync(Tenant.Officer, "%"));
    }

    [Fact]
    public async Task The_inbox_names_a_person_apart_from_its_lines_and_the_member_sees_that_look()
    {
        var person = await hub.AddMemberAsync();
        using var member = await hub.CallAsync(person);
        using var officer = await hub.CallAsync(Tenant.Officer);
        (
            await member.PostAsync(
                "/api/me/corrections",
                $$"""{"requestId":"{{Moves.Request()}}","field":"phone","wanted":"13900000077","reason":"换了手机号"}"""
            )
        ).Expect(HttpStatusCode.OK);

        // Looks at the whole branch, by other tests, are among them.
        var before = await LooksAsync();
        var line = (await officer.WaitingAsync("correction"))!.Value;
        Assert.DoesNotContain(person.Key, line.GetRawText(), StringComparison.Ordinal);
        Assert.True(line.GetProperty("named").GetBoolean());
        Assert.Equal(before, await LooksAsync());

        var name = (await officer.GetAsync("/api/desk/names"))
            .Json.EnumerateArray()
            .Single(static it => it.GetProperty("kind").ValueEquals("correction"));

        Assert.Equal(
            (person.Name, "13900000077"),
            (name.GetProperty("name").GetString(), name.GetProperty("detail").GetString())
        );
        var after = await LooksAsync();
        Assert.Equal(["members.look", .. before], after);
        await officer.PostAsync(
            $"/api/corrections/{name.GetProperty("id")}/decide",
            $$"""{"requestId":"{{Moves.Request()}}","apply":true}"""
        );
        Assert.Contains("correctionAnswered", (await member.GetAsync("/api/me/notices")).Json.Texts("notices", "kind"));

        async Task<string[]> LooksAsync() =>
            [.. (await member.GetAsync("/api/me/looks")).Json.Texts("looks", "action")];
    }

    private async Task<string[]> FindAsync(Person by, string words)
    {
        using var caller = await hub.CallAsync(by);
        var found = (await caller.PostAsync("/api/search/people", $$"""{"words":"{{words}}"}""")).Expect(
            HttpStatusCode.OK
        );
        return [.. found.Json.EnumerateArray().Select(static it => it.GetProperty("name").GetString()!)];
    }
}
