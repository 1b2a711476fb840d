using System.Net;
using System.Text.Json;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Somebody's phone with 企业微信, whose browser keeps cookies and follows where it is sent.</summary>
internal sealed class Phone(string user, string provider) : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { CookieContainer = new CookieContainer() });

    /// <summary>Opens a card; answers the page on which that ends.</summary>
    public async Task<Uri> TapAsync(string url)
    {
        using var page = await _http.GetAsync(new Uri($"{provider}/tap?user={user}&url={Uri.EscapeDataString(url)}"));
        // Browsers carry the end of an address along.
        return new Uri(page.RequestMessage!.RequestUri!.GetLeftPart(UriPartial.Query));
    }

    /// <summary>Who is signed in here.</summary>
    public async Task<string?> WhoAsync(string hub)
    {
        using var me = await _http.GetAsync(new Uri($"{hub}/api/me"));
        return me.IsSuccessStatusCode
            ? JsonDocument.Parse(await me.Content.ReadAsStringAsync()).RootElement.GetProperty("member").GetString()
            : null;
    }

    public async Task<HttpStatusCode> StatusAsync(string url)
    {
        using var answer = await _http.GetAsync(new Uri(url));
        return answer.StatusCode;
    }

    public async Task SignInAsync(string hub, Person person) =>
        Assert.Equal(
            HttpStatusCode.OK,
            await PostAsync(
                hub,
                "/api/sign-in",
                $$"""{"number":"{{person.Number}}","password":"{{Person.Password}}","phone":true}"""
            )
        );

    public async Task<HttpStatusCode> PostAsync(string hub, string path, string json)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, hub + path)
        {
            Content = HubCaller.Json(json),
            Headers = { { "X-Hub-Client", "1" }, { "Origin", hub } },
        };
        using var answer = await _http.SendAsync(request);
        return answer.StatusCode;
    }

    public void Dispose() => _http.Dispose();
}
