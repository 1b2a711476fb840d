namespace Demo.Seed;

/// <summary>The text files beside this one.</summary>
internal static class DemoScript
{
    public static string[] Lines(string name)
    {
        using var reader = new StreamReader(typeof(DemoScript).Assembly.GetManifestResourceStream($"Rounds.{name}")!);
        return reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }
}
