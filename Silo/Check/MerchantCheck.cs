using System.Data.Common;
using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Options;
using Modules.Dues;
using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Silo.Hosting;

namespace Silo.Check;

/// <summary>Looks at each merchant's settings and asks its provider about an order that does not exist.</summary>
internal sealed class MerchantCheck(IServiceProvider services, RunSettings settings, TimeProvider clock)
{
    private static readonly Bilingual Subject = new("商户", "merchant");

    public async IAsyncEnumerable<Finding> RunAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        var options = ReadOptions();
        var trials = options.Merchants.ConvertAll(merchant =>
            CheckAsync(merchant, options.Simulator is not null, cancellation)
        );
        foreach (var trial in trials)
        {
            foreach (var finding in await trial)
            {
                yield return finding;
            }
        }
    }

    private PaymentOptions ReadOptions()
    {
        try
        {
            return services.GetRequiredService<IOptions<PaymentOptions>>().Value;
        }
        catch (OptionsValidationException)
        {
            // ProviderCheck has named the fault.
            return new PaymentOptions();
        }
    }

    private async Task<List<Finding>> CheckAsync(
        Merchant merchant,
        bool acceptsSimulator,
        CancellationToken cancellation
    )
    {
        using var trial = new MerchantProbe(merchant, acceptsSimulator, clock);
        var errors = await trial.Run();
        List<Finding> findings =
        [
            .. errors.Select(static error =>
                Finding.Fail(
                    Subject,
                    error.RequestId.Length > 0
                        ? new(
                            $"错误码 {error.Code}（请求编号 {error.RequestId}）",
                            $"{error.Code} (request {error.RequestId})"
                        )
                        : new($"错误码 {error.Code}", error.Code),
                    new(error.Zh, error.En)
                )
            ),
            .. await BooksAsync(merchant.Books, cancellation),
            .. Contracts(merchant, trial.CertificatesEndAt),
            .. Addresses(merchant, await HttpsCheck.HasCertificateAsync(settings, clock, cancellation)),
        ];
        if (errors.Count == 0)
        {
            findings.Insert(
                0,
                Finding.Ok(
                    Subject,
                    new(
                        $"签名查询成功；{string.Join("、", merchant.Contracted())} 是否可用，要实际支付一笔才能确定",
                        $"it answers a signed query; only a payment shows that {string.Join(", ", merchant.Contracted())} can be used"
                    )
                )
            );
        }

        return findings.ConvertAll(finding =>
            finding with
            {
                State = new(
                    $"{merchant.Channel} {merchant.Id}：{finding.State.Zh}",
                    $"{merchant.Channel} {merchant.Id}: {finding.State.En}"
                ),
            }
        );
    }

    private IEnumerable<Finding> Contracts(Merchant merchant, DateTimeOffset? certificatesEndAt)
    {
        if (merchant is { Channel: PayChannel.Alipay, Products: [PayProduct.FaceToFace] })
        {
            yield return Finding.Warn(
                Subject,
                new(
                    "正在使用当面付，它面向线下收银，付款后不会返回 Hub",
                    "it uses 当面付, which is meant for shop counters and does not bring the payer back"
                ),
                new(
                    "请签约手机网站支付和电脑网站支付，并把 Products 设为 Wap,Page",
                    "contract 手机网站支付 and 电脑网站支付, and set Products to Wap,Page"
                )
            );
        }

        if (merchant.Channel != PayChannel.WeChat)
        {
            yield break;
        }

        if (!merchant.Contracted().Contains(PayProduct.Jsapi))
        {
            yield return Finding.Warn(
                Subject,
                new(
                    "在微信里无法付款，而多数链接是在微信里打开的",
                    "nobody can pay inside 微信, where most links are opened"
                ),
                new(
                    "请开通 JSAPI 支付，设置 AppSecret，并在 Products 中加上 Jsapi",
                    "contract JSAPI 支付, set AppSecret, and add Jsapi to Products"
                )
            );
        }

        if (certificatesEndAt is { } end)
        {
            yield return new Finding(
                end < clock.GetUtcNow() ? Verdict.Fail : Verdict.Warn,
                Subject,
                new($"平台证书的有效期至 {end:yyyy-MM-dd}", $"its platform certificate ends on {end:yyyy-MM-dd}"),
                new(
                    "请改用微信支付公钥，或在到期前把新证书加入 ProviderKey",
                    "move to 微信支付公钥, or add the next certificate to ProviderKey before then"
                )
            );
        }
        else if (merchant.ProviderSerial.Length == 0)
        {
            yield return Finding.Warn(
                Subject,
                new("没有指定微信支付用哪个密钥签名", "微信支付 is not told which key to sign with"),
                new(
                    "请把 ProviderSerial 设为微信支付公钥 ID（PUB_KEY_ID_…）",
                    "set ProviderSerial to the id of 微信支付公钥 (PUB_KEY_ID_…)"
                )
            );
        }
    }

    private IEnumerable<Finding> Addresses(Merchant merchant, bool speaksTls)
    {
        if (settings.Url is null or { IsLoopback: true })
        {
            yield return Finding.Warn(
                Subject,
                new(
                    "支付回调地址指向本机，支付平台访问不到",
                    "the provider is told to call back at this machine's own address"
                ),
                new(
                    "请把 Url 设为大家访问的地址，并在支付平台登记它的域名",
                    "set Url to the address that people open, and register its domain with the provider"
                )
            );
        }
        else if (
            merchant.Contracted().Contains(PayProduct.H5)
            && settings.Proxies.Count == 0
            && (IPAddress.IsLoopback(settings.Listen) || (settings.Url.Scheme == "https" && !speaksTls))
        )
        {
            yield return Finding.Fail(
                Subject,
                new(
                    "H5 支付需要付款人的 IP 地址，而 Hub 只能看到代理的地址",
                    "H5 needs the payer's address, and the hub sees only its proxy's"
                ),
                new("请把 Proxies 设为代理的地址", "set Proxies to the proxy's address")
            );
        }
    }

    private async Task<Finding[]> BooksAsync(string books, CancellationToken cancellation)
    {
        var storage = DataOptions.Storage(settings.Data, settings.Database);
        try
        {
            await using var database = HubDatabase.MayExist(storage) ? HubDatabase.Connect(storage) : null;
            if (database is null || !await database.HasTableAsync("books", cancellation))
            {
                return
                [
                    Finding.Fail(
                        Subject,
                        new($"找不到组织 {books}", $"there is no organisation {books}"),
                        new("请先打开设置链接，完成设置", "set up the hub first")
                    ),
                ];
            }

            var open = await database.Query<(string Id, string Name)>(
                $"select n.id, n.name from books b join node n on n.id = b.node order by n.path",
                cancellation
            );
            if (open.Any(committee => committee.Id == books))
            {
                return [];
            }

            Bilingual opening = new(
                "请党委的财务人员在“经费”里建账",
                "a committee's finance officer opens them under 经费"
            );
            if (await database.First<string>($"select id from node where id = {books}", cancellation) is not null)
            {
                return [Finding.Warn(Subject, new($"{books} 还没有建账", $"{books} has no books"), opening)];
            }

            var choices = string.Join(", ", open.Select(static committee => $"{committee.Id} ({committee.Name})"));
            Bilingual advice =
                open.Count == 0
                    ? new($"还没有任何账簿：{opening.Zh}", $"there are no books yet: {opening.En}")
                    : new($"请把 Books 设为其中之一：{choices}", $"set Books to one of {choices}");
            return [Finding.Fail(Subject, new($"找不到组织 {books}", $"there is no organisation {books}"), advice)];
        }
        catch (Exception fault) when (fault is DbException or TimeoutException or DatabaseUnavailableException)
        {
            return
            [
                Finding.Warn(
                    Subject,
                    new($"未能查询账簿 {books}", $"the books {books} were not looked up"),
                    new("请在数据库恢复后重新检查", "check again once the database answers")
                ),
            ];
        }
    }
}
