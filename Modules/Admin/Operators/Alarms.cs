using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Notifications;

namespace Modules.Admin;

/// <summary>Where a channel reaches an operator.</summary>
[method: ExplicitConstructor]
internal sealed record OperatorAddress(DeliveryChannel Channel, string Address);

/// <summary>What became of a message that an operator sent to themselves.</summary>
/// <param name="Missed">Absent: it was sent.</param>
/// <param name="Why">As in <see cref="ChannelFigures"/>.</param>
/// <param name="Error">The provider's error, with its request id and what to do.</param>
internal sealed record TestMessageResult(Miss? Missed, string? Why, ProviderError? Error = null);

/// <summary>
/// Collects the hub's troubles, and tells each operator of each once, on the first of their channels that works.
/// </summary>
internal sealed class Alarms(
    HubDatabase database,
    CommandRunner commands,
    IEnumerable<IWatch> watches,
    IEnumerable<IChannel> channels,
    Sms sms,
    WebPush push,
    IOptions<InboxOptions> hub,
    HubCalendar calendar,
    TimeProvider clock,
    ILogger<Alarms> log
) : IFeature, IJob
{
    private const string Page = "/admin";
    private const string Usual = "你有一条提醒";
    private const int MaxAddress = 128;
    private static readonly TimeSpan Lapses = TimeSpan.FromDays(1);

    public JobInfo Info { get; } =
        new("alarms", "向管理员发送告警", "Alert operators") { Every = TimeSpan.FromSeconds(30) };

    public async Task<IReadOnlyList<Trouble>> Troubles(CancellationToken cancellation)
    {
        var (now, troubles) = (clock.Now(), new List<Trouble>());
        foreach (var watch in watches)
        {
            try
            {
                troubles.AddRange(await watch.Troubles(now, cancellation));
            }
            catch (Exception fault)
                when (fault is not (OperationCanceledException or System.Data.Common.DbException { IsTransient: true }))
            {
                // One broken check must not hide what the others have found.
                log.Fault(fault, $"The check {watch.GetType().Name}", LogLevel.Warning);
                var name = $"{watch.GetType().Name}, {fault.GetType().Name}";
                troubles.Add(
                    new Trouble(
                        $"watch {name}",
                        $"有一项检查无法运行（{name}）。",
                        $"A check cannot run ({name}).",
                        Page
                    )
                );
            }
        }

        return troubles;
    }

    public async Task<IReadOnlyList<OperatorAddress>> AddressesOf(
        string id,
        CancellationToken cancellation = default
    ) =>
        [
            .. (
                await database.Query<OperatorAddress>(
                    $"select channel, address from operator_address where operator = {id}",
                    cancellation
                )
            ).OrderBy(static it => it.Channel),
        ];

    /// <param name="typed">Empty: the channel no longer reaches the operator.</param>
    public Task<Refusal?> SetAddress(Operator caller, DeliveryChannel way, string typed)
    {
        var changes = new Changes()
            .May($"delete from operator_address where operator = {caller.Id} and channel = {way}")
            .Audit(OperatorActions.Address, caller.Name, $"{way}");
        return commands.Run(
            typed.Length == 0 ? changes
                : Read(way, typed) is { } address
                    ? changes.Must(
                        $"insert into operator_address (operator, channel, address) values ({caller.Id}, {way}, {address})"
                    )
                : AddressRefusals.Shape,
            caller.Id
        );
    }

    /// <summary>Sends the operator a message as any member would get it.</summary>
    public async Task<TestMessageResult> Try(Operator caller, DeliveryChannel way) =>
        (await AddressesOf(caller.Id)).FirstOrDefault(it => it.Channel == way) is { } to
            ? await Send(to, Usual, awaitsReceipt: true)
            : new TestMessageResult(Miss.Refused, null);

    /// <summary>The same to the browser that the operator is using. Alarms do not go there.</summary>
    public async Task<TestMessageResult> Try(PushBrowser browser) =>
        new(
            await push.Try(
                browser,
                new MessageCard($"{Usual} · {calendar.TimeOf(clock.Now())}", Page, clock.Now() + Lapses)
            ),
            null
        );

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Round();

    internal async Task Round()
    {
        if (await database.Query<string>($"select distinct operator from operator_address") is not [_, ..] operators)
        {
            return;
        }

        string[] keys =
        [
            .. (await Troubles(CancellationToken.None)).Where(static it => it.Rings).Select(static it => it.Key),
        ];
        // A trouble that has passed rings again when it comes back.
        await database.Execute($"delete from alarm where not (trouble in {keys})");
        await JobTurn.Each(operators, async id =>
        {
            var untold = keys.Except(await database.Query<string>($"select trouble from alarm where operator = {id}"))
                .ToList();
            if (untold.Count > 0 && await Ring(id))
            {
                var told = new Changes();
                untold.ForEach(key =>
                    told.May($"insert into alarm (trouble, operator) values ({key}, {id}) on conflict do nothing")
                );
                await commands.Run(told);
            }
        });
    }

    private static string? Read(DeliveryChannel way, string typed) =>
        way switch
        {
            DeliveryChannel.Mail => Mail.Read(typed),
            DeliveryChannel.Sms => Sms.Read(typed),
            // A list of people, or 企业微信's "@all", would ring others.
            DeliveryChannel.WeCom or DeliveryChannel.DingTalk or DeliveryChannel.Feishu => typed.Length <= MaxAddress
            && typed[0] != '@'
            && typed.All(static it => char.IsAsciiLetterOrDigit(it) || it is '_' or '-' or '.' or '@')
                ? typed
                : null,
            _ => null,
        };

    private async Task<bool> Ring(string id)
    {
        foreach (var to in await AddressesOf(id))
        {
            // An SMS that may have gone out is never repeated.
            if (
                (await Send(to, "系统有故障要处理")).Missed is var missed
                && (missed is null || (to.Channel, missed) is (DeliveryChannel.Sms, Miss.Unsure))
            )
            {
                return true;
            }
        }

        return false;
    }

    private async Task<TestMessageResult> Send(OperatorAddress to, string text, bool awaitsReceipt = false)
    {
        var now = clock.Now();
        var time = calendar.TimeOf(now);
        if (to.Channel == DeliveryChannel.Sms)
        {
            var (outcome, error) = sms.IsOn
                ? await sms.Send(
                    Ids.New("alarm/"),
                    to.Address,
                    SmsText.Summons(time, new Uri(hub.Value.Url, Page)),
                    awaitsReceipt
                )
                : new SmsResult(null);
            return new TestMessageResult(
                outcome switch
                {
                    Outcome.Sent => null,
                    Outcome.Refused => Miss.Refused,
                    null => Miss.Away,
                    _ => Miss.Unsure,
                },
                error?.Code,
                error
            );
        }

        if (channels.FirstOrDefault(it => it.Way == to.Channel && it.IsOn) is not { } channel)
        {
            return new TestMessageResult(Miss.Away, null);
        }

        var delivery = await channel.Send(
            [to.Address],
            new MessageCard($"{text} · {time}", Page, now + Lapses) { ForOperator = true }
        );
        return new TestMessageResult(delivery.Find(to.Address), delivery.Why, delivery.Error);
    }
}
