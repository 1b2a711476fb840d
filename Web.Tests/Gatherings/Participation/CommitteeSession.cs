using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>A new committee with its secretary, to which a test adds organisations and people before it opens a session.</summary>
internal sealed class CommitteeSession
{
    private static int _serial = 5_000;

    private readonly HubServer _hub;
    private readonly List<RosterNode> _nodes = [];
    private readonly List<Person> _people = [];
    private readonly List<RosterOffice> _offices = [];

    public CommitteeSession(HubServer hub)
    {
        _hub = hub;
        Committee = Moves.NewId("b-");
        _nodes.Add(
            new RosterNode(Committee, Tenant.Root, NodeKind.Committee, "总部党委", $"/{Tenant.Root}/{Committee}/")
        );
        Chair = AddPerson(Committee, Role.Secretary);
    }

    public string Id { get; } = TestGatherings.NewId();
    public string Committee { get; }
    public Person Chair { get; }

    public string AddUnit(string name, string? above = null, NodeKind kind = NodeKind.Branch)
    {
        var (id, parent) = (Moves.NewId("b-"), _nodes.Single(it => it.Id == (above ?? Committee)));
        _nodes.Add(new RosterNode(id, parent.Id, kind, name, $"{parent.Path}{id}/"));
        return id;
    }

    public Person AddPerson(string node, Role? role = null, bool isActivated = true)
    {
        var serial = Interlocked.Increment(ref _serial);
        _people.Add(
            new Person($"s{serial}", serial, node, Category.Full, Relation.Registered, MustChange: !isActivated)
        );
        _offices.AddRange(role is { } post ? [new RosterOffice(_people[^1].Id, post, node)] : []);
        return _people[^1];
    }

    /// <param name="host">The committee's secretary, unless another officer calls their own organisation.</param>
    public async Task OpenAsync(Person? host = null)
    {
        await _hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([.. _nodes], [.. _people.Select(Tenant.RowOf)], [.. _offices]));
        host ??= Chair;
        var body = TestGatherings.Body(Id, host.Node).Replace("false", "true", StringComparison.Ordinal);
        using var caller = await _hub.CallAsync(host);
        (await caller.PostAsync("/api/gatherings", body)).Expect(HttpStatusCode.Created);
    }

    /// <summary>The lines of an organisation's people as this person gets them.</summary>
    public async Task<JsonElement[]> PeopleAsync(Person reader, string node, bool withBelow = true)
    {
        using var caller = await _hub.CallAsync(reader);
        var answer = await caller.GetAsync($"/api/gatherings/{Id}/units/people?node={node}&withBelow={withBelow}");
        return [.. answer.Expect(HttpStatusCode.OK).Json.GetProperty("people").EnumerateArray()];
    }
}
