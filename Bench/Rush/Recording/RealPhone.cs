using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Bench.Pictures;
using Microsoft.Playwright;

namespace Bench.Rush;

/// <summary>A Chromium of its own that trusts the run's certificate. One that merely ignored it would neither cache nor resume.</summary>
internal sealed class RealPhone(IBrowserContext context, IPage page) : IAsyncDisposable
{
    private const string Agent =
        "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36";

    /// <summary>Notes when the first sound comes, over a socket or by polling.</summary>
    private const string Probe = """
        window.WebSocket = class extends WebSocket {
          constructor(...given) {
            super(...given)
            this.addEventListener('message', ({ data }) => typeof data === 'string' || (window.heardAt ??= Date.now()))
          }
        }
        const parse = JSON.parse
        JSON.parse = (...given) => {
          const said = parse(...given)
          if (said?.target === 'sound') window.heardAt ??= Date.now()
          return said
        }
        new MutationObserver(() => (window.seatedAt ??= document.querySelector('[data-testid=sound-off]') && Date.now()))
          .observe(document, { childList: true, subtree: true, attributeFilter: ['data-testid'] })
        """;
    private static readonly Lazy<Task<IPlaywright>> Driver = new(Playwright.CreateAsync);

    public IPage Page => page;

    /// <param name="profile">Its folder; empty for one that ends with it.</param>
    /// <param name="app">What an app's web view adds to the browser's name.</param>
    public static async Task<RealPhone> StartAsync(
        Uri url,
        Cookie cookie,
        string profile = "",
        string app = "",
        params string[] arguments
    )
    {
        using var certificate = X509CertificateLoader.LoadCertificateFromFile(BenchTls.Files.Certificate);
        var key = Convert.ToBase64String(SHA256.HashData(certificate.PublicKey.ExportSubjectPublicKeyInfo()));
        var phone = Chromium.Phone(url.AbsoluteUri);
        var context = await (await Driver.Value).Chromium.LaunchPersistentContextAsync(
            profile,
            new()
            {
                ExecutablePath = Chromium.RequireFull(),
                Args =
                [
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-proxy-server",
                    "--force-gpu-mem-available-mb=0",
                    $"--ignore-certificate-errors-spki-list={key}",
                    .. arguments,
                ],
                BaseURL = phone.BaseURL,
                ViewportSize = phone.ViewportSize,
                Locale = phone.Locale,
                HasTouch = true,
                IsMobile = true,
                UserAgent = Agent + app,
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        context.SetDefaultTimeout(Chromium.Patience);
        await context.AddInitScriptAsync($"{{ {Probe} }}");
        await context.AddCookiesAsync([cookie]);
        return new RealPhone(context, context.Pages[0]);
    }

    public static Cookie Session(Uri url, string token) =>
        new()
        {
            Name = Device.SessionCookie,
            Value = token,
            Url = url.AbsoluteUri,
        };

    public Task OpenAsync(string link) => page.GotoAsync(link, new() { WaitUntil = WaitUntilState.Commit });

    /// <summary>Touches the room, as browsers demand for sound. Answers when it showed its sound as on and had got some.</summary>
    public async Task<double> HearAsync()
    {
        await UntilAsync("!!document.querySelector('[data-testid=voice-speaker]')");
        await page.GetByTestId("call-says").ClickAsync(new() { Force = true });
        await UntilAsync("!!(window.heardAt && window.seatedAt)");
        return await page.EvaluateAsync<double>("Math.max(window.heardAt, window.seatedAt)");
    }

    /// <summary>Outlasts the reloads of the waiting page.</summary>
    public async Task<string> ShownAsync() =>
        $"{page.Url}: {string.Concat((await page.Locator("body").InnerTextAsync()).ReplaceLineEndings(" ").Take(200))}";

    /// <summary>A locator would look only twice a second after a while.</summary>
    public Task UntilAsync(string condition) =>
        page.WaitForFunctionAsync($"() => {condition}", null, new() { PollingInterval = 25 });

    public ValueTask DisposeAsync() => context.DisposeAsync();
}
