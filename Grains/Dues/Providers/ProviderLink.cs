using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;

namespace Grains.Dues;

/// <summary>What the three protocols share: the connection, the keys and the clock.</summary>
internal sealed class ProviderLink(Merchant merchant, HttpClient http, TimeProvider clock, bool acceptsSimulator)
{
    /// <summary>Providers write their times and cut their days in China's time.</summary>
    public static readonly TimeSpan China = TimeSpan.FromHours(8);
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(5);

    private readonly Lazy<RSA> _own = new(() => Key(merchant.PrivateKey));
    private readonly Lazy<RSA> _theirs = new(() => Key(merchant.ProviderKey));

    public DateTimeOffset Now => clock.GetUtcNow();

    public static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new ProviderException(otherwise);
        }
    }

    /// <summary>An amount in yuan, without its sign.</summary>
    public static long Fen(string? yuan) =>
        Money.Parse(yuan?.TrimStart('-')) ?? throw new ProviderException("not an amount");

    /// <summary>
    /// The rows of a statement by column name. Comments and the totals at the end have fewer cells and are left out.
    /// </summary>
    public static IEnumerable<Func<string, string>> Table(string csv)
    {
        Dictionary<string, int>? columns = null;
        foreach (
            var (_, cells) in DelimitedText
                .Read(csv, ',')
                .Where(static row => !row.IsBlank && !row.Cells[0].StartsWith('#'))
        )
        {
            if (columns is null)
            {
                columns = cells.Index().ToDictionary(static it => it.Item.Trim(), static it => it.Index);
            }
            else if (cells.Length >= columns.Count)
            {
                yield return name => cells[columns[name]].Trim('`', '\t', ' ');
            }
        }
    }

    public async Task<ProviderMessage> Send(
        string path,
        HttpContent? body,
        params (string Name, string Value)[] headers
    )
    {
        using var request = new HttpRequestMessage(
            body is null ? HttpMethod.Get : HttpMethod.Post,
            new Uri(merchant.Gateway!, path)
        )
        {
            Content = body,
        };
        foreach (var (name, value) in headers.Where(static it => it.Value.Length > 0))
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var answer = await http.SendAsync(request);
        Require(
            acceptsSimulator || !answer.Headers.Contains(Merchants.SimulatedHeader),
            "this is the simulator, and Payments:Simulator is not set"
        );
        var received = answer.Headers;
        return new ProviderMessage(
            (int)answer.StatusCode,
            name => received.TryGetValues(name, out var values) ? values.First() : null,
            await answer.Content.ReadAsByteArrayAsync()
        );
    }

    public string Sign(string text) =>
        Convert.ToBase64String(
            _own.Value.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
        );

    public void Verify(string text, string? signature) =>
        Require(
            _theirs.Value.VerifyData(
                Encoding.UTF8.GetBytes(text),
                Convert.FromBase64String(signature ?? ""),
                HashAlgorithmName.SHA256,
                RSASignaturePadding.Pkcs1
            ),
            "bad signature"
        );

    public void RequireFresh(DateTimeOffset sent) => Require((Now - sent).Duration() <= Fresh, "stale message");

    public void RequireFresh(string? unixSeconds) =>
        RequireFresh(
            DateTimeOffset.FromUnixTimeSeconds(
                uint.TryParse(unixSeconds, CultureInfo.InvariantCulture, out var seconds) ? seconds : 0
            )
        );

    private static RSA Key(string pem)
    {
        // 微信支付 hands older merchants a platform certificate instead of a bare key.
        if (pem.Contains("BEGIN CERTIFICATE", StringComparison.Ordinal))
        {
            using var certificate = X509Certificate2.CreateFromPem(pem);
            return certificate.GetRSAPublicKey() ?? throw new ProviderException("not an RSA certificate");
        }

        var key = RSA.Create();
        key.ImportFromPem(pem);
        return key;
    }
}

internal static class ProviderJson
{
    /// <summary>Empty where the field is missing.</summary>
    public static string Field(this JsonElement json, string name) =>
        json.TryGetProperty(name, out var value) ? value.GetString() ?? "" : "";
}
