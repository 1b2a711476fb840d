namespace Platform.Organisation;

/// <summary>Hears of sessions that a member has ended by hand, before the member is answered.</summary>
public interface ISignOutListener
{
    Task SignedOutAsync(string member, string[] sessions);
}
