namespace Platform.Organisation;

/// <summary>What a roster says about the time before Hub, and Hub does not know yet.</summary>
/// <param name="PostStarts">Running posts without a start, each with the one that the file gives.</param>
public sealed record RosterPast(
    IReadOnlyList<PastStay> Stays,
    IReadOnlyList<PastPost> Posts,
    IReadOnlyList<PastLeaver> Leavers,
    IReadOnlyList<RosterOffice> PostStarts
)
{
    public static RosterPast None { get; } = new([], [], [], []);

    public IEnumerable<string> Nodes =>
        [
            .. Stays.Select(static it => it.Node),
            .. Posts.Select(static it => it.Node),
            .. Leavers.Select(static it => it.Person.Node),
            .. PostStarts.Select(static it => it.Node),
        ];

    /// <summary>By which <see cref="Undo"/> finds the stays, the posts and the leavers.</summary>
    internal IEnumerable<string> Keys =>
        [
            .. Stays.Select(static it => it.Id),
            .. Posts.Select(static it => it.Id),
            .. Leavers.Select(static it => it.Person.Id),
        ];

    internal static Changes Undo(string import, DateTimeOffset now)
    {
        var keys = TouchedRows.Keys(import, ImportRecord.Past);
        return new Changes()
            .May($"delete from past_stay where id in ({keys})")
            .May($"delete from past_post where id in ({keys})")
            .May(PastRows.WithdrawLeavers($"c.member in ({keys})", now))
            .May(
                $"""
                update office set began_on = null where ended_at is null and until is null
                    and member || '/' || node || '/' || role in ({TouchedRows.Keys(import, ImportRecord.PostStart)})
                """
            );
    }

    internal Changes Store(string officer, DateTimeOffset now) =>
        PostStarts.Aggregate(
            PastRows.Store(Leavers, officer, now).Then(PastRows.Store(Stays)).Then(PastRows.Store(Posts)),
            static (changes, post) =>
                changes.May(
                    $"""
                    update office set began_on = {post.BeganOn}
                    where member = {post.Member} and node = {post.Node} and role = {post.Role} and ended_at is null and began_on is null
                    """
                )
        );
}
