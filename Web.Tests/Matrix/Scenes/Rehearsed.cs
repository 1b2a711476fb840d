using System.Text.Json.Nodes;
using System.Web;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>Takes a request of <see cref="Rehearsals"/> apart into an operation's values.</summary>
internal static class Rehearsed
{
    public static JsonObject ValuesOf(Operation operation, Scene scene, Person? person = null, string? token = null)
    {
        var values = new JsonObject();
        if (operation.IsLive)
        {
            foreach (var (name, argument) in operation.Values.Fields.Zip(Rehearsals.Arguments(operation.Row, scene)))
            {
                values[name] = JsonNode.Parse(argument);
            }

            return values;
        }

        using var request = Rehearsals.Request(operation.Row, scene, person, token);
        var address = request.RequestUri!.OriginalString.Split('?');
        var parts = operation.Path.Split('/').Zip(address[0].Split('/'));
        foreach (var (part, value) in parts.Where(static it => it.First.StartsWith('{')))
        {
            values[$"/{part[1..^1]}"] = value;
        }

        var query = HttpUtility.ParseQueryString(address.ElementAtOrDefault(1) ?? "");
        Array.ForEach(query.AllKeys, name => values[$"?{name}"] = query[name]);
        var body = request.Content is StringContent json ? JsonNode.Parse(json.ReadAsStream())!.AsObject() : [];
        foreach (var (name, value) in body.Where(static it => it.Key != "requestId" && it.Value?.ToString() != ""))
        {
            values[name] = value?.DeepClone();
        }

        return values;
    }
}
