using System.Text.RegularExpressions;
using Bench.Pictures;
using Microsoft.Playwright;
using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Browser;

/// <summary>
/// One person at one device. Whatever the page complains of (errors, the content policy) is kept and fails the test.
/// </summary>
internal sealed partial class Visitor : IAsyncDisposable
{
    private readonly List<string> _complaints = [];
    private readonly string _name;
    private readonly bool _english;
    private readonly PendingReads _reads;

    private Visitor(string name, IBrowserContext context, IPage page, bool english)
    {
        (_name, Context, Page, _english) = (name, context, page, english);
        _reads = new PendingReads(page);
        page.PageError += (_, error) => _complaints.Add(error);
        page.Console += (_, message) =>
        {
            // What is refused or unreachable is the browser's own line; the screens show it to the person.
            if (message.Type == "error" && !Expected().IsMatch(message.Text))
            {
                _complaints.Add(message.Text);
            }
        };
    }

    /// <summary>
    /// Whether the screens are judged by axe: on PostgreSQL they are the same, and were judged where SQLite is under
    /// them.
    /// </summary>
    public bool Judged { get; set; } = !TestDatabase.OnPostgres;

    public IBrowserContext Context { get; }
    public IPage Page { get; }

    /// <summary>What the register calls this person, once they have come back.</summary>
    public string Name { get; private set; } = "";

    public static async Task<Visitor> OpenAsync(
        string name,
        IBrowserContext context,
        bool english,
        TimeProvider? clock = null
    )
    {
        await BrowserClock.SetAsync(context, clock ?? TestDate.Clock);
        var page = await context.NewPageAsync();
        page.SetDefaultTimeout(Chromium.Patience);
        return new Visitor(name, context, page, english);
    }

    /// <summary>The words that this person reads.</summary>
    public string Says(string chinese, string english) => _english ? english : chinese;

    public ILocator At(string testId) => Page.GetByTestId(testId);

    /// <summary>
    /// Waits until the page shows no grey shapes, has got all that it asked for, and asks for nothing more. Use it before
    /// measuring.
    /// </summary>
    public async Task LoadedAsync()
    {
        var shapes = Page.Locator("[role=status] > .lines");
        Task arrived;
        do
        {
            await (arrived = _reads.None).WaitAsync(TimeSpan.FromMilliseconds(Chromium.Patience));
            await Assertions.Expect(shapes).ToHaveCountAsync(0);
            // What has arrived is shown in the next frame, and may then ask for more.
            await Page.EvaluateAsync("() => new Promise(shown => requestAnimationFrame(() => setTimeout(shown)))");
        } while (_reads.None != arrived);
    }

    /// <summary>Cuts the network once the page has loaded: a part that was still on its way would never come.</summary>
    public async Task GoOfflineAsync()
    {
        await LoadedAsync();
        await Context.SetOfflineAsync(true);
    }

    public async Task SignInAsync((string Number, string Password) person)
    {
        await Page.GotoAsync("/");
        await At("sign-in-number").FillAsync(person.Number);
        await At("sign-in-password").FillAsync(person.Password);
        await At("sign-in-submit").ClickAsync();
        await At("nav-now").WaitForAsync();
        // The tabs are there before the first screen is. Asked for again and again: an event could come before anybody waits for it.
        await Assertions.Expect(Page).Not.ToHaveURLAsync(SignInPage());
    }

    /// <summary>
    /// Somebody who signed in before: the browser brings the session along, and no screen is open yet.
    /// </summary>
    public async Task ReturnAsync((string Number, string Password) person)
    {
        var answer = await Context.APIRequest.PostAsync(
            "/api/sign-in",
            new APIRequestContextOptions
            {
                DataObject = new
                {
                    number = person.Number,
                    password = person.Password,
                    device = _name,
                    phone = false,
                },
                Headers = new Dictionary<string, string> { [OwnOrigin.Header] = "1" },
            }
        );
        Assert.True(answer.Ok, await answer.TextAsync());
        Name = (await answer.JsonAsync())!.Value.GetProperty("name").GetString()!;
    }

