using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Web.Core;

/// <summary>
/// A file to save, under two names (RFC 6266): browsers take the readable one, and programs may go by the plain one.
/// </summary>
/// <param name="plain">In ASCII, with the ending.</param>
/// <param name="parts">Of the readable name, such as an organisation, what the file holds, and a year.</param>
public sealed class Download(IResult file, string plain, params string[] parts) : IResult
{
    /// <summary>File systems hold 255 bytes of a name, and a Chinese character takes three.</summary>
    private const int PartMost = 30;

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var name = string.Join('-', parts.Select(Fit).Where(static it => it.Length > 0)) + Path.GetExtension(plain);
        httpContext.Response.Headers.ContentDisposition = new ContentDispositionHeaderValue("attachment")
        {
            FileName = plain,
            FileNameStar = name,
        }.ToString();
        return file.ExecuteAsync(httpContext);
    }

    /// <summary>Without what Windows forbids in a name.</summary>
    private static string Fit(string part) =>
        string.Concat(
                PlainText
                    .Clean(part)
                    .EnumerateRunes()
                    .Select(static it => it.ToString())
                    .Where(static it => !"\\/:*?\"<>|".Contains(it, StringComparison.Ordinal))
                    .Take(PartMost)
            )
            .Trim(' ', '.');
}
