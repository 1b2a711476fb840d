namespace Grains.Gatherings;

public static class StageLimits
{
    public const long MaxFileBytes = 100L * 1024 * 1024;
    public const int MaxPages = 300;

    /// <summary>Decks of one gathering.</summary>
    public const int MaxDecks = 100;

    /// <summary>What screen readers get of one page, in UTF-16 units.</summary>
    public const int MaxPageText = 3_000;
    public const int MaxLinkLength = 1_000;

    /// <summary>A deck that has made no progress for so long has lost the web node that drew it.</summary>
    public static readonly TimeSpan Abandoned = TimeSpan.FromMinutes(10);
}
