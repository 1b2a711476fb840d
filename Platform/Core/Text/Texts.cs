using System.Linq.Expressions;
using System.Reflection;

namespace Platform.Core;

/// <summary>
/// Reads a request's text as its <see cref="TextAttribute"/> declares it: <c>Texts.Required(() => request.Reason)</c>.
/// A command does so where it decides, so that a repeat, missing rights and a clash of edits are answered first.
/// A text inside a part of the request that was left out counts as empty.
/// </summary>
public static class Texts
{
    /// <summary>The cleaned text; null where it is empty or too long.</summary>
    public static string? Required(Expression<Func<string?>> field) => Read(field, required: true);

    /// <summary>The cleaned text, which may be empty; null where it is too long.</summary>
    public static string? Optional(Expression<Func<string?>> field) => Read(field, required: false);

    public static string? Read(Expression<Func<string?>> field, bool required)
    {
        var declared = DeclarationOf(field);
        var text = declared.Clean((string?)ValueOf(field.Body));
        return declared.Excess(text) > 0 || (required && text.Length == 0) ? null : text;
    }

    /// <summary>The cleaned texts without the empty ones; null where one is too long.</summary>
    public static string[]? Each(Expression<Func<IEnumerable<string?>?>> field)
    {
        var declared = DeclarationOf(field);
        var typed = (IEnumerable<string?>?)ValueOf(field.Body) ?? [];
        string[] texts = [.. typed.Select(declared.Clean).Where(static text => text.Length > 0)];
        return Array.Exists(texts, text => declared.Excess(text) > 0) ? null : texts;
    }

    private static TextAttribute DeclarationOf(LambdaExpression field) =>
        field.Body is MemberExpression { Member: PropertyInfo property } && TextAttribute.From(property) is { } declared
            ? declared
            : throw new ArgumentException($"{field.Body} is not declared with [Text].", nameof(field));

    // Walked instead of compiled, which would cost more than the whole command.
    private static object? ValueOf(Expression? path) =>
        path switch
        {
            ConstantExpression closure => closure.Value,
            MemberExpression { Member: FieldInfo variable } it => variable.GetValue(ValueOf(it.Expression)),
            MemberExpression { Member: PropertyInfo property } it => ValueOf(it.Expression) is { } holder
                ? property.GetValue(holder)
                : null,
            _ => throw new ArgumentException($"{path} is no path of properties.", nameof(path)),
        };
}
