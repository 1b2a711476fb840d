using Microsoft.Extensions.Logging;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>
/// A forgotten password is replaced with a code sent to the member's phone. Anybody may ask, so nothing here tells the caller
/// whether a phone is a member's.
/// </summary>
public sealed class PhoneResets(HubDatabase database, Addresses addresses, TimeProvider clock, ILogger<PhoneResets> log)
    : IFeature
{
    /// <summary>
    /// Sends a code if the phone can reset a password and has not had too many. Never throws: no caller waits for it.
    /// </summary>
    public async Task RequestCode(string phone)
    {
        try
        {
            if (await Owner(phone) is { } member)
            {
                await addresses.RequestCode(member, DeliveryChannel.Sms, typed: null);
            }
        }
        catch (Exception fault)
        {
            log.Fault(fault, "Sending a reset code", LogLevel.Warning);
        }
    }

    /// <summary>Counts a try. Null unless it is the code that was sent to this phone.</summary>
    public async Task<RightCode?> Try(string phone, string? code) =>
        await Owner(phone) is { } member
        && await addresses.Try(member, DeliveryChannel.Sms, code) is { } right
        && right.Address == phone
            ? right
            : null;

    private Task<string?> Owner(string phone) =>
        database.First<string>(
            $"""
            select member from contact
            where channel = {DeliveryChannel.Sms} and address = {phone} and {Addresses.IsProven(clock.Now())}
                and (select count(*) from member where phone = {phone}) = 1
            """
        );
}
