using System.Net;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>Coverage over HTTP: what instructors see, and that looks are on record.</summary>
[Trait("Database", "Both")]
public sealed class InstructorTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task An_instructor_sees_figures_and_their_enterprises_but_no_members_and_looks_at_gap_lists_are_on_record()
    {
        var (person, id) = (await hub.AddMemberAsync(), $"e-{Guid.NewGuid():N}"[..24]);
        using var above = await hub.SignInAsync(Tenant.OfficerAbove);
        (
            await above.PostAsync(
                "/api/enterprises",
                Body(
                    $"\"id\":\"{id}\",\"name\":\"益邻社工\",\"staff\":6,\"node\":\"{Tenant.Branch}\",\"kind\":\"social\""
                )
            )
        ).Expect(HttpStatusCode.OK);
        (
            await above.PostAsync($"/api/enterprises/{id}/declare", Body("\"name\":\"孙申报\",\"category\":\"full\""))
        ).Expect(HttpStatusCode.OK);
        (
            await above.PostAsync(
                $"/api/nodes/{Tenant.Branch}/offices",
                Body($"\"member\":\"{person.Id}\",\"role\":\"instructor\",\"years\":1")
            )
        ).Expect(HttpStatusCode.NoContent);
        (
            await above.PostAsync(
                $"/api/enterprises/{id}/ties",
                Body($"\"member\":\"{person.Id}\",\"kind\":\"instructor\",\"node\":\"{Tenant.Branch}\"")
            )
        ).Expect(HttpStatusCode.OK);
        Assert.Contains(
            id,
            (await above.GetAsync("/api/gaps/enterprises?list=b&kind=social")).Json.GetRawText(),
            StringComparison.Ordinal
        );

        using var instructor = await hub.SignInAsync(person);
        Assert.Equal(
            id,
            (await instructor.GetAsync("/api/me/enterprises"))
                .Json.GetProperty("ties")
                .EnumerateArray()
                .Single()
                .GetProperty("enterprise")
                .GetString()
        );
        Assert.Equal(
            0,
            (await instructor.GetAsync($"/api/enterprises/{id}"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("declared")
                .GetArrayLength()
        );
        (await instructor.GetAsync("/api/gaps/members")).Expect(HttpStatusCode.Forbidden);
        (await instructor.PostAsync($"/api/enterprises/{id}/visits", Body("\"withdraw\":null"))).Expect(
            HttpStatusCode.NoContent
        );
        var figures = (await instructor.GetAsync("/api/coverage")).Expect(HttpStatusCode.OK).Json;
        Assert.False(figures.GetProperty("mayName").GetBoolean());
        Assert.Equal(
            "effectiveByGatherings",
            figures.GetProperty("rows")[0].GetProperty("effective").GetProperty("definition").GetString()
        );

        Assert.DoesNotContain(
            id,
            (await above.GetAsync("/api/gaps/enterprises?list=b&kind=social")).Json.GetRawText(),
            StringComparison.Ordinal
        );
        (await above.GetAsync($"/api/gaps/members?node={Tenant.Branch}")).Expect(HttpStatusCode.OK);
        Assert.Contains(await Audit.OfAsync(hub, Tenant.Branch), static row => row.Action == "gap.members.look");
        (
            await above.PostAsync(
                $"/api/nodes/{Tenant.Branch}/offices/end",
                Body($"\"member\":\"{person.Id}\",\"role\":\"instructor\",\"reason\":\"调离\"")
            )
        ).Expect(HttpStatusCode.NoContent);
        (await instructor.GetAsync($"/api/enterprises/{id}")).Expect(HttpStatusCode.NotFound);
    }

    private static string Body(string fields) => $$"""{"requestId":"{{Moves.Request()}}",{{fields}}}""";
}
