namespace Modules.Study;

/// <summary>The pictures in any version of a study item's text.</summary>
internal sealed class StudyUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Illustration];

    public IEnumerable<Sql> References =>
        [
            $"study_item e where e.id = m.gathering and e.body like '%(' || m.id || ' %'",
            $"study_text e where e.item = m.gathering and e.body like '%(' || m.id || ' %'",
        ];
}
