namespace Modules.Meetings;

/// <summary>The photos and scans in a meeting's record.</summary>
internal sealed class RecordUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Record];

    public IEnumerable<Sql> References => [$"minutes_photo e where e.media = m.id"];
}
