using Platform.Storage;

namespace Platform.Core;

/// <summary>The files from which <see cref="UnfinishedWork"/> starts again.</summary>
public sealed class WorkUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Input];

    public IEnumerable<Sql> References => [$"unfinished_work e where e.media = m.id"];
}
