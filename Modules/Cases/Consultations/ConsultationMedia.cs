using Grains.Gatherings;

namespace Modules.Cases;

/// <summary>Pictures and files in consultations, for their parties.</summary>
internal sealed class ConsultationMedia(
    ConsultationQueries consultations,
    IOrganisationStore organisation,
    MediaStore media,
    TimeProvider clock
) : IWebFeature, IMediaOwner
{
    public bool TakesFiles => true;

    public bool Owns(MediaPlace place) => place.Consultation is not null;

    public async Task<Refusal?> AuthorizeUploadAsync(MediaPlace place, string member, CancellationToken cancellation)
    {
        if (!Shape.Id(place.Id) || !RoomId.IsConsultation(place.Id))
        {
            return CommonRefusals.NotFound;
        }

        // The consultation need not exist yet, because its first message needs the upload before that.
        if (await consultations.Find(place.Id, cancellation) is null)
        {
            return await consultations.Desk(member, clock.GetUtcNow(), cancellation) is null
                ? ConsultationRefusals.NoDesk
                : null;
        }

        return await IsPartyAsync(place.Id, member, cancellation) ? null : CommonRefusals.NotFound;
    }

    public Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation) =>
        IsPartyAsync(row.Consultation!, member, cancellation);

    /// <summary>
    /// Null: the picture is the member's own, uploaded for this consultation, and of the size it claims.
    /// </summary>
    public async Task<Refusal?> ValidateConsultAsync(
        string consultation,
        string member,
        PictureRef picture,
        CancellationToken cancellation
    ) =>
        await media.FindAsync(picture.Media, cancellation) is { Purpose: MediaPurpose.Original } row
        && row.Owner == member
        && row.Consultation == consultation
        && row.Width == picture.Width
        && row.Height == picture.Height
            ? null
            : PostRefusals.Picture;

    /// <summary>Null: the file is the member's own, uploaded for this consultation, and named and sized as it claims.</summary>
    public async Task<Refusal?> ValidateFileAsync(
        string consultation,
        string member,
        FileRef file,
        CancellationToken cancellation
    ) =>
        await media.FindAsync(file.Media, cancellation) is { Purpose: MediaPurpose.File } row
        && row.Owner == member
        && row.Consultation == consultation
        && row.Name == file.Name
        && row.Bytes == file.Bytes
            ? null
            : PostRefusals.File;

    private async Task<bool> IsPartyAsync(string consultation, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } actor
        && await consultations.Open(actor, consultation, cancellation) is not null;
}
