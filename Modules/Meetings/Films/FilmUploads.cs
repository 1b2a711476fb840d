namespace Modules.Meetings;

/// <summary>The files of films and music, with their smaller renditions.</summary>
internal sealed class FilmUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Film];

    public IEnumerable<Sql> References =>
        [$"film e where e.media = m.id", $"film e where e.sound = m.id", $"film e where e.small = m.id"];
}
