using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Extensions.Options;

namespace Web.Hosting;

/// <summary>Leaves short answers, such as empty lists, as they are: starting a compressor costs more than it saves.</summary>
internal sealed class Compression(IServiceProvider services, IOptions<ResponseCompressionOptions> options) : ResponseCompressionProvider(services, options)
{
    private const int MinBytes = 400;

    public override bool ShouldCompressResponse(HttpContext context) => context.Response.ContentLength is not < MinBytes && base.ShouldCompressResponse(context);
}
