using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.Runtime.Endpoints;
using Amazon.S3;
using Amazon.S3.Model;
using Microsoft.Extensions.Options;

namespace Platform.Core;

/// <summary>
/// The S3 bucket, asked only in ways that 阿里云 OSS and 腾讯云 COS understand too (docs/operate/providers/s3.md). Names are
/// behind the prefix. Every fault is a <see cref="BucketException"/>.
/// </summary>
public sealed class Bucket(IOptions<BucketOptions> settings, TimeProvider clock) : IFeature, IWatch, IDisposable
{
    /// <summary>A store that is silent for so long is taken to be away.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>What Linux lets a socket hold unsent, by default (tcp_wmem).</summary>
    private const int MaxBufferedBytes = 4 * 1024 * 1024;

    /// <summary>One of eight uploads on a line of 1 Mbit/s.</summary>
    private const int SlowestBytesASecond = 16 * 1024;
    private static readonly TimeSpan FaultShown = TimeSpan.FromMinutes(15);

    private readonly Lock _making = new();
    private HttpClient? _http;
    private AmazonS3Client? _client;

    /// <summary>By whether it was a write: a bucket that is full or read-only still answers the rest.</summary>
    private readonly ConcurrentDictionary<bool, Failure> _failures = new();

    public BucketOptions Options => settings.Value;

    /// <summary>Takes the place of the network.</summary>
    public HttpMessageHandler? Handler { get; init; }

    public Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        Task.FromResult<IEnumerable<Trouble>>(
            _failures.Values.MaxBy(static last => last.At) is { } it && now - it.At < FaultShown
                ?
                [
                    new Trouble(
                        "bucket",
                        $"对象存储无法使用，图片和文件暂时不能上传或打开（{it.Why.Zh}）。请在服务器上运行 hub check。",
                        $"The object storage fails, so pictures and files can't be sent or opened ({it.Why.En}). Run hub check on the server.",
                        "/admin"
                    ),
                ]
                : []
        );

    public void Dispose()
    {
        _client?.Dispose();
        _http?.Dispose();
    }

    /// <summary>Stores the stream, which has to seek, from its start on. Answers whether the bucket keeps versions.</summary>
    [SuppressMessage("Security", "CA5351", Justification = "Content-MD5 is the one checksum that every store checks.")]
    public async Task<bool> PutAsync(string name, Stream content, CancellationToken cancellation)
    {
        content.Position = 0;
        var md5 = Convert.ToBase64String(await MD5.HashDataAsync(content, cancellation));
        content.Position = 0;
        using var silence = new CancellationTokenSource(Patience, clock);
        await using var watched = new WatchedStream(content, taken => silence.CancelAfter(PatienceAfter(taken)));
        var request = new PutObjectRequest
        {
            BucketName = Options.Bucket,
            Key = Options.Folder + name,
            InputStream = watched,
            AutoCloseStream = false,
            ContentType = "application/octet-stream",
            MD5Digest = md5,
            // OSS refuses the aws-chunked bodies that the SDK sends otherwise.
            UseChunkEncoding = false,
            // The SDK would take the ETag for an MD5, which that of an encrypted object is not.
            DisableDefaultChecksumValidation = true,
        };
        var answer = await CallAsync(
            within => Client().PutObjectAsync(request, within),
            silence,
            cancellation,
            isWrite: true
        );
        return answer is null
            ? throw Failed(BucketFaults.NoSuchKey, null)
            : answer.VersionId is not (null or "" or "null");
    }

    /// <summary>Null where there is no such object.</summary>
    public async Task<long?> LengthAsync(string name, CancellationToken cancellation) =>
        (
            await CallAsync(
                within => Client().GetObjectMetadataAsync(Options.Bucket, Options.Folder + name, within),
                cancellation
            )
        )?.ContentLength;

    /// <summary>The body of so many bytes, to be read with <see cref="ReadAsync"/>; null where there is no such object.</summary>
    internal async Task<Stream?> GetAsync(string name, long from, long count, CancellationToken cancellation)
    {
        // Always with a range: without one the SDK checks the bytes against the ETag.
        var request = new GetObjectRequest
        {
            BucketName = Options.Bucket,
            Key = Options.Folder + name,
            ByteRange = new ByteRange(from, from + count - 1),
        };
        var answer = await CallAsync(within => Client().GetObjectAsync(request, within), cancellation);
        if (answer is not null && answer.ContentLength != count)
        {
            answer.Dispose();
            throw Failed(
                new(
                    $"存储桶返回的 {name} 有 {answer.ContentLength} 字节，应为 {count} 字节",
                    $"the bucket sent {answer.ContentLength} bytes of {name} instead of {count}"
                ),
                null
            );
        }

        return answer?.ResponseStream;
    }

    /// <summary>At least one byte of a body that has more.</summary>
    internal Task<int> ReadAsync(Stream body, Memory<byte> buffer, CancellationToken cancellation) =>
        CallAsync(
            async within =>
                await body.ReadAsync(buffer, within) is > 0 and var count ? count : throw new EndOfStreamException(),
            cancellation
        );

    /// <summary>One at a time: to delete many, OSS and COS want a Content-MD5 that the SDK no longer sends.</summary>
    public Task DeleteAsync(string name, CancellationToken cancellation) =>
        CallAsync(within => Client().DeleteObjectAsync(Options.Bucket, Options.Folder + name, within), cancellation);

