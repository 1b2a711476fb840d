namespace Modules.Registry;

/// <summary>What dues do so that the acceptance of a transfer can be taken back.</summary>
public interface ITransferDues
{
    /// <summary>The member leaves the hub, which drops their open months. They are kept under the transfer's id.</summary>
    Changes Keep(string transfer, string member);

    /// <summary>The member owes what they would if the transfer had never been accepted.</summary>
    Changes Restore(string transfer, string member, DateTimeOffset acceptedAt);
}
