namespace Platform.Core;

/// <summary>The pieces of an upload that was never finished.</summary>
public sealed class PartUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Part];

    public IEnumerable<Sql> References => [];
}
