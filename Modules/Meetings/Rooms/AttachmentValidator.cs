using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Checks that a message's attachment is what its author uploaded.</summary>
public sealed class AttachmentValidator(MediaStore media, LogQueries log) : IWebFeature
{
    /// <summary>
    /// Null: the picture is the member's own, uploaded for this gathering, of the size it claims, and not hidden.
    /// </summary>
    public async Task<Refusal?> ValidatePostAsync(
        string gathering,
        string member,
        PictureRef picture,
        CancellationToken cancellation
    ) =>
        await media.FindAsync(picture.Media, cancellation) is { Purpose: MediaPurpose.Original } row
        && row.Owner == member
        && row.Gathering == gathering
        && row.Width == picture.Width
        && row.Height == picture.Height
        && !await log.IsHidden(gathering, member, row.Id, cancellation)
            ? null
            : PostRefusals.Picture;

    /// <summary>
    /// Null: the recording is the member's own, uploaded for this gathering, as long and large as it claims, and not
    /// hidden.
    /// </summary>
    public async Task<Refusal?> ValidateClipAsync(
        string gathering,
        string member,
        ClipRef clip,
        CancellationToken cancellation
    ) =>
        await media.FindAsync(clip.Media, cancellation) is { } row
        && row.Purpose == (clip.Kind == ClipKind.Voice ? MediaPurpose.Voice : MediaPurpose.Video)
        && row.Owner == member
        && row.Gathering == gathering
        && row.Seconds == clip.Seconds
        && row.Bytes == clip.Bytes
        && !await log.IsHidden(gathering, member, row.Id, cancellation)
            ? null
            : PostRefusals.Clip;

    /// <summary>The file where it is the member's own, was uploaded for this room, and is not hidden.</summary>
    public async Task<FileRef?> FileAsync(string room, string member, string file, CancellationToken cancellation) =>
        await media.FindAsync(file, cancellation) is { Purpose: MediaPurpose.File } row
        && row.Owner == member
        && row.Gathering == room
        && !await log.IsHidden(room, member, row.Id, cancellation)
            ? new FileRef(row.Id, row.Name ?? "", row.Bytes)
            : null;
}
