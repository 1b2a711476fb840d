namespace Platform.Organisation;

/// <summary>
/// Who is to hear of something that waits for a decision: the nearest organisation that can take it, not everyone
/// above.
/// </summary>
public static class KeeperLine
{
    /// <summary>
    /// Members who keep the files of the nearest node on which somebody other than <paramref name="except"/> does.
    /// </summary>
    /// <param name="above">Only nodes above the first one count; the root has none above it and counts itself.</param>
    public static IEnumerable<string> Nearest(string[] line, bool above, IReadOnlyList<Keeper> keepers, string except)
    {
        var node = line.Skip(above && line.Length > 1 ? 1 : 0)
            .FirstOrDefault(id => keepers.Any(k => k.Node == id && k.Member != except));
        return keepers.Where(k => k.Node == node && k.Member != except).Select(static k => k.Member).Distinct();
    }
}
