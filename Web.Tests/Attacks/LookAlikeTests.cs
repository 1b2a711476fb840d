using System.Net;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Attacks;

/// <summary>
/// S10: what is not for you cannot be told from what is not there: status, body and headers are the same.
/// </summary>
[Trait("Category", "Slow")]
public sealed class LookAlikeTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly AuthorizationMatrix Table = AuthorizationMatrix.Load();

    public static TheoryData<string> Rows =>
        new(
            Table.Rows.Where(static row =>
                row.Contains("{id}", StringComparison.Ordinal) && Table.Expected(row, "off-roster") == "404"
            )
        );

    public static TheoryData<string> Methods =>
        new(
            Table.Rows.Where(static row =>
                !row.Contains(' ', StringComparison.Ordinal) && Table.Expected(row, "off-roster") == "request.not-found"
            )
        );

    // The transfer and the card lead to the other branch: its secretary is a party of both, leads the club and audits this branch.
    private static Person[] PeopleFor(string row) =>
        row.Contains("/api/transfers/", StringComparison.Ordinal)
        || row.Contains("/api/cards/", StringComparison.Ordinal)
            ? [Tenant.OffRoster, Tenant.NonRegistered]
        : Array.Exists(["/clubs", "/branch-audits/", "/findings/", "/ledger"], part =>
            row.Contains(part, StringComparison.Ordinal)
        )
            ? [Tenant.OffRoster]
        : [Tenant.OffRoster, Tenant.OfficerElsewhere];

    [Theory]
    [MemberData(nameof(Rows))]
    public async Task S10_a_foreign_thing_and_none_get_the_same_answer(string row)
    {
        var scene = await Scene.ForRefusalsAsync(hub, row);
        foreach (var person in PeopleFor(row))
        {
            var none = new Scene(
                TestGatherings.NewId(),
                1,
                1,
                1,
                "p-" + TestGatherings.NewId()[2..],
                "q-" + TestGatherings.NewId()[2..],
                Virtuals.NewId()
            );
            using var caller = await hub.CallAsync(person);
            var foreign = await caller.SendAsync(Rehearsals.Request(row, scene, person, caller.Token));
            var missing = Rehearsals.Request(row, none, person, caller.Token);
            // Some rehearse at the tenant's own branch, whatever the scene.
            missing.RequestUri = new Uri(
                missing.RequestUri!.ToString().Replace(Tenant.Branch, "b-none", StringComparison.Ordinal),
                UriKind.Relative
            );

            var nothing = await caller.SendAsync(missing);
            Assert.Equal(HttpStatusCode.NotFound, nothing.Status);
            Assert.Equal(Look(nothing), Look(foreign));
        }
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public async Task S10_a_foreign_room_and_none_get_the_same_answer(string method)
    {
        var scene = await Scene.ForRefusalsAsync(hub, method);
        var none = scene with { Gathering = TestGatherings.NewId() };
        using var caller = await hub.CallAsync(Tenant.OffRoster);
        using var socket = await HubSocket.OpenAsync(hub.Origin, caller.Token, hub.Origin);
        string[] missing = method is "WatchBranch" or "WatchParticipation"
            ? ["\"b-none\"", "true"]
            : Rehearsals.Arguments(method, none);
        var (foreign, nothing) = (
            await socket.InvokeAsync(method, Rehearsals.Arguments(method, scene)),
            await socket.InvokeAsync(method, missing)
        );
        Assert.Equal(nothing.ToString(), foreign.ToString());
    }

    // A virtual branch's card is public, so the matrix has no row for it here. What goes on inside is not.
    [Fact]
    public async Task S10_the_inside_of_a_foreign_virtual_branch_and_of_none_get_the_same_answer()
    {
        var branch = await hub.FoundAsync();
        using var founder = await hub.CallAsync(Tenant.NonRegistered);
        using var stranger = await hub.CallAsync(Tenant.OffRoster);
        foreach (var page in new[] { "", "/online" })
        {
            (await founder.GetAsync($"/api/nodes/{branch}{page}")).Expect(HttpStatusCode.OK);
            var foreign = await stranger.GetAsync($"/api/nodes/{branch}{page}");
            var nothing = await stranger.GetAsync($"/api/nodes/{Virtuals.NewId()}{page}");
            Assert.Equal(HttpStatusCode.NotFound, foreign.Status);
            Assert.Equal(Look(nothing), Look(foreign));
        }
    }

    private static string Look(Reply reply) =>
        string.Join(
            '\n',
            [
                $"{reply.Status}",
                reply.Text,
                .. reply
                    .Headers.Concat(reply.ContentHeaders)
                    .Where(static header => header.Key != "Date")
                    .Select(static header => $"{header.Key}: {string.Join(',', header.Value)}")
                    .Order(),
            ]
        );
}
