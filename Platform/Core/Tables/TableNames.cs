using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>The names of the people whom a table may mention. Offices tell namesakes apart by a digit: 张伟1, 张伟（2）, 张伟②.</summary>
public sealed class TableNames(IEnumerable<string> names)
{
    private const int MaxName = 16;

    private readonly HashSet<string> _bare = [.. names.Select(Bare)];

    public static TableNames None { get; } = new([]);

    /// <summary>One spelling of a name, with its digit if it has one.</summary>
    public static string Key(string name) =>
        Mark.Replace(Dot.Replace(TableText.Squeeze(name), "·"), static it =>
            $"{(int)char.GetNumericValue(it.Groups["n"].Value[0])}"
        );

    /// <summary>The same without the digit: what namesakes have in common.</summary>
    public static string Bare(string name) => Mark.Replace(Key(name), "");

    public static bool IsMarked(string name) => Mark.IsMatch(TableText.Squeeze(name));

    /// <summary>Somebody has this name, with whatever digit.</summary>
    public bool Has(string name) => _bare.Count > 0 && _bare.Contains(Bare(name));

    /// <summary>The names that stand anywhere in a text, without their digits. Of 张伟 and 张伟明 the longer counts.</summary>
    public IEnumerable<string> In(string text)
    {
        var key = _bare.Count == 0 ? "" : Key(text);
        for (var at = 0; at < key.Length; at++)
        {
            if (AtStartOf(key.AsSpan(at)) is { } name)
            {
                at += name.Length - 1;
                yield return name;
            }
        }
    }

    public string? AtStartOf(ReadOnlySpan<char> key)
    {
        for (var length = Math.Min(MaxName, key.Length); length > 1; length--)
        {
            if (_bare.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(key[..length], out var name))
            {
                return name;
            }
        }

        return null;
    }

    private static Regex Mark =>
        field ??= Regexes.Compile(@"(?<=[\u3400-\u9FFF]{2})(0?(?<n>[1-9①-⑨])|\((?<n>[1-9])\))$");

    private static Regex Dot => field ??= Regexes.Compile("[・•.‧∙⋅･●▪]");
}
