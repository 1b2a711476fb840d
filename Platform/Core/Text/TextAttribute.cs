using System.Collections.Concurrent;
using System.Reflection;

namespace Platform.Core;

/// <summary>
/// Declares a request's field as text that a person types, or as a list of such texts. The check (<see cref="Texts"/>),
/// the API document, the page's counter and the refusal all take the limit from here.
/// </summary>
/// <param name="maxLength">Code points of the cleaned text.</param>
[AttributeUsage(AttributeTargets.Parameter)]
public sealed class TextAttribute(int maxLength) : Attribute
{
    private static readonly ConcurrentDictionary<MemberInfo, TextAttribute?> Declared = new();

    public int MaxLength => maxLength;

    /// <summary>Line breaks are kept. Otherwise they become blanks.</summary>
    public bool Lines { get; init; }

    /// <summary>The declaration on the record's parameter of that property, if it has one.</summary>
    public static TextAttribute? From(MemberInfo property) =>
        Declared.GetOrAdd(property, static property =>
            property
                .DeclaringType!.GetConstructors()
                .SelectMany(static constructor => constructor.GetParameters())
                .FirstOrDefault(parameter => parameter.Name == property.Name)
                ?.GetCustomAttribute<TextAttribute>()
        );

    public string Clean(string? typed) => PlainText.Clean(typed, Lines);

    /// <summary>How many characters of a cleaned text are too many; zero or less where it fits.</summary>
    public int Excess(string clean) => PlainText.CodePoints(clean) - maxLength;
}
