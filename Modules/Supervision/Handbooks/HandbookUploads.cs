namespace Modules.Supervision;

/// <summary>The zips of handbooks. A finished job does not keep its zip, which so goes after a day like an unused upload.</summary>
internal sealed class HandbookUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.File];

    public Sql Place => $"coalesce(m.gathering, m.consultation, m.transfer) is null";

    public IEnumerable<Sql> References =>
        [
            $"handbook_job e where e.media = m.id and e.state = 'Running'",
            $"handbook_part e join handbook_job j on j.id = e.job where e.media = m.id and j.state = 'Running'",
        ];
}
