namespace Grains.Core;

public static class MediaRefusals
{
    public static readonly Refusal ChatFull = new(
        "chat.full",
        "本群的 5 GB 空间放不下这个文件了；文字消息照常发送。",
        "There isn't enough of this chat's 5 GB left for this file. You can still send messages without files."
    );

    public static readonly Refusal Type = new(
        "media.type",
        "只支持 JPEG、PNG、WebP 和 GIF 图片。",
        "Only JPEG, PNG, WebP and GIF pictures are accepted.",
        415
    );

    public static readonly Refusal Size = new(
        "media.size",
        "图片不能超过 10 MB，缩略图不能超过 200 KB。",
        "Pictures can have up to 10 MB, thumbnails up to 200 KB.",
        413
    );

    public static readonly Refusal Day = new(
        "media.day",
        "你 24 小时内上传的图片和录音录像已达上限，请明天再传；文字消息照常发送。",
        "You have reached your upload limit for 24 hours. You can still send messages without files.",
        429
    );

    public static readonly Refusal Disk = new(
        "media.disk",
        "服务器空间不足，暂时不能上传图片和录音录像；文字消息照常发送。",
        "The hub is running out of space and accepts no pictures or recordings for now. You can still send messages without files.",
        503
    );

    public static readonly Refusal RecordingType = new(
        "media.recording-type",
        "这个文件不是每部手机都能播放。请用 MP4（H.264/AAC）、M4A 或 MP3；用相机拍摄时，请关闭“高效视频”（HEVC）。",
        "This file won't play on every phone. Use MP4 (H.264/AAC), M4A or MP3. In your camera's settings, turn off high-efficiency video (HEVC).",
        415
    );

    public static readonly Refusal ClipSize = new(
        "media.clip-size",
        "录音不超过 60 秒、2 MB；录像不超过 5 分钟、200 MB。",
        "Voice messages can have up to 60 seconds and 2 MB, videos up to 5 minutes and 200 MB.",
        413
    );

    public static readonly Refusal FileSize = new(
        "media.file-size",
        "文件不超过 50 MB，文件名不超过 120 个字。",
        "Files can have up to 50 MB and a name of up to 120 characters.",
        413
    );

    public static readonly Refusal LessonSize = new(
        "lesson.size",
        "微党课最长 5 分钟，不超过 200 MB。",
        "A lesson can be up to 5 minutes long and 200 MB in size.",
        413
    );
}
