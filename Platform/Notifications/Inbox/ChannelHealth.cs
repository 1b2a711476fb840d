using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>How a channel did within the last day. People whom the provider does not know are no failure of the channel.</summary>
/// <param name="Why">What the provider said last when it took no message: a code, and what belongs to it.</param>
[method: ExplicitConstructor]
public sealed record ChannelFigures(
    DeliveryChannel Channel,
    long Tried,
    long Failed,
    DateTimeOffset? FailedAt,
    string? Why
)
{
    /// <summary>For 钉钉: Hub's calls of this calendar month that count against the company's quota.</summary>
    public long? CallsThisMonth { get; init; }
}

/// <summary>Counts what providers take and what they do not, for operators, and warns them.</summary>
public sealed class ChannelHealth(
    HubDatabase database,
    IEnumerable<IChannel> channels,
    Sms sms,
    MeteredCalls metered,
    TimeProvider clock,
    IOperatorDirectory operators
) : IFeature, IWatch, IPhoneReach
{
    /// <summary>So long a channel fails before operators are told.</summary>
    internal static readonly TimeSpan WarnAfter = TimeSpan.FromMinutes(5);
    private const int WarnPercent = 10;

    public async Task<IReadOnlyList<ChannelFigures>> Read(CancellationToken cancellation)
    {
        var since = clock.Now().AddDays(-1);
        var all = await database.Query<ChannelFigures>(
            $"""
            select m.channel, sum(m.tried) as tried, sum(m.failed) as failed, max(case when m.failed > 0
                then m.at end) as failed_at,
                (select w.why from channel_minute w where w.channel = m.channel and w.failed > 0 and w.at >= {since}
                    order by w.at desc limit 1) as why
            from channel_minute m where m.at >= {since} group by m.channel
            """,
            cancellation
        );
        var figures = new List<ChannelFigures>();
        foreach (var way in On())
        {
            var day = all.FirstOrDefault(it => it.Channel == way) ?? new ChannelFigures(way, 0, 0, null, null);
            figures.Add(day with { CallsThisMonth = await metered.ThisMonth(way, cancellation) });
        }

        return figures;
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation)
    {
        var troubles = new List<Trouble>();
        foreach (var it in await Read(cancellation))
        {
            // It has failed for that long, not merely once that long ago.
            if (it.FailedAt is { } last && await FailingSince(it.Channel) is { } since && since <= last - WarnAfter)
            {
                var (zh, en) = NameOf(it.Channel);
                troubles.Add(
                    new Trouble(
                        $"channel/{it.Channel}/{since.ToUnixTimeMilliseconds()}",
                        $"{zh}的消息有一成以上发不出去。请在“渠道”里查看对方的答复。",
                        $"Over 10% of the messages by {en} are failing. See the provider's answer under Channels.",
                        "/admin/channels"
                    )
                );
            }
        }

        return troubles;
    }

    /// <summary>Operators are told once of each time in which a channel fails.</summary>
    internal async Task Note(DeliveryChannel way, int tried, int failed, string? why)
    {
        var now = clock.Now();
        var minute = now.AddTicks(-(now.Ticks % TimeSpan.TicksPerMinute));
        await database.Execute(
            $"""
            insert into channel_minute (channel, at, tried, failed, why)
            values ({way}, {minute}, {tried}, {failed}, {why ?? ""})
            on conflict (channel, at) do update set tried = channel_minute.tried + excluded.tried,
                failed = channel_minute.failed + excluded.failed,
                why = case when excluded.failed > 0 then excluded.why else channel_minute.why end
            """
        );
        if (failed == 0)
        {
            return;
        }

        if (await FailingSince(way) is { } since && since <= now - WarnAfter)
        {
            await database.Execute(Alarm.Line($"channel/{way}/{since.ToUnixTimeMilliseconds()}", now, operators));
        }
    }

    public bool ReachesClosedPhones =>
        sms.IsOn || channels.Any(static it => it.IsOn && it.Way != DeliveryChannel.WebPush);

    private static (string Zh, string En) NameOf(DeliveryChannel way) =>
        way switch
        {
            DeliveryChannel.WeCom => ("企业微信", "WeCom"),
            DeliveryChannel.DingTalk => ("钉钉", "DingTalk"),
            DeliveryChannel.Feishu => ("飞书", "Feishu"),
            DeliveryChannel.WebPush => ("浏览器推送", "web push"),
            DeliveryChannel.Mail => ("邮件", "mail"),
            _ => ("短信", "SMS"),
        };

    private Task<DateTimeOffset?> FailingSince(DeliveryChannel way) =>
        database.First<DateTimeOffset?>(
            $"""
            select min(at) from channel_minute where channel = {way} and at > coalesce(
                (select max(at) from channel_minute where channel = {way} and failed * 100 <= tried * {WarnPercent}), 0)
            """
        );

    private IEnumerable<DeliveryChannel> On() =>
        [
            .. channels.Where(static it => it.IsOn).Select(static it => it.Way).Order(),
            .. sms.IsOn ? [DeliveryChannel.Sms] : (DeliveryChannel[])[],
        ];
}
