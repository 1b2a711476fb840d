using System.Text.Json;

namespace Web.Live;

/// <summary>Gives the hand-written JSON writers the camelCase name of an enum value, encoded once and cached.</summary>
public static class EnumNames
{
    public static JsonEncodedText Get<T>(T value)
        where T : struct, Enum => Names<T>.All[value];

    private static class Names<T>
        where T : struct, Enum
    {
        public static readonly Dictionary<T, JsonEncodedText> All = Enum.GetValues<T>()
            .ToDictionary(v => v, v => JsonEncodedText.Encode(JsonNamingPolicy.CamelCase.ConvertName(v.ToString())));
    }
}
