namespace Grains.Gatherings;

/// <summary>
/// SQL that preserves a flagged (reported) message as evidence when its author removes it. Only the officers who decide
/// the report see the copy, and it is deleted with their decision. The author sees no difference, so removing a message
/// does not reveal a report.
/// </summary>
internal static class FlagEvidence
{
    /// <summary>Copies the message into its open flags. It must run before the message is erased.</summary>
    public static Sql Keep(string room, long seq) =>
        $"""
            update flag set kept_body = (select body from message where gathering = {room} and seq = {seq}),
                kept_edit = (select e.body from message e
                    where e.gathering = {room} and e.target = {seq} and e.kind = 'Edited' and e.at <= flag.at
                    order by e.seq desc limit 1)
            where gathering = {room} and seq = {seq} and settled is null
            """;

    /// <summary>
    /// Deletes the uploads that were kept as evidence. They lost their owner when the author removed the message. It
    /// must run before the flags are deleted.
    /// </summary>
    public static Sql RemoveUploads(string room, long seq)
    {
        // A condition on the table media: the kept JSON body names the upload, or the original that it was made from.
        Sql isEvidence = $"""
            gathering = {room} and owner = {MediaStore.NoOwner} and exists (select 1 from flag f
                where f.gathering = {room} and f.seq = {seq}
                    and f.kept_body like '%"media":"' || coalesce(media.original, media.id) || '"%')
            """;
        return MediaStore.Remove(isEvidence);
    }

    /// <summary>The kept message as it was when reported, or null if the author has not removed it.</summary>
    public static EntryBody? Read(string? body, string? edit) =>
        body is null ? null
        : edit is null ? EntryBody.Read(body)
        : EntryBody.Read(body) with { Text = EntryBody.Read(edit).Text };
}
