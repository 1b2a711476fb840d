using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>The dispatcher's queue: which lines are due, what was attempted, and when their next turn is.</summary>
public sealed class DueLines(
    HubDatabase database,
    HubCalendar calendar,
    IEnumerable<INoticeTarget> targets,
    ISummonsSource source
) : IFeature
{
    private const int Page = 2_000;

    internal Task<IReadOnlyList<DueLine>> Due(DateTimeOffset now)
    {
        var today = calendar.At(calendar.DateOf(now), TimeOnly.MinValue);
        var settled = Sql.AnyOf(targets.Select(target => target.IsSettled(now)).OfType<Sql>());
        var node = Sql.FirstOf(targets.Select(static target => target.NodeOf($"i.place")));
        // One officer's word must not silence the warning that an account is being taken over.
        var hasDied = DepartureRows.HasDied($"i.member", $"i.urgency = {Urgency.Security}");
        return database.Query<DueLine>(
            $"""
            select i.member, i.event, i.urgency, i.place, i.at, i.rang_at, q.starts, q.ends,
                coalesce({node}, '') as node, coalesce(g.summoner, '') as summoner,
                case when g.sms = 1 and exists (select 1 from member m where m.id = i.member and m.phone is not null)
                    then 1 else 0 end as ticked,
                coalesce(g.is_emergency, 0) as is_emergency,
                case when i.urgency = {Urgency.Meeting} then g.opens_at else g.closes_at end as ends_at,
                case when i.read_at is not null
                    or {settled} or {hasDied}
                    or (i.urgency = {Urgency.Soon}
                        and exists (select 1 from inbox o where o.member = i.member and o.place = i.place
                            and o.urgency = i.urgency and o.rang_at >= i.at))
                    then 1 else 0 end as settled,
                case when i.urgency = {Urgency.Soon} then (select max(o.next_at) from inbox o
                    where o.member = i.member and o.place = i.place and o.urgency = i.urgency
                        and o.at < i.at) end as behind,
                (select count(distinct r.at) from reach r where r.member = i.member and r.place = i.place
                    and g.id is not null and (r.outcome = 'Sent' or (r.outcome = 'Unknown'
                    and r.channel = {DeliveryChannel.Sms}))) as sent,
                (select max(r.at) from reach r where r.member = i.member and r.outcome = 'Sent') as last_at,
                (select r.channel from reach r join contact c on c.member = r.member and c.channel = r.channel
                    where r.member = i.member and r.event = i.event and r.outcome = 'Unknown'
                        order by r.channel desc limit 1) as tried,
                (select max(r.times) from reach r where r.member = i.member and r.event = i.event
                    and r.outcome = 'Unknown') as tries,
                case when substr(g.node, 1, 2) in ('v-', 'l-') then (
                    select count(distinct r.at) from reach r join ({source.Summonses}) o on o.id = r.place
                    where r.member = i.member and r.at >= {today} and r.outcome = 'Sent'
                        and o.node = g.node) end as founders_today,
                g.type, g.topic
            from inbox i left join ({source.Summonses}) g on g.id = i.place
                left join quiet_hours q on q.member = i.member
            where i.next_at <= {now} order by i.next_at, i.event, i.member limit {Page}
            """
        );
    }

    internal async Task Attempt(IReadOnlyCollection<DueMessage> letters, DeliveryChannel way, DateTimeOffset now)
    {
        foreach (
            var (line, members) in ByEvent(
                letters.Where(static letter => letter.Card.Again).SelectMany(static letter => letter.Lines)
            )
        )
        {
            await database.Execute(
                $"""
                update reach set times = times + 1 where event = {line} and member in {members} and channel = {way}
                    and outcome = {Outcome.Unknown}
                """
            );
        }

        foreach (
            var (line, members) in ByEvent(
                letters.Where(static letter => !letter.Card.Again).SelectMany(static letter => letter.Lines)
            )
        )
        {
            await database.Execute(
                $"""
                insert into reach (member, event, place, channel, at, outcome)
                select member, event, place, {way}, {now}, {Outcome.Unknown} from inbox where event = {line}
                    and member in {members}
                """
            );
        }
    }

    internal async Task Settle(
        IEnumerable<DueMessage> letters,
        DeliveryChannel way,
        DateTimeOffset now,
        Outcome outcome
    )
    {
        foreach (var (line, members) in ByEvent(letters.SelectMany(static letter => letter.Lines)))
        {
            Sql tried = $"event = {line} and member in {members} and channel = {way}";
            if (outcome is not (Outcome.Sent or Outcome.Unknown))
            {
                // What fails minute after minute is one line of the log, which counts.
                await database.Execute(
                    $"""
                    update reach set times = times + coalesce((select max(o.times) from reach o
                        where o.member = reach.member and o.event = reach.event and o.channel = reach.channel
                            and o.outcome = {Outcome.Unknown}), 0)
                    where {tried} and outcome = {outcome}
                    """
                );
                await database.Execute(
                    $"""
                    delete from reach where {tried} and outcome = {Outcome.Unknown} and exists (select 1 from reach o
                        where o.member = reach.member and o.event = reach.event and o.channel = reach.channel
                            and o.outcome = {outcome})
                    """
                );
            }

            await database.Execute(
                $"update reach set at = {now}, outcome = {outcome} where {tried} and outcome = {Outcome.Unknown}"
            );
        }
    }

    /// <summary>
    /// Tries again from this moment on (null: nobody knows how), unless an SMS is to reach them and its time has come.
    /// </summary>
    internal async Task Later(IEnumerable<DueLine> lines, DateTimeOffset? again)
    {
        var bySms = lines.ToLookup(line => line.Ticked && (again is null || again > line.At + Escalation.SmsAfter));
        await Next(bySms[false], again);
        foreach (var call in bySms[true].GroupBy(static line => line.At))
        {
            await Called(call, call.Key);
        }
    }

    /// <summary>The first step is done. Whether an SMS follows is decided at its time.</summary>
    internal async Task Called(IEnumerable<DueLine> lines, DateTimeOffset now)
    {
        foreach (var (line, members) in ByEvent(lines))
        {
            Sql called = $"""
                update inbox set rang_at = {now},
                    next_at = case when read_at is null
                    and exists (select 1 from ({source.Summonses}) g where g.id = inbox.place
                    and g.sms = 1) then {now + Escalation.SmsAfter} end
                where event = {line} and member in {members}
                """;
            await database.ExecuteInOrder(called);
        }
    }

    /// <param name="at">The next turn of these lines; null: nothing more goes out.</param>
    internal async Task Next(IEnumerable<DueLine> lines, DateTimeOffset? at)
    {
        foreach (var (line, members) in ByEvent(lines))
        {
            Sql next =
                $"update inbox set next_at = {at} where event = {line} and member in {members} and read_at is null";
            await database.ExecuteInOrder(next);
        }
    }

    /// <summary>Forgets the attempts to reach these members about a place.</summary>
    public static Sql Forget(string place, Sql members) =>
        $"delete from reach where place = {place} and member in ({members})";

    private static IEnumerable<(string Event, string[] Members)> ByEvent(IEnumerable<DueLine> lines) =>
        lines
            .GroupBy(static line => line.Event)
            .Select(static line => (line.Key, line.Select(static it => it.Member).ToArray()));
}
