using Dapper;
using Grains.Gatherings;
using Grains.Registry;
using Storage;
using Storage.Queries;

namespace Grains.Organisation;

/// <summary>A term of the reader's own that ran out by itself.</summary>
[method: ExplicitConstructor]
public sealed record EndedTerm(Role Role, string Node, string NodeName, DateTimeOffset Until);

/// <summary>Something changed about the ways into the member's account; <paramref name="ByName"/> is empty where the hub's operator did it.</summary>
[method: ExplicitConstructor]
public sealed record AccountChange(long Id, DateTimeOffset At, string Action, string ByName, string Node, string NodeName);

/// <summary>A message of the reader's own that was hidden, and what became of the appeal. <paramref name="Restored"/> is null while nobody has decided.</summary>
[method: ExplicitConstructor]
public sealed record HiddenMessage(
    string Gathering, string Topic, string Node, string NodeName, long Seq, string Body, DateTimeOffset HiddenAt, bool Appealed, bool? Restored,
    DateTimeOffset? DecidedAt)
{
    public string Why => EntryBody.Read(Body).Text ?? "";
}

/// <summary>Something for the member that a place holds: the last thing said to them in a chat or gathering, a gathering that comes up, a consultation or census that waits.</summary>
/// <param name="Id">The place; of a message also its seq: <c>chat-…/17</c>.</param>
/// <param name="Title">Of the place.</param>
/// <param name="Body">Of the message.</param>
/// <param name="Answers">It answers the member.</param>
[method: ExplicitConstructor]
public sealed record Waiting(string Id, string Place, Urgency Urgency, DateTimeOffset At, bool New, string Title, string? Body, bool Answers, DateTimeOffset? OpensAt, DateTimeOffset? SummonedAt)
{
    /// <summary>It tells of a new time: a reminder comes shortly before the opening, or with the summons.</summary>
    public bool IsMoved => At != OpensAt - MeetingReminders.Ahead && At != SummonedAt;

    private EntryBody? Message => Body is null ? null : EntryBody.Read(Body);

    public string? Name => Message?.AuthorName;

    /// <summary>It was put on top for all.</summary>
    public bool IsNotice => Message?.Value is not null;
}

/// <summary>
/// What notices told of, read back for who was offline: from the rows themselves, so it cannot differ from them. Throws
/// where the database is away.
/// </summary>
public sealed class NoticeQueries(HubDatabase database) : IFeature
{
    /// <summary>When those happened that the member has not read yet on any device.</summary>
    public async Task<IReadOnlySet<DateTimeOffset>> Unread(string member, CancellationToken cancellation) =>
        (await database.Query<DateTimeOffset>($"select at from inbox where member = {member} and place = {Word.Place} and read_at is null", cancellation)).ToHashSet();

    /// <summary>Messages of the member that were hidden or judged on appeal since.</summary>
    public Task<IReadOnlyList<HiddenMessage>> Hidden(string member, DateTimeOffset since, CancellationToken cancellation) =>
        // Whoever said something was inside, or wrote it below an item.
        database.Query<HiddenMessage>($"""
            select w.gathering, w.topic, w.node, w.node_name, h.target as seq, h.body, h.at as hidden_at,
                case when a.seq is null then 0 else 1 end as appealed, a.restored, a.decided_at
            from (
                select g.id as gathering, g.topic, g.node, g.node_name, h.seq
                from (select distinct gathering from attendance_mark where member = {member}) was
                join gathering g on g.id = was.gathering
                join message h on h.gathering = was.gathering and h.kind = 'Hidden'
                join message m on m.gathering = h.gathering and m.seq = h.target and m.author = {member}
                union all
                select distinct c.id, n.name, n.id, n.name, h.seq
                from membership s join node b on b.id = s.node join chat c on c.node in (b.id, b.parent) join node n on n.id = c.node
                join message h on h.gathering = c.id and h.kind = 'Hidden'
                join message m on m.gathering = h.gathering and m.seq = h.target and m.author = {member}
                where s.member = {member} and s.until is null
                union all
                select i.id, t.title, i.node, n.name, r.hidden
                from reflection r join study_item i on i.id = r.item join study_text t on t.item = i.id and t.version = i.version join node n on n.id = i.node
                where r.member = {member} and r.hidden is not null and i.withdrawn_at is null
                union all
                select t.id, t.title, t.node, n.name, r.hidden from reflection r join forum_topic t on t.id = r.item join node n on n.id = t.node
                where r.member = {member} and r.hidden is not null) w
            join message h on h.gathering = w.gathering and h.seq = w.seq and h.author <> {member}
            left join appeal a on a.gathering = h.gathering and a.seq = h.target
            where h.at > {since} or a.decided_at > {since}
            order by h.at desc, w.gathering, h.target limit {Paging.Default}
            """, cancellation);

