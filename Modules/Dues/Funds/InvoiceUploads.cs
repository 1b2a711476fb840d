namespace Modules.Dues;

/// <summary>The documents behind entries of spending.</summary>
internal sealed class InvoiceUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes => [MediaPurpose.Invoice];

    public IEnumerable<Sql> References => [$"fund_entry e where e.attachment = m.id"];
}
