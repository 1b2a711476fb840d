namespace Modules.Registry;

/// <summary>The papers in a transfer's dossier.</summary>
internal sealed class TransferUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Original];

    public Sql Place => $"m.transfer is not null";

    public IEnumerable<Sql> References => [$"transfer_paper e where e.transfer = m.transfer and e.media = m.id"];
}
