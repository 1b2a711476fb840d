namespace Modules.Cases;

/// <summary>Pictures and files for a consultation, also for one that was never opened.</summary>
internal sealed class ConsultationUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Original, MediaPurpose.File];

    public Sql Place => $"m.consultation is not null";

    public IEnumerable<Sql> References =>
        [
            $"""
                consultation_entry e where e.consultation = m.consultation and e.kind = 'Message'
                    and e.author = m.owner and e.body like '%"media":"' || m.id || '"%'
                """,
        ];
}
