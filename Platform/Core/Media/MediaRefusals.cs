namespace Platform.Core;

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

    public static readonly Refusal Heic = new(
        "media.heic",
        "服务器转换不了这张 HEIC 图片。请发它的截图，或另存为 JPEG；iPhone 可在“设置 › 相机 › 格式”里选“兼容性最佳”。",
        "The hub can't convert this HEIC picture. Send a screenshot of it, or save it as JPEG. On an iPhone, choose Settings › Camera › Formats › Most Compatible.",
        415
    );

    public static readonly Refusal Busy = new(
        "media.busy",
        "服务器正在转换别的图片或视频，请过几分钟再发。",
        "The hub is converting other pictures or videos. Send this again in a few minutes.",
        503
    );

    public static readonly Refusal ConvertTime = new(
        "media.convert-time",
        "转换用时太长，已停止。请发短一些、小一些的，或在相机设置里关闭“高效”格式后重拍。",
        "Converting this took too long. Send something shorter or smaller, or turn off the high-efficiency format in your camera's settings.",
        413
    );

    public static readonly Refusal Size = new(
        "media.size",
        "图片不能超过 10 MB 或 5000 万像素，缩略图不能超过 200 KB。请缩小图片，或发它的截图。",
        "Pictures can have up to 10 MB and 50 megapixels, thumbnails up to 200 KB. Make it smaller, or send a screenshot of it.",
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

    public static readonly Refusal Bucket = new(
        "media.bucket",
        "文件存储暂时无法使用，图片和文件现在不能上传或打开，请稍后再试；文字消息照常发送。",
        "The file storage is unavailable, so pictures and files can't be sent or opened for now. You can still send messages without files.",
        503
    );

    public static readonly Refusal RecordingType = new(
        "media.recording-type",
        "这个文件不是每部手机都能播放。请用 MP4（H.264/AAC）、M4A 或 MP3；用相机拍摄时，请关闭“高效视频”（HEVC），iPhone 在“设置 › 相机 › 格式”里选“兼容性最佳”。",
        "This file won't play on every phone. Use MP4 (H.264/AAC), M4A or MP3. In your camera's settings, turn off high-efficiency video (HEVC); on an iPhone, choose Settings › Camera › Formats › Most Compatible.",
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
