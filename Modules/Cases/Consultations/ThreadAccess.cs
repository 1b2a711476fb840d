namespace Modules.Cases;

/// <summary>
/// Keeps consultations and cases from the officer who made an account or handed out its code, and so may be the one using it.
/// The doubt is the one that locks dues (<see cref="IdentityLock"/>), and the same confirmation ends it.
/// </summary>
internal sealed class ThreadAccess
{
    private const string Anybody = "*";

    private static readonly string[] DeskRoles = [.. Rights.DeskRoles.Select(static role => role.ToString())];

    private readonly Dictionary<string, Doubt> _doubts;
    private readonly Dictionary<(string Thread, string Member), DateTimeOffset> _admitted;
    private readonly HashSet<(string Member, string Node, string Asker)> _established;

    private ThreadAccess(
        IEnumerable<Doubt> doubts,
        IEnumerable<(string Thread, string Member, DateTimeOffset At)> admitted,
        IEnumerable<(string, string, string)> established
    )
    {
        _doubts = doubts.DistinctBy(static it => it.Member).ToDictionary(static it => it.Member);
        _admitted = admitted.ToDictionary(static it => (it.Thread, it.Member), static it => it.At);
        _established = [.. established];
    }

    public static async Task<ThreadAccess> Read(
        HubDatabase database,
        string[] threads,
        IEnumerable<string> people,
        CancellationToken cancellation
    )
    {
        string[] everybody = [.. people.Distinct()];
        var doubts = await database.Query<Doubt>(
            $"""
            select r.member, r.barred as issuer, r.at, case when r.state = 'Refused' or {IdentityLock.IsReset} then 1
                else 0 end as is_reset
            from dues_request r join member m on m.id = r.member left join credential c on c.member = r.member
            where r.member in {everybody} and {IdentityLock.Locks} order by r.at desc
            """,
            cancellation
        );
        var admitted = await database.Query<(string, string, DateTimeOffset)>(
            $"select thread, member, at from thread_reader where thread in {threads}",
            cancellation
        );
        string[] firstCodes = [.. doubts.Where(static it => !it.IsReset).Select(static it => it.Member)];
        var established = firstCodes is []
            ? []
            : await database.Query<(string, string, string)>(Established(firstCodes, everybody), cancellation);
        return new ThreadAccess(doubts, admitted, established);
    }

    /// <summary>Whether an unconfirmed code has come after one of the member's own consultations or cases.</summary>
    public static async Task<bool> WithholdsAny(HubDatabase database, string member) =>
        await database.First<long>(
            $"""
            select count(*) from (
                select id, opened_at as begun from consultation where member = {member}
                union all
                select c.id, c.filed_at from case_party p join case_file c on c.id = p.file where p.member = {member}
                    and p.role <> 'Barred') t
            left join thread_reader a on a.thread = t.id and a.member = {member}
            where not ({IdentityLock.IsInSameHands(member, $"t.begun")}
                or {IdentityLock.IsInSameHands(member, $"coalesce(a.at, 0)")})
            """
        ) > 0;

    /// <summary>Whether an officer has replaced the member's way in, and nobody has confirmed who uses it.</summary>
    public bool IsReset(string member) => _doubts.GetValueOrDefault(member) is { IsReset: true };

    /// <summary>Whether the person was let in by name, and their account is in the hands that it was in then.</summary>
    public bool Admits(string thread, string member) =>
        _admitted.TryGetValue((thread, member), out var at) && IsInSameHands(member, at);

    /// <summary>Whether an account may open its own thread.</summary>
    /// <param name="readsAnyway">Whether an officer reads the thread through their own account.</param>
    public bool TrustsParty(string thread, DateTimeOffset begun, string member, Func<string, bool> readsAnyway) =>
        IsInSameHands(member, begun) || Admits(thread, member) || readsAnyway(_doubts[member].Issuer);

    /// <summary>Whether an account may open a thread through its post at the node.</summary>
    /// <param name="readsAnyway">Whether an officer reads the thread through their own account.</param>
    public bool TrustsOfficer(
        string thread,
        DateTimeOffset begun,
        string asker,
        string member,
        string node,
        Func<string, bool> readsAnyway
    ) =>
        !_doubts.TryGetValue(member, out var doubt)
        || Admits(thread, member)
        || readsAnyway(doubt.Issuer)
        || (
            doubt.At <= begun
            && (_established.Contains((member, node, Anybody)) || _established.Contains((member, node, asker)))
        );

    private bool IsInSameHands(string member, DateTimeOffset since) =>
        !_doubts.TryGetValue(member, out var doubt) || doubt.At <= since;

    // Somebody whom the members elected is no invention. A first committee answers those whose accounts came with its own, from the
    // same hands: there is nobody else whom they could ask.
    private static Sql Established(string[] members, string[] askers) =>
        $"""
            select member, node, cast({Anybody} as text) from office where member in {members} and role in {DeskRoles}
                and election is not null
            union all
            select o.member, o.node, asker.id from office o join member asker on asker.created_at = o.since
            where o.member in {members} and asker.id in {askers} and o.role in {DeskRoles}
                and not exists (select 1 from membership s where s.member = asker.id and s.kind = 'Home'
                    and s.until is not null) and not exists (
                select 1 from office other left join credential c on c.member = other.member
                where other.node = o.node and other.role in {DeskRoles} and (other.since < o.since or (
                    other.since = o.since and c.must_change = 0
                    and not exists (select 1 from dues_request r where r.member = other.member
                        and r.kind = 'Identity'))))
            """;

    [method: ExplicitConstructor]
    private sealed record Doubt(string Member, string Issuer, DateTimeOffset At, bool IsReset);
}
