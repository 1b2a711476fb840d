using System.Net;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>企业微信 and 微信 believe that a domain is the company's once they find their file at its root.</summary>
public sealed class VerificationFileTests(HubServer hub) : IClassFixture<HubServer>
{
    [Theory]
    [InlineData("WW_verify_a1B2c3D4e5F6g7H8.txt")]
    [InlineData("MP_verify_a1B2c3D4e5F6g7H8.txt")]
    public async Task A_file_in_the_verification_folder_is_served_at_the_root_without_a_restart(string name)
    {
        using var provider = hub.Anonymous();
        (await provider.GetAsync($"/{name}")).Expect(HttpStatusCode.NotFound);

        await WriteAsync(name, "a1B2c3D4e5F6g7H8");

        var reply = (await provider.GetAsync($"/{name}")).Expect(HttpStatusCode.OK);
        Assert.Equal(("a1B2c3D4e5F6g7H8", "text/plain"), (reply.Text, reply.ContentHeaders.ContentType?.MediaType));
    }

    [Theory]
    [InlineData("notes.txt", "/notes.txt")]
    [InlineData("../x_verify_y.txt", "/..%2Fx_verify_y.txt")]
    public async Task No_other_file_is_served(string name, string path)
    {
        await WriteAsync(name, "private");
        using var stranger = hub.Anonymous();

        (await stranger.GetAsync(path)).Expect(HttpStatusCode.NotFound);
    }

    private Task WriteAsync(string name, string text) =>
        File.WriteAllTextAsync(
            Path.Combine(Directory.CreateDirectory(Path.Combine(hub.Storage.Data, "verification")).FullName, name),
            text
        );
}
