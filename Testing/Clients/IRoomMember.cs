namespace Testing;

/// <summary>A member of one room on whatever server is under load.</summary>
public interface IRoomMember : IDisposable
{
    /// <summary>
    /// The message up to which it has all, in the server's numbering or, where the server has none, in its own count.
    /// </summary>
    long Head { get; }

    /// <summary>Messages that came a second time.</summary>
    long Duplicates { get; }

    /// <summary>Messages that came once, but after a later one.</summary>
    long OutOfOrder { get; }

    Task ConnectAsync(string url, string? token, CancellationToken cancellation);

    Task JoinAsync(string gathering);

    /// <summary>Posts a text that carries the moment; answers whether it was acknowledged, and its number.</summary>
    Task<(bool Ok, long Seq)> PostAsync(string gathering, string clientId, string padding);
}
