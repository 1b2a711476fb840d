using System.Collections;
using System.Reflection;
using System.Text.Json.Serialization.Metadata;

namespace Platform.Http;

/// <summary>
/// Where a command has refused its input, names each text that is longer than its <see cref="TextAttribute"/> allows. The
/// command decides whether and under which rule it refuses; this only explains.
/// </summary>
public static class LongTexts
{
    /// <summary>A request with a thousand long lines gets a short answer too.</summary>
    private const int MaxNamed = 10;

    public static async ValueTask<object?> Filter(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var answer = await next(call);
        if (answer is not IAnswer { Refused: { Refusal.Status: StatusCodes.Status400BadRequest } refused })
        {
            return answer;
        }

        var found = Find(RequestContent.BodyOf(call), "", null).Take(MaxNamed).ToArray();
        return found is [] ? answer : refused.Naming(found);
    }

    private static IEnumerable<(string Field, Refusal Fault)> Find(
        object? value,
        string path,
        TextAttribute? declared
    ) =>
        value switch
        {
            null or ValueType => [],
            string typed => declared?.Excess(declared.Clean(typed)) is > 0 and var excess
                ? [(path, CommonRefusals.TextTooLongIn(path, declared!.MaxLength, excess))]
                : [],
            IDictionary map => map.Keys.Cast<object>().SelectMany(key => Find(map[key], $"{path}.{key}", declared)),
            IEnumerable list => list.Cast<object?>().SelectMany((item, nth) => Find(item, $"{path}[{nth}]", declared)),
            _ => ApiJson
                .Options.GetTypeInfo(value.GetType())
                .Properties.Where(static field => field.Get is not null && NamedValues.IsRead(field))
                .SelectMany(field =>
                    Find(field.Get!(value), $"{path}.{field.Name}".TrimStart('.'), DeclarationOf(field))
                ),
        };

    public static TextAttribute? DeclarationOf(JsonPropertyInfo field) =>
        field.AttributeProvider is MemberInfo property ? TextAttribute.From(property) : null;
}
