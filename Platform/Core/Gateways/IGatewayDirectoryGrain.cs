namespace Platform.Core;

/// <summary>
/// The cluster's single registry of gateways, the web nodes that hold users' live connections. Grains use it to reach
/// connected members with one message for each node; it does not know which node has which member. A node that misses
/// its lease is dropped. Its key is <see cref="Key"/>.
/// </summary>
[Alias("gateway-directory")]
public interface IGatewayDirectoryGrain : IGrainWithStringKey
{
    const string Key = "gateways";

    /// <summary>
    /// Registers a node or renews its 30 s lease. Nodes renew every second, so a new activation knows them all within a
    /// second.
    /// </summary>
    [Alias("register")]
    Task Register(string node, IGatewayObserver gateway);

    [Alias("leave")]
    Task Leave(string node);

    /// <summary>Broadcasts the news to every node without waiting for them.</summary>
    [Alias("announce")]
    Task Announce(INews news);

    /// <summary>Pushes to a member's devices. Nodes on which the member is not connected ignore it.</summary>
    [Alias("tell")]
    Task Push(string member, MemberPush push);

    /// <summary>Pushes to many members, with one message for each node.</summary>
    [Alias("tell-each")]
    Task PushEach(MemberNotice[] notices);

    /// <summary>Every node drops the connections of these sign-in sessions (signed out, revoked).</summary>
    [Alias("revoke")]
    Task Revoke(string member, string[] sessions);
}

/// <summary>A web node's one-way callbacks. A client recovers anything lost when it next connects.</summary>
[Alias("gateway-observer")]
public interface IGatewayObserver : IGrainObserver
{
    /// <summary>Forwards the push to the member's devices on this node, if any.</summary>
    [Alias("told"), OneWay]
    Task OnPush(string member, MemberPush push);

    [Alias("told-each"), OneWay]
    Task OnPushEach(MemberNotice[] notices);

    /// <summary>Forwards the news to the connected members whom it concerns.</summary>
    [Alias("news"), OneWay]
    Task News(INews news);

    [Alias("revoked"), OneWay]
    Task Revoked(string member, string[] sessions);
}

/// <summary>Marks a type of broadcast. Each web node works out which of its members it concerns.</summary>
public interface INews;
