using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>
/// An open report keeps what it is about when the author removes the message. Only those who decide the report get it, and it
/// goes with their decision. Nothing that the author can read differs, so removing a message reveals no report.
/// </summary>
internal static class FlagEvidence
{
    /// <summary>Runs before the message is erased.</summary>
    public static Sql Keep(string room, long seq) =>
        $"""
            update flag set kept_body = (select body from message where gathering = {room} and seq = {seq}),
                kept_edit = (select e.body from message e
                    where e.gathering = {room} and e.target = {seq} and e.kind = 'Edited' and e.at <= flag.at
                    order by e.seq desc limit 1)
            where gathering = {room} and seq = {seq} and settled is null
            """;

    /// <summary>Runs before the flags are deleted.</summary>
    public static Sql RemoveUploads(string room, long seq)
    {
        Sql kept = $"""
            gathering = {room} and owner = {MediaStore.NoOwner} and exists (select 1 from flag f
                where f.gathering = {room} and f.seq = {seq}
                    and f.kept_body like '%"media":"' || coalesce(media.original, media.id) || '"%')
            """;
        return MediaStore.Remove(kept);
    }

    /// <summary>The message as it was reported; null while it stands.</summary>
    public static EntryBody? Read(string? body, string? edit) =>
        body is null ? null
        : edit is null ? EntryBody.Read(body)
        : EntryBody.Read(body) with { Text = EntryBody.Read(edit).Text };
}
