using System.Net;
using Platform.Http;

namespace Web.Tests.Organisation;

public sealed class OwnAddressTests
{
    [Theory]
    [InlineData("https://hub.example.cn", null, "https://hub.example.cn", false)]
    [InlineData("http://10.0.0.7:5080", "http://0.0.0.0:5080", "http://10.0.0.7:5080", false)]
    [InlineData("http://127.0.0.1:5080", "http://0.0.0.0:5080", "http://192.168.1.20:5080", false)]
    [InlineData("http://0.0.0.0:5080", "http://0.0.0.0:5080", "http://192.168.1.20:5080", false)]
    [InlineData("http://127.0.0.1:5080", "http://127.0.0.1:5080", "http://127.0.0.1:5080", true)]
    [InlineData("http://localhost:8000", "http://0.0.0.0:5080", "http://localhost:8000", true)]
    [InlineData("http://[::1]:5080", null, "http://[::1]:5080", true)]
    public void An_invitation_has_an_address_that_phones_reach_or_says_that_it_has_none(
        string opened,
        string? listening,
        string origin,
        bool isLocal
    ) =>
        Assert.Equal(
            new PublicAddress(origin, isLocal),
            OwnAddress.Choose(new Uri(opened), listening is null ? null : new Uri(listening), static () =>
                [IPAddress.Parse("192.168.1.20")]
            )
        );
}
