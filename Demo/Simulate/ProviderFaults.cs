using Platform.Core;

namespace Demo.Simulate;

/// <summary>What goes wrong at the providers, until it is switched off again.</summary>
/// <param name="Expired">Each token runs out at its first use.</param>
/// <param name="Busy">Too many calls.</param>
/// <param name="Stranger">The hub's address is not among those that the app trusts.</param>
/// <param name="Hangs">It takes calls and never answers.</param>
/// <param name="Loses">It shows messages, and its answer gets lost.</param>
/// <param name="Swallows">It says yes and shows nothing.</param>
/// <param name="Gone">People who have left the company.</param>
/// <param name="Only">The one channel that it is about; null: all.</param>
/// <param name="Payments">
/// What goes wrong with the next <paramref name="Orders"/> orders; without a number, with all.
/// </param>
/// <param name="Stops">The directory ends after 500 entries.</param>
/// <param name="Refuses">The error code that a message to each of these people gets. <c>*</c> is everybody.</param>
/// <param name="Lacks">Permissions that the app has not been given, and <c>bot</c> for 飞书's bot ability.</param>
/// <param name="Undecided">钉钉 shows messages, and never reports on them. Nor do the carriers behind 阿里云.</param>
/// <param name="Domain">The 可信域名 in 企业微信; null: whichever the hub has.</param>
/// <param name="Carriers">阿里云's RegisterStatus of the 签名 at <c>mobile</c>, <c>unicom</c> and <c>telecom</c>; 3 by default.</param>
/// <param name="Spent">The company has used up its monthly calls at 钉钉.</param>
internal sealed record ProviderFaults(
    bool Expired = false,
    bool Busy = false,
    bool Stranger = false,
    bool Hangs = false,
    bool Loses = false,
    bool Swallows = false,
    string[]? Gone = null,
    DeliveryChannel? Only = null,
    PaymentFault[]? Payments = null,
    int? Orders = null,
    bool Stops = false,
    Dictionary<string, string>? Refuses = null,
    string[]? Lacks = null,
    bool Undecided = false,
    string? Domain = null,
    Dictionary<string, int>? Carriers = null,
    bool Spent = false
)
{
    public string? CodeFor(string person) => Refuses?.GetValueOrDefault(person) ?? Refuses?.GetValueOrDefault("*");

    public bool IsLacking(string permission) => Lacks?.Contains(permission) == true;
}
