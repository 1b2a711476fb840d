namespace Modules.Meetings;

/// <summary>The papers of a meeting.</summary>
internal sealed class PaperUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.File];

    public Sql Place => $"coalesce(m.gathering, m.consultation, m.transfer) is null";

    public IEnumerable<Sql> References => [$"meeting_paper e where e.media = m.id"];
}
