using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Pictures, recordings and files in chats.</summary>
internal sealed class ChatMedia(ChatQueries chats, LogQueries log, IOrganisationStore organisation, TimeProvider clock)
    : IWebFeature,
        IMediaOwner
{
    public bool TakesVideo => true;

    public bool TakesFiles => true;

    public bool Owns(MediaPlace place) => place.Gathering is { } id && RoomId.IsChat(id);

    public async Task<Refusal?> AuthorizeUploadAsync(MediaPlace place, string member, CancellationToken cancellation) =>
        await chats.GetJoinedAt(place.Id, member, cancellation) is null ? CommonRefusals.NotFound
        : await log.IsMuted(place.Id, member, cancellation) ? PostRefusals.Muted
        : await chats.GetUploadedBytes(place.Id, cancellation) >= UploadLimits.MaxChat ? MediaRefusals.ChatFull
        : null;

    public async Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation)
    {
        var chat = row.Gathering!;
        if (row.Owner != MediaStore.NoOwner && await chats.GetJoinedAt(chat, member, cancellation) is { } since)
        {
            // Somebody who joined later sees what was sent since, all files, and what a notice shows.
            var isShown =
                row.CreatedAt >= since
                || row.Purpose == MediaPurpose.File
                || await chats.IsInPinnedNotice(chat, row.Id, clock.GetUtcNow(), cancellation);
            return isShown && !await log.IsHidden(chat, row.Owner, row.Id, cancellation);
        }

        if (await organisation.Actor(member, cancellation) is not { Offices.Length: > 0 } actor)
        {
            return false;
        }

        // The chat's leaders, and an officer above, see the upload of a message that they have to judge.
        var isLeader = actor.Offices.Any(o => RoomId.OfChat(o.Node) == chat && Rights.ModeratorRoles.Contains(o.Role));
        return (isLeader && (await chats.Flags(chat, cancellation)).Any(it => it.Media == row.Id))
            || (await chats.GetSupervisedItems(actor, cancellation: cancellation)).Any(message =>
                message.Chat == chat && (message.Picture?.Media ?? message.Clip?.Media ?? message.File?.Media) == row.Id
            );
    }
}
