using System.Security.Cryptography;
using Platform.Core;

namespace Testing;

/// <summary>Tables as offices have them. All people and details in them are invented.</summary>
public static class OfficeFiles
{
    /// <param name="start">The beginning of its name, such as <c>02</c>.</param>
    public static string PathOf(string start) =>
        Directory
            .GetFiles(Path.Combine(Repository.Root(), "Web.Tests", "Core", "Import", "Files"), $"{start}*")
            .Single();

    /// <summary>A file as a company's encryption software leaves it: a header of its own, and noise.</summary>
    public static byte[] Wrapped() =>
        [.. "%TSD-Header-###%"u8, .. Enumerable.Range(0, 64).SelectMany(static it => SHA256.HashData([(byte)it]))];

    public static TableFile Open(string start) => TableFile.Open(new MemoryStream(File.ReadAllBytes(PathOf(start))));
}
