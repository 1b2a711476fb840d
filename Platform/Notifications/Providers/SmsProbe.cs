using Microsoft.Extensions.Options;

namespace Platform.Notifications;

/// <summary>Asks the SMS provider whether it would take the hub's messages.</summary>
public sealed class SmsProbe(IOptions<SmsOptions> options, TimeProvider clock) : IFeature, IProbeable
{
    public bool IsOn => options.Value.IsOn;

    public Uri? Address => options.Value.Address;

    public async Task<ProbeResult> Probe()
    {
        try
        {
            return await ISmsSender.For(options.Value, clock).Examine();
        }
        catch (SmsRefusedException refused)
        {
            // A key may be limited to sending.
            return refused.Error.En == SmsErrors.Unpermitted.En
                ? new ProbeResult(
                    null,
                    new Bilingual(
                        $"密钥有效，但无权读取签名和模板：{refused.Error.Line().Zh}",
                        $"it knows the key, but does not let it read the signature and the templates: {refused.Error}"
                    )
                )
                : new ProbeResult(refused.Error.Line());
        }
        catch (Exception fault) when (ISmsSender.IsUnanswered(fault))
        {
            return new ProbeResult(ProviderError.Unanswered(fault).Line());
        }
    }
}
