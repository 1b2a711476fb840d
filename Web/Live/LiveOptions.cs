using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Settings of the web nodes' live connections and rooms. Limits that a client must hold to are constants beside the
/// code that enforces them.
/// </summary>
[Section("Live", Applies.AtOnce)]
public sealed class LiveOptions : ISocketOptions
{
    /// <summary>
    /// Name of this web node among the web nodes (gateways); unique in a cluster. Default: a fresh one each start.
    /// </summary>
    public string Node { get; internal set; } = $"w-{Guid.NewGuid():N}";

    /// <summary>
    /// Whether there may be other nodes. Clients then get regular pings, to notice soon if this one dies.
    /// </summary>
    public bool IsInCluster { get; internal set; }

    /// <summary>
    /// How long a person's rights (category, organisation, offices) are cached after a read. Default 1 minute. A change
    /// of rights ends it sooner. 0 reads it at every command.
    /// </summary>
    public TimeSpan ActorTrust { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How often the sessions of connected members are compared with the database, so that one ended on another node
    /// closes here although the message about it was lost. Default 3 s; zero leaves it to the messages. Danger: above
    /// 5 s the promise of closing within five seconds no longer holds when a message is lost.
    /// </summary>
    public TimeSpan SessionCheck { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Handshakes of the live socket that this node accepts per second and core. Default 500; 0 lifts it. Danger:
    /// without it, everyone who returns after a restart is let in at once and all wait together.
    /// </summary>
    [Between(0, 1_000_000)]
    public int HandshakesPerCore { get; set; } = 500;

    /// <summary>
    /// Live connections of one address (IPv6: of one /64). Default 10,000, because a whole enterprise may stand behind
    /// one; 0 lifts it.
    /// </summary>
    public int ConnectionsPerAddress { get; set; } = 10_000;

    /// <summary>
    /// The size of the largest room in which every message is shown live. Default 2,000; 0 lifts the cap. A larger room
    /// shows <see cref="ShownASecond"/> messages a second, and all other entries. The rest are read by page. Danger:
    /// lifted, a room of ten thousand gets as many messages a second as its rate allows, and so does every phone.
    /// </summary>
    public int WholeRoomMost { get; set; } = 2_000;

    /// <summary>
    /// Messages shown live within any second to a room larger than <see cref="WholeRoomMost"/>. Default 10; 0 shows
    /// none.
    /// </summary>
    public int ShownASecond { get; set; } = 10;

    /// <summary>
    /// Megabits a second that this node may send into rooms. Default 200; 0 lifts it. Voice, votes and messages count towards
    /// it and are never held back; screens, cameras and films get what is left. Danger: above what the network really carries,
    /// pictures delay the voice.
    /// </summary>
    [Between(0, 1_000_000)]
    public int UplinkMegabits { get; set; } = 200;

    /// <summary>
    /// Whether new connections share system calls through io_uring, where Linux allows it. Default true. Switch it off
    /// where a security policy kills a process that calls io_uring.
    /// </summary>
    public bool IoUring { get; set; } = true;

    /// <summary>
    /// Whether new WebSockets are compressed, where the browser offers it. Default true. Switch it off behind a proxy that
    /// passes the offer on but not the compressed frames, as IIS with ARR does.
    /// </summary>
    public bool Compression { get; set; } = true;

    /// <summary>How long a stopping node waits for its clients to disconnect. Default 2 s; at most 10.</summary>
    [Between(0, 10)]
    public TimeSpan DrainWait { get; set; } = TimeSpan.FromSeconds(2);
}
