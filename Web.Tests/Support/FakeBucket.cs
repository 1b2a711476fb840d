using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Web;
using Microsoft.Extensions.Options;
using Platform.Core;

namespace Web.Tests.Support;

/// <summary>
/// A bucket in memory, in place of the network, that refuses whatever 阿里云 OSS or 腾讯云 COS refuses. Each rule names
/// its source.
/// </summary>
[SuppressMessage("Security", "CA5351", Justification = "The protocol's own checksum.")]
internal sealed class FakeBucket(string endpoint, string name, string region) : HttpMessageHandler
{
    private const int Page = 2;

    public BucketOptions Settings { get; } =
        new()
        {
            Endpoint = new Uri(endpoint),
            Bucket = name,
            Region = region,
            KeyId = "id",
            Secret = "hush",
        };

    public ConcurrentDictionary<string, byte[]> Objects { get; } = new(StringComparer.Ordinal);

    /// <summary>Answers first, or throws; null leaves the request to the bucket.</summary>
    public Func<HttpRequestMessage, CancellationToken, Task<HttpResponseMessage?>>? Before { get; set; }

    /// <summary>The only host that it answers, as OSS does for accounts opened since 20 March 2025.</summary>
    public string? BoundDomain { get; set; }

    public bool IsPublic { get; set; }

    public bool KeepsVersions { get; set; }

    public static FakeBucket Oss() => new("https://s3.oss-cn-hangzhou.example", "party-media", "cn-hangzhou");

    public static FakeBucket Cos() => new("https://cos.ap-guangzhou.example", "media-1250000000", "ap-guangzhou");

    public Bucket Open(TimeProvider clock) => new(Options.Create(Settings), clock) { Handler = this };

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        if (Before is not null && await Before(request, cancellationToken) is { } first)
        {
            return first;
        }

        var body = request.Content is null ? [] : await request.Content.ReadAsByteArrayAsync(cancellationToken);
        return Refusal(request, body) ?? Answer(request, body);
    }

    private static HttpResponseMessage Error(HttpStatusCode status, string code) =>
        Xml(status, $"<Error><Code>{code}</Code><Message>No.</Message><RequestId>r-1</RequestId></Error>");

    private static HttpResponseMessage Xml(HttpStatusCode status, string xml) =>
        new(status) { Content = new StringContent(xml, Encoding.UTF8, "application/xml") };

    private static string Header(HttpRequestMessage request, string header) =>
        string.Join(
            ',',
            request
                .Headers.NonValidated.Concat(request.Content?.Headers.NonValidated.AsEnumerable() ?? [])
                .Where(it => it.Key.Equals(header, StringComparison.OrdinalIgnoreCase))
                .Select(static it => it.Value.ToString())
        );

    private HttpResponseMessage? Refusal(HttpRequestMessage request, byte[] body)
    {
        var signature = Header(request, "Authorization");
        // OSS, "Compatibility with Amazon S3"; COS for buckets since 2024 (farion1231/cc-switch#4883).
        return request.RequestUri!.Host != (BoundDomain ?? $"{name}.{Settings.Endpoint!.Host}")
                ? Error(
                    HttpStatusCode.Forbidden,
                    BoundDomain is null ? "PathStyleDomainForbidden" : "PublicEndpointForbidden"
                )
            : signature.Length == 0 ? (IsPublic ? null : Error(HttpStatusCode.Forbidden, "AccessDenied"))
            : !signature.Contains($"/{region}/s3/aws4_request", StringComparison.Ordinal)
                ? Error(HttpStatusCode.Forbidden, "SignatureDoesNotMatch")
            // OSS, errors 0017-00000804 and 0002-00000427; COS (milvus-io/milvus#49978).
            : Header(request, "Content-Encoding").Contains("aws-chunked", StringComparison.Ordinal)
            || Header(request, "x-amz-trailer").Length > 0
            || Header(request, "x-amz-content-sha256") != Convert.ToHexStringLower(SHA256.HashData(body))
                ? Error(HttpStatusCode.BadRequest, "InvalidArgument")
            // Both check Content-MD5 alone, and demand it for deleting many (milvus-io/milvus-storage#500). Here it is
            // demanded of every body, because nothing else would find a changed one.
            : body.Length > 0 && Header(request, "Content-MD5") != Convert.ToBase64String(MD5.HashData(body))
                ? Error(HttpStatusCode.BadRequest, "InvalidDigest")
            : null;
    }

    private HttpResponseMessage Answer(HttpRequestMessage request, byte[] body)
    {
        var key = Uri.UnescapeDataString(request.RequestUri!.AbsolutePath[1..]);
        var answer = new HttpResponseMessage(HttpStatusCode.OK);
        // Nothing may rely on an ETag: here it is in capitals, and no MD5 of the bytes.
        answer.Headers.ETag = new EntityTagHeaderValue($"\"{RandomNumberGenerator.GetHexString(32)}\"");
        switch (request.Method.Method)
        {
            case "GET" when key.Length == 0:
                return List(HttpUtility.ParseQueryString(request.RequestUri.Query));
            case "PUT":
                Objects[key] = body;
                answer.Headers.Add("x-amz-version-id", KeepsVersions ? "v1" : "null");
                return answer;
            case "DELETE":
                Objects.TryRemove(key, out _);
                return new HttpResponseMessage(HttpStatusCode.NoContent);
            case "GET" or "HEAD" when Objects.TryGetValue(key, out var bytes):
                if (RangeHeaderValue.TryParse(Header(request, "Range"), out var requested))
                {
                    var range = requested.Ranges.Single();
                    bytes = bytes[(int)range.From!..Math.Min(bytes.Length, (int)range.To! + 1)];
                    answer.StatusCode = HttpStatusCode.PartialContent;
                }

                answer.Content = new ByteArrayContent(bytes) { Headers = { ContentLength = bytes.Length } };
                return answer;
            case "HEAD":
                return new HttpResponseMessage(HttpStatusCode.NotFound);
            default:
                return Error(HttpStatusCode.NotFound, "NoSuchKey");
        }
    }

    private HttpResponseMessage List(System.Collections.Specialized.NameValueCollection query)
    {
        var rest = Objects
            .Where(it =>
                it.Key.StartsWith(query["prefix"] ?? "", StringComparison.Ordinal)
                && string.CompareOrdinal(it.Key, query["continuation-token"]) > 0
            )
            .OrderBy(static it => it.Key, StringComparer.Ordinal)
            .ToList();
        var more =
            rest.Count > Page
                ? $"<IsTruncated>true</IsTruncated><NextContinuationToken>{rest[Page - 1].Key}</NextContinuationToken>"
                : "<IsTruncated>false</IsTruncated>";
        var lines = rest.Take(Page)
            .Select(static it =>
                $"<Contents><Key>{it.Key}</Key><Size>{it.Value.Length}</Size><LastModified>2020-01-01T00:00:00.000Z</LastModified></Contents>"
            );
        return Xml(HttpStatusCode.OK, $"<ListBucketResult>{more}{string.Concat(lines)}</ListBucketResult>");
    }
}