    /// <summary>
    /// Opens another screen the way a link does, without reloading the app. If that screen is already open, the page is
    /// reloaded.
    /// </summary>
    public Task GoAsync(string path) =>
        !Page.Url.StartsWith("http", StringComparison.Ordinal) || new Uri(Page.Url).PathAndQuery == path
            ? Page.GotoAsync(path)
            : Page.EvaluateAsync(
                """
                async ([path, patience]) => {
                  // An app that is still starting hears of no other address: until then there is nothing, or grey shapes alone.
                  const starting = () => !document.querySelector('main > *') || document.querySelector('main > .page > [role=status]:only-child')
                  while (starting()) await new Promise(requestAnimationFrame)
                  // The first screen after signing in may have come while this was on its way.
                  if (location.pathname + location.search === path) return
                  const main = document.querySelector('main')
                  const was = main.firstElementChild
                  history.pushState(history.state, '', path)
                  dispatchEvent(new PopStateEvent('popstate', { state: history.state }))
                  for (const until = Date.now() + patience; Date.now() < until; await new Promise(requestAnimationFrame))
                    if (main.firstElementChild && main.firstElementChild !== was) return
                  throw new Error(`${path} did not open`)
                }
                """,
                new object[] { path, (int)Chromium.Patience }
            );

    /// <summary>Opens an officer's place, from the side bar or, on a phone, from Today; then follows these links.</summary>
    public async Task OpenPlaceAsync(string place, params string[] testIds)
    {
        await TapAsync(Page.ViewportSize!.Width < 768 ? ["nav-now", $"now-{place}"] : [$"nav-{place}"]);
        await TapAsync(testIds);
    }

    /// <summary>Follows links by their test ids, one after the other.</summary>
    public async Task TapAsync(params string[] testIds)
    {
        foreach (var testId in testIds)
        {
            await At(testId).First.ClickAsync();
        }
    }

    /// <summary>
    /// Sends the form that calls a gathering. In the demo it calls so many people that the page asks once more.
    /// </summary>
    public async Task SummonAsync()
    {
        await At("summon-submit").ClickAsync();
        await At("ask-confirm").ClickAsync();
        await Assertions.Expect(Page).ToHaveURLAsync(Gathering());
    }

    /// <summary>Presses 离席, which a phone with voice has among the call's other controls.</summary>
    public async Task LeaveSeatAsync()
    {
        await At("call-leave").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await TapAsync(await At("call-leave").IsVisibleAsync() ? ["call-leave"] : ["call-more", "call-leave"]);
    }

    /// <summary>Sends a form. The hub stores it, and no answer reaches the page.</summary>
    public async Task SendUnansweredAsync(string button)
    {
        await Page.EvaluateAsync(
            """
            () => {
              window.realFetch = fetch
              window.fetch = async (address, request) => {
                const response = await realFetch(address, request)
                if (request?.method === 'POST') throw new TypeError('Failed to fetch')
                return response
              }
            }
            """
        );
        await TapAsync(button);
        await Assertions.Expect(At("refusal").Filter(new() { HasText = "还不能确认是否已保存" })).ToBeVisibleAsync();
        await Page.EvaluateAsync("() => { window.fetch = realFetch }");
    }

    /// <summary>Reloads, waits for the browser to ask about unsent text, and stays.</summary>
    public async Task DeclineReloadAsync()
    {
        var requested = new TaskCompletionSource<IDialog>(TaskCreationOptions.RunContinuationsAsynchronously);
        Page.Dialog += (_, dialog) => requested.TrySetResult(dialog);
        var reloading = Page.EvaluateAsync("() => location.reload()");
        await (await requested.Task.WaitAsync(TimeSpan.FromMilliseconds(Chromium.Patience))).DismissAsync();
        await reloading;
    }

    /// <summary>Sends a message and waits until it stands in the room's log.</summary>
    public async Task SayAsync(string text)
    {
        await At("composer").FillAsync(text);
        await At("composer-send").ClickAsync();
        await MessageWith(text).WaitForAsync();
    }

