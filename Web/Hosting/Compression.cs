using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Extensions.Options;

namespace Web.Hosting;

/// <summary>
/// A response compression provider that skips short responses. They reach a phone in one round trip either way, and
/// starting a compressor costs more than producing them.
/// </summary>
internal sealed class Compression(IServiceProvider services, IOptions<ResponseCompressionOptions> options)
    : ResponseCompressionProvider(services, options)
{
    private const int MinBytes = 4_096;

    public override bool ShouldCompressResponse(HttpContext context) =>
        context.Response.ContentLength is not < MinBytes && base.ShouldCompressResponse(context);
}