    /// <summary>
    /// What waits for the member in chats, gatherings, consultations, cases, censuses and transfers: of each place the latest of its kind, for as
    /// long as phones would ring for it. What was answered below an item comes with the week's reading.
    /// </summary>
    public async Task<IEnumerable<Waiting>> Waits(string member, DateTimeOffset now, CancellationToken cancellation) => (await database.Query<Waiting>($"""
        select w.id, w.place, w.urgency, w.at, w.new, w.title, w.body, w.answers, w.opens_at, w.summoned_at from (
            select case when m.seq is null then i.place else i.event end as id, i.place, i.urgency, i.at, case when i.read_at is null then 1 else 0 end as new,
                case
                    when i.urgency = {Urgency.Meeting} then case when g.state = 'Planned' then g.topic end
                    when m.seq is null then coalesce(
                        (select q.subject from consultation q where q.id = i.place and q.waiting_since is not null
                            and {ThreadAccess.IsInSameHands(member, $"q.opened_at")}
                            and (q.member <> i.member or (q.stage = 'Overdue' and i.at > q.waiting_since))),
                        (select '' from case_file c where c.id = i.place),
                        (select f.target_name from transfer f where f.id = i.place and f.member = i.member),
                        ({CensusService.Waiting(now)}))
                    when {PersonalCall.IsHidden} then null
                    else coalesce(g.topic, (select n.name from chat c join node n on n.id = c.node where c.id = i.place and {PersonalCall.TakesPart}),
                        (select f.title from forum_topic f join reflection r on r.item = f.id and r.seq = 1 where f.id = i.place and r.gone is null))
                end as title, g.opens_at, g.summoned_at,
                m.body, case when t.author = i.member then 1 else 0 end as answers
            from inbox i
            left join message m on m.gathering = i.place and m.seq = {PersonalCall.Message} and m.kind = 'Message'
            left join message t on t.gathering = m.gathering and t.seq = m.target
            left join gathering g on g.id = i.place
            where i.member = {member} and i.urgency in ({Urgency.Soon}, {Urgency.Meeting}) and i.at > {now.AddDays(-3)}) w
        where w.title is not null order by w.at desc, w.id
        """, cancellation)).DistinctBy(static line => (line.Place, line.Answers, line.IsNotice));

    public Task<IReadOnlyList<NewDevice>> Devices(string member, DateTimeOffset since, CancellationToken cancellation) =>
        database.Query<NewDevice>(NewDevice.Of(member, since), cancellation);

    /// <summary>From when on the member needs the second factor that they have not set up yet: one moment, or none.</summary>
    public Task<IReadOnlyList<DateTimeOffset>> FactorDue(string member, CancellationToken cancellation) =>
        database.Query<DateTimeOffset>($"select d.due_at from factor_duty d where d.member = {member} and not {SecondFactors.Has($"d.member")}", cancellation);

    /// <summary>Since when the company has been the member's only way in: one moment, or none.</summary>
    public Task<IReadOnlyList<DateTimeOffset>> NoPassword(string member, CancellationToken cancellation) => database.Query<DateTimeOffset>($"""
        select s.opened_at from session s join credential c on c.member = s.member
        where s.member = {member} and s.provider is not null and (c.hash = '' or c.must_change = 1) order by s.opened_at limit 1
        """, cancellation);

    public Task<IReadOnlyList<AccountChange>> AccountChanges(string member, DateTimeOffset since, CancellationToken cancellation) => database.Query<AccountChange>($"""
        select a.id, a.at, a.action, coalesce(who.name, '') as by_name, n.id as node, n.name as node_name
        from audit a join member m on m.id = a.subject join node n on n.id = m.node left join member who on who.id = a.actor
        where a.subject = {member} and a.action in ('account.code', 'account.reset', 'account.staff-number', 'account.factor', 'account.factor-removed') and a.at > {since}
        order by a.id desc limit {Paging.Default}
        """, cancellation);

    /// <summary>The member's own terms that ran out since.</summary>
    public Task<IReadOnlyList<EndedTerm>> Terms(string member, DateTimeOffset since, CancellationToken cancellation = default) => database.Query<EndedTerm>($"""
        select o.role, o.node, n.name as node_name, o.until
        from office o join node n on n.id = o.node
        where o.member = {member} and o.ended_why = 'expired' and o.ended_at > {since}
        order by o.ended_at desc, o.node, o.role limit {Paging.Default}
        """, cancellation);
}
