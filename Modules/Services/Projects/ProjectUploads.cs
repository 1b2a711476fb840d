namespace Modules.Services;

/// <summary>The pictures of a project's entries.</summary>
internal sealed class ProjectUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Original];

    public Sql Place => $"m.gathering like 'pj-%'";

    public IEnumerable<Sql> References => [$"project_picture e where e.media = m.id"];
}
