namespace Platform.Notifications;

/// <summary>What ways have in common.</summary>
public static class DeliveryChannels
{
    /// <summary>Those on which an employer may look on.</summary>
    public static readonly string[] Employers =
    [
        nameof(DeliveryChannel.WeCom),
        nameof(DeliveryChannel.DingTalk),
        nameof(DeliveryChannel.Feishu),
        nameof(DeliveryChannel.Mail),
    ];
}

/// <summary>What a phone shows: that there is something, never what. Its link alone signs nobody in.</summary>
/// <param name="Path">Where it leads within the hub.</param>
/// <param name="Until">From when on it is worth nothing.</param>
public sealed record MessageCard(string Text, string Path, DateTimeOffset Until)
{
    /// <summary>
    /// The kind and the topic, for messengers alone and where the organisation's policy lets them name it.
    /// </summary>
    public string? About { get; init; }

    /// <summary>Whoever it goes to may have got it before.</summary>
    public bool Again { get; init; }

    /// <summary>A summons, which must not wait in a provider's queue.</summary>
    public bool IsUrgent { get; init; }

    /// <summary>Its link leads straight to the page: a messenger vouches for members only.</summary>
    public bool ForOperator { get; init; }

    /// <summary>Cuts between characters: a provider that cuts bytes leaves half of one.</summary>
    internal static string Cut(string text, int max)
    {
        var bytes = 0;
        return string.Concat(text.EnumerateRunes().TakeWhile(rune => (bytes += rune.Utf8SequenceLength) <= max));
    }
}

/// <summary>Why somebody got no message.</summary>
public enum Miss
{
    /// <summary>Nobody is known there.</summary>
    Refused,

    /// <summary>The provider shows nothing there: they got the same text before, or too much today.</summary>
    Dropped,

    /// <summary>The provider takes no messages now.</summary>
    Away,

    /// <summary>The provider did not answer: they may have got it.</summary>
    Unsure,
}

/// <summary>What became of a message.</summary>
/// <param name="Missed">Addresses that it did not reach.</param>
/// <param name="Again">From when on it is worth trying those again whom the provider could not serve.</param>
public sealed record Delivery(IReadOnlyDictionary<string, Miss> Missed, DateTimeOffset? Again = null)
{
    public Delivery(DateTimeOffset? again, params IEnumerable<(Miss Why, IEnumerable<string> Addresses)> missed)
        : this(
            missed
                .SelectMany(static some => some.Addresses.Select(address => (address, some.Why)))
                .DistinctBy(static one => one.address, StringComparer.OrdinalIgnoreCase)
                .ToDictionary(static one => one.address, static one => one.Why, StringComparer.OrdinalIgnoreCase),
            again
        ) { }

    public static Delivery ToAll { get; } = new(null, []);

    /// <summary>What the provider said where it took no message: a code, and what belongs to it.</summary>
    public string? Why { get; init; }

    /// <summary>The same, with its request id and what to do.</summary>
    public ProviderError? Error { get; init; }

    /// <summary>Several calls as one. Its reason is one that held people up, if any did.</summary>
    public static Delivery Combine(IReadOnlyCollection<Delivery> calls)
    {
        var reason = calls.OrderByDescending(static call => (call.Again, call.Error is not null)).FirstOrDefault();
        var missed = calls
            .SelectMany(static call => call.Missed)
            .Select(static one => (one.Value, (IEnumerable<string>)[one.Key]));
        return new Delivery(reason?.Again, missed) { Why = reason?.Why, Error = reason?.Error };
    }

    /// <summary>Nothing was sent, because the hub is a restored one that nobody has confirmed.</summary>
    public static Delivery Held(IEnumerable<string> addresses) =>
        new(null, (Miss.Away, addresses)) { Why = RestoreHold.Why };

    public Miss? Find(string address) => Missed.TryGetValue(address, out var why) ? why : null;
}

/// <summary>
/// A way to people's phones; the first one that works for somebody carries the message. It never throws and never waits
/// for long.
/// </summary>
public interface IChannel
{
    DeliveryChannel Way { get; }

    /// <summary>It has been set up.</summary>
    bool IsOn { get; }

    /// <summary>People that one call may reach.</summary>
    int AtOnce { get; }

    /// <summary>The same card sent again within half an hour reaches nobody twice.</summary>
    Task<Delivery> Send(IReadOnlyCollection<string> addresses, MessageCard card);
}
