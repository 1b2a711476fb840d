using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>
/// Members change their own phone number with a code that is sent to the new one. Where that cannot be done, they ask for
/// a correction, which an officer confirms.
/// </summary>
public sealed class PhoneChanges(HubDatabase database, Addresses addresses, Sms sms) : IFeature
{
    /// <returns>Why not, and how long to wait where that helps.</returns>
    public async Task<(Refusal? Refusal, TimeSpan? Wait)> RequestCode(string member, string? typed)
    {
        if (await ValidateAllowed(member) is { } refusal)
        {
            return (refusal, null);
        }

        return Sms.Read(RosterWords.ToTypedPhone(typed)) is { } phone
            ? await addresses.Send(member, DeliveryChannel.Sms, phone)
            : (AddressRefusals.Mobile, null);
    }

    public async Task<Refusal?> Confirm(string member, string? code)
    {
        if (await ValidateAllowed(member) is { } refusal)
        {
            return refusal;
        }

        if (await addresses.Try(member, DeliveryChannel.Sms, code) is not { } right)
        {
            return AccountRefusals.AddressCode;
        }

        // Said only to somebody who holds the phone. A number on two files would sign neither member in.
        if (
            await database.First<string>($"select id from member where phone = {right.Address} and id <> {member}")
            is not null
        )
        {
            return AddressRefusals.PhoneTaken;
        }

        return await addresses.Link(
            right,
            new Changes()
                .Must(MemberRows.SetOwnPhone(member, right.Address))
                .Audit(MemberActions.Phone, member)
                .Push(member, NoticeKinds.Me, member)
        );
    }

    /// <summary>An officer who may still hold the account must not leave a phone of their own on it.</summary>
    private async Task<Refusal?> ValidateAllowed(string member) =>
        !sms.IsOn || await IdentityLock.IsOn(database, member) ? AddressRefusals.PhoneByOfficer : null;
}
