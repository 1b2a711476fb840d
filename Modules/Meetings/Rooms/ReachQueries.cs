using Grains.Gatherings;
using Platform.Notifications;

namespace Modules.Meetings;

/// <summary>Tells officers how far a summons has got.</summary>
internal sealed class ReachQueries(
    HubDatabase database,
    FigureQueries figures,
    IEnumerable<IChannel> channels,
    RestoreHold hold,
    TimeProvider clock
) : IFeature
{
    private const int MaxNames = 200;

    /// <param name="detail">With <see cref="Reached.Absent"/>.</param>
    public async Task<Reached> Read(
        GatheringSummary gathering,
        Actor officer,
        bool detail,
        CancellationToken cancellation
    )
    {
        var now = clock.Now();
        var people = (await Calls(gathering.Info, $"1 = 1", cancellation))
            .GroupBy(static call => call.Member)
            .ToLookup(calls => calls.Max(call => call.Stands(now)));
        AbsentLine[] lost =
        [
            .. people[Progress.Lost].Select(static calls => new AbsentLine(calls.Key, null, calls.Last().Why)),
        ];
        var told = people[Progress.Told]
            .Select(calls => new AbsentLine(
                calls.Key,
                calls.Where(call => call.Stands(now) == Progress.Told).Max(static call => call.At),
                null
            ));
        var (waiting, names) = (
            people[Progress.Waits].Count(),
            RosterScope.KeepsAttendance(gathering.Info, officer) ? MaxNames : 0
        );
        return new Reached(
            (await figures.Get(gathering.Info.Id, cancellation)).Expected - waiting - lost.Length,
            lost.Length,
            [.. lost.Take(names).Select(static it => it.Member)]
        )
        {
            Absent = !detail
                ? null
                : new AbsentReach(
                    people[Progress.Told].Count(),
                    waiting,
                    [
                        .. lost.CountBy(static it => it.Why!.Value)
                            .OrderBy(static it => it.Key)
                            .Select(static it => new ReasonCount(it.Key, it.Value)),
                    ],
                    [.. lost.Take(names), .. told.Take(names)]
                ),
        };
    }

    /// <summary>Those of these absent people whose phones Hub has no way to ring.</summary>
    public async Task<HashSet<string>> FindWithoutChannel(
        GatheringInfo gathering,
        string[] members,
        CancellationToken cancellation
    ) =>
        [
            .. (await Calls(gathering, $"l.member in {members}", cancellation))
                .Where(static call => call.Why == Unreached.NoChannel)
                .Select(static call => call.Member),
        ];

    /// <summary>
    /// The calls to everybody who has neither come nor excused themselves, each member's in their order.
    /// </summary>
    private async Task<IReadOnlyList<OpenCall>> Calls(
        GatheringInfo gathering,
        Sql which,
        CancellationToken cancellation
    )
    {
        string[] ways = await hold.IsOn()
            ? []
            : [.. channels.Where(static it => it.IsOn).Select(static it => it.Way.ToString())];
        return await database.Query<OpenCall>(
            $"""
            select l.member, i.at, i.rang_at, i.next_at, i.read_at, i.turn_at, g.closed_at, g.closes_at,
                (select min(r.at) from reach r where r.member = l.member and r.event = i.event) as tried_at,
                (select max(r.at) from reach r
                    where r.member = l.member and r.place = l.gathering and r.outcome = 'Sent'
                        and r.at >= {gathering.OpensAt}) as sent_at,
                case when exists (
                    select 1 from contact c where c.member = l.member and c.channel in {ways}
                        and (c.chosen = 1 or not (c.channel in {DeliveryChannels.Employers})
                            or not exists (select 1 from privacy p where p.member = c.member
                                and p.audience = 'Nobody')))
                    then 1 else 0 end as known,
                case when i.read_at is not null and exists (
                    select 1 from reach r join reach o on o.channel = r.channel and o.outcome = 'Sent' and o.at > r.at
                    where r.member = l.member and r.event = i.event and r.outcome <> 'Refused')
                    then 1 else 0 end as works,
                case when g.sms = 1 and exists (select 1 from member m where m.id = l.member and m.phone is not null)
                    then 1 else 0 end as texted,
                case when {SignedIn.Ever($"l.member")} then 1 else 0 end as joined
            from roster_line l join gathering g on g.id = l.gathering
            left join inbox i on i.member = l.member and i.place = l.gathering and i.urgency = {Urgency.Now}
            where l.gathering = {gathering.Id} and l.expected = 1 and {which}
                and not exists (select 1 from attendance_mark a where a.gathering = l.gathering and a.member = l.member)
                and not exists (select 1 from excuse e where e.gathering = l.gathering and e.member = l.member
                    and e.reason <> '')
            order by l.member, i.at
            """,
            cancellation
        );
    }
}
