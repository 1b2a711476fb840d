namespace Grains.Gatherings;

/// <summary>
/// Queries the table of breakout groups, into which a gathering (the hall) is split for a while. Their messages are
/// erased with the gathering's log, and their summaries stay with its minutes.
/// </summary>
public sealed class Breakouts(HubDatabase database) : IFeature, IPersonalData
{
    // Appending '' to the author changes no result. It only keeps the query off an index on that column.
    public IEnumerable<MyDataPart> Parts =>
        [
            new(
                "groupMessages",
                "分组讨论中的发言",
                ["breakout"],
                """
                select g.topic, b.name as group_name, m.seq, m.kind, m.at, m.target, m.body
                from message m join breakout b on b.id = m.gathering join gathering g on g.id = b.gathering
                where m.author is not null and m.author || '' = @Member order by m.at
                """
            ),
        ];

    private static Sql Columns =>
        $"id, gathering, round, question, name, unit, seats, ended, summary, handed_in, head, fence, alive_at";

    /// <summary>Every time that the gathering was split into groups, oldest first.</summary>
    public async Task<GroupRound[]> Rounds(string gathering) =>
        [
            .. (
                await database.Query<BreakoutRow>(
                    $"select {Columns} from breakout where gathering = {gathering} order by round, number"
                )
            )
                .GroupBy(static row => row.Round)
                .Select(static rows => new GroupRound(
                    rows.First().Question,
                    rows.First().Ended,
                    [.. rows.Select(LineOf)]
                )),
        ];

    /// <summary>One group's name, size and summary. Null unless it is a group of this gathering.</summary>
    public async Task<GroupLine?> FindLine(string gathering, string id) =>
        await Read(id) is { } row && row.Gathering == gathering ? LineOf(row) : null;

    /// <summary>The running groups with their members, in order.</summary>
    public async Task<GroupPeople[]> People(string gathering) =>
        [
            .. (
                await database.Query<BreakoutRow>(
                    $"select {Columns} from breakout where gathering = {gathering} and ended = 0 order by number"
                )
            ).Select(static row => new GroupPeople(
                row.Id,
                row.Name,
                Array.ConvertAll(GroupSeat.Read(row.Seats), static seat => new NamedPerson(seat.Member, seat.Name))
            )),
        ];

    /// <summary>The groups that are calling for the chair, the longest waiting first.</summary>
    public async Task<GroupCall[]> Calls(string gathering) =>
        [
            .. await database.Query<GroupCall>(
                $"""
                select id, name, called_at from breakout
                where gathering = {gathering} and ended = 0 and called_at > 0 order by called_at, number
                """
            ),
        ];

    /// <summary>The ended groups that the member was in when they ended, the latest first.</summary>
    public async Task<FormerGroup[]> Former(string gathering, string member)
    {
        var quoted = $"%\"{member}\"%";
        var rows = await database.Query<BreakoutRow>(
            $"""
            select {Columns} from breakout
            where gathering = {gathering} and ended = 1 and seats like {quoted} order by round desc
            """
        );
        return
        [
            .. rows.Where(row => row.HasSeat(member))
                .Select(static row => new FormerGroup(row.Id, row.Name, row.Question, row.Summary)),
        ];
    }

    /// <summary>The group's gathering; null unless the group has ended.</summary>
    public Task<string?> FindHallOfEnded(string id) =>
        database.First<string>($"select gathering from breakout where id = {id} and ended = 1");

    public async Task<bool> IsOfLifeMeeting(string id) =>
        (
            await database.First<GatheringType?>(
                $"select g.type from breakout b join gathering g on g.id = b.gathering where b.id = {id}"
            )
        )?.IsLifeMeeting() == true;

    internal Task<BreakoutRow?> Read(string id) =>
        database.First<BreakoutRow>($"select {Columns} from breakout where id = {id}");

    internal Task<BreakoutRow?> FindRunning(string id) =>
        database.First<BreakoutRow>($"select {Columns} from breakout where id = {id} and ended = 0");

    internal Task<IReadOnlyList<BreakoutRow>> GetAll(string gathering, long round) =>
        database.Query<BreakoutRow>(
            $"select {Columns} from breakout where gathering = {gathering} and round = {round} order by number"
        );

    /// <summary>Those of the members who are marked as on site in the group's gathering.</summary>
    internal Task<IReadOnlyList<string>> OnSite(string id, string[] members) =>
        database.Query<string>(
            $"""
            select r.member from breakout b join roster_line r on r.gathering = b.gathering
            where b.id = {id} and r.member in {members} and r.on_site = 1
            """
        );

    /// <summary>
    /// Takes ownership of a running group by raising its fence number, so that no older activation of its grain can
    /// write.
    /// </summary>
    internal Task<BreakoutRow?> TakeOwnership(string id, CancellationToken cancellation) =>
        database.WriteAsync(
            async (_, transaction) =>
                await transaction.Query<BreakoutRow>(
                    $"update breakout set fence = fence + 1 where id = {id} and ended = 0 returning {Columns}"
                )
                    is [var row]
                    ? row
                    : null,
            cancellation
        );

    /// <summary>
    /// The branch or Party group of each member on the roster. A mobile member who takes part with an activity card
    /// counts for the host branch.
    /// </summary>
    /// <param name="only">Null for everybody.</param>
    internal async Task<Dictionary<string, SplitUnit>> Units(GatheringInfo info, SplitBy splitBy, string[]? only = null)
    {
        Sql some = only is null ? $"" : Among(only);
        var byBranch = splitBy == SplitBy.Branch;

        // Each member's first row wins: a membership within the meeting's organisation, and 'Card' before 'Home'.
        var rows = await database.Query<(string Member, string Id, string Name)>(
            $"""
            select s.member, u.id, u.name from roster_line r
            join membership s on s.member = r.member and s.until is null and s.kind in ('Card', 'Home')
            join node n on n.id = s.node
            join node u on u.id = case when {byBranch} = 1 and n.kind = 'Group' then n.parent else n.id end
            where r.gathering = {info.Id} {some}
            order by case when substr(n.path, 1, length({info.NodePath})) = {info.NodePath} then 0 else 1 end, s.kind
            """
        );
        return rows.DistinctBy(static row => row.Member)
            .ToDictionary(static row => row.Member, static row => new SplitUnit(row.Id, row.Name));

        static Sql Among(string[] members) => $"and r.member in {members}";
    }

    /// <summary>Empties the groups' logs (head is the last entry's number) and member lists. Summaries stay.</summary>
    public static Sql[] Erase(string gathering)
    {
        Sql groups = $"select id from breakout where gathering = {gathering}";
        Sql messages = $"delete from message where gathering in ({groups})";
        Sql reactions = $"delete from reaction where gathering in ({groups})";
        Sql seats = $"update breakout set seats = '[]', head = 0, fence = fence + 1 where gathering = {gathering}";
        return [messages, reactions, seats];
    }

    private static GroupLine LineOf(BreakoutRow row) =>
        new(
            row.Id,
            row.Name,
            GroupSeat.Read(row.Seats).Length,
            row.Summary.Length > 0 && (row.HandedIn || row.Ended) ? row.Summary : null
        );
}
