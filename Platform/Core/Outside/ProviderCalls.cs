using System.Net;

namespace Platform.Core;

/// <summary>
/// Calls to providers end after ten seconds. What never left the hub is told from what has no answer: only the latter may
/// have got through, and must not go another way.
/// </summary>
public static class ProviderCalls
{
    public static readonly TimeSpan Max = TimeSpan.FromSeconds(10);

    /// <param name="statusOnly">Nothing is read but the status: who answers may do so without end.</param>
    public static HttpClient Create(SocketsHttpHandler? how = null, bool statusOnly = false)
    {
        how ??= new SocketsHttpHandler();
        (how.AllowAutoRedirect, how.PooledConnectionLifetime) = (false, TimeSpan.FromMinutes(5));
        // No log of its own: addresses hold tokens.
        return new HttpClient(new Leaving(how, statusOnly)) { Timeout = Max, MaxResponseContentBufferSize = 1 << 20 };
    }

    /// <summary>A fault of a call after which nobody can have got anything.</summary>
    public static bool IsUnsent(Exception fault) =>
        (fault as HttpRequestException ?? fault.InnerException as HttpRequestException)
            is {
                HttpRequestError: HttpRequestError.ConnectionError
                    or HttpRequestError.NameResolutionError
                    or HttpRequestError.SecureConnectionError,
            };

    /// <summary>
    /// A firewall that drops what goes out, and a server that hangs before it has read anything, look alike to the
    /// clock.
    /// </summary>
    private sealed class Leaving(HttpMessageHandler inner, bool statusOnly) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var body = request.Content is null ? null : new Body(request.Content);
            request.Content = body;
            try
            {
                var answer = await base.SendAsync(request, cancellationToken);
                if (statusOnly)
                {
                    answer.Content.Dispose();
                    answer.Content = new ByteArrayContent([]);
                }

                return answer;
            }
            catch (OperationCanceledException fault) when (body is { HasLeft: false })
            {
                throw new HttpRequestException(HttpRequestError.ConnectionError, inner: fault);
            }
        }
    }

    private sealed class Body : HttpContent
    {
        private readonly HttpContent _inner;

        public Body(HttpContent inner)
        {
            _inner = inner;
            foreach (var (name, values) in inner.Headers)
            {
                Headers.TryAddWithoutValidation(name, values);
            }
        }

        public bool HasLeft { get; private set; }

        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            HasLeft = true;
            return _inner.CopyToAsync(stream, context);
        }

        protected override bool TryComputeLength(out long length)
        {
            length = _inner.Headers.ContentLength ?? 0;
            return _inner.Headers.ContentLength is not null;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing)
            {
                _inner.Dispose();
            }

            base.Dispose(disposing);
        }
    }
}
