using Platform.Organisation;
using Platform.Storage.Journal;
using Platform.Storage.Queries;

namespace Platform.Notifications;

/// <summary>How messages reach the member outside the hub.</summary>
/// <param name="Starts">When the phone falls silent, in minutes of the day; at <paramref name="Ends"/> it may ring again.</param>
/// <param name="Accounts">Where messages find the member, in the order in which that is tried.</param>
/// <param name="Muted">What members founded and this one has muted.</param>
/// <param name="Attempts">Those of the last 90 days, the latest first.</param>
public sealed record OwnPhone(
    int Starts,
    int Ends,
    IReadOnlyList<OwnAccount> Accounts,
    IReadOnlyList<MutedPlace> Muted,
    IReadOnlyList<Attempt> Attempts
);

/// <summary>A virtual branch or a life group that calls a member no more.</summary>
[method: ExplicitConstructor]
public sealed record MutedPlace(string Id, string Name);

/// <summary>Somebody's account on a channel.</summary>
/// <param name="Silent">Nothing goes there: the membership is not public, and the employer may look on.</param>
[method: ExplicitConstructor]
public sealed record OwnAccount(DeliveryChannel Channel, string Address, bool Silent);

/// <summary>An attempt to reach somebody.</summary>
/// <param name="Times">It was made so often, with the same outcome.</param>
/// <param name="About">The topic or title of what it told of; empty for what has none.</param>
[method: ExplicitConstructor]
public sealed record Attempt(DateTimeOffset At, DeliveryChannel Channel, Outcome Outcome, int Times, string About);

/// <summary>What became of it. The names are stored.</summary>
public enum Outcome
{
    Sent,

    /// <summary>The provider does not know the address, or shows nothing there.</summary>
    Refused,

    /// <summary>It was handed over, and there is no answer yet.</summary>
    Unknown,

    /// <summary>The provider took no messages.</summary>
    Away,

    /// <summary>The provider took it and never answered, so the next channel followed.</summary>
    Silent,
}

/// <summary>
/// What concerns a member, in one place: read on one device, it is read on all, and nothing more leaves the hub.
/// </summary>
public sealed class InboxService(
    CommandRunner commands,
    HubDatabase database,
    TimeProvider clock,
    IEnumerable<INoticeTarget> targets
) : IFeature
{
    private const int DayMinutes = 24 * 60;

    private static readonly RowStatement MarkRead = new(
        """
        update inbox set read_at = $4, turn_at = next_at, next_at = null
        where member = $1 and place = $2 and read_at is null and at <= $3
        """,
        """
        update inbox i set read_at = f.now, turn_at = i.next_at, next_at = null
        from unnest($1, $2, $3, $4) as f (member, place, seen, now)
        where i.member = f.member and i.place = f.place and i.read_at is null and i.at <= f.seen
        """
    );

    /// <summary>
    /// After a summons thousands ask within seconds, and a query each would keep every other reader waiting.
    /// </summary>
    private readonly GatheredReads<Unread[]> _unread = new(async members => (
            await database.Query<Unread>(
                $"""
                select member, place, min(at) as since from inbox where member in {members.ToArray()}
                    and read_at is null group by member, place
                """
            )
        ).GroupBy(static it => it.Member).ToDictionary(static it => it.Key, static it => it.ToArray()));

    /// <summary>The member wants messages on this channel, although the employer may look on.</summary>
    public Task<Refusal?> Choose(string member, DeliveryChannel channel) =>
        commands.Run(
            new Changes()
                .May($"update contact set chosen = 1 where member = {member} and channel = {channel}")
                .Audit(AccountActions.Link, member, channel.ToString()),
            member
        );

    public async Task<OwnPhone> Phone(string member, string[] muted, CancellationToken cancellation)
    {
        var quiet = await database.First<(int Starts, int Ends)?>(
            $"select starts, ends from quiet_hours where member = {member}",
            cancellation
        );
        var about = Sql.FirstOf(targets.Select(target => target.About($"r.place", member)));
        return new OwnPhone(
            quiet?.Starts ?? (int)QuietHours.Usual.From.ToTimeSpan().TotalMinutes,
            quiet?.Ends ?? (int)QuietHours.Usual.Until.ToTimeSpan().TotalMinutes,
            [
                .. (
                    await database.Query<OwnAccount>(
                        $"""
                        select channel, case when channel = {DeliveryChannel.WebPush} then '' else address end as address,
                            case when channel in {DeliveryChannels.Employers} and chosen = 0 and exists (select 1 from privacy p
                                where p.member = contact.member and p.audience = 'Nobody')
                                then 1 else 0 end as silent
                        from contact
                        where member = {member} and (channel <> {DeliveryChannel.Sms} or {Addresses.IsProven(
                            clock.Now()
                        )})
                        """,
                        cancellation
                    )
                ).OrderBy(static own => own.Channel),
            ],
            await database.Query<MutedPlace>(
                $"select id, name from node where id in {muted} and substr(id, 1, 2) in ('v-', 'l-') order by name, id",
                cancellation
            ),
            // One message may have told of several things.
            await database.Query<Attempt>(
                $"""
                select r.at, r.channel, r.outcome, max(r.times) as times,
                    max(coalesce({about}, '')) as about from reach r
                where r.member = {member} group by r.at, r.channel, r.outcome
                    order by r.at desc, r.channel limit {Paging.Max}
                """,
                cancellation
            )
        );
    }

    /// <summary>From now on the member's phone is silent at these minutes of the day; the same twice: never.</summary>
    public async Task<Refusal?> Silence(string member, int starts, int ends) =>
        starts is < 0 or >= DayMinutes || ends is < 0 or >= DayMinutes
            ? CommonRefusals.Invalid
            : await commands.Run(
                new Changes()
                    .Must(
                        $"""
                        insert into quiet_hours (member, starts, ends) values ({member}, {starts}, {ends})
                        on conflict (member) do update set starts = excluded.starts, ends = excluded.ends
                        """
                    )
                    // What waited for the end of the old hours is looked at again.
                    .May($"update inbox set next_at = {clock.Now()} where member = {member} and next_at is not null")
            );

    /// <summary>The member has seen what the inbox says of this place, or was there.</summary>
    /// <param name="until">What came later was not yet there to be seen; null: now.</param>
    public async Task<Refusal?> Read(string member, string place, DateTimeOffset? until = null)
    {
        var seen = until ?? clock.Now();
        // Pages say so whenever they are opened, and mostly nothing waits there.
        return !Array.Exists(await _unread.OfAsync(member) ?? [], it => it.Place == place && it.Since <= seen)
            ? null
            : await commands.Run(
                new Changes().Row(MarkRead, member, place, seen, clock.Now()).Push(member, NoticeKinds.Inbox, place)
            );
    }

    [method: ExplicitConstructor]
    private sealed record Unread(string Member, string Place, DateTimeOffset Since);
}
