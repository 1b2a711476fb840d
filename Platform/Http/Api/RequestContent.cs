using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Http.Metadata;

namespace Platform.Http;

/// <summary>
/// What a request says, in one spelling: spaces, the order of fields, unknown fields and empty defaults make no
/// difference. Stored fingerprints depend on this spelling.
/// </summary>
internal static class RequestContent
{
    private static readonly JsonSerializerOptions Options = new(ApiJson.Options)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver().WithAddedModifier(DropComputed),
    };

    public static byte[] Get(EndpointFilterInvocationContext call)
    {
        var request = call.HttpContext.Request;

        return Get(
            new
            {
                Path = request.Path.Value,
                Query = request.Query.ToDictionary(static it => it.Key, static it => it.Value.ToString()),
                Body = BodyOf(call),
            }
        );
    }

    public static object? BodyOf(EndpointFilterInvocationContext call) =>
        call.HttpContext.GetEndpoint()?.Metadata.GetMetadata<IAcceptsMetadata>()?.RequestType is { } type
            ? call.Arguments.FirstOrDefault(type.IsInstanceOfType)
            : null;

    public static byte[] Get(object value) =>
        JsonSerializer.SerializeToUtf8Bytes(Sorted(JsonSerializer.SerializeToNode(value, Options)));

    private static JsonNode? Sorted(JsonNode? node) =>
        node switch
        {
            JsonObject fields => new JsonObject(
                fields
                    .OrderBy(static it => it.Key, StringComparer.Ordinal)
                    .Select(static it => KeyValuePair.Create(it.Key, Sorted(it.Value)))
            ),
            JsonArray items => new JsonArray([.. items.Select(Sorted)]),
            _ => node?.DeepClone(),
        };

    // A computed property may throw on values that nobody has checked yet.
    private static void DropComputed(JsonTypeInfo type)
    {
        foreach (var computed in type.Properties.Where(static it => !NamedValues.IsRead(it)))
        {
            computed.Get = null;
        }
    }
}
