using System.Collections.Concurrent;
using System.Threading.Channels;
using Platform.Core;

namespace Grains.Tests.Core;

/// <summary>A web node at which one member's device is: hears what grains tell the member.</summary>
internal sealed class Node : IGatewayObserver
{
    private static readonly TimeSpan Patience = Timing.Hang;

    // Observers are held weakly.
    private static readonly ConcurrentBag<Node> All = [];

    private readonly string _member;
    private readonly string _name = $"n-{Guid.NewGuid():N}";
    private readonly Channel<MemberPush> _told = Channel.CreateUnbounded<MemberPush>();
    private readonly IGrainFactory _grains;
    private readonly IGatewayObserver _listener;

    private Node(IGrainFactory grains, string member) =>
        (_grains, _member, _listener) = (grains, member, grains.Listen<IGatewayObserver>(this));

    public string Member => _member;

    /// <summary>
    /// Notices for the desk come a moment after any other, so only a test that is about them hears them.
    /// </summary>
    public bool HearsDesk { get; set; }

    public static async Task<Node> UpAsync(IGrainFactory grains, string member)
    {
        var node = new Node(grains, member);
        All.Add(node);
        await node.Directory.Register(node._name, node._listener);
        return node;
    }

    public Task DownAsync() => Directory.Leave(_name);

    /// <summary>What comes next, which has to come.</summary>
    public async Task<MemberPush> NextAsync()
    {
        using var patience = new CancellationTokenSource(Patience);
        return await _told.Reader.ReadAsync(patience.Token);
    }

    /// <summary>Fails where anything was told before: what is told now is the next that is heard.</summary>
    public async Task HeardNothingAsync()
    {
        var end = new Notice("end", _member);
        _grains.Notify(_member, end);
        Assert.Equal(end, (await NextAsync()).Notice);
    }

    public Task OnPushEach(MemberNotice[] notices) =>
        Task.WhenAll(notices.Select(it => OnPush(it.Member, new MemberPush(it.Notice))));

    public Task OnPush(string member, MemberPush push)
    {
        if (member == _member && (HearsDesk || push.Notice?.Kind != NoticeKinds.Desk))
        {
            _told.Writer.TryWrite(push);
        }

        return Task.CompletedTask;
    }

    public Task News(INews news) => Task.CompletedTask;

    public Task Revoked(string member, string[] sessions) => Task.CompletedTask;

    private IGatewayDirectoryGrain Directory => _grains.GetGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key);
}
