namespace Platform.Core;

/// <summary>Where links lead.</summary>
public sealed class InboxOptions
{
    /// <summary>The address at which people open the hub.</summary>
    public Uri Url { get; set; } = new("http://127.0.0.1:5080");
}
