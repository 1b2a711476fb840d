using Modules.Study;

namespace Web.Tests.Study;

/// <summary>Imports files without a hub.</summary>
internal static class StudyFiles
{
    /// <summary>One of those in <c>files</c>.</summary>
    public static byte[] Read(string name) =>
        File.ReadAllBytes(Path.Combine(Repository.Root(), "Web.Tests", "Study", "files", name));

    public static Task<ImportedText> ImportAsync(string name) => ImportAsync(Read(name), name);

    public static Task<ImportedText> ImportAsync(byte[] file, string? name = null) =>
        TextImport.Read(file, name, default).Finish(static _ => Task.FromResult("p-1"));
}
