using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Every list of people withholds the names that their members withhold (features A10).</summary>
[Trait("Database", "Both")]
public sealed class WithheldNamesTests(HubServer hub) : IClassFixture<HubServer>
{
    public static TheoryData<string, string> Lists =>
        new()
        {
            { $"/api/nodes/{Tenant.Root}/members", "members" },
            { $"/api/nodes/{Tenant.Branch}/counts/names?category=activist&relation=registered", "people" },
            { $"/api/org/nodes/{Tenant.Branch}/roster?day=", "members" },
            { $"/api/nodes/{Tenant.Branch}/people.csv?numbers=true", "" },
            { $"/api/nodes/{Tenant.Branch}/development", "lines" },
        };

    [Theory]
    [MemberData(nameof(Lists))]
    public async Task A_name_that_its_member_withholds_is_in_no_list_for_who_looks_from_above(string path, string lines)
    {
        path += path.EndsWith('=') ? $"{new HubCalendar().DateOf(hub.Clock.GetUtcNow()):yyyy-MM-dd}" : "";
        using var person = await hub.SignInAsync(Tenant.Activist);
        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        await ChooseAsync("members");
        var open = (await above.GetAsync(path)).Expect(HttpStatusCode.OK);
        Assert.Contains(Tenant.Activist.Name, Plain(open), StringComparison.Ordinal);

        foreach (var (audience, conflict) in new[] { ("nobody", ""), ("members", Tenant.OfficerAbove.Name) })
        {
            await ChooseAsync(audience, conflict);
            var seen = (await above.GetAsync(path)).Expect(HttpStatusCode.OK);
            foreach (var trace in new[] { Tenant.Activist.Name, Tenant.Activist.Id, Tenant.Activist.Number })
            {
                Assert.DoesNotContain(trace, Plain(seen), StringComparison.Ordinal);
            }

            // What adds up to a figure keeps its lines.
            Assert.Equal(Count(open) - (path.EndsWith("/members", StringComparison.Ordinal) ? 1 : 0), Count(seen));
            if (path.EndsWith("/members", StringComparison.Ordinal))
            {
                Assert.Equal(Count(open), seen.Json.GetProperty("total").GetInt32());
                Assert.False(
                    (await above.GetAsync($"{path}?q={Tenant.Activist.Name}")).Json.TryGetProperty("total", out _)
                );
            }

            if (!path.Contains(Tenant.Root, StringComparison.Ordinal))
            {
                Assert.Contains(
                    Tenant.Activist.Name,
                    Plain((await officer.GetAsync(path)).Expect(HttpStatusCode.OK)),
                    StringComparison.Ordinal
                );
            }
        }

        int Count(Reply reply) =>
            lines.Length == 0
                ? reply.Text.Count(static sign => sign == '\n')
                : reply
                    .Json.GetProperty(
                        lines == "members" && path.EndsWith("/members", StringComparison.Ordinal) ? "lines" : lines
                    )
                    .GetArrayLength();

        async Task ChooseAsync(string audience, params string[] conflicts) =>
            (
                await person.PostAsync(
                    "/api/me/privacy",
                    JsonSerializer.Serialize(
                        new
                        {
                            requestId = TestGatherings.NewId(),
                            audience,
                            conflicts,
                        }
                    )
                )
            ).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task Who_hides_is_in_no_audit_of_those_above()
    {
        await HideAsync(Tenant.Spare);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        foreach (var kind in new[] { "privacy", "privacy.set", "" })
        {
            Assert.DoesNotContain(
                "\"action\":\"privacy.set\"",
                (await above.GetAsync($"/api/audit?node={Tenant.Branch}&kind={kind}")).Expect(HttpStatusCode.OK).Text,
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task The_audit_names_who_hides_neither_as_who_did_it_nor_as_whom_it_was_about()
    {
        await HideAsync(Tenant.Member);
        var gathering = await hub.OpenAsync();
        using var person = await hub.SignInAsync(Tenant.Member);
        (await person.PostAsync($"/api/gatherings/{gathering}/excuse", """{"reason":"出差"}""")).Expect(
            HttpStatusCode.NoContent
        );
        await hub.SubmitAsync(gathering, new Mute(await hub.ActorAsync(Tenant.Officer), Tenant.Member.Id, "离题"));
        await hub.AskCardAsync();
        await hub.MoveAsync();
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        var seen = (await above.GetAsync($"/api/audit?node={Tenant.Branch}")).Expect(HttpStatusCode.OK);
        Assert.All(["member.mute", "card.AskCard", "transfer.passed"], action =>
            Assert.Contains(action, seen.Text, StringComparison.Ordinal)
        );
        Assert.Contains(Tenant.Officer.Name, Plain(seen), StringComparison.Ordinal);
        Assert.DoesNotContain(Tenant.Member.Name, Plain(seen), StringComparison.Ordinal);
        Assert.DoesNotContain($"\"{Tenant.Member.Id}\"", seen.Text, StringComparison.Ordinal);
        await ChooseAsync(Tenant.Member, "members");
    }

    [Fact]
    public async Task Who_only_summons_in_a_virtual_branch_reads_no_roster_and_sets_no_lasting_rules()
    {
        var group = await hub.FoundAsync();
        using var member = await hub.SignInAsync(Tenant.Member);
        using var leader = await hub.SignInAsync(Tenant.NonRegistered);
        var id = TestGatherings.NewId();
        (await member.PostAsync("/api/gatherings", TestGatherings.Body(id, node: group))).Expect(
            HttpStatusCode.Created
        );
        foreach (var path in new[] { "roster", "attendance.csv" })
        {
            (await member.GetAsync($"/api/gatherings/{id}/{path}")).Expect(
                HttpStatusCode.Forbidden,
                "virtual.leader-only"
            );
            (await leader.GetAsync($"/api/gatherings/{id}/{path}")).Expect(HttpStatusCode.OK);
        }

        var rules = new SetPostingRules(await hub.ActorAsync(Tenant.Member), "听我的");
        Assert.Equal(
            "virtual.leader-only",
            (await hub.GrainFactory.GetGrain<IGatheringGrain>(id).Submit("test", [rules]))[0].Refusal?.Rule
        );
    }

    [Fact]
    public async Task The_roster_of_a_virtual_branch_names_to_the_officers_in_charge_only_who_lets_them()
    {
        var group = await hub.FoundAsync();
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        using var leader = await hub.SignInAsync(Tenant.NonRegistered);
        var path = $"/api/virtual-branches/{group}/members";
        await ChooseAsync(Tenant.Member, "members");
        Assert.Equal([Tenant.NonRegistered.Id, Tenant.Member.Id], await MembersAsync(above, path));
        await HideAsync(Tenant.Member);

        Assert.Equal([Tenant.NonRegistered.Id, ""], await MembersAsync(above, path));
        Assert.DoesNotContain(Tenant.Member.Name, Plain(await above.GetAsync(path)), StringComparison.Ordinal);
        Assert.Empty(await MembersAsync(above, path + "?q=member"));
        Assert.Equal([Tenant.NonRegistered.Id, Tenant.Member.Id], await MembersAsync(leader, path));

        static async Task<string[]> MembersAsync(HubCaller caller, string path) =>
            [
                .. (await caller.GetAsync(path))
                    .Expect(HttpStatusCode.OK)
                    .Json.GetProperty("members")
                    .EnumerateArray()
                    .Select(static m => m.GetProperty("member").GetString()!),
            ];
    }

    [Fact]
    public async Task A_census_line_without_its_name_has_a_key_that_is_good_in_this_census_alone()
    {
        var census = await hub.CensusAsync();
        await HideAsync(Tenant.Member);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        var lines = (await above.GetAsync($"/api/censuses/{census}/lines")).Expect(HttpStatusCode.OK);
        Assert.DoesNotContain(Tenant.Member.Id, lines.Text, StringComparison.Ordinal);
        var key = lines
            .Json.GetProperty("lines")
            .EnumerateArray()
            .Single(static line =>
                line.GetProperty("name").GetString() == "" && line.GetProperty("category").GetString() == "full"
            )
            .GetProperty("member")
            .GetString();

        Assert.Equal(HttpStatusCode.NotFound, (await above.PostAsync($"/api/members/{key}/code", "{}")).Status);
        (
            await above.PostAsync($"/api/censuses/{census}/answer", $$"""{"answer":"pocket","member":"{{key}}"}""")
        ).Expect(HttpStatusCode.OK);
        using var person = await hub.SignInAsync(Tenant.Member);
        var own = (await person.GetAsync("/api/censuses"))
            .Json.EnumerateArray()
            .Single(it => it.GetProperty("census").GetProperty("id").GetString() == census);
        Assert.Equal("pocket", own.GetProperty("answer").GetString());
    }

    private Task HideAsync(Person who) => ChooseAsync(who, "nobody");

    private async Task ChooseAsync(Person who, string audience)
    {
        using var person = await hub.SignInAsync(who);
        (
            await person.PostAsync(
                "/api/me/privacy",
                $$"""{"requestId":"{{TestGatherings.NewId()}}","audience":"{{audience}}","conflicts":[]}"""
            )
        ).Expect(HttpStatusCode.NoContent);
    }

    private static string Plain(Reply reply) => reply.Text.StartsWith('{') ? Regex.Unescape(reply.Text) : reply.Text;

    [Fact]
    public async Task An_instructor_sees_no_roster_of_a_past_day()
    {
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(
                RosterPlan.Empty with
                {
                    Offices = [new RosterOffice(Tenant.OffRoster.Id, Role.Instructor, Tenant.Branch)],
                }
            );
        using var instructor = await hub.SignInAsync(Tenant.OffRoster);
        var day = new HubCalendar()
            .DateOf(hub.Clock.GetUtcNow())
            .ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
        (await instructor.GetAsync($"/api/org/nodes/{Tenant.Branch}/roster?day={day}")).Expect(HttpStatusCode.NotFound);
        (await instructor.GetAsync($"/api/org/members/{Tenant.Member.Id}/place?day={day}")).Expect(
            HttpStatusCode.NotFound
        );
    }

    [Fact]
    public async Task Who_leads_a_virtual_branch_keeps_no_rolls_and_reads_no_audit()
    {
        var group = await hub.FoundAsync();
        using var founder = await hub.SignInAsync(Tenant.NonRegistered);
        foreach (
            var path in new[]
            {
                $"/api/nodes/{group}/people.csv",
                $"/api/nodes/{group}/people.xlsx?numbers=true",
                $"/api/audit?node={group}",
                "/api/rolls",
                "/api/corrections",
            }
        )
        {
            Assert.Equal(HttpStatusCode.Forbidden, (await founder.GetAsync(path)).Status);
        }
    }
}
