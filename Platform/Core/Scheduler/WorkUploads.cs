namespace Platform.Core;

/// <summary>
/// Declares that the input files of <see cref="UnfinishedWork"/> are in use, so that the cleanup of unused uploads
/// keeps them. In the SQL, <c>m</c> is the row of the upload.
/// </summary>
public sealed class WorkUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Input];

    public IEnumerable<Sql> References => [$"unfinished_work e where e.media = m.id"];
}
