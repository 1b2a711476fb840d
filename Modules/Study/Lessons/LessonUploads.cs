namespace Modules.Study;

/// <summary>The recordings and slides of lessons.</summary>
internal sealed class LessonUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Lesson];

    public IEnumerable<Sql> References =>
        [
            $"lesson e where e.media = m.id",
            $"lesson_page e where e.small = m.id",
            $"lesson_page e where e.large = m.id",
        ];
}
