using System.Text.Json.Nodes;

namespace Web.Tests.Support;

/// <summary>
/// For steps that only prepare a test. An edit that names no <c>was</c>, and a signature that names no <c>seen</c>, are refused with
/// what their sender has not seen. This sends them again with it, as a person does who reads the refusal and confirms.
/// </summary>
public static class Confirming
{
    public static bool IsAskedBy(string? rule) => rule is "edit.clash" or "record.doubts";

    public static async Task<Reply> PostConfirmedAsync(this HubCaller caller, string path, string json)
    {
        var reply = await caller.PostAsync(path, json);
        return await caller.ConfirmedAsync(path, json, reply) is { } again
            ? await caller.PostAsync(path, again)
            : reply;
    }

    /// <summary>The body to send again, or null if the reply asks for no confirmation.</summary>
    public static async Task<string?> ConfirmedAsync(this HubCaller caller, string path, string json, Reply reply)
    {
        var request = IsAskedBy(reply) ? JsonNode.Parse(json)!.AsObject() : null;
        return request is not null && await caller.ConfirmAsync(path, request, reply) ? request.ToJsonString() : null;
    }

    /// <summary>Adds to the request what the reply asks for. False if it asks for nothing, or the request has it already.</summary>
    public static async Task<bool> ConfirmAsync(this HubCaller caller, string path, JsonObject request, Reply reply)
    {
        if (!IsAskedBy(reply))
        {
            return false;
        }

        var field = reply.Rule == "edit.clash" ? "was" : "seen";
        if (request[field] is not null)
        {
            return false;
        }

        request[field] =
            field == "was"
                ? JsonNode.Parse(reply.Bytes)!["stored"]?.DeepClone()
                : new JsonArray([
                    .. (await caller.GetAsync(path))
                        .Json.Each("doubts", "key")
                        .Select(static it => JsonValue.Create(it)),
                ]);
        return request[field] is not null;
    }

    private static bool IsAskedBy(Reply reply) =>
        reply.Status == System.Net.HttpStatusCode.Conflict && IsAskedBy(reply.Rule);
}
