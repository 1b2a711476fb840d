using Grains.Cases;
using Grains.Gatherings;
using Grains.Organisation;
using Grains.Registry;
using Grains.Study;
using Web.Gatherings;

namespace Web.Core;

/// <summary>Who may put a picture into a gathering, a consultation or a dossier and who may see one.</summary>
public sealed class PictureGate(
    GatheringDoor door, ConsultationQueries consultations, TransferQueries transfers, IOrganisationStore organisation, MediaStore media,
    LogQueries log, Reflections reflections, StudyPictures illustrations, ChatQueries chats, MeetingLogs logs, TimeProvider clock) : IFeature
{
    /// <summary>Null: the member may speak there now. Someone the roster does not cover is told that it is not there.</summary>
    public async Task<Refusal?> AskUploadAsync(string gathering, string member, CancellationToken cancellation)
    {
        if (Threads.IsStudyItem(gathering))
        {
            return await organisation.Actor(member, cancellation) is { } by && await reflections.Officer(by, gathering) is not null ? null : Rulebook.NotFound;
        }

        if (Chat.Is(gathering))
        {
            return await chats.Since(gathering, member, cancellation) is null ? Rulebook.NotFound
                : await log.IsMuted(gathering, member, cancellation) ? Rulebook.PostMuted
                : await chats.Bytes(gathering, cancellation) >= UploadLimits.ChatMost ? Rulebook.ChatFull
                : null;
        }

        if (await door.Open(gathering, member, cancellation) is not { } entrance)
        {
            return Rulebook.NotFound;
        }

        return entrance.Gathering.Terms.State != GatheringState.Open ? Rulebook.NotOpen
            : await log.IsMuted(gathering, member, cancellation) ? Rulebook.PostMuted
            : null;
    }

    /// <summary>Null: the picture is the member's own, uploaded for this gathering, of the size it claims, and not hidden.</summary>
    public async Task<Refusal?> AskPostAsync(string gathering, string member, PictureRef picture, CancellationToken cancellation) =>
        await media.FindAsync(picture.Media, cancellation) is { Purpose: MediaPurpose.Original } row
        && row.Owner == member
        && row.Gathering == gathering
        && row.Width == picture.Width
        && row.Height == picture.Height
        && !await log.IsHidden(gathering, member, row.Id, cancellation)
            ? null
            : Rulebook.PostPicture;

    /// <summary>Null: the recording is the member's own, uploaded for this gathering, as long and large as it claims, and not hidden.</summary>
    public async Task<Refusal?> AskClipAsync(string gathering, string member, ClipRef clip, CancellationToken cancellation) =>
        await media.FindAsync(clip.Media, cancellation) is { } row
        && row.Purpose == (clip.Kind == ClipKind.Voice ? MediaPurpose.Voice : MediaPurpose.Video)
        && row.Owner == member
        && row.Gathering == gathering
        && row.Seconds == clip.Seconds
        && row.Bytes == clip.Bytes
        && !await log.IsHidden(gathering, member, row.Id, cancellation)
            ? null
            : Rulebook.PostClip;

    /// <summary>The file where it is the member's own, was uploaded for this chat, and is not hidden.</summary>
    public async Task<FileRef?> FileAsync(string chat, string member, string file, CancellationToken cancellation) =>
        await media.FindAsync(file, cancellation) is { Purpose: MediaPurpose.File } row && row.Owner == member && row.Gathering == chat
        && !await log.IsHidden(chat, member, row.Id, cancellation) ? new FileRef(row.Id, row.Name ?? "", row.Bytes) : null;

    /// <summary>Null: the member is a party, or says that they are about to open it and has a desk to ask.</summary>
    /// <param name="draft">The picture may be for the first message, which needs it before the consultation exists.</param>
    public async Task<Refusal?> AskConsultUploadAsync(string consultation, string member, bool draft, CancellationToken cancellation)
    {
        if (!Shape.Id(consultation) || !consultation.StartsWith("q-", StringComparison.Ordinal))
        {
            return Rulebook.NotFound;
        }

        if (draft && await consultations.Find(consultation, cancellation) is null)
        {
            return await consultations.Desk(member, clock.GetUtcNow(), cancellation) is null ? Rulebook.ConsultationNoDesk : null;
        }

        return await IsPartyAsync(consultation, member, cancellation) ? null : Rulebook.NotFound;
    }

    /// <summary>Null: the picture is the member's own, uploaded for this consultation, and of the size it claims.</summary>
    public async Task<Refusal?> AskConsultAsync(string consultation, string member, PictureRef picture, CancellationToken cancellation) =>
        await media.FindAsync(picture.Media, cancellation) is { Purpose: MediaPurpose.Original } row
        && row.Owner == member
        && row.Consultation == consultation
        && row.Width == picture.Width
        && row.Height == picture.Height
            ? null
            : Rulebook.PostPicture;

    /// <summary>Null: the member is a party of the transfer, and it runs.</summary>
    public async Task<Refusal?> AskTransferUploadAsync(string transfer, string member, CancellationToken cancellation) =>
        await TransferAsync(transfer, member, cancellation) is not { } it ? Rulebook.NotFound
        : TransferPath.IsRunning(it.State) ? null : Rulebook.TransferClosed;

    /// <summary>The picture where it is the member's own and was uploaded for this transfer.</summary>
    public async Task<MediaRow?> PaperAsync(string transfer, string member, string picture, CancellationToken cancellation) =>
        await media.FindAsync(picture, cancellation) is { Purpose: MediaPurpose.Original } row && row.Owner == member && row.Transfer == transfer ? row : null;

    /// <summary>The upload, or a picture's thumbnail (the picture itself where it has none), for those who may see where it belongs.</summary>
    public async Task<MediaRow?> FindAsync(string id, bool thumb, string member, CancellationToken cancellation)
    {
        if (await media.FindAsync(id, cancellation) is not { Purpose: not MediaPurpose.Thumb } row || !await MaySeeAsync(row, member, cancellation))
        {
            return null;
        }

        return thumb ? await media.ThumbAsync(id, cancellation) ?? row : row;
    }

    private async Task<bool> MaySeeAsync(MediaRow row, string member, CancellationToken cancellation) => row switch
    {
        { Purpose: MediaPurpose.Illustration, Gathering: { } item } =>
            await organisation.Actor(member, cancellation) is { } reader && await illustrations.MaySee(reader, item, row.Id, cancellation),
        { Gathering: { } item } when Threads.IsStudyItem(item) =>
            await organisation.Actor(member, cancellation) is { } actor && await reflections.MayHear(actor, item, row.Owner, row.Id, cancellation),
        { Gathering: { } chat } when Chat.Is(chat) => await MaySeeInChatAsync(row, chat, member, cancellation),
        // What is hidden is shown to those alone who may judge it.
        { Gathering: { } gathering } => await door.Open(gathering, member, cancellation) is { } entrance
            && await logs.Ask(gathering, member) is null
            && (entrance.Officer || !await log.IsHidden(gathering, row.Owner, row.Id, cancellation)),
        { Consultation: { } consultation } => await IsPartyAsync(consultation, member, cancellation),
        { Transfer: { } transfer } => await TransferAsync(transfer, member, cancellation) is not null,
        _ => false,
    };

    // Who came later sees what was sent since, the files, and what stands in a notice. Who judges a message sees that one's.
    private async Task<bool> MaySeeInChatAsync(MediaRow row, string chat, string member, CancellationToken cancellation) =>
        await chats.Since(chat, member, cancellation) is { } since
            ? (row.CreatedAt >= since || row.Purpose == MediaPurpose.File || await chats.IsOnTop(chat, row.Id, clock.GetUtcNow(), cancellation))
                && !await log.IsHidden(chat, row.Owner, row.Id, cancellation)
            : await organisation.Actor(member, cancellation) is { Offices.Length: > 0 } actor
                && (await chats.Above(actor, cancellation: cancellation)).Any(it => it.Chat == chat && (it.Picture?.Media ?? it.Clip?.Media ?? it.File?.Media) == row.Id);

    private async Task<bool> IsPartyAsync(string consultation, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } actor && await consultations.Open(actor, consultation, cancellation) is not null;

    private async Task<Transfer?> TransferAsync(string id, string member, CancellationToken cancellation) =>
        await organisation.Actor(member, cancellation) is { } actor && await transfers.Open(actor, id, cancellation) is { IsParty: true } it ? it : null;
}
