namespace Grains.Gatherings;

/// <summary>
/// The errors of uploading and playing video and sound files. Each has a stable code, a Chinese and an English message,
/// and optionally an HTTP status.
/// </summary>
public static class FilmRefusals
{
    public static readonly Refusal Format = new(
        "film.format",
        "这不是能播放的视频或音频文件，或者文件已损坏。请传 MP4、MOV、MP3、M4A 等影音文件。",
        "This is no video or sound file, or it is damaged. Send a file such as MP4, MOV, MP3 or M4A.",
        415
    );

    public static readonly Refusal NoConverter = new(
        "film.no-converter",
        "这台服务器不能转换影音（没有安装或没有启用 ffmpeg），只能播放 MP4（H.264）、MP3 和 M4A。请先转成这些格式再传。",
        "This hub converts no films: ffmpeg is missing or turned off. Send MP4 with H.264, MP3 or M4A.",
        415
    );

    public static readonly Refusal Empty = new("film.empty", "这个文件是空的。", "This file is empty.", 400);

    public static readonly Refusal Size = new(
        "film.size",
        "文件超过了 200 MB。请压缩，或剪成几段再传。",
        "The file is larger than 200 MB. Compress it, or cut it into parts.",
        413
    );

    public static readonly Refusal TooLong = new(
        "film.length",
        "影音超过了 2 小时。请剪成几段再传。",
        "It lasts more than two hours. Cut it into parts.",
        413
    );

    public static readonly Refusal TooHeavy = new(
        "film.too-heavy",
        "转换用的时间或内存超过了限制。请先转成 720p 的 MP4（H.264）再传。",
        "Converting it took too much time or memory. Send it as MP4 with H.264 in 720p.",
        413
    );

    public static readonly Refusal Interrupted = new(
        "film.interrupted",
        "转换中断了，请再传一次。",
        "The conversion was interrupted. Please send the file again."
    );

    public static readonly Refusal TooMany = new(
        "film.too-many",
        "一次会议最多放 20 个影音文件，请先删除不用的。",
        "A gathering takes up to 20 films and sound files. Remove some first."
    );

    public static readonly Refusal NotReady = new(
        "film.not-ready",
        "这个文件还没有转换好。",
        "This file has not been converted yet."
    );

    public static readonly Refusal Position = new(
        "film.position",
        "这个位置不在影音的长度之内。",
        "This position lies outside the film.",
        400
    );

    /// <summary>The refusal for the code that is stored with a failed film.</summary>
    public static Refusal FromCode(string code) =>
        Array.Find([Format, NoConverter, Size, TooLong, TooHeavy], it => it.Rule == code) ?? Interrupted;
}
