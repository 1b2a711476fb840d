namespace Web.Tests.Matrix;

/// <summary>A file of paragraphs, each a line <c># Heading: reason</c> with its lines below.</summary>
internal static class RowList
{
    public static ILookup<string, string> Read(string file) =>
        (
            from paragraph in File.ReadAllText(Path.Combine(Repository.Root(), "Web.Tests/Matrix", file)).Split("\n\n")
            let lines = paragraph.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            from row in lines.Skip(1)
            select (Heading: lines[0].Split(':')[0].TrimStart('#', ' '), Row: row)
        ).ToLookup(static it => it.Heading, static it => it.Row);
}
