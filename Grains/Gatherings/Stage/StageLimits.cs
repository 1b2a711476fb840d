namespace Grains.Gatherings;

/// <summary>The limits of the slides that are shown in a gathering, and of its link to a video conference.</summary>
public static class StageLimits
{
    public const long MaxFileBytes = 100L * 1024 * 1024;
    public const int MaxPages = 300;

    /// <summary>The most decks of slides that one gathering can have.</summary>
    public const int MaxDecks = 100;

    /// <summary>The length of a page's text for screen readers, in UTF-16 units.</summary>
    public const int MaxPageText = 3_000;
    public const int MaxLinkLength = 1_000;

    /// <summary>A conversion that has made no progress for this long is taken to have died with its web node.</summary>
    public static readonly TimeSpan Abandoned = TimeSpan.FromMinutes(10);
}
