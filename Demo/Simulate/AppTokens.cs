using Platform.Core;

namespace Demo.Simulate;

/// <summary>
/// The tokens that the messengers give an app. Each lasts 7,200 s. Asking again gives the same token, with these
/// differences: 钉钉 starts its time again (its reference, 获取企业内部应用的access_token), and 飞书 gives a second one
/// in the last 30 minutes (its reference, 自建应用获取 tenant_access_token).
/// </summary>
internal sealed class AppTokens(TimeProvider clock)
{
    private static readonly TimeSpan Life = TimeSpan.FromSeconds(7_200);
    private static readonly TimeSpan FeishuOverlap = TimeSpan.FromMinutes(30);

    private readonly Lock _gate = new();
    private readonly Dictionary<DeliveryChannel, string> _latest = [];
    private readonly Dictionary<(DeliveryChannel Channel, string Token), DateTimeOffset> _until = [];

    public (string Token, int Seconds) Issue(DeliveryChannel channel)
    {
        lock (_gate)
        {
            var now = clock.GetUtcNow();
            var token = _latest.GetValueOrDefault(channel, "");
            var left = _until.GetValueOrDefault((channel, token), now) - now;
            if (left <= (channel == DeliveryChannel.Feishu ? FeishuOverlap : TimeSpan.Zero))
            {
                (token, left) = (Guid.NewGuid().ToString("N"), Life);
            }

            left = channel == DeliveryChannel.DingTalk ? Life : left;
            (_latest[channel], _until[(channel, token)]) = (token, now + left);
            return (token, (int)left.TotalSeconds);
        }
    }

    /// <summary>Whether a token is good; null: it has run out.</summary>
    public bool? Knows(DeliveryChannel channel, string token)
    {
        lock (_gate)
        {
            return !_until.TryGetValue((channel, token), out var until) ? false
                : until > clock.GetUtcNow() ? true
                : null;
        }
    }

    public void End(DeliveryChannel channel, string token)
    {
        lock (_gate)
        {
            _until[(channel, token)] = clock.GetUtcNow();
        }
    }
}
