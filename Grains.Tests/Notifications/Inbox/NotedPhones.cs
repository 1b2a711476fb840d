using System.Collections.Concurrent;
using Platform.Core;
using Platform.Notifications;

namespace Grains.Tests.Notifications;

/// <summary>A channel that only notes whom it would reach.</summary>
internal sealed class NotedPhones : IChannel
{
    public ConcurrentQueue<string> Rung { get; } = [];
    public DeliveryChannel Way => DeliveryChannel.Mail;
    public bool IsOn => true;
    public int AtOnce => 1;

    public Task<Delivery> Send(IReadOnlyCollection<string> addresses, MessageCard card)
    {
        Rung.Enqueue(addresses.Single());
        return Task.FromResult(Delivery.ToAll);
    }
}
