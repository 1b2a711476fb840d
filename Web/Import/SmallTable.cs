using Grains.Organisation;
using Grains.Rules;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Web.Api;

namespace Web.Import;

/// <summary>A table that comes as the body of a request and fits into memory.</summary>
internal static class SmallTable
{
    /// <param name="unreadable">For a file that is too large, or no table.</param>
    /// <param name="take">Is given the rows of the first sheet.</param>
    public static async Task<Answer<T>> Take<T>(HttpContext context, long bytesMost, Refusal unreadable, Func<IEnumerable<RosterRow>, Task<Answer<T>>> take)
    {
        if (context.Request.ContentLength > bytesMost)
        {
            return unreadable;
        }

        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
        {
            limit.MaxRequestBodySize = bytesMost;
        }

        using var upload = new MemoryStream();
        await context.Request.Body.CopyToAsync(upload, context.RequestAborted);
        upload.Position = 0;
        try
        {
            using var file = RosterFile.Open(upload);
            return await take(file.Tables.Take(1).SelectMany(static it => it.Rows));
        }
        catch (FormatException)
        {
            return unreadable;
        }
    }
}
