namespace Modules.Meetings;

/// <summary>What messages carry in meetings, discussion groups, chats and reflections.</summary>
internal sealed class MessageUploads : IFeature, IUploadUse
{
    public IEnumerable<MediaPurpose> Purposes =>
        [MediaPurpose.Original, MediaPurpose.Voice, MediaPurpose.Video, MediaPurpose.File];

    public Sql Place =>
        $"m.gathering like 'g-%' or m.gathering like 'grp-%' or m.gathering like 'chat-%' or m.gathering like 's-%'";

    // Messages have client ids, by which an index finds those of an author.
    public IEnumerable<Sql> References =>
        [
            $"""
                message e where e.gathering = m.gathering and e.kind = 'Message' and e.author = m.owner
                    and e.client_id is not null and e.body like '%"media":"' || m.id || '"%'
                """,
            $"""flag e where e.gathering = m.gathering and e.kept_body like '%"media":"' || m.id || '"%'""",
        ];
}
