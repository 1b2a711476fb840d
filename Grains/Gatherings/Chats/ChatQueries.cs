using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>One row of a member's list of chats.</summary>
/// <param name="People">How many take part.</param>
/// <param name="Since">When the member joined.</param>
[method: ExplicitConstructor]
public sealed record OwnChat(string Node, string Name, NodeKind Kind, long People, DateTimeOffset Since, long Head)
{
    public string Id => RoomId.OfChat(Node);
}

/// <summary>A file of a chat. <paramref name="By"/> is the uploader's name, and Member their id.</summary>
[method: ExplicitConstructor]
public sealed record ChatFile(
    string Media,
    string Name,
    long Bytes,
    string ContentType,
    DateTimeOffset At,
    string By,
    string Member
);

/// <summary>
/// A chat message that the supervising organisation must rule on: either a chat leader wrote it and it was flagged, or
/// it was hidden and its author appeals.
/// </summary>
/// <param name="Appeal">The author's appeal, or null if the message was flagged.</param>
public sealed record ChatWorkItem(
    string Chat,
    string NodeName,
    long Seq,
    string Name,
    string Text,
    PictureRef? Picture,
    ClipRef? Clip,
    FileRef? File,
    string[] Reasons,
    string? Appeal,
    DateTimeOffset At
)
{
    /// <summary>True if its author has removed it since, and otherwise null. It is shown as it was reported.</summary>
    public bool? IsRemoved { get; init; }
}

/// <summary>
/// Database access for chats, the permanent group conversation of each branch or group (node). It loads a chat for its
/// grain, lists chats, messages and files for members, and finds the reported messages that a supervising officer must
/// rule on. That officer sees only the one message, and outsiders see nothing.
/// </summary>
public sealed class ChatQueries(HubDatabase database, LogQueries messages) : IFeature, IWorklistSource, IMemberChats
{
    private static readonly string[] LeaderRoles = Array.ConvertAll(Rights.ModeratorRoles, static role =>
        role.ToString()
    );

    /// <summary>A SQL condition: the node with this table alias is of a kind that has a chat.</summary>
    private static Sql HasChat(Sql node) =>
        $"{node}.kind in ('Branch', 'JointBranch', 'Group', 'Virtual', 'LifeGroup') and {node}.id <> {OutsideTree.NoBranch}";

