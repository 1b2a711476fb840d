using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Members;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// All that one operation needs in order to succeed once: a scene, the values that point into it, and its keys.
/// </summary>
internal sealed record Setting(HubServer Hub, Operation Operation, Scene Scene) : IDisposable
{
    private readonly HashSet<string> _keys = [];
    private HubCaller? _holder;
    private int _forged;

    /// <summary>Values that no guess replaces, by the name of their field at any depth.</summary>
    public JsonObject Given { get; } = [];

    /// <summary>Keys that are sent as headers.</summary>
    public Dictionary<string, string> Headers { get; } = [];

    /// <summary>The body of an upload, where a picture or the sample roster will not do.</summary>
    public byte[]? File { get; set; }

    /// <summary>Has the link, the code or the cookie, or is the one whom the scene was made for.</summary>
    public HubCaller Holder
    {
        get => _holder ??= Hub.Anonymous();
        set => _holder = value;
    }

    public bool HasHolder => _holder is not null || _keys.Count + Headers.Count > 0;

    public DateOnly Today => HubCalendar.Usual.DateOf(Now);

    public HubDatabase Database => Get<HubDatabase>();

    public DateTimeOffset Now => Hub.Clock.GetUtcNow();

    public static async Task<Setting> MakeAsync(HubServer hub, Operation operation)
    {
        var row = operation.Row;
        if (operation.Noun == "corrections")
        {
            // The scene asks for a new name, which an earlier request may have granted.
            await hub
                .Services.GetRequiredService<HubDatabase>()
                .Execute($"update member set name = {Tenant.Member.Name} where id = {Tenant.Member.Id}");
        }

        var scene = operation.NeedsEmptyHub
            ? new Scene("g-none", 1, 1, 1, "p-none", "q-none", "v-none")
            : await Scene.SetAsync(
                hub,
                Rehearsals.NeedsClosed(row),
                Rehearsals.NeedsSettled(row),
                Rehearsals.NeedsVirtual(row),
                row
            );
        var setting = new Setting(hub, operation, scene);
        if (operation.IsLive)
        {
            setting.Give(Rehearsed.ValuesOf(operation, scene));
        }

        if (operation.ContentType == Operation.Form)
        {
            setting.Given["choices"] = JsonNode.Parse(
                """{"columns":[],"sheets":[],"cells":[],"lines":[],"values":{}}"""
            );
        }

        await new AdminObjects(setting).MakeAsync();
        await new CasesObjects(setting).MakeAsync();
        await new DuesObjects(setting).MakeAsync();
        await new GatheringsObjects(setting).MakeAsync();
        await new OrganisationObjects(setting).MakeAsync();
        await new RegistryObjects(setting).MakeAsync();
        await new ServicesObjects(setting).MakeAsync();
        await new StudyObjects(setting).MakeAsync();
        await new SupervisionObjects(setting).MakeAsync();
        return setting;
    }

    public void Give(IEnumerable<KeyValuePair<string, JsonNode?>> values)
    {
        foreach (var (name, value) in values)
        {
            Given[name] = value?.DeepClone();
        }
    }

    /// <summary>A value that only the <see cref="Holder"/> knows.</summary>
    public void GiveKey(string name, string secret)
    {
        Given[name] = secret;
        _keys.Add(name);
    }

    public bool IsHolder(HubCaller caller) => caller == _holder;

    /// <summary>For all but the holder, each key is wrong in one character.</summary>
    public JsonObject GivenTo(HubCaller caller)
    {
        var given = Given.DeepClone().AsObject();
        foreach (var name in IsHolder(caller) ? [] : _keys)
        {
            given[name] = Forge($"{given[name]}");
        }

        return given;
    }

    /// <summary>Has each meeting pay the points that are still due, as the clock would within seconds.</summary>
    public async Task PayAwardsAsync()
    {
        foreach (
            var gathering in await Database.Query<string>(
                $"select distinct gathering from award_due where gathering like 'g-%'"
            )
        )
        {
            foreach (
                var award in await Database.Query<Award>(
                    $"select member, rule, source, at, reverses from award_due where gathering = {gathering} order by reverses desc"
                )
            )
            {
                await Hub.GrainFactory.GetGrain<IMemberGrain>(award.Member).Award([award]);
            }
        }
    }

    public async Task FindAsync(Sql id) => Given["/id"] = await Database.First<string>(id);

    public T Get<T>()
        where T : notnull => Hub.Services.GetRequiredService<T>();

    /// <summary>A step of the preparation, which has to succeed.</summary>
    /// <param name="by">Null for the <see cref="Holder"/>.</param>
    public async Task<JsonElement> PostAsync(Person? by, string path, object body)
    {
        using var other = by is null ? null : await Hub.CallAsync(by);
        return await PostAsAsync(other ?? Holder, path, body);
    }

    public async Task<JsonElement> PostAsAsync(HubCaller caller, string path, object body)
    {
        var json = JsonSerializer.SerializeToNode(body)!;
        json["requestId"] = Moves.Request();
        var reply = await caller.SendAsync(Request("POST", path, HubCaller.Json(json.ToJsonString())));
        Assert.True((int)reply.Status < 300, $"{path}: {reply.Text}");
        return reply.Bytes is [] ? default : reply.Json;
    }

    public HttpRequestMessage Request(string method, string address, HttpContent? content, bool forged = false)
    {
        var request = new HttpRequestMessage(new HttpMethod(method), address) { Content = content };
        foreach (var (name, value) in Headers)
        {
            request.Headers.Add(name, forged ? Forge(value) : value);
        }

        return request;
    }

    public void Dispose() => _holder?.Dispose();

    // Not in the last character, of which Base64 ignores some bits, and not always alike, which would meet a throttle.
    private string Forge(string key)
    {
        char[] others = [.. "23456789".Where(it => it != key[^3])];
        return $"{key[..^3]}{others[_forged++ % others.Length]}{key[^2..]}";
    }
}
