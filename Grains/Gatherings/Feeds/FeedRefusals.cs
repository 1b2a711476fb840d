namespace Grains.Gatherings;

/// <summary>
/// The errors of screen sharing and cameras. Each has a stable code, a Chinese and an English message, and optionally
/// an HTTP status.
/// </summary>
public static class FeedRefusals
{
    public static readonly Refusal Closed = new("feed.closed", "你的画面已停止。", "Your picture is no longer shown.");

    public static readonly Refusal Taken = new(
        "feed.taken",
        "别人正在共享屏幕或播放影音，请等他停止，或请主持人停止。",
        "Somebody else is sharing a screen or playing a film. Wait until they or the chair stop it."
    );

    public static readonly Refusal AllCamerasInUse = new(
        "feed.cameras",
        "已有 4 个人开着摄像头，请等其中一位关闭。",
        "Four cameras are in use. Please wait until one of them is turned off."
    );

    public static readonly Refusal Malformed = new(
        "feed.frame",
        "画面数据的格式不对，画面已停止。",
        "The frame is malformed, so the picture has been stopped.",
        400
    );

    public static readonly Refusal TooLarge = new(
        "feed.frame-size",
        "一帧画面太大（屏幕最多 1 MB，摄像头最多 128 KB），画面已停止。",
        "A frame of a screen can have 1 MB, and one of a camera 128 KB. The picture has been stopped.",
        413
    );

    public static readonly Refusal TooFast = new(
        "feed.too-fast",
        "画面发得太快，已停止。",
        "The frames came too fast, so the picture has been stopped.",
        400
    );
}
