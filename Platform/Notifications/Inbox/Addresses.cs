using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>People show that an address is theirs by typing back a code that was sent there.</summary>
public sealed class Addresses(
    HubDatabase database,
    CommandRunner commands,
    Mail mail,
    Sms sms,
    MessagePolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private static readonly TimeSpan Life = TimeSpan.FromMinutes(5);
    private static readonly (int Most, TimeSpan Within)[] Limits =
    [
        (1, TimeSpan.FromMinutes(1)),
        (5, TimeSpan.FromHours(1)),
        (10, TimeSpan.FromDays(1)),
    ];

    /// <summary>Sends a code to a mail address, or to the phone that the roster has for the member.</summary>
    /// <returns>Why not, and how long to wait where that helps.</returns>
    public async Task<(Refusal? Refusal, TimeSpan? Wait)> RequestCode(
        string member,
        DeliveryChannel channel,
        string? typed
    )
    {
        var address = channel switch
        {
            DeliveryChannel.Mail when mail.IsOn => Mail.Read(typed),
            DeliveryChannel.Sms when sms.IsOn => Sms.Read(
                await database.First<string>($"select phone from member where id = {member}")
            ),
            _ => null,
        };
        return address is null ? (AddressRefusals.Shape, null) : await Send(member, channel, address);
    }

    internal async Task<(Refusal? Refusal, TimeSpan? Wait)> Send(string member, DeliveryChannel channel, string address)
    {
        var (code, now) = (
            RandomNumberGenerator.GetInt32(1_000_000).ToString("D6", CultureInfo.InvariantCulture),
            clock.Now()
        );
        // Counted by the person as well: else one could have mail sent to a whole company.
        Sql Since(int limit) =>
            $"from address_code where (address = {address} or member = {member}) and at > {now - Limits[limit].Within}";
        var noted = await database.Execute(
            $"""
            insert into address_code (member, channel, address, hash, at, tries)
            select {member}, {channel}, {address}, {Hash(member, code)}, {now}, 0
            where (select count(*) {Since(0)}) < {Limits[0].Most}
                and (select count(*) {Since(1)}) < {Limits[1].Most}
                and (select count(*) {Since(2)}) < {Limits[2].Most}
            """
        );
        if (noted == 0)
        {
            var requested = await database.Query<DateTimeOffset>(
                $"select at {Since(2)} order by at desc limit {Limits[2].Most}"
            );
            return (
                CommonRefusals.TooMany,
                Limits
                    .Where(limit => requested.Count >= limit.Most)
                    .Select(limit => requested[limit.Most - 1] + limit.Within - now)
                    .DefaultIfEmpty()
                    .Max()
            );
        }

        if (channel == DeliveryChannel.Sms && await sms.Left() == 0)
        {
            return (CommonRefusals.TooMany, calendar.At(calendar.DateOf(now).AddDays(1), TimeOnly.MinValue) - now);
        }

        var sent =
            channel == DeliveryChannel.Sms
                ? await sms.Send($"code/{member}/{now.ToUnixTimeMilliseconds()}", address, SmsText.Code(code))
                    is { Outcome: Outcome.Sent or Outcome.Unknown }
                : (
                    await mail.Send(
                        [address],
                        $"验证码 {code}",
                        $"验证码 {code}，5 分钟内有效。如果不是你在操作，请忽略这封邮件。\n"
                    )
                )
                    .Missed
                    .Count == 0;
        return (sent ? null : AddressRefusals.Silent, null);
    }

    /// <summary>Links the address if this is the code that was sent there.</summary>
    public async Task<Refusal?> Confirm(string member, DeliveryChannel channel, string? code) =>
        await Try(member, channel, code) is { } right ? await Link(right, new Changes()) : AccountRefusals.AddressCode;

    /// <param name="also">Is committed with it.</param>
    internal async Task<Refusal?> Link(RightCode right, Changes also)
    {
        var (member, channel) = (right.Member, right.Channel);
        DateTimeOffset? until =
            channel == DeliveryChannel.Sms ? clock.Now().AddMonths((await policies.Now()).ProofMonths) : null;
        // Whoever had it before has it no more. A member who hides the membership and names an address has chosen it.
        var refusal = await commands.Run(
            new Changes()
                .Must(right.Spend)
                .May($"delete from contact where channel = {channel} and address = {right.Address}")
                .Must(
                    $"""
                    insert into contact (channel, address, member, proven_until, chosen)
                    select {channel}, {right.Address}, {member}, cast({until} as bigint),
                        case when exists (select 1 from privacy p where p.member = {member} and p.audience = 'Nobody')
                            then 1 else 0 end
                    where 1 = 1 on conflict (channel, member) do update set address = excluded.address,
                        proven_until = excluded.proven_until, chosen = excluded.chosen
                    """
                )
                .Audit(AccountActions.Link, member, channel.ToString())
                .Then(also),
            member
        );
        return refusal == CommonRefusals.Overtaken ? AccountRefusals.AddressCode : refusal;
    }

    /// <summary>
    /// Counts a try at the member's latest code, which is valid for five minutes and five tries. Null unless it is
    /// right.
    /// </summary>
    internal async Task<RightCode?> Try(string member, DeliveryChannel channel, string? code) =>
        await database.First<(string Address, string Hash, DateTimeOffset At)?>(
            $"""
            select address, hash, at from address_code where member = {member} and channel = {channel}
                order by at desc limit 1
            """
        )
            is { } requested
        && requested.At > clock.Now() - Life
        && await database.Execute(
            $"""
            update address_code set tries = tries + 1 where member = {member} and channel = {channel}
                and at = {requested.At} and tries < {RightCode.MaxTries}
            """
        ) > 0
        && Hash(member, code?.Trim() ?? "") == requested.Hash
            ? new RightCode(member, channel, requested.Address, requested.At)
            : null;

    /// <summary>
    /// A condition on a phone in <c>contact</c>: its verification has not expired, and the roster still has this
    /// number.
    /// </summary>
    internal static Sql IsProven(DateTimeOffset now) =>
        $"(proven_until > {now} and exists (select 1 from member m where m.id = contact.member and m.phone = contact.address))";

    /// <summary>From now on nothing goes there.</summary>
    public Task<Refusal?> Forget(string member, DeliveryChannel channel) =>
        commands.Run(
            (
                Enum.TryParse<Provider>(channel.ToString(), out var messenger)
                    ? new Changes().May(Identities.Declined(member, messenger))
                    : new Changes()
            )
                .May($"delete from contact where member = {member} and channel = {channel}")
                .May($"delete from push_browser where member = {member} and {channel} = {DeliveryChannel.WebPush}")
                .Audit(AccountActions.Unlink, member, channel.ToString()),
            member
        );

    private static string Hash(string member, string code) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{member} {code}")));
}
