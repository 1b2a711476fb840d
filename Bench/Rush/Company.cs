using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Microsoft.Playwright;
using Platform.Storage;

namespace Bench.Rush;

/// <summary>The simulated 企业微信, in which everybody is signed in under their member's id. It runs on the generator's core.</summary>
internal sealed class Company(WebApplication simulator) : IAsyncDisposable
{
    public const string App = " wxwork/4.1";
    private const string Hand = "phone";
    private readonly Uri _url = new(simulator.Urls.First());
    private readonly HttpMessageInvoker _http = new(
        new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
            MaxConnectionsPerServer = 16,
        }
    );

    public string[] Settings =>
        [
            "Outside__Trusted=127.0.0.1",
            $"WeCom__Base={_url}",
            "WeCom__Corp=bench",
            "WeCom__Agent=1",
            $"WeCom__Secret={Guid.NewGuid():N}",
        ];

    public static async Task<Company> StartAsync(CancellationToken cancellation) =>
        new(await Simulator.StartAsync(new Simulator(TestDate.Clock), 0, cancellation));

    public static string Link(string path) => $"/api/sign-in/wecom?to={path}";

    public static async Task LinkAllAsync(BenchHub hub, CancellationToken cancellation)
    {
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation);
        await database.Execute(
            $"update contact set address = member, vouches = 1 where channel = 'WeCom'",
            cancellation
        );
    }

    public Cookie PhoneOf(Person person) =>
        new()
        {
            Name = Hand,
            Value = person.Id,
            Url = _url.AbsoluteUri,
        };

    /// <summary>Answers the path at the hub to which a redirection leads in the end.</summary>
    public async Task<string> FollowAsync(string location, Person person)
    {
        if (!location.StartsWith(_url.AbsoluteUri, StringComparison.Ordinal))
        {
            return location;
        }

        using var request = new HttpRequestMessage(HttpMethod.Get, location)
        {
            Headers = { { "Cookie", $"{Hand}={person.Id}" } },
        };
        using var answer = await _http.SendAsync(request, default);
        return answer.Headers.Location!.PathAndQuery;
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return simulator.DisposeAsync();
    }
}
