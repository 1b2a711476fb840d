using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Web;
using Modules.Dues;

namespace Grains.Tests.Dues;

public sealed class AlipayCharsetTests : IDisposable
{
    /// <summary>In GBK, 誠 ends in the byte of a backslash.</summary>
    private const string Unknown = """{"code":"40004","sub_code":"ACQ.TRADE_NOT_EXIST","sub_msg":"交易不存在誠"}""";
    private static readonly RSA Key = RSA.Create(2048);
    private readonly FakeClock _clock = new();
    private readonly Gateway _gateway = new();
    private readonly HttpClient _http;
    private readonly Alipay _alipay;

    public AlipayCharsetTests()
    {
        var merchant = new Merchant
        {
            Gateway = new Uri("http://127.0.0.1"),
            App = "1",
            Id = "2",
            PrivateKey = Key.ExportPkcs8PrivateKeyPem(),
            ProviderKey = Key.ExportSubjectPublicKeyInfoPem(),
        };
        _http = new HttpClient(_gateway);
        _alipay = new Alipay(new ProviderLink(merchant, _http, _clock, acceptsSimulator: false), merchant);
    }

    public void Dispose()
    {
        _http.Dispose();
        _gateway.Dispose();
    }

    [Theory]
    [InlineData("utf-8", "utf-8")]
    [InlineData("GBK", "GBK")]
    [InlineData("GBK", "utf-8")]
    public async Task An_answer_is_read_in_either_charset_and_the_request_names_its_own(string sent, string signed)
    {
        _gateway.Answer = Answer(Unknown, sent, Sign(Unknown, signed));

        Assert.Equal(TradeState.Unknown, (await _alipay.Query("a")).State);
        Assert.Equal("application/x-www-form-urlencoded; charset=utf-8", _gateway.ContentType);
    }

    [Fact]
    public async Task An_answer_in_GBK_with_one_character_changed_is_refused()
    {
        _gateway.Answer = Answer(Unknown.Replace('不', '已'), "GBK", Sign(Unknown, "GBK"));

        var refused = await Assert.ThrowsAsync<ProviderException>(() => _alipay.Query("a"));

        Assert.Equal(PaymentErrors.BadSignature.Code, refused.Error.Code);
    }

    [Theory]
    [InlineData("utf-8", "党费 & 1+1")]
    [InlineData("GBK", "党费 & 1+1")]
    // These bytes happen to be UTF-8 too.
    [InlineData("GBK", "系统")]
    [InlineData("GB18030", "𠮷")]
    public void A_notification_is_verified_by_its_bytes(string charset, string subject)
    {
        var fields =
            $"app_id=1&notify_time={_clock.GetUtcNow().ToOffset(ProviderLink.China):yyyy-MM-dd HH:mm:ss}&out_trade_no=a&seller_id=2";
        var sign = Uri.EscapeDataString(Sign($"{fields}&subject={subject}&trade_status=TRADE_CLOSED", charset));

        Assert.Equal(new Trade("a", TradeState.Closed), _alipay.ReadCallback(Notification(subject)));
        Assert.Throws<ProviderException>(() => _alipay.ReadCallback(Notification("别的")));

        ProviderMessage Notification(string said) =>
            new(
                200,
                static _ => null,
                Encoding.ASCII.GetBytes(
                    $"{fields}&trade_status=TRADE_CLOSED&sign={sign}&subject={HttpUtility.UrlEncode(said, Named(charset))}"
                )
            );
    }

    private static Encoding Named(string charset) =>
        CodePagesEncodingProvider.Instance.GetEncoding(charset) ?? Encoding.UTF8;

    private static byte[] Answer(string json, string charset, string sign) =>
        Named(charset).GetBytes($$"""{"alipay_trade_query_response":{{json}},"sign":"{{sign}}"}""");

    private static string Sign(string text, string charset) =>
        Convert.ToBase64String(
            Key.SignData(Named(charset).GetBytes(text), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
        );

    private sealed class Gateway : HttpMessageHandler
    {
        public byte[] Answer { get; set; } = [];

        public string? ContentType { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            ContentType = request.Content?.Headers.ContentType?.ToString();
            return Task.FromResult(
                new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(Answer) }
            );
        }
    }
}
