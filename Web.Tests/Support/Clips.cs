using System.Globalization;

namespace Web.Tests.Support;

/// <summary>Uploads of sound and video.</summary>
public static class Clips
{
    public static HttpRequestMessage Upload(string gathering, string kind, byte[] bytes, int seconds)
    {
        var form = new MultipartFormDataContent
        {
            { new StringContent(seconds.ToString(CultureInfo.InvariantCulture)), "seconds" },
            { new ByteArrayContent(bytes), kind, "clip" },
        };
        return new HttpRequestMessage(HttpMethod.Post, $"/api/media?gathering={gathering}") { Content = form };
    }
}
