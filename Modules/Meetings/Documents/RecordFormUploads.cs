namespace Modules.Meetings;

/// <summary>The offices' own forms for 会议记录.</summary>
internal sealed class RecordFormUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.File];

    public Sql Place => $"coalesce(m.gathering, m.consultation, m.transfer) is null";

    public IEnumerable<Sql> References => [$"record_form e where e.media = m.id"];
}
