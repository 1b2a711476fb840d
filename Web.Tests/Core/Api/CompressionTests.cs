using System.IO.Compression;
using System.Net;
using System.Text;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>How the API's answers go over the wire: short, and of no use to who looks on.</summary>
[Trait("Database", "Both")]
public sealed class CompressionTests(HubServer server) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData("br")]
    [InlineData("gzip")]
    public async Task A_long_answer_comes_compressed(string encoding)
    {
        var reply = await AskAsync("/api/rules", encoding, "same-origin");

        Assert.Equal(encoding, reply.Header("Content-Encoding"));
        using Stream packed = new MemoryStream(reply.Bytes);
        await using Stream open =
            encoding == "br"
                ? new BrotliStream(packed, CompressionMode.Decompress)
                : new GZipStream(packed, CompressionMode.Decompress);
        Assert.Contains("支部", await new StreamReader(open, Encoding.UTF8).ReadToEndAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_short_answer_comes_uncompressed_with_Chinese_as_it_is_and_markup_escaped()
    {
        var text = (await AskAsync("/api/me", "br", "same-origin")).Text;

        // The branch's name is markup and Chinese.
        Assert.Contains("支部", text, StringComparison.Ordinal);
        Assert.Contains("\\u003Cimg", text, StringComparison.Ordinal);
        Assert.DoesNotContain('<', text);
    }

    [Theory]
    [InlineData("cross-site")]
    [InlineData("same-site")]
    public async Task The_length_of_an_answer_tells_a_foreign_page_nothing_of_what_is_in_it(string site) =>
        Assert.Null((await AskAsync("/api/rules", "br", site)).Header("Content-Encoding"));

    private async Task<Reply> AskAsync(string path, string encoding, string site)
    {
        using var caller = await server.SignInAsync(Tenant.Member);
        var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Add("Accept-Encoding", encoding);
        request.Headers.Add("Sec-Fetch-Site", site);
        return (await caller.SendAsync(request)).Expect(HttpStatusCode.OK);
    }
}
