using System.Text.RegularExpressions;

namespace Grains.Tests.Core;

/// <summary>A C# file, read as text: a borrowed constant leaves no trace in compiled code.</summary>
/// <param name="Name">Its path in the repository, such as <c>Grains/Dues/Funds/Voucher.cs</c>.</param>
internal sealed partial record SourceFile(string Name, string Text)
{
    public string Project => Name.Split('/')[0];

    public string Area => Name.Split('/')[1];

    public IEnumerable<string> Types => Declaration().Matches(Text).Select(static match => match.Groups[1].Value);

    /// <summary>The folders of a project that hold C#.</summary>
    public static IEnumerable<string> Folders(string project) =>
        new DirectoryInfo(Path.Combine(Repository.Root(), project))
            .EnumerateDirectories()
            .Where(static folder =>
                folder.Name is not ("bin" or "obj" or "ClientApp")
                && folder.EnumerateFiles("*.cs", SearchOption.AllDirectories).Any()
            )
            .Select(static folder => folder.Name);

    public static IEnumerable<SourceFile> Of(params string[] projects) =>
        from project in projects
        from folder in Folders(project)
        from path in Directory.EnumerateFiles(
            Path.Combine(Repository.Root(), project, folder),
            "*.cs",
            SearchOption.AllDirectories
        )
        select new SourceFile(Path.GetRelativePath(Repository.Root(), path).Replace('\\', '/'), File.ReadAllText(path));

    /// <summary>The areas that the file names: by their namespace, or before one of their types.</summary>
    public IEnumerable<string> AreasUsed(ILookup<string, string> typesByArea) =>
        Namespace()
            .Matches(Text)
            .Where(match => typesByArea.Contains(match.Groups[1].Value))
            .Concat(
                Qualified()
                    .Matches(Text)
                    .Where(match => typesByArea[match.Groups[1].Value].Contains(match.Groups[2].Value))
            )
            .Select(static match => match.Groups[1].Value)
            .Distinct();

    [GeneratedRegex(@"^(?:[a-z]+ )*(?:class|record|struct|interface|enum) ([A-Z]\w*)", RegexOptions.Multiline)]
    private static partial Regex Declaration();

    [GeneratedRegex(@"(?<![\w.])(?:Grains|Web)\s*\.([A-Z]\w*)")]
    private static partial Regex Namespace();

    [GeneratedRegex(@"(?<![\w.])([A-Z]\w*)\s*\.([A-Z]\w*)")]
    private static partial Regex Qualified();
}
