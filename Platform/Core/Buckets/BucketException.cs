namespace Platform.Core;

/// <summary>
/// The bucket cannot be reached, refuses, or is not set up. The message is one plain line without a secret.
/// </summary>
public sealed class BucketException(string line, Exception? inner = null) : IOException(line, inner)
{
    /// <summary>The line in Chinese, where it can reach the console or <c>hub check</c>.</summary>
    public string Zh { get; init; } = line;
}