    /// <summary>
    /// Creates the chat's row if needed, increments its fencing token so that older activations cannot commit, and
    /// returns the row. Null if the node has no chat.
    /// </summary>
    internal Task<ChatRow?> TakeFence(string chat, DateTimeOffset now, CancellationToken cancellation) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                var (node, epoch) = (RoomId.NodeOfChat(chat), Guid.NewGuid().ToString("N")[..8]);
                await transaction.Execute(
                    $"""
                    insert into chat (id, node, epoch, head, fence, founded_at, alive_at)
                    select {chat}, n.id, {epoch}, 0, 0, {now}, {now} from node n where n.id = {node}
                        and {HasChat($"n")}
                    on conflict do nothing
                    """
                );
                await transaction.Execute($"update chat set fence = fence + 1 where id = {chat}");
                return await transaction.Query<ChatRow>(RowOf(chat)) is [var row] ? row : null;
            },
            cancellation
        );

    /// <summary>Reads the row without taking the fence. Null if the chat has not been created.</summary>
    internal Task<ChatRow?> ReadRow(string chat, CancellationToken cancellation) =>
        database.First<ChatRow>(RowOf(chat), cancellation);

    private static Sql RowOf(string chat) =>
        $"""
            select c.id, c.node, n.path, n.name, c.epoch, c.head, c.fence, c.founded_at, c.alive_at
            from chat c join node n on n.id = c.node where c.id = {chat} and n.dissolved_at is null
            """;

    /// <summary>
    /// The grain replays only the last entries of the log. This loads the state before them: mutes, slow mode, and the pinned notices with their
    /// reactions.
    /// </summary>
    internal async Task<(RoomState Before, IReadOnlyList<ReactionWrite> Reactions)> Before(
        ChatRow chat,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var after = Math.Max(0, chat.Head - ChatLimits.Tail);
        var state = ChatRow.Empty;
        foreach (
            var moderationEntry in await messages.Entries(
                $"gathering = {chat.Id} and kind in ('Muted', 'Unmuted', 'SlowMode') and seq <= {after} order by seq",
                cancellation
            )
        )
        {
            // Apply accepts only the next entry, so skip those in between.
            state = (state with { Head = moderationEntry.Seq - 1 }).Apply([moderationEntry]);
        }

        Sql onTop =
            $"gathering = {chat.Id} and seq in (select seq from chat_notice where chat = {chat.Id} and until > {now} and seq <= {after}) order by seq";
        var notices = await messages.Entries(onTop, cancellation);
        var retractions = await messages.LoadRetractions(chat.Id, notices, cancellation);
        // No entry comes after long.MaxValue, so this reads only the reactions to the notices.
        var reactions = await Reactions(
            chat.Id,
            after: long.MaxValue,
            [.. notices.Select(static n => n.Seq)],
            cancellation
        );
        return (
            state with
            {
                Head = after,
                Notices =
                [
                    .. notices
                        .Select(retractions.ApplyTo)
                        .Where(static n => n.Text is not null)
                        .Select(n => new RoomMessage(
                            n,
                            Hidden: false,
                            [
                                .. reactions
                                    .Where(r => r.Seq == n.Seq)
                                    .CountBy(static r => r.Emoji)
                                    .Select(r => new ReactionCount(n.Seq, r.Key, r.Value)),
                            ],
                            Replies: 0
                        )),
                ],
            },
            reactions
        );
    }

    /// <summary>The reactions to all entries after <paramref name="after"/>, and to the listed entries.</summary>
    internal Task<IReadOnlyList<ReactionWrite>> Reactions(
        string chat,
        long after,
        long[] seqs,
        CancellationToken cancellation = default
    ) =>
        database.Query<ReactionWrite>(
            $"""
            select seq, member, emoji, 1 as "on", at from reaction where gathering = {chat}
                and (seq > {after} or seq in {seqs}) order by seq, member, emoji
            """,
            cancellation
        );

    /// <summary>Finds the posts that are already stored, and so are retries after a lost reply.</summary>
    internal async Task<Entry[]> FindStoredPosts(string chat, Post[] posts) =>
        posts.Length == 0
            ? []
            : await messages.Entries(
                $"""
                gathering = {chat} and author in {posts.Select(static p => p.Actor.Member).Distinct().ToArray()}
                    and client_id in {posts.Select(static p => p.ClientId).Distinct().ToArray()}
                """,
                default
            );

    /// <summary>Finds the last entry before this time by binary search, as log times never decrease.</summary>
    public async Task<long> Before(
        string chat,
        long head,
        DateTimeOffset since,
        CancellationToken cancellation = default
    )
    {
        // Most members joined before the first message, so try entry 1 first.
        var (low, high, middle) = (0L, head, Math.Min(1L, head));
        for (; low < high; middle = (low + high + 1) / 2)
        {
            var at = await database.First<DateTimeOffset>(
                $"select at from message where gathering = {chat} and seq = {middle}",
                cancellation
            );
            (low, high) = at < since ? (middle, high) : (low, middle - 1);
        }

        return low;
    }

    /// <summary>
    /// Returns which of these people now belong to the node or a group below it, and since when. Moving between groups
    /// of one branch does not interrupt the membership. Nor does a move that was taken back: <c>resumes</c> is then the
    /// original start.
    /// </summary>
    internal async Task<IReadOnlyDictionary<string, ChatMember>> Members(
        string node,
        string[] members,
        CancellationToken cancellation = default
    )
    {
        var rows =
            members.Length == 0
                ? []
                : await database.Query<(string Member, string Name, DateTimeOffset Since, DateTimeOffset? Until)>(
                    $"""
                    select s.member, m.name, coalesce(s.resumes, s.since) as since, s.until
                    from node c cross join membership s join member m on m.id = s.member
                    where c.id = {node} and {HasChat($"c")} and c.dissolved_at is null and s.member in {members}
                        and (select substr(n.path, 1, length(c.path)) from node n where n.id = s.node) = c.path
                    order by s.since desc
                    """,
                    cancellation
                );
        var current = new Dictionary<string, ChatMember>(StringComparer.Ordinal);
        foreach (var bot in members.Where(Bots.IsBot))
        {
            var own = await database.First<ChatMember>(
                $"select id as member, name, at as since from api_token where id = {bot} and node = {node}",
                cancellation
            );
            if (own is not null)
            {
                current[bot] = own;
            }
        }

        foreach (var row in rows.Where(static r => r.Until is null))
        {
            current[row.Member] = new ChatMember(row.Member, row.Name, row.Since);
        }

        // Move each start back over earlier memberships that join up with it. The rows come latest first.
        foreach (var row in rows.Where(r => r.Until is not null && current.ContainsKey(r.Member)))
        {
            var known = current[row.Member];
            if (row.Until >= known.Since && row.Since < known.Since)
            {
                current[row.Member] = known with { Since = row.Since };
            }
        }

        return current;
    }

    /// <summary>Everybody who takes part now, by name.</summary>
    public Task<IReadOnlyList<(string Member, string Name)>> Names(string node) =>
        database.Query<(string, string)>(
            $"""
            select distinct m.id as member, m.name
            from node n join membership s on s.node = n.id and s.until is null join member m on m.id = s.member
                where n.id = {node} or n.parent = {node}
            """
        );

    /// <summary>When the member joined the chat, or null if they have no access to it.</summary>
    public async Task<DateTimeOffset?> GetJoinedAt(string chat, string member, CancellationToken cancellation) =>
        RoomId.IsChat(chat)
        && (await Members(RoomId.NodeOfChat(chat), [member], cancellation)).TryGetValue(member, out var it)
            ? it.Since
            : null;

    /// <summary>The member's chats, smallest first.</summary>
    /// <remarks>The condition on the kind always holds. It makes SQLite count in <c>membership_running</c> alone.</remarks>
    public async Task<IReadOnlyList<OwnChat>> GetOwnChats(string member, CancellationToken cancellation) =>
        await database.Query<OwnChat>(
            $"""
            select c.id as node, c.name, c.kind, min(coalesce(s.resumes, s.since)) as since, coalesce(
                (select v.members from virtual_branch v where v.node = c.id),
                (select count(distinct x.member) from node g join membership x on x.node = g.id and x.until is null
                    where (g.id = c.id or g.parent = c.id) and x.kind >= '')) as people,
                coalesce((select t.head from chat t where t.id = {RoomId.OfChat("")} || c.id), 0) as head
            from membership s join node n on n.id = s.node
                join node c on (c.id = n.id or (c.id = n.parent and n.kind = 'Group'))
            where s.member = {member} and s.until is null and c.dissolved_at is null and {HasChat($"c")}
            group by c.id, c.name, c.kind order by people, c.id
            """,
            cancellation
        );

    /// <summary>
    /// The last <paramref name="count"/> messages, without those before <paramref name="since"/>, oldest first and
    /// without quotes.
    /// </summary>
    public async Task<Entry[]> GetLatestMessages(
        string chat,
        DateTimeOffset since,
        int count,
        CancellationToken cancellation
    )
    {
        // An entry that hides or edits a message always comes after it, so this range includes them.
        Sql latest = $"""
            gathering = {chat} and kind in ('Message', 'Hidden', 'Restored', 'Edited') and seq >= (select min(seq) from (
                select seq from message where gathering = {chat} and kind = 'Message' order by seq desc limit {count}) latest)
            order by seq
            """;
        var tail = await messages.Entries(latest, cancellation);
        var retractions = new Retractions();
        foreach (var entry in tail.Where(static entry => entry.Kind != EntryKind.Message))
        {
            retractions.Note(entry);
        }

        return
        [
            .. tail.Where(entry => entry.Kind == EntryKind.Message && entry.At >= since)
                .Select(entry => retractions.ApplyTo(entry) with { Quote = null }),
        ];
    }

    public Task<long> Head(string chat, CancellationToken cancellation) =>
        database.First<long>($"select coalesce(max(head), 0) from chat where id = {chat}", cancellation);

    /// <summary>The files that are not hidden, newest first, including those from before a member joined.</summary>
    public async Task<ChatFile[]> Files(
        string chat,
        DateTimeOffset? before,
        int count,
        CancellationToken cancellation
    ) =>
        [
            .. await database.Query<ChatFile>(
                $"""
                select f.id as media, f.name, f.bytes, f.content_type, f.created_at as at, m.name as "by",
                    m.id as member
                from media f join member m on m.id = f.owner
                where f.gathering = {chat} and f.purpose = 'File' and f.created_at < {before ?? DateTimeOffset.MaxValue}
                    and exists (
                        select 1 from message e
                        where e.gathering = f.gathering and e.author = f.owner and e.client_id is not null
                            and e.kind = 'Message' and e.body like '%"media":"' || f.id || '"%'
                            and not {LogQueries.IsGone($"e.gathering", $"e.seq")})
                order by f.created_at desc, f.id limit {count}
                """,
                cancellation
            ),
        ];

    /// <summary>The total size of the chat's uploads.</summary>
    public Task<long> GetUploadedBytes(string chat, CancellationToken cancellation) =>
        database.First<long>($"select coalesce(sum(bytes), 0) from media where gathering = {chat}", cancellation);

    /// <summary>Whether a pinned notice contains the upload.</summary>
    public async Task<bool> IsInPinnedNotice(
        string chat,
        string media,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        await database.First<long>(
            $"""
            select count(*) from chat_notice t join message e on e.gathering = t.chat and e.seq = t.seq
            where t.chat = {chat} and t.until > {now} and e.body like '%"media":"' || {media} || '"%'
            """,
            cancellation
        ) > 0;

    /// <summary>Which of these people lead the node, or did when they wrote a flagged message.</summary>
    internal async Task<IReadOnlySet<string>> Leaders(string node, string[] members) =>
        members.Length == 0
            ? new HashSet<string>()
            : (
                await database.Query<string>(
                    $"""
                    select m.author from flag f join message m on m.gathering = f.gathering and m.seq = f.seq
                    where f.gathering = {RoomId.OfChat(
                        node
                    )} and f.settled is null and m.author in {members} and {IsByLeader(node)}
                    union
                    select member from office where node = {node} and member in {members} and role in {LeaderRoles} and ended_at is null
                    """,
                    default
                )
            ).ToHashSet();

    /// <summary>The only person who leads the node, if there is just one.</summary>
    internal async Task<string?> SoleLeader(string node) =>
        await database.Query<string>(
            $"select distinct member from office where node = {node} and role in {LeaderRoles} and ended_at is null"
        )
            is [var only]
            ? only
            : null;

    /// <summary>
    /// The open flags that the chat's leaders decide. Flags on a leader's own message go to the supervising
    /// organisation instead.
    /// </summary>
    public async Task<FlaggedMessage[]> Flags(string chat, CancellationToken cancellation)
    {
        var ofLeaders = (
            await database.Query<long>(
                $"""
                select f.seq from flag f join message m on m.gathering = f.gathering and m.seq = f.seq
                where f.gathering = {chat} and {IsByLeader(RoomId.NodeOfChat(chat))}
                """,
                cancellation
            )
        ).ToHashSet();
        return
        [
            .. (await messages.Flags(chat, reader: "", cancellation)).Where(flag =>
                flag.Settled is null && !ofLeaders.Contains(flag.Seq)
            ),
        ];
    }

    /// <summary>
    /// The messages that this officer must rule on for the supervising organisation, each without its context. The root
    /// has nobody above it, so its own officers rule on its chat. If <paramref name="only"/> names a chat, the result is limited to its
    /// message <paramref name="seq"/>.
    /// </summary>
    public async Task<ChatWorkItem[]> GetSupervisedItems(
        Actor officer,
        string? only = null,
        long seq = 0,
        CancellationToken cancellation = default
    )
    {
        var nodes = OfficerScope.NodesOf(officer, Rights.AuthorizeOfficer);
        if (nodes.Length == 0)
        {
            return [];
        }

        Sql which = only is null ? $"" : (Sql)$"and w.gathering = {only} and w.seq = {seq}";
        // The items are open flags on a leader's message, and appeals that this officer may review. The three scopes: a
        // chat in the tree goes to the nearest officers above it, a virtual branch's to its county, and one without a
        // county to Hub's operators.
        var rows = await database.Query<WorkItemRow>(
            $"""
            select w.gathering as chat, n.name as node_name, w.seq, w.reason, w.appeal, w.at, w.kept_body, w.kept_edit
            from (
                select f.gathering, f.seq, f.reason, null as appeal, f.at, 1 as flagged, f.kept_body, f.kept_edit from flag f
                    where f.settled is null
                union all
                select a.gathering, a.seq, '', a.text, a.at, 0, null, null from appeal a cross join message h
                where a.restored is null and h.gathering = a.gathering and h.kind = 'Hidden' and h.target = a.seq
                and {Flow.ChatAppeal.Reviews(officer, $"a.member", $"h.author")}) w
            join chat c on c.id = w.gathering join node n on n.id = c.node
            join message m on m.gathering = w.gathering and m.seq = w.seq
            left join virtual_branch v on v.node = n.id
            where (w.flagged = 0 or exists (select 1 from office o where o.node = n.id and o.member = m.author
                and o.role in {LeaderRoles} and {LedSince}))
                and m.author <> {officer.Member} and (
                    (v.node is null and (n.parent is null or not (n.id in {nodes})) and n.id in ({OfficerScope.Near(
                nodes
            )}))
                    or v.county in {nodes}
                    or (v.node is not null and v.county is null
                    and {Rights.AuthorizeOperator(officer) is null} = 1)) {which}
            order by w.at, w.gathering, w.seq
            """,
            cancellation
        );
        var items = new List<ChatWorkItem>();
        foreach (var reports in rows.GroupBy(static row => (row.Chat, row.Seq)))
        {
            // Show the text as it was when the report was made, ignoring later edits.
            var last = reports.Last();
            var message = (await messages.ReadWithHistory(reports.Key.Chat, [reports.Key.Seq], cancellation)).Aggregate(
                (it, next) => next.Kind == EntryKind.Edited && next.At <= last.At ? it.ChangedBy(next) : it
            );
            // A flag keeps a copy of the message only if its author removed it while the report was open.
            if (FlagEvidence.Read(last.KeptBody, last.KeptEdit) is { } kept)
            {
                message = message with { Text = kept.Text, Picture = kept.Picture, Clip = kept.Clip, File = kept.File };
            }

            var first = reports.First();
            items.Add(
                new ChatWorkItem(
                    first.Chat,
                    first.NodeName,
                    first.Seq,
                    message.AuthorName ?? "",
                    message.Text ?? "",
                    message.Picture,
                    message.Clip,
                    message.File,
                    [.. reports.Select(static row => row.Reason).Where(static reason => reason.Length > 0)],
                    reports.Select(static row => row.Appeal).FirstOrDefault(static it => it is not null),
                    first.At
                )
                {
                    IsRemoved = last.KeptBody is null ? null : true,
                }
            );
        }

        return [.. items];
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await GetSupervisedItems(officer, cancellation: cancellation)).Select(static it => new WorkItem(
            WorkItemKind.Chat,
            it.Chat,
            it.NodeName,
            it.At,
            null
        ));

    async Task<IEnumerable<BotChat>> IMemberChats.GetAll(string member, CancellationToken cancellation) =>
        (await GetOwnChats(member, cancellation)).Select(static chat => new BotChat(chat.Node, chat.Name));

    /// <summary>
    /// The office <c>o</c> did not end before the message <c>m</c>, so a report stays with the level above after its
    /// author steps down.
    /// </summary>
    private static Sql LedSince => $"(o.ended_at is null or o.ended_at > m.at)";

    private static Sql IsByLeader(string node) =>
        $"exists (select 1 from office o where o.node = {node} and o.member = m.author and o.role in {LeaderRoles} and {LedSince})";

    [method: ExplicitConstructor]
    private sealed record WorkItemRow(
        string Chat,
        string NodeName,
        long Seq,
        string Reason,
        string? Appeal,
        DateTimeOffset At,
        string? KeptBody,
        string? KeptEdit
    );
}
