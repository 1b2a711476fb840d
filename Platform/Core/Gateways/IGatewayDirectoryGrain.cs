namespace Platform.Core;

/// <summary>
/// The web nodes that are up, so that a summons reaches every connected member with one message a node.
/// Holds no member. A node that misses its lease is dropped. Key: <see cref="Key"/>.
/// </summary>
[Alias("gateway-directory")]
public interface IGatewayDirectoryGrain : IGrainWithStringKey
{
    const string Key = "gateways";

    /// <summary>
    /// Registers or renews a node (lease 30 s, renewed every second: a directory that has just come up knows all nodes
    /// a second later).
    /// </summary>
    [Alias("register")]
    Task Register(string node, IGatewayObserver gateway);

    [Alias("leave")]
    Task Leave(string node);

    /// <summary>Tells every node, without awaiting one after the other.</summary>
    [Alias("announce")]
    Task Announce(INews news);

    /// <summary>Tells a member's devices; a node without the member passes over it.</summary>
    [Alias("tell")]
    Task Push(string member, MemberPush push);

    /// <summary>The same for many members, with one message a node.</summary>
    [Alias("tell-each")]
    Task PushEach(MemberNotice[] notices);

    /// <summary>Every node drops the connections of these sign-in sessions (signed out, revoked).</summary>
    [Alias("revoke")]
    Task Revoke(string member, string[] sessions);
}

/// <summary>
/// A web node as the grains see it. Each call is one-way: what is lost is replayed or read again at the next connect.
/// </summary>
[Alias("gateway-observer")]
public interface IGatewayObserver : IGrainObserver
{
    /// <summary>The node tells the member's devices, where it holds any.</summary>
    [Alias("told"), OneWay]
    Task OnPush(string member, MemberPush push);

    [Alias("told-each"), OneWay]
    Task OnPushEach(MemberNotice[] notices);

    /// <summary>The node tells those of its connected members whom it concerns.</summary>
    [Alias("news"), OneWay]
    Task News(INews news);

    [Alias("revoked"), OneWay]
    Task Revoked(string member, string[] sessions);
}

/// <summary>News of a higher area for every web node, which works out whom it concerns.</summary>
public interface INews;
