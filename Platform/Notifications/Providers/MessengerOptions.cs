namespace Platform.Notifications;

/// <summary>An app of the company in a messenger. Without <see cref="Secret"/> the channel is off.</summary>
/// <remarks>Which company it is can be said on the server only. With a company of their own, an operator could sign in as any member.</remarks>
public abstract class MessengerOptions : IChannelSettings
{
    /// <summary>
    /// Where its interface is; companies that host it themselves have another address. https, or this machine.
    /// </summary>
    public abstract Uri Base { get; set; }

    public string Secret { get; set; } = "";

    /// <summary>What names the app at the provider, beside its secret.</summary>
    private protected abstract (string Setting, bool IsSet)[] Named { get; }

    /// <summary>At most the company is named, and the console may add the rest.</summary>
    private protected virtual bool AwaitsConsole => false;

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        [
            .. IsSafe
                ? []
                : (Bilingual[])
                    [new Bilingual($"{name}:Base 须以 https:// 开头", $"{name}:Base has to begin with https://")],
            .. AwaitsConsole ? [] : SettingFaults.Missing(name, [.. Named, (nameof(Secret), Secret.Length > 0)]),
        ];

    internal bool IsSafe => Base.Scheme == Uri.UriSchemeHttps || Base is { IsLoopback: true, Scheme: "http" };

    /// <summary>
    /// One of the provider's other addresses. Companies that host it have everything at <see cref="Base"/>.
    /// </summary>
    internal Uri Or(string usual, string other) => Base.Host == usual ? new Uri(other) : Base;
}
