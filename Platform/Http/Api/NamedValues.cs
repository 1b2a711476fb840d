using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Platform.Http;

/// <summary>
/// Keeps values without a name out of a request's enums. The serializer reads "visit,aid" as flags and adds them up, whatever the
/// enum. Such a value could be stored, but no answer that holds it could ever be written.
/// </summary>
internal static class NamedValues
{
    public static void Require(JsonTypeInfo type)
    {
        var fields = type
            .Properties.Where(static it => it.Get is not null && IsRead(it) && HoldsEnum(it.PropertyType))
            .ToArray();
        if (fields.Length > 0)
        {
            type.OnDeserialized += read =>
            {
                if (Array.Find(fields, field => !IsNamed(field.Get!(read))) is { } wrong)
                {
                    throw new UnnamedValueException(wrong.Name);
                }
            };
        }
    }

    public static bool IsRead(JsonPropertyInfo field) => field.Set is not null || field.AssociatedParameter is not null;

    private static bool HoldsEnum(Type type) =>
        type.IsEnum ? !type.IsDefined(typeof(FlagsAttribute), inherit: false)
        : type.IsArray ? HoldsEnum(type.GetElementType()!)
        : type.GenericTypeArguments.Any(HoldsEnum);

    private static bool IsNamed(object? value) =>
        value switch
        {
            // A field that was left out is 0, also where the enum begins at 1.
            Enum one => Enum.IsDefined(one.GetType(), one) || one.ToString() == "0",
            IDictionary map => IsNamed(map.Keys) && IsNamed(map.Values),
            IEnumerable list => list.Cast<object?>().All(IsNamed),
            _ => true,
        };
}

/// <summary>A field of a request holds none of its choices.</summary>
public sealed class UnnamedValueException(string name) : JsonException
{
    public string Field => name;
}
