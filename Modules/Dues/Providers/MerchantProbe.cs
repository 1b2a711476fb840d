using System.Text;

namespace Modules.Dues;

/// <summary>Tries a merchant's settings for <c>hub check</c>. It orders nothing and moves no money.</summary>
public sealed class MerchantProbe(Merchant merchant, bool acceptsSimulator, TimeProvider clock) : IDisposable
{
    private readonly HttpClient _http = ProviderLink.CreateClient();

    /// <summary>When the last platform certificate ends, if the merchant has no public key of the provider.</summary>
    public DateTimeOffset? CertificatesEndAt { get; private set; }

    /// <summary>Everything that is wrong. The provider is asked only once the keys have the right shape.</summary>
    public async Task<List<ProviderError>> Run()
    {
        var link = new ProviderLink(merchant, _http, clock, acceptsSimulator);
        var faults = merchant.Channel == PayChannel.Wallet ? [] : await KeyFaults(link.Keys);
        if (faults.Count == 0)
        {
            var provider = link.Provider();
            faults.Add((await ProviderLink.Try(() => provider.Query(Orders.NewId()))).Error);
            if (provider is WeChatPay weChat && merchant.Contracted().Contains(PayProduct.Jsapi))
            {
                // With the right secret, only the made-up code is refused.
                var (_, error) = await ProviderLink.Try(() => weChat.OpenIds.Redeem(Orders.NewId()));
                faults.Add(error?.Kind == ProviderErrorKind.Individual ? null : error);
            }
        }

        if (
            merchant.Channel == PayChannel.WeChat
            && Encoding.UTF8.GetByteCount(merchant.Secret) != WeChatPay.SecretBytes
        )
        {
            faults.Add(PaymentErrors.Secret);
        }

        return [.. faults.OfType<ProviderError>()];
    }

    public void Dispose() => _http.Dispose();

    private async Task<List<ProviderError?>> KeyFaults(MerchantKeys keys)
    {
        var (own, ownError) = await ProviderLink.Try(() => Task.FromResult(keys.Own.ExportSubjectPublicKeyInfo()));
        var (theirs, theirError) = await ProviderLink.Try(() => Task.FromResult(keys.Theirs));
        if (own is null || theirs is null)
        {
            return [ownError, theirError];
        }

        CertificatesEndAt = theirs.All(static key => key.EndsAt is not null)
            ? theirs.Max(static key => key.EndsAt)
            : null;
        return theirs.Any(key => key.Key.ExportSubjectPublicKeyInfo().SequenceEqual(own))
            ? [PaymentErrors.OwnPublicKey]
            : [];
    }
}
