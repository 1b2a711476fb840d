namespace Testing;

/// <summary>A C# file of the repository, read as text by the tests that check conventions.</summary>
/// <param name="Name">Its path, such as <c>Modules/Dues/Funds/Voucher.cs</c>.</param>
public sealed record SourceFile(string Name, string Text)
{
    private static readonly string[] NotSource = ["bin", "obj", "ClientApp", "node_modules", "wwwroot"];

    /// <summary>The folder of its project, such as <c>Grains</c> or <c>Modules/Dues</c>.</summary>
    public string Project =>
        Name.Split('/') is [var top and ("Platform" or "Modules"), var name, ..] ? $"{top}/{name}" : Name.Split('/')[0];

    /// <summary>The area that it belongs to. A project is one area, except where this says otherwise.</summary>
    public string Area =>
        Name.Split('/') switch
        {
            ["Platform", "Storage" or "Http" or "Sockets", ..] => "Core",
            ["Grains", "Members" or "Branches" or "VirtualBranches", ..] => "Organisation",
            ["Modules", "Meetings", ..] => "Gatherings",
            var path => path[1],
        };

    /// <summary>All libraries of the product, and any further folders.</summary>
    public static IEnumerable<SourceFile> InLibraries(params string[] others) =>
        In(["Platform", "Grains", "Modules", "Web", .. others]);

    /// <summary>The libraries that hold features, which are all but <c>Platform/Storage</c>.</summary>
    public static IEnumerable<SourceFile> InFeatures() =>
        InLibraries().Where(static it => it.Project != "Platform/Storage");

    public static IEnumerable<SourceFile> In(params string[] folders) => Matching("*.cs", folders);

    /// <summary>Throws if a folder does not exist, so that a check cannot pass by reading nothing.</summary>
    public static IEnumerable<SourceFile> Matching(string pattern, params string[] folders) =>
        from folder in folders
        from file in FilesBelow(new DirectoryInfo(Path.Combine(Repository.Root(), folder)), pattern)
        select new SourceFile(
            Path.GetRelativePath(Repository.Root(), file.FullName).Replace('\\', '/'),
            File.ReadAllText(file.FullName)
        );

    private static IEnumerable<FileInfo> FilesBelow(DirectoryInfo folder, string pattern) =>
        folder
            .EnumerateFiles(pattern)
            .Concat(
                folder
                    .EnumerateDirectories()
                    .Where(static it => !NotSource.Contains(it.Name))
                    .SelectMany(it => FilesBelow(it, pattern))
            );
}
