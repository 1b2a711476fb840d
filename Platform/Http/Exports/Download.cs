using Microsoft.Net.Http.Headers;

namespace Platform.Http;

/// <summary>
/// A file to save, under two names (RFC 6266): browsers take the readable one, and programs may go by the plain one.
/// </summary>
/// <param name="plain">In ASCII, with the ending.</param>
/// <param name="parts">Of the readable name, such as an organisation, what the file holds, and a year.</param>
public sealed class Download(IResult file, string plain, params string[] parts) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        var name =
            string.Join('-', parts.Select(FileNames.Part).Where(static it => it.Length > 0)) + Path.GetExtension(plain);
        httpContext.Response.Headers.ContentDisposition = new ContentDispositionHeaderValue("attachment")
        {
            FileName = plain,
            FileNameStar = name,
        }.ToString();
        return file.ExecuteAsync(httpContext);
    }
}
