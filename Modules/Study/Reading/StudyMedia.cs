namespace Modules.Study;

/// <summary>The pictures of study items, and the voice messages below them.</summary>
internal sealed class StudyMedia(IOrganisationStore organisation, Reflections reflections, StudyPictures illustrations)
    : IWebFeature,
        IMediaOwner
{
    public bool Owns(MediaPlace place) => RoomId.IsStudyItem(place.Gathering);

    public async Task<Refusal?> AuthorizeUploadAsync(MediaPlace place, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } actor
        && await reflections.Officer(actor, place.Id) is not null
            ? null
            : CommonRefusals.NotFound;

    public async Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } reader
        && (
            row.Purpose == MediaPurpose.Illustration
                ? await illustrations.MaySee(reader, row.Gathering!, row.Id, cancellation)
                : await reflections.MayHear(reader, row.Gathering!, row.Owner, row.Id, cancellation)
        );
}
