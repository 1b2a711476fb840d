namespace Platform.Core;

/// <summary>Limits of recordings and of attached files.</summary>
public static class UploadLimits
{
    /// <summary>Seconds of a voice message.</summary>
    public const int ClipSeconds = 60;

    public const int VideoSeconds = 300;

    public const int FileNameLength = 120;

    /// <summary>50 MB.</summary>
    public const long MaxFile = 50L * 1024 * 1024;

    /// <summary>5 GB for all that was sent in one chat.</summary>
    public const long MaxChat = 5L * 1024 * 1024 * 1024;
}
