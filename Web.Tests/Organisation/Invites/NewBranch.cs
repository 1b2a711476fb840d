using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>
/// A branch of a test's own below the tenant's committee. Its secretary has signed in; whoever is added has not.
/// </summary>
internal sealed class NewBranch(HubServer hub, Person secretary, HubCaller officer) : IDisposable
{
    public const string Password = "lantern walnut harbour 47";

    private static int _serial = 50_000;

    public string Id => secretary.Node;

    public Person Secretary => secretary;

    public HubCaller Officer => officer;

    public static async Task<NewBranch> FoundAsync(HubServer hub)
    {
        var secretary = await hub.AddSecretaryAsync();
        return new NewBranch(hub, secretary, await hub.SignInAsync(secretary));
    }

    public static string NewPhone() => $"137000{Interlocked.Increment(ref _serial)}";

    /// <summary>As an import leaves them: with a first code that they have not used.</summary>
    public async Task<RosterMember> AddAsync(string name, Role? post = null, bool hasPhone = true)
    {
        var serial = Interlocked.Increment(ref _serial);
        var person = new Person(
            $"invited{serial}",
            serial % 10_000,
            Id,
            Category.Full,
            Relation.Registered,
            MustChange: true
        );
        var row = Tenant.RowOf(person) with
        {
            Number = RegistrationNumber.Mint(110_108, 2018, 7, person.Serial),
            Name = name,
            Phone = hasPhone ? NewPhone() : null,
        };
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([], [row], post is { } role ? [new RosterOffice(row.Id, role, Id)] : []));
        return row;
    }

    public async Task<string> SlipAsync(RosterMember member, HubCaller? by = null) =>
        (await (by ?? officer).SendAsync($"/api/nodes/{Id}/slips", new { members = new[] { member.Id } }))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("slips")[0]
            .Text("code");

    public async Task<string> GroupCodeAsync(bool renew = false) =>
        (await officer.SendAsync($"/api/nodes/{Id}/group-code", new { renew }))
            .Expect(HttpStatusCode.OK)
            .Json.Text("secret");

    public async Task<JsonElement> JoiningAsync() =>
        (await officer.GetAsync($"/api/nodes/{Id}/joining")).Expect(HttpStatusCode.OK).Json;

    public async Task<JsonElement[]> ClaimsAsync() =>
        [.. (await JoiningAsync()).GetProperty("claims").EnumerateArray()];

    public Task<Reply> DecideAsync(bool confirm, params JsonElement[] claims) =>
        officer.SendAsync(
            $"/api/nodes/{Id}/claims",
            new
            {
                requestId = Moves.Request(),
                claims = claims.Select(static it => it.Text("id")),
                confirm,
            }
        );

    public void Dispose() => officer.Dispose();
}

internal static class JsonCalls
{
    public static Task<Reply> SendAsync(this HubCaller caller, string path, object body) =>
        caller.PostAsync(path, JsonSerializer.Serialize(body));

    public static string Text(this JsonElement json, string name) => json.GetProperty(name).GetString()!;

    public static string[] Texts(this JsonElement json, string list, string name) =>
        [.. json.GetProperty(list).EnumerateArray().Select(it => it.Text(name))];
}
