using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <summary>
/// 网页授权, by which JSAPI learns who pays: 微信 sends the payer back with a code, which gives their openid once. The
/// payer sees nothing of it, and Hub keeps neither.
/// </summary>
internal sealed partial class WeChatOpenIds(ProviderLink link, Merchant merchant)
{
    private static readonly Uri Pages = new("https://open.weixin.qq.com");
    private static readonly Uri Api = new("https://api.weixin.qq.com");

    /// <summary>微信 insists on this order of the parameters.</summary>
    public string AuthorizeUrl(Uri back) =>
        $"{new Uri(merchant.AppGateway ?? Pages, "/connect/oauth2/authorize")}?appid={merchant.App}"
        + $"&redirect_uri={Uri.EscapeDataString(back.AbsoluteUri)}&response_type=code&scope=snsapi_base"
        + $"&state={RandomNumberGenerator.GetHexString(32)}#wechat_redirect";

    public async Task<string> Redeem(string code)
    {
        var answer = await link.Send(
            $"{new Uri(merchant.AppGateway ?? Api, "/sns/oauth2/access_token")}?appid={merchant.App}"
                + $"&secret={Uri.EscapeDataString(merchant.AppSecret)}&code={Uri.EscapeDataString(code)}"
                + "&grant_type=authorization_code",
            null
        );
        ProviderLink.Require(answer.Status == 200, PaymentErrors.OfStatus(answer.Status));
        var json = JsonElement.Parse(answer.Body);
        return json.Field("openid") is { Length: > 0 } openId
            ? openId
            : throw new ProviderException(
                PaymentErrors.OfOfficialAccount(json.GetProperty("errcode").GetInt32()),
                RequestId().Match(json.Field("errmsg")).Groups[1].Value
            );
    }

    [GeneratedRegex(@"\b(?:rid|req_id): ([\w.-]+)")]
    private static partial Regex RequestId();
}
