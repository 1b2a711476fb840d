namespace Platform.Organisation;

/// <summary>A code that was typed correctly.</summary>
public sealed record RightCode(string Member, DeliveryChannel Channel, string Address, DateTimeOffset SentAt)
{
    public const int MaxTries = 5;

    /// <summary>Belongs in the transaction of whatever the code allows. It changes a row only the first time.</summary>
    public Sql Spend =>
        $"""
            update address_code set tries = {MaxTries + 1}
            where member = {Member} and channel = {Channel} and at = {SentAt} and tries <= {MaxTries}
            """;
}
