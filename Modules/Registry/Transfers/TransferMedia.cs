namespace Modules.Registry;

/// <summary>The pictures of a transfer's dossier, for its parties.</summary>
internal sealed class TransferMedia(TransferQueries transfers, IOrganisationStore organisation, MediaStore media)
    : IWebFeature,
        IMediaOwner
{
    public bool Owns(MediaPlace place) => place.Transfer is not null;

    public async Task<Refusal?> AuthorizeUploadAsync(MediaPlace place, string member, CancellationToken cancellation) =>
        await TransferAsync(place.Id, member, cancellation) is not { } transfer ? CommonRefusals.NotFound
        : TransferPath.IsRunning(transfer.State) ? null
        : TransferRefusals.Closed;

    public async Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation) =>
        await TransferAsync(row.Transfer!, member, cancellation) is not null;

    /// <summary>The picture where it is the member's own and was uploaded for this transfer.</summary>
    public async Task<MediaRow?> PaperAsync(
        string transfer,
        string member,
        string picture,
        CancellationToken cancellation
    ) =>
        await media.FindAsync(picture, cancellation) is { Purpose: MediaPurpose.Original } row
        && row.Owner == member
        && row.Transfer == transfer
            ? row
            : null;

    private async Task<Transfer?> TransferAsync(string id, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } actor
        && await transfers.Open(actor, id, cancellation) is { IsParty: true } it
            ? it
            : null;
}
