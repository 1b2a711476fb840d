namespace Platform.Core;

public sealed class MediaData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Media];

    private static MyDataPart Media =>
        MyDataPart.OpenToUnconfirmed(
            "media",
            "图片与录音",
            ["media"],
            """
            select purpose, content_type, bytes, width, height, seconds, created_at from media where owner = @Member
                order by created_at
            """
        );
}
