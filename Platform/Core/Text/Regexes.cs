using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>
/// For patterns that are compiled at their first use, such as those that read people's files. <c>[GeneratedRegex]</c> adds
/// about 400 lines to every build for each pattern, which pays only where a start or an ordinary request would wait.
/// </summary>
public static class Regexes
{
    public static Regex Compile(
        [StringSyntax(StringSyntaxAttribute.Regex)] string pattern,
        RegexOptions options = RegexOptions.None
    ) => new(pattern, options | RegexOptions.Compiled);
}
