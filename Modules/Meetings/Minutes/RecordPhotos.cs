using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A photo or a scan in a record. A PDF has no width or height.</summary>
[method: ExplicitConstructor]
public sealed record MinutesPhoto(string Media, string Name, string ContentType, int Width, int Height);

/// <summary>The photos and scans of records. One that a signed version shows is never deleted.</summary>
public sealed class RecordPhotos(
    HubDatabase database,
    MediaStore media,
    MinutesService minutes,
    RecordQueries records,
    RecordEditing editing
) : IFeature
{
    public const int Max = 30;

    /// <summary>In the record's order; null if it has none.</summary>
    public async Task<MinutesPhoto[]?> Get(RecordText text)
    {
        var ids = text.Photos;
        if (ids.Length == 0)
        {
            return null;
        }

        var found = await database.Query<MinutesPhoto>(
            $"select id as media, '' as name, content_type, width, height from media where id in {ids}"
        );
        return
        [
            .. found
                .OrderBy(it => Array.IndexOf(ids, it.Media))
                .Select(it => it with { Name = text[RecordKeys.Photo + it.Media] }),
        ];
    }

    /// <summary>Adds a file whose content was checked.</summary>
    public Task<Refusal?> Add(Actor actor, string id, string? request, string name, NewMedia kind, Stream content) =>
        editing.Run(actor, request, id, async (meeting, _) =>
        {
            if ((await records.Working(meeting, await minutes.NewestSigned(id))).Photos.Length >= Max)
            {
                return RecordRefusals.PhotosFull;
            }

            var file = await media.SaveAsync(kind, content);
            return new Changes()
                .Must($"insert into minutes_photo (media, gathering) values ({file.Id}, {id})")
                .Must(RecordQueries.Write(id, new RecordField(RecordKeys.Photo + file.Id, name), "", isSigned: true))
                .Audit(MinutesActions.AddPhoto, id);
        });

    /// <summary>For whoever keeps the minutes; for other readers once a signed version shows it.</summary>
    public async Task<MediaRow?> Find(Actor reader, GatheringSummary meeting, string file)
    {
        var id = meeting.Info.Id;
        var isShown = RosterScope.MayTakeNotes(meeting.Info, meeting.Terms.Proceedings, reader)
            ? await database.First<long>(
                $"select count(*) from minutes_photo where media = {file} and gathering = {id}"
            ) > 0
            : (await minutes.Versions(id)).Any(it =>
                new RecordText(it.Body.Record?.Fields ?? []).Photos.Contains(file)
            );
        return isShown ? await media.FindAsync(file) : null;
    }

    internal static Changes Erase(string gathering, string file) =>
        new Changes()
            .Must($"delete from minutes_photo where media = {file} and gathering = {gathering}")
            .May(MediaStore.Remove($"id = {file}"));
}
