using System.Text.RegularExpressions;

namespace Platform.Http;

/// <summary>Makes users' text fit to be a part of a file's name on any system.</summary>
public static partial class FileNames
{
    /// <summary>File systems hold 255 bytes of a name, and a Chinese character takes three.</summary>
    private const int MaxPart = 30;

    /// <summary>Without what Windows forbids in a name. May be empty.</summary>
    public static string Part(string text) =>
        string.Concat(
                PlainText
                    .Clean(text)
                    .EnumerateRunes()
                    .Select(static it => it.ToString())
                    .Where(static it => !"\\/:*?\"<>|".Contains(it, StringComparison.Ordinal))
                    .Take(MaxPart)
            )
            .Trim(' ', '.');

    /// <summary>A whole name, which must be neither empty nor that of a device.</summary>
    public static string Folder(string text) => Part(text) is var name && Unfit().IsMatch(name) ? $"_{name}" : name;

    [GeneratedRegex(@"^$|^(CON|PRN|AUX|NUL|COM\d|LPT\d)(\.|$)", RegexOptions.IgnoreCase)]
    private static partial Regex Unfit();
}
