namespace Platform.Notifications;

/// <summary>What one person is told, and the ways that are left to reach them.</summary>
internal sealed record DueMessage(MessageCard Card, DueLine[] Lines, ChannelAddress[] Ways)
{
    /// <summary>When a way may work that does not now.</summary>
    public DateTimeOffset? Again { get; init; }

    /// <summary>How often the first way has been tried, this time included: before, it never answered.</summary>
    public int Tries { get; init; } = 1;

    /// <summary>Other letters carry the same lines on the other ways.</summary>
    public bool IsEverywhere { get; init; }

    public DueMessage Onward => this with { Ways = Ways[1..], Tries = 1, Card = Card with { Again = false } };
}

[method: ExplicitConstructor]
internal sealed record ChannelAddress(DeliveryChannel Channel, string Address, string Member, bool Silent = false);
