namespace Platform.Sockets;

/// <summary>The application's settings for the transport. They are read at each use, so a change needs no restart.</summary>
public interface ISocketOptions
{
    /// <summary>Whether clients can fail over to another node. They are then pinged often, so that they notice a dead node soon.</summary>
    bool IsInCluster { get; }

    /// <summary>Whether new connections are offered <see cref="PerMessageDeflate"/>.</summary>
    bool Compression { get; }

    /// <summary>Whether new connections send through a <see cref="SendBatch"/> where the system allows it.</summary>
    bool IoUring { get; }

    /// <summary>The handshakes that the node accepts per second and processor core, or 0 for no limit.</summary>
    int HandshakesPerCore { get; }

    /// <summary>The connections that one IP address may hold, or 0 for no limit.</summary>
    int ConnectionsPerAddress { get; }
}