    /// <summary>Sends a message in a consultation and waits until it stands there.</summary>
    public async Task ConsultAsync(string text)
    {
        await At("composer").FillAsync(text);
        await At("composer-send").ClickAsync();
        await At("consultation-message").Filter(new LocatorFilterOptions { HasText = text }).WaitForAsync();
    }

    /// <summary>
    /// Waits until the recording that runs has something: whoever looks now and then may miss one second, not all.
    /// </summary>
    public Task RecordAsync() => Assertions.Expect(At("record-time")).ToHaveAttributeAsync("data-seconds", Begun());

    public ILocator MessageWith(string text) => At("room-message").Filter(new LocatorFilterOptions { HasText = text });

    /// <summary>Answers the sheet that asks for a sentence, or only for a yes.</summary>
    public async Task AnswerAsync(string? text = null)
    {
        if (text is not null)
        {
            await At("ask-text").FillAsync(text);
        }

        await At("ask-confirm").ClickAsync();
        await At("ask-confirm").WaitForAsync(new LocatorWaitForOptions { State = WaitForSelectorState.Hidden });
    }

    /// <summary>
    /// Checks that nothing runs over the edge of the screen, and takes a picture of it where somebody wants to look.
    /// </summary>
    public async Task ShootAsync(string screen)
    {
        await PictureAsync(screen);

        var over = await Page.EvaluateAsync<int>(
            "document.documentElement.scrollWidth - document.documentElement.clientWidth"
        );
        Assert.True(over <= 0, $"{screen} of {_name} is {over} px too wide.");
    }

    /// <summary>No violation of serious or critical kind on the screen as it stands.</summary>
    /// <param name="screen">Named in the failure.</param>
    /// <param name="contrast">False where <see cref="Look.EverywhereAsync"/> has measured it already.</param>
    public async Task CheckAccessAsync(string screen, bool contrast = true)
    {
        if (!Judged)
        {
            return;
        }

        // What fades in or out is judged when it stands.
        await Page.EvaluateAsync(
            "() => Promise.all(document.getAnimations().filter(it => Number.isFinite(it.effect.getComputedTiming().endTime)).map(it => it.finished.catch(() => {})))"
        );
        if (!await Page.EvaluateAsync<bool>("'axe' in window"))
        {
            await Page.EvaluateAsync(await Axe.ScriptAsync());
        }

        var found = await Page.EvaluateAsync<string[]>(Axe.Run, contrast);
        Assert.True(found.Length == 0, $"{screen} of {_name}: {string.Join("; ", found)}");
    }

    public async ValueTask DisposeAsync()
    {
        // Where a test fails, this is what the person had before them.
        await PictureAsync("last");
        await Context.DisposeAsync();
        Assert.True(_complaints.Count == 0, $"{_name}: {string.Join("\n", _complaints)}");
    }

    /// <summary>HUB_SCREENSHOTS=1 takes them: hundreds, which cost the browser more than all that it shows.</summary>
    public static readonly bool Pictured = Environment.GetEnvironmentVariable("HUB_SCREENSHOTS") is { Length: > 0 };

    private Task PictureAsync(string screen) =>
        !Pictured
            ? Task.CompletedTask
            : Page.ScreenshotAsync(
                new PageScreenshotOptions
                {
                    Path = Path.Combine(
                        DemoHub.Screenshots,
                        $"{screen}-{_name}{(TestDatabase.OnPostgres ? "-postgres" : "")}.png"
                    ),
                }
            );

    [GeneratedRegex("^[1-9]")]
    private static partial Regex Begun();

    [GeneratedRegex("Failed to load resource|net::ERR_|WebSocket|Opener-Policy header has been ignored")]
    private static partial Regex Expected();

    [GeneratedRegex("/console/g-")]
    private static partial Regex Gathering();

    [GeneratedRegex("/sign-in")]
    private static partial Regex SignInPage();
}
