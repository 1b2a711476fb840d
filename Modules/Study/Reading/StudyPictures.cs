namespace Modules.Study;

/// <summary>
/// The pictures in an item's text. They have no rights of their own: the released text decides who sees them.
/// </summary>
internal sealed class StudyPictures(MediaStore media, Readership readers, StudyService study) : IFeature
{
    public const int MaxBytes = 100_000;

    /// <summary>Returns the picture's id. A picture that no text uses is cleaned up after a day.</summary>
    public async Task<string> Store(
        string editor,
        string item,
        byte[] jpeg,
        int width,
        int height,
        CancellationToken cancellation
    ) =>
        (
            await media.SaveAsync(
                new NewMedia(editor, item, MediaPurpose.Illustration, null, "image/jpeg", width, height)
                {
                    Max = MaxBytes,
                },
                new MemoryStream(jpeg),
                cancellation
            )
        ).Id;

    /// <summary>Editors also see the pictures of drafts and of withdrawn items.</summary>
    public async Task<bool> MaySee(Actor actor, string item, string picture, CancellationToken cancellation) =>
        (await readers.Enter(actor, item) is { } access && Prose.Pictures(access.Text.Body).Any(it => it.Id == picture))
        || await study.Open(actor, item, cancellation) is not null;
}
