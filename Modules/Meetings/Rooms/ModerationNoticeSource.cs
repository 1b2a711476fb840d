using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>The member's own messages that were hidden.</summary>
internal sealed class ModerationNoticeSource(HubDatabase database, IThreadSource threads) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request)
    {
        // After some years nearly every chat has a hidden message, so only the recent ones are a sign.
        Sql isRecent = $"""
            h.kind = 'Hidden' and (h.at > {request.Since} or (select decided_at from appeal
                where gathering = h.gathering and seq = h.target) > {request.Since})
            """;
        var chats = Array.ConvertAll(NodePaths.LinesOf(request.Actor), RoomId.OfChat);
        return Sql.AnyRow(
            $"attendance_mark a join message h on h.gathering = a.gathering and {isRecent} where a.member = {request.Member}",
            $"message h where h.gathering in {chats} and {isRecent}",
            threads.HiddenRows(request.Member)
        );
    }

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var hidden = await Hidden(request.Member, request.Since, cancellation);
        return hidden.Select(Get);
    }

    /// <summary>Messages of the member that were hidden or judged on appeal since.</summary>
    public Task<IReadOnlyList<HiddenMessage>> Hidden(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        // Whoever said something was inside, or wrote it below an item. Without `|| ''`, SQLite begins with every reply of every room.
        database.Query<HiddenMessage>(
            $"""
            select w.gathering, w.topic, w.node, w.node_name, h.target as seq,
                coalesce(case when a.restored = 0 then (select max(d.body) from message d
                    where d.gathering = h.gathering and d.seq > h.seq and d.kind = 'AppealDenied' and d.target = h.target) end,
                    h.body) as body, h.at as hidden_at,
                case when a.seq is null then 0 else 1 end as appealed, a.restored, a.decided_at
            from (
                select g.id as gathering, g.topic, g.node, g.node_name, h.seq
                from (select distinct gathering from attendance_mark where member = {member}) was
                join gathering g on g.id = was.gathering
                join message h on h.gathering = was.gathering and h.kind = 'Hidden'
                join message m on m.gathering = h.gathering and m.seq = h.target and m.author = {member}
                union all
                select distinct c.id, n.name, n.id, n.name, h.seq
                from membership s join node b on b.id = s.node join chat c on c.node in (b.id, b.parent)
                    join node n on n.id = c.node
                join message h on h.gathering = c.id || '' and h.kind = 'Hidden'
                join message m on m.gathering = h.gathering and m.seq = h.target and m.author = {member}
                where s.member = {member} and s.until is null
                union all
                {threads.HiddenPosts(member)}) w
            join message h on h.gathering = w.gathering and h.seq = w.seq and h.author <> {member}
            left join appeal a on a.gathering = h.gathering and a.seq = h.target
            where h.at > {since} or a.decided_at > {since}
            order by h.at desc, w.gathering, h.target limit {Paging.Default}
            """,
            cancellation
        );

    private static NoticeView Get(HiddenMessage it) =>
        new(NoticeKind.Hidden, $"{it.Gathering}/{it.Seq}", it.Node, it.NodeName, it.DecidedAt ?? it.HiddenAt)
        {
            Title = it.Topic,
            Verdict = it.Restored switch
            {
                true => VerdictState.Restored,
                false => VerdictState.Denied,
                null => it.Appealed ? VerdictState.Appealed : VerdictState.Hidden,
            },
            Why = it.Why,
        };
}

/// <summary>
/// A message of the reader's own that was hidden, and what became of the appeal. <paramref name="Restored"/> is null
/// while nobody has decided. <paramref name="Body"/> has the reason for the hiding, or for denying the appeal.
/// </summary>
[method: ExplicitConstructor]
internal sealed record HiddenMessage(
    string Gathering,
    string Topic,
    string Node,
    string NodeName,
    long Seq,
    string Body,
    DateTimeOffset HiddenAt,
    bool Appealed,
    bool? Restored,
    DateTimeOffset? DecidedAt
)
{
    public string Why => EntryBody.Read(Body).Text ?? "";
}
