namespace Platform.Organisation;

/// <summary>What the channels that are set up can do.</summary>
public interface IPhoneReach
{
    /// <summary>
    /// Whether a messenger, mail or SMS is set up. The browser's own messages need each person's consent, and do not count.
    /// </summary>
    bool ReachesClosedPhones { get; }
}
