namespace Platform.Storage.Queries;

/// <summary>Patterns for <c>like … escape '!'</c>: what people type is text, never a pattern.</summary>
public static class Like
{
    /// <summary>Texts that hold the word as it was typed.</summary>
    public static string Word(string word) =>
        "%"
        + word.Replace("!", "!!", StringComparison.Ordinal)
            .Replace("%", "!%", StringComparison.Ordinal)
            .Replace("_", "!_", StringComparison.Ordinal)
        + "%";

    /// <summary>Texts in lower case that hold this.</summary>
    public static string Holding(string text) => Word(text.ToLowerInvariant());

    /// <summary>Texts in lower case that begin with this.</summary>
    public static string Beginning(string text) => Holding(text)[1..];
}
