namespace Grains.Core;

/// <summary>
/// The bucket cannot be reached, refuses, or is not set up. The message is one plain line without a secret.
/// </summary>
public sealed class BucketException(string line, Exception? inner = null) : IOException(line, inner);
