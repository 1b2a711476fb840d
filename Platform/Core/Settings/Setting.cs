using System.Collections;
using System.ComponentModel;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>What a setting takes.</summary>
public enum SettingKind
{
    Text,
    WholeNumber,
    Number,
    Switch,

    /// <summary>A length of time: <c>days.hh:mm:ss</c> or <c>hh:mm:ss</c>.</summary>
    Span,

    /// <summary>Several values, with commas.</summary>
    List,
}

/// <summary>One key of the hub's settings. Its values are text wherever they come from.</summary>
public sealed partial class Setting(string key, string standard, Applies applies = Applies.OnServer)
{
    /// <summary>What is shown in place of a secret.</summary>
    public const string Hidden = "•••";

    /// <summary>Stands for the number in the keys of a list of objects: <c>Payments:Merchants:#:Id</c>.</summary>
    public const string AnyIndex = "#";

    private const int MaxText = 8_000;

    public string Key => key;

    /// <summary>The default; empty where there is none.</summary>
    public string Default => standard;

    public Applies Applies => applies;

    /// <summary>Told by the name, so that no new secret is shown for want of a mark.</summary>
    public bool IsSecret => SecretName().IsMatch(key);

    public bool IsAddress => Type == typeof(Uri);

    public SettingKind Kind =>
        Item is not null ? SettingKind.List
        : Type == typeof(bool) ? SettingKind.Switch
        : Type == typeof(int) || Type == typeof(long) ? SettingKind.WholeNumber
        : Type == typeof(double) ? SettingKind.Number
        : Type == typeof(TimeSpan) ? SettingKind.Span
        : SettingKind.Text;

    /// <summary>Bounds of a number, or of a span in seconds; null: anything from 0 up.</summary>
    public BetweenAttribute? Bounds => Property?.GetCustomAttribute<BetweenAttribute>();

    /// <summary>What it takes, as the end of a sentence.</summary>
    public string Takes =>
        Kind switch
        {
            SettingKind.Switch => "true or false",
            SettingKind.WholeNumber => "a whole number" + Range(static it => it),
            SettingKind.Number => "a number" + Range(static it => it),
            SettingKind.Span => "a length of time such as 00:05:00 or 7.00:00:00"
                + (Bounds is null ? "" : "," + Range(static it => TimeSpan.FromSeconds(it))),
            SettingKind.List => Item == typeof(DateOnly)
                ? "days such as 2026-10-01, with commas"
                : "values with commas",
            _ when IsAddress => "a whole address such as https://example.cn",
            _ when Type == typeof(TimeOnly) => "a time of day such as 02:00",
            _ when Type.IsEnum => "one of " + string.Join(", ", Enum.GetNames(Type)),
            _ => "a text",
        };

    private string TakesInChinese =>
        Kind switch
        {
            SettingKind.Switch => "true 或 false",
            SettingKind.WholeNumber => "整数" + RangeInChinese(static it => it),
            SettingKind.Number => "数字" + RangeInChinese(static it => it),
            SettingKind.Span => "时长，如 00:05:00 或 7.00:00:00"
                + (Bounds is null ? "" : RangeInChinese(static it => TimeSpan.FromSeconds(it))),
            SettingKind.List => Item == typeof(DateOnly) ? "日期，如 2026-10-01，用逗号分开" : "各项的值，用逗号分开",
            _ when IsAddress => "完整的网址，如 https://example.cn",
            _ when Type == typeof(TimeOnly) => "00:00 到 23:59 之间的时间，如 02:00",
            _ when Type.IsEnum => "以下之一：" + string.Join("、", Enum.GetNames(Type)),
            _ => "文字",
        };

    /// <summary>Null for an option of a command, which reads and checks its value itself.</summary>
    private PropertyInfo? Property { get; init; }

    private Type Type =>
        Property is null ? typeof(string) : Nullable.GetUnderlyingType(Property.PropertyType) ?? Property.PropertyType;

    private Type? Item => ItemOf(Type);

