using System.Net;
using System.Text.Json;

namespace Web.Tests.Support;

/// <summary>One request as one person.</summary>
public static class Calls
{
    public static async Task<Reply> GetAsync(this HubServer hub, Person by, string path)
    {
        using var caller = await hub.CallAsync(by);
        return await caller.GetAsync(path);
    }

    public static async Task<JsonElement> ReadAsync(this HubServer hub, Person by, string path) =>
        (await hub.GetAsync(by, path)).Expect(HttpStatusCode.OK).Json;

    /// <summary>Posts, and expects success (see <see cref="Confirming"/>) or else the given rule.</summary>
    public static async Task<Reply> DoAsync(
        this HubServer hub,
        Person by,
        string path,
        object body,
        string? refused = null
    )
    {
        using var caller = await hub.CallAsync(by);
        var json = JsonSerializer.Serialize(body);
        var reply = await (
            Confirming.IsAskedBy(refused) ? caller.PostAsync(path, json) : caller.PostConfirmedAsync(path, json)
        );
        Assert.Equal((refused, refused is null), (reply.Rule, reply.Status < HttpStatusCode.Ambiguous));
        return reply;
    }

    /// <summary>One field of each item of a list.</summary>
    public static string[] Each(this JsonElement answer, string list, string field) =>
        [.. answer.GetProperty(list).EnumerateArray().Select(it => $"{it.GetProperty(field)}")];
}
