using System.Text.RegularExpressions;

namespace Grains.Tests.Core;

/// <summary>Which area owns each table, and which tables a file reads.</summary>
internal static partial class Tables
{
    public static readonly Dictionary<string, string> Owners = FindOwners();

    /// <summary>The lines of a list in this folder, without its comments.</summary>
    public static IEnumerable<string> List(string name) =>
        File.ReadLines(Path.Combine(Repository.Root(), "Grains.Tests", "Core", "Architecture", name))
            .Where(static line => !line.StartsWith('#'));

    public static IEnumerable<string> ReadBy(SourceFile file)
    {
        var code = Comment().Replace(file.Text, "");
        return Names(Read(), code).Except(Names(CommonTableExpression(), code)).Where(Owners.ContainsKey);
    }

    private static Dictionary<string, string> FindOwners()
    {
        var migrations =
            from file in SourceFile.Matching("*.sql", "Platform", "Grains", "Modules")
            orderby Path.GetFileName(file.Name)
            from table in Names(Creation(), file.Text)
            select (Table: table, file.Area);

        return List("table-owners.txt")
            .Select(static line => line.Split(' '))
            .Select(static words => (Table: words[0], Area: words[1]))
            .Concat(migrations)
            .DistinctBy(static owner => owner.Table)
            .ToDictionary();
    }

    private static IEnumerable<string> Names(Regex pattern, string text) =>
        pattern.Matches(text).Select(static match => match.Groups["table"].Value);

    [GeneratedRegex(@"(create (\w+ )?(table|view)( if not exists)?|rename to) (?<table>\w+)")]
    private static partial Regex Creation();

    // "from x in" is LINQ. The second form is a fragment, such as those of Sql.AnyRow.
    [GeneratedRegex(
        """
            \b(from|join)\s+(?<table>\w+)\b(?!\s+in\b)
            | \$"+\s*(?<table>\w+)(?=(\s+\w+)?\s+(where|join|left\sjoin)\b)
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Read();

    [GeneratedRegex(@"(\bwith(\s+recursive)?|\),)\s+(?<table>\w+)(\s\([\w, ]+\))?\s+as\s+\(")]
    private static partial Regex CommonTableExpression();

    [GeneratedRegex(@"^ *//.*", RegexOptions.Multiline)]
    private static partial Regex Comment();
}
