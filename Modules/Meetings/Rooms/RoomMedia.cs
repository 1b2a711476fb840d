using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Pictures, recordings and files in gatherings.</summary>
internal sealed class RoomMedia(GatheringAccess access, LogQueries log, MeetingLogs logs, CatchUps catchUps)
    : IWebFeature,
        IMediaOwner
{
    public bool TakesVideo => true;

    public bool TakesFiles => true;

    public bool Owns(MediaPlace place) => place.Gathering is { } id && !RoomId.IsChat(id) && !RoomId.IsStudyItem(id);

    public async Task<Refusal?> AuthorizeUploadAsync(MediaPlace place, string member, CancellationToken cancellation) =>
        await access.Open(place.Id, member, cancellation) is not { } entrance ? CommonRefusals.NotFound
        : entrance.Gathering.Terms.State != GatheringState.Open ? GatheringRefusals.NotOpen
        : await log.IsMuted(place.Id, member, cancellation) ? PostRefusals.Muted
        : null;

    // What is hidden is shown only to those who may judge it, and what was recalled only while they have a report to decide.
    // Slides, films and the recording have routes of their own.
    public async Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation) =>
        row.Purpose is not (MediaPurpose.Slide or MediaPurpose.Film or MediaPurpose.Sound or MediaPurpose.Screen)
        && await access.Open(row.Gathering!, member, cancellation) is { } entrance
        && await logs.Authorize(entrance.Id, member) is null
        && (
            row.Owner == MediaStore.NoOwner
                ? entrance.Officer && (await log.Flags(entrance.Id, member, cancellation)).Any(it => it.Media == row.Id)
                : entrance.Officer || !await log.IsHidden(entrance.Id, row.Owner, row.Id, cancellation)
        );

    public async Task ServedAsync(MediaRow row, string member)
    {
        if (row.Purpose is MediaPurpose.Voice or MediaPurpose.Video)
        {
            await catchUps.Opened(row.Gathering!, member, row.Id);
        }
    }
}
