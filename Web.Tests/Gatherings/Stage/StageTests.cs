using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Slides, groups and replays through a whole hub. The parts share it, and its clock only moves forward.</summary>
[Trait("Database", "Both")]
public sealed partial class StageTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Device = "d-1";
    private static readonly Person Chair = Tenant.Officer,
        Member = Tenant.Member,
        Other = Tenant.NonRegistered;

    private IGatheringGrain Hall(string id) => hub.GrainFactory.GetGrain<IGatheringGrain>(id);

    /// <summary>With free talk; the chair and these people are inside.</summary>
    private async Task<string> Open(string type = "lesson", params Person[] people)
    {
        var id = TestGatherings.NewId();
        await Do(
            Chair,
            "/api/gatherings",
            new
            {
                id,
                node = Tenant.Branch,
                subtree = false,
                type,
                topic = "交接班",
                voice = "free",
            }
        );
        foreach (var person in people.Prepend(Chair))
        {
            await hub.SubmitAsync(id, new Enter(await hub.ActorAsync(person), Device));
        }

        return id;
    }

    private async Task<Reply> Send(Person person, HttpMethod method, string path, HttpContent? content = null)
    {
        using var caller = await hub.CallAsync(person);
        return await caller.SendAsync(
            new(method, path.StartsWith('/') ? path : $"/api/gatherings/{path}") { Content = content }
        );
    }

    private Task<Reply> Get(Person person, string path) => Send(person, HttpMethod.Get, path);

    private async Task<JsonElement> Read(Person person, string path, string field) =>
        (await Get(person, path)).Expect(HttpStatusCode.OK).Json.GetProperty(field);

    /// <summary>Posts, and expects success or else the given rule.</summary>
    private Task<Reply> Do(Person person, string path, object body, string? refused = null) =>
        hub.DoAsync(person, path.StartsWith('/') ? path : $"/api/gatherings/{path}", body, refused);
}