    /// <summary>The value as it is kept and shown; null where it is none that the setting takes.</summary>
    public string? Check(string text)
    {
        try
        {
            var value = Read(text);
            var size = value switch
            {
                TimeSpan span => span.TotalSeconds,
                int or long or double => Convert.ToDouble(value, CultureInfo.InvariantCulture),
                _ => (double?)null,
            };
            // A bare number would be read as days, and so would the 48 of 48:00:00.
            var misread =
                value is TimeSpan length
                && (
                    text.Split(':') is not [var first, _, _]
                    || (length.Days > 0 && !first.Contains('.', StringComparison.Ordinal))
                );
            return
                misread
                || text.Length > MaxText
                || value is Uri { IsAbsoluteUri: false } or Uri { IsFile: true }
                || (size is { } it && !(it >= (Bounds?.Min ?? 0) && it <= (Bounds?.Max ?? double.MaxValue)))
                ? null
                : Text(value);
        }
        catch (Exception fault)
            when (fault is FormatException or ArgumentException or OverflowException or NotSupportedException)
        {
            return null;
        }
    }

    public string Shown(string value) =>
        IsSecret && value.Length > 0 ? Hidden
        : IsAddress ? Credentials().Replace(value, Hidden)
        : value;

    /// <summary>Names the setting and what it takes.</summary>
    internal Refusal RefuseValue() =>
        SettingRefusals.Value with
        {
            Zh = $"{key} 请填：{TakesInChinese}。",
            En = $"{key} takes {Takes}.",
        };

    internal string ValueIn(object options) => Text(Property!.GetValue(options));

    internal void Write(object options, string text) =>
        Property!.SetValue(options, text.Length == 0 && Type != typeof(string) && Item is null ? null : Read(text));

    internal static IEnumerable<Setting> GetAll(Type options, string section, Applies applies)
    {
        var defaults = Activator.CreateInstance(options);
        foreach (
            var property in options
                .GetProperties(BindingFlags.Public | BindingFlags.Instance)
                .OrderBy(static it => it.DeclaringType != it.ReflectedType)
        )
        {
            var key = $"{section}:{property.Name}";
            if (ItemOf(property.PropertyType) is { IsClass: true } item && item != typeof(string))
            {
                foreach (var setting in GetAll(item, $"{key}:{AnyIndex}", Applies.OnServer))
                {
                    yield return setting;
                }
            }
            else if (property.SetMethod is { IsPublic: true })
            {
                // Whoever chooses an address that the hub calls gets the secrets that are sent there.
                var own =
                    property.PropertyType == typeof(Uri)
                        ? Applies.OnServer
                        : property.GetCustomAttribute<AppliesAttribute>()?.Applies ?? applies;
                yield return new Setting(key, Text(property.GetValue(defaults)), own) { Property = property };
            }
        }
    }

    private static Type? ItemOf(Type type) =>
        type.IsGenericType && typeof(IEnumerable).IsAssignableFrom(type) ? type.GenericTypeArguments[0] : null;

    private object? Read(string text)
    {
        if (Item is not { } item)
        {
            return Read(Type, text);
        }

        var list = (IList)Activator.CreateInstance(typeof(List<>).MakeGenericType(item))!;
        foreach (
            var part in text.Split([',', '，'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        )
        {
            list.Add(Read(item, part));
        }

        return list;
    }

    private static object? Read(Type type, string text) =>
        type == typeof(DateOnly)
            ? DateOnly.ParseExact(text, "yyyy-M-d", CultureInfo.InvariantCulture)
            : TypeDescriptor.GetConverter(type).ConvertFromInvariantString(text);

    private static string Text(object? value) =>
        value switch
        {
            string text => text,
            bool yes => yes ? "true" : "false",
            DateOnly day => day.ToString("O", CultureInfo.InvariantCulture),
            Uri address => address.OriginalString,
            IEnumerable list => string.Join(',', list.Cast<object>().Select(Text)),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };

    private string Range(Func<double, object> unit) =>
        Bounds is null ? " from 0 up" : $" from {Text(unit(Bounds.Min))} to {Text(unit(Bounds.Max))}";

    private string RangeInChinese(Func<double, object> unit) =>
        Bounds is null ? "，不小于 0" : $"，从 {Text(unit(Bounds.Min))} 到 {Text(unit(Bounds.Max))}";

    [GeneratedRegex("(Secret|Password|Passphrase|Token|PrivateKey|^Database)$")]
    private static partial Regex SecretName();

    /// <summary>The user and the query of an address, where gateways like to take their keys.</summary>
    [GeneratedRegex(@"(?<=://)[^/?]*(?=@)|(?<=\?).+")]
    private static partial Regex Credentials();
}