    /// <summary>The objects whose names begin so.</summary>
    public async IAsyncEnumerable<(string Name, long Bytes, DateTimeOffset At)> ListAsync(
        string beginning,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var request = new ListObjectsV2Request { BucketName = Options.Bucket, Prefix = Options.Folder + beginning };
        do
        {
            var page = await CallAsync(within => Client().ListObjectsV2Async(request, within), cancellation)
                ?? throw Failed(BucketFaults.NoSuchKey, null);
            foreach (var one in page.S3Objects ?? [])
            {
                yield return (
                    one.Key[Options.Folder.Length..],
                    one.Size ?? 0,
                    one.LastModified?.ToUniversalTime() ?? clock.GetUtcNow()
                );
            }

            request.ContinuationToken = page.IsTruncated == true ? page.NextContinuationToken : null;
        } while (request.ContinuationToken is not null);
    }

    /// <summary>Whether the object can be had without a signature.</summary>
    internal Task<bool> IsPublicAsync(string name, CancellationToken cancellation) =>
        CallAsync(
            async within =>
            {
                var signed = await Client()
                    .GetPreSignedURLAsync(
                        new GetPreSignedUrlRequest
                        {
                            BucketName = Options.Bucket,
                            Key = Options.Folder + name,
                            Protocol = Options.Endpoint!.Scheme == Uri.UriSchemeHttp ? Protocol.HTTP : Protocol.HTTPS,
                            Expires = DateTime.UtcNow.AddMinutes(1),
                        }
                    );
                using var answer = await _http!.GetAsync(new Uri(signed.Split('?')[0]), within);
                return answer.IsSuccessStatusCode;
            },
            cancellation
        );

    /// <summary>
    /// How long an upload may seem to stand still. What the socket has taken is not sent yet: it takes more only when
    /// much of that has gone, and the store answers only after all of it.
    /// </summary>
    private static TimeSpan PatienceAfter(long bytesTaken) =>
        Patience + TimeSpan.FromSeconds(Math.Min(bytesTaken, MaxBufferedBytes) / SlowestBytesASecond);

    private async Task<T?> CallAsync<T>(Func<CancellationToken, Task<T>> call, CancellationToken cancellation)
    {
        using var silence = new CancellationTokenSource(Patience, clock);
        return await CallAsync(call, silence, cancellation);
    }

    /// <summary>Answers the default where the object does not exist.</summary>
    private async Task<T?> CallAsync<T>(
        Func<CancellationToken, Task<T>> call,
        CancellationTokenSource silence,
        CancellationToken cancellation,
        bool isWrite = false
    )
    {
        if (!Options.IsOn)
        {
            throw Failed(
                new(
                    "有文件存放在存储桶里，但没有设置 S3:Endpoint",
                    "media lie in a bucket, but S3:Endpoint is not set"
                ),
                null
            );
        }

        using var within = CancellationTokenSource.CreateLinkedTokenSource(cancellation, silence.Token);
        try
        {
            var answer = await call(within.Token);
            _failures.TryRemove(isWrite, out _);
            return answer;
        }
        catch (AmazonS3Exception fault)
            when (fault is { StatusCode: HttpStatusCode.NotFound, ErrorCode: not "NoSuchBucket" })
        {
            return default;
        }
        catch (Exception fault)
            when (fault
                    is AmazonServiceException
                        or AmazonClientException
                        or HttpRequestException
                        or IOException
                        or OperationCanceledException
                        or TimeoutException
                        or System.Net.Sockets.SocketException
                        or System.Xml.XmlException
            )
        {
            cancellation.ThrowIfCancellationRequested();
            throw Failed(BucketFaults.Explain(fault, silence.IsCancellationRequested), fault, isWrite);
        }
    }

    private BucketException Failed(Bilingual why, Exception? fault, bool isWrite = false)
    {
        _failures[isWrite] = new Failure(clock.GetUtcNow(), why);
        return new BucketException(why.En, fault) { Zh = why.Zh };
    }

    // Keys, region, address and mode are all given, so the SDK never asks the machine or its metadata service for any.
    private AmazonS3Client Client()
    {
        lock (_making)
        {
            _http ??= new HttpClient(
                Handler
                    ?? new SocketsHttpHandler
                    {
                        AllowAutoRedirect = false,
                        ConnectTimeout = Patience / 2,
                        PooledConnectionLifetime = TimeSpan.FromMinutes(5),
                    }
            )
            {
                Timeout = Timeout.InfiniteTimeSpan,
            };
            return _client ??= new AmazonS3Client(
                new BasicAWSCredentials(Options.KeyId, Options.Secret),
                WithOwnDomain(
                    new AmazonS3Config
                    {
                        ServiceURL = Options.Endpoint!.GetLeftPart(UriPartial.Authority),
                        AuthenticationRegion = Options.Region,
                        DefaultConfigurationMode = DefaultConfigurationMode.Standard,
                        ForcePathStyle = Options.PathStyle,
                        // Otherwise a CRC follows each body as a trailer, which OSS and COS refuse.
                        RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
                        ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
                        RetryMode = RequestRetryMode.Standard,
                        MaxErrorRetry = 1,
                        HttpClientFactory = new OneClient(_http),
                    }
                )
            );
        }
    }

    private AmazonS3Config WithOwnDomain(AmazonS3Config config)
    {
        if (Options.OwnDomain)
        {
            config.EndpointProvider = new BoundDomain(config.EndpointProvider, config.ServiceURL);
        }

        return config;
    }

    /// <summary>Keeps the SDK's rules for signing, and replaces the address, to which it has added the bucket's name.</summary>
    private sealed class BoundDomain(IEndpointProvider usual, string address) : IEndpointProvider
    {
        public Endpoint ResolveEndpoint(EndpointParameters parameters)
        {
            var endpoint = usual.ResolveEndpoint(parameters);
            endpoint.URL = address;
            return endpoint;
        }
    }

    private sealed record Failure(DateTimeOffset At, Bilingual Why);

    private sealed class OneClient(HttpClient http) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) => http;

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;
    }
}
