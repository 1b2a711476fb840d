namespace Bench;

/// <summary>The files with which the servers of this run encrypt.</summary>
internal static class BenchTls
{
    public static readonly (string Certificate, string Key) Files = LoopbackTls.Write(
        Directory.CreateDirectory(Path.Combine(Repository.Root(), "artifacts", "bench-tls")).FullName
    );

    /// <summary>For <see cref="BenchHub"/>.</summary>
    public static string[] Settings => [$"HUB__Tls__Certificate={Files.Certificate}", $"HUB__Tls__Key={Files.Key}"];

    /// <summary>For the peers: both files, or none.</summary>
    public static string[] Arguments(bool isOn) => isOn ? [Files.Certificate, Files.Key] : [];
}
