using System.Globalization;

namespace Modules.Admin;

/// <summary>An upload whose bytes are gone or changed.</summary>
/// <param name="Name">The file's name. It may be private, so only commands on the server show it.</param>
[method: ExplicitConstructor]
public sealed record DamagedUpload(
    string Id,
    MediaPurpose Purpose,
    DateTimeOffset CreatedAt,
    string? Gathering,
    string Sha256,
    string? Name,
    bool IsGivenUp
)
{
    public string Zh => $"{Day} 上传的{Kind.Zh}（{Id}）";

    public string En => $"{Kind.En} {Id} of {Day}";

    private string Day => HubCalendar.Usual.DateOf(CreatedAt).ToString("O", CultureInfo.InvariantCulture);

    private (string Zh, string En) Kind =>
        Purpose switch
        {
            MediaPurpose.Original or MediaPurpose.Illustration => ("图片", "picture"),
            MediaPurpose.Thumb => ("缩略图", "thumbnail"),
            MediaPurpose.SelfReview => ("对照检查材料", "self-review"),
            MediaPurpose.Invoice => ("票据", "invoice"),
            MediaPurpose.Voice => ("语音", "voice message"),
            MediaPurpose.Video or MediaPurpose.Film => ("影片", "film"),
            MediaPurpose.Lesson => ("课程", "lesson"),
            MediaPurpose.Slide => ("课件", "slide"),
            MediaPurpose.Sound or MediaPurpose.Screen => ("会议录制片段", "piece of a recording"),
            MediaPurpose.Record => ("会议记录附件", "record's photo or scan"),
            _ => ("文件", "file"),
        };
}
