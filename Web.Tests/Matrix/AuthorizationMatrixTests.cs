using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Silo.Hosting;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Every route and every hub method has a row, and every cell holds (S4).</summary>
[Trait("Tier", "gate")]
public sealed class AuthorizationMatrixTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly AuthorizationMatrix Table = AuthorizationMatrix.Load();

    private static readonly Dictionary<Person, HubCaller> Callers = [];

    /// <summary>For all rows that only read.</summary>
    private static Scene? _reading;

    public static TheoryData<string> Rows() => new(Script.Unscripted);

    [Fact]
    public void The_columns_are_the_standings() =>
        Assert.Equal(
            Standings
                .All.Select(static s => s.Name)
                .Concat(["finance", "operations", "publicist", "system", "security", "audit", "holder"]),
            Table.Columns
        );

    [Fact]
    public void Every_route_has_a_row_and_no_row_is_left_over()
    {
        var routes = hub
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .SelectMany(RowsOf)
            .Distinct()
            .Order();
        Assert.Equal(routes, Table.Rows.Where(static row => row.Contains(' ', StringComparison.Ordinal)).Order());
    }

    [Fact]
    public void Every_hub_method_has_a_row_and_no_row_is_left_over() =>
        Assert.Equal(
            typeof(ActivityHub)
                .GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
                .Where(static method => method.GetBaseDefinition().DeclaringType == typeof(ActivityHub))
                .Select(static method => method.Name)
                .Order(),
            Table.Rows.Where(static row => !row.Contains(' ', StringComparison.Ordinal)).Order()
        );

    /// <summary>A row that refuses everybody would also hold without any check of rights.</summary>
    [Fact]
    public void In_every_row_somebody_gets_through() =>
        Assert.Equal(
            ["ANY /api/{**unknown}"],
            Table.Rows.Where(static row => !Table.Cells(row).Any(AuthorizationMatrix.GetsThrough))
        );

    [Theory]
    [Trait("Category", "Slow")]
    [MemberData(nameof(Rows))]
    public async Task Every_cell_of_the_row_holds(string row)
    {
        var expected = new List<string>();
        var actual = new List<string>();
        // Each scene withdraws the study item and the correction of the one before.
        var reads =
            row.StartsWith("GET ", StringComparison.Ordinal)
            && !Rehearsals.NeedsClosed(row)
            && !row.Contains("/study/items/", StringComparison.Ordinal)
            && !row.Contains("/corrections/", StringComparison.Ordinal);
        var scene = reads ? _reading ??= await Scene.SetAsync(hub, founded: true) : null;
        // In a room the refusals come first, which saves a scene. Elsewhere the next scene also clears up after a success.
        var inRoom = row.Split('/') is [_] or [_, _, "gatherings", _, ..];
        var standings = Standings.All.OrderBy(it =>
            inRoom && AuthorizationMatrix.GetsThrough(Table.Expected(row, it.Name))
        );
        foreach (var (standing, person) in standings)
        {
            // Who reads or is refused changes nothing, so the next standing finds the scene untouched as well.
            scene ??= await Scene.SetAsync(
                hub,
                Rehearsals.NeedsClosed(row),
                Rehearsals.NeedsSettled(row),
                Rehearsals.NeedsVirtual(row),
                row
            );
            var outcome = await TryAsync(row, scene, person);
            expected.Add($"{standing}: {Table.Expected(row, standing)}");
            actual.Add($"{standing}: {outcome}");
            if (!reads && AuthorizationMatrix.GetsThrough(outcome))
            {
                scene = null;
            }
        }

        Assert.Equal(expected, actual);
    }

    [Theory]
    [Trait("Category", "Slow")]
    [InlineData(Duty.System)]
    [InlineData(Duty.Security)]
    [InlineData(Duty.Audit)]
    public async Task An_operator_opens_the_routes_of_their_duty_and_nothing_that_is_a_members(Duty duty)
    {
        var (scene, column, wrong) = (
            _reading ??= await Scene.SetAsync(hub, founded: true),
            duty.ToString().ToLowerInvariant(),
            new List<string>()
        );
        using var caller = hub.Anonymous();
        foreach (
            var row in Script.Unscripted.Where(row =>
                row.Contains(' ', StringComparison.Ordinal)
                && row != "ANY /hub"
                && Table.Expected(row, "anonymous") == "401"
            )
        )
        {
            caller.Operator ??= await hub.Services.OperatorSessionAsync(duty);
            var status = $"{(int)(await caller.SendAsync(Rehearsals.Request(row, scene, null, null))).Status}";
            if (status != (Table.ForPost(row, column) ?? "401"))
            {
                wrong.Add($"{row}: {status}");
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_token_never_votes_signs_consults_pays_or_touches_accounts()
    {
        var scene = _reading ??= await Scene.SetAsync(hub, founded: true);
        using var owner = await hub.SignInAsync(Tenant.OfficerAbove);
        using var program = await owner.ProgramAsync("read", "post", "summon");
        program.Token = owner.Token;
        Assert.Empty(TokenAccess.All.Keys.Except(Table.Rows));
        Assert.DoesNotContain(TokenAccess.All.Keys, static door =>
            Regex.IsMatch(door, "vot|poll|elect|sign|consult|dues|funds|password|code|session|token|admin")
        );

        foreach (var row in Table.Rows.Where(static row => row.Contains(" /api/", StringComparison.Ordinal)))
        {
            if (!TokenAccess.All.ContainsKey(row))
            {
                Assert.Equal(
                    (row, "token.scope"),
                    (row, (await program.SendAsync(Rehearsals.Request(row, scene, Tenant.OfficerAbove, null))).Rule)
                );
            }
            else if (row.StartsWith("GET ", StringComparison.Ordinal))
            {
                var own = await owner.SendAsync(Rehearsals.Request(row, scene, Tenant.OfficerAbove, null));
                Assert.Equal(
                    (row, own.Status),
                    (row, (await program.SendAsync(Rehearsals.Request(row, scene, Tenant.OfficerAbove, null))).Status)
                );
            }
        }
    }

    private async Task<string> TryAsync(string row, Scene scene, Person? person)
    {
        if (person is null)
        {
            using var stranger = hub.Anonymous();
            return await TryAsync(row, scene, null, stranger);
        }

        // Each person keeps one connection and session for all rows, until a row ends that session.
        if (
            Callers.TryGetValue(person, out var known)
            && known.Token is not null
            && await TryAsync(row, scene, person, known) is var outcome
            && !outcome.StartsWith("401", StringComparison.Ordinal)
        )
        {
            return outcome;
        }

        known?.Dispose();
        return await TryAsync(row, scene, person, Callers[person] = await hub.CallAsync(person));
    }

    internal async Task<string> TryAsync(string row, Scene scene, Person? person, HubCaller caller)
    {
        if (row.Contains(' ', StringComparison.Ordinal) && row != "ANY /hub")
        {
            var request = Rehearsals.Request(row, scene, person, caller.Token);
            Rehearsals.AssertSupplied(row, request.RequestUri!.OriginalString);
            var path = request.RequestUri.OriginalString;
            var body = request.Content is StringContent text ? await text.ReadAsStringAsync() : "{}";
            var reply = await caller.SendAsync(request);
            if (await caller.ConfirmedAsync(path, body, reply) is { } confirmed)
            {
                reply = await caller.PostAsync(path, confirmed);
            }

            if (reply.Cookie is not null)
            {
                // The row has replaced the session, perhaps with somebody else's.
                caller.Token = null;
            }

            AssertNoForeignNumber(row, person, reply.Text);
            return $"{(int)reply.Status}";
        }

        using var socket = await HubSocket.OpenAsync(hub.Origin, caller.Token, hub.Origin);
        if (socket.Status != 101 || row == "ANY /hub")
        {
            return socket.Status == 401 && person is not null
                ? $"401 with {await SessionsAsync(person, caller.Token!)}"
                : $"{socket.Status}";
        }

        if (Rehearsals.EntersFirst(row))
        {
            await socket.InvokeAsync("Join", Rehearsals.Arguments("Join", scene));
        }

        var answer = await socket.InvokeAsync(row, Rehearsals.Arguments(row, scene));
        AssertNoForeignNumber(row, person, answer.GetRawText());
        return HubSocket.OutcomeOf(answer);
    }

    // Who was signed in a moment before and is not let in: what the database knows of it.
    private async Task<string> SessionsAsync(Person person, string token)
    {
        var running = await hub
            .Services.GetRequiredService<AccountService>()
            .SessionsOf(person.Id, DateTimeOffset.MinValue);
        return $"session {SessionToken.IdOf(token)} of [{string.Join(", ", running)}] at {hub.Clock.GetUtcNow():O}";
    }

    // A1: a registration number is its owner's, whatever is asked and whoever asks.
    internal static void AssertNoForeignNumber(string row, Person? person, string text)
    {
        foreach (var other in Tenant.People.Where(p => p != person && !(person is null && row == "POST /api/sign-in")))
        {
            Assert.False(
                text.Contains(other.Number, StringComparison.Ordinal),
                $"{row} tells {person?.Key ?? "anonymous"} the number of {other.Key}."
            );
        }
    }

    private static IEnumerable<string> RowsOf(RouteEndpoint endpoint)
    {
        var pattern = "/" + endpoint.RoutePattern.RawText!.Trim('/');
        if (pattern.StartsWith(OrleansDashboard.Path, StringComparison.Ordinal))
        {
            // One door to all pages of Orleans's dashboard.
            return [$"GET {OrleansDashboard.Path}/version"];
        }

        var methods = endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods ?? [];
        return methods.Count == 0 ? [$"ANY {pattern}"] : methods.Select(method => $"{method} {pattern}");
    }
}
