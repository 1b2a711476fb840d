using System.Text.Json;
using System.Text.Json.Nodes;
using System.Web;
using Microsoft.Extensions.DependencyInjection;
using Storage;
using Web.Tests.Support;

namespace Web.Tests.Matrix.Malformed;

/// <summary>
/// All that one operation needs in order to succeed once: a scene, a caller, and the values that point into the scene.
/// </summary>
internal sealed record Setting(HubServer Hub, Operation Operation, Scene Scene, HubCaller Caller) : IDisposable
{
    private readonly JsonObject _rehearsed = [];

    /// <summary>Values that no guess replaces, by the name of their field at any depth.</summary>
    public JsonObject Given { get; } = [];

    public Dictionary<string, string> Headers { get; } = [];

    public HubDatabase Database => Get<HubDatabase>();

    public DateTimeOffset Now => Hub.Clock.GetUtcNow();

    public static async Task<Setting> MakeAsync(HubServer hub, Operation operation, string column)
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
        var setting = new Setting(hub, operation, scene, await Callers.CallAsync(hub, column));
        await setting.RehearseAsync(Callers.PersonOf(column));
        await new Keys(setting).GiveAsync();
        await new Subjects(setting).MakeAsync();
        await new Money(setting).MakeAsync();
        foreach (var (name, value) in Hints.ValuesOf(row))
        {
            setting.Given[name] = value?.DeepClone();
        }

        return setting;
    }

    public JsonObject Values(int guess, Spoil? spoil)
    {
        var values = new Plausible(Now, guess, Given).Fill(Operation.Values, _rehearsed);
        spoil?.MarkIn(values, Operation.Values, new Plausible(Now, guess: 0, Given));
        return values;
    }

    public async Task FindAsync(Sql id) => Given["/id"] = await Database.First<string>(id);

    public T Get<T>()
        where T : notnull => Hub.Services.GetRequiredService<T>();

    /// <summary>A step of the preparation, which has to succeed.</summary>
    /// <param name="by">Null for the operation's own caller.</param>
    public async Task<JsonElement> PostAsync(Person? by, string path, object body)
    {
        using var other = by is null ? null : await Hub.CallAsync(by);
        var json = JsonSerializer.SerializeToNode(body)!;
        json["requestId"] = Moves.Request();
        var reply = await (other ?? Caller).SendAsync(Request("POST", path, HubCaller.Json(json.ToJsonString())));
        Assert.True((int)reply.Status < 300, $"{path}: {reply.Text}");
        return reply.Bytes is [] ? default : reply.Json;
    }

    public HttpRequestMessage Request(string method, string address, HttpContent? content)
    {
        var request = new HttpRequestMessage(new HttpMethod(method), address) { Content = content };
        foreach (var (name, value) in Headers)
        {
            request.Headers.Add(name, value);
        }

        return request;
    }

    public void Dispose() => Caller.Dispose();

    private async Task RehearseAsync(Person? person)
    {
        if (Operation.IsLive)
        {
            foreach (var (name, argument) in Operation.Values.Fields.Zip(Rehearsals.Arguments(Operation.Row, Scene)))
            {
                Given[name] = JsonNode.Parse(argument);
            }

            return;
        }

        if (Operation.ContentType == Operation.Form)
        {
            Given["choices"] = JsonNode.Parse("""{"columns":[],"sheets":[],"cells":[],"lines":[],"values":{}}""");
        }

        using var request = Rehearsals.Request(Operation.Row, Scene, person, Caller.Token);
        var address = request.RequestUri!.OriginalString.Split('?');
        foreach (
            var (part, value) in Operation
                .Path.Split('/')
                .Zip(address[0].Split('/'))
                .Where(static it => it.First.StartsWith('{'))
        )
        {
            _rehearsed[$"/{part[1..^1]}"] = value;
        }

        var query = HttpUtility.ParseQueryString(address.ElementAtOrDefault(1) ?? "");
        Array.ForEach(query.AllKeys, name => _rehearsed[$"?{name}"] = query[name]);
        var body = request.Content is StringContent json
            ? JsonNode.Parse(await json.ReadAsStringAsync())!.AsObject()
            : [];
        foreach (var (name, value) in body.Where(static it => it.Key != "requestId" && it.Value?.ToString() != ""))
        {
            _rehearsed[name] = value?.DeepClone();
        }
    }
}
