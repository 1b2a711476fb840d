using Bench.Pictures;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Web.Tests.Hosting;
using Web.Tests.Support;

namespace Web.Tests.Browser;

/// <summary>
/// The built hub with the demo tenant on its own <see cref="TestDatabase"/>, and a real Chromium to look at it.
/// </summary>
public class DemoHub : IAsyncLifetime
{
    private const string Ready = "listening on ";

    private readonly TemporaryFolder _folder = new();
    private IAsyncDisposable? _hub;
    private string? _postgres;

    /// <summary>Where people open it.</summary>
    internal string Origin { get; private protected set; } = "";

    /// <summary>The data folder, for commands that run beside the hub.</summary>
    internal string Data => _folder["data"];

    /// <summary>Of a hub that runs in this process.</summary>
    internal IServiceProvider Services => ((InProcessHub)_hub!).Services;

    /// <summary>Where everybody's phone is shown.</summary>
    internal string Phones { get; private set; } = "";

    /// <summary>What the hub and its visitors go by.</summary>
    internal ShiftedClock Clock { get; init; } = new();

    /// <summary>
    /// Settings of the hub, named as in the environment. A hub with settings runs as a process of its own.
    /// </summary>
    protected virtual IReadOnlyDictionary<string, string> Settings { get; } = new Dictionary<string, string>();

    /// <summary>
    /// The secretary first, then three members of the same committee, then the first member's branch secretary and
    /// deputy, then the root's secretary, then the secretary of the branch beside.
    /// </summary>
    internal IReadOnlyList<(string Number, string Password)> SignIns { get; private set; } = [];

    /// <summary>False lets the demo's people meet, in a hub that runs in this process.</summary>
    protected virtual bool IsQuiet => true;

    /// <summary>Where screenshots go: <c>artifacts/screenshots</c> of the checkout.</summary>
    internal static string Screenshots { get; } =
        Directory.CreateDirectory(Path.Combine(Repository.Root(), "artifacts", "screenshots")).FullName;

    public virtual async Task InitializeAsync()
    {
        Chromium.Require();
        _postgres = await PrepareDataAsync();
        var readLine = Settings.Count > 0 ? StartProcess() : StartHere(demo: true);
        var line = await readLine();
        Assert.StartsWith(Ready, line, StringComparison.Ordinal);
        Origin = line![Ready.Length..];
        while (Phones.Length == 0 && await readLine() is { } said)
        {
            Phones = said.Split("everybody's phone is at ") is [_, var place] ? place.Split(": ")[0] : "";
        }

        SignIns =
        [
            .. File.ReadLines(_folder["data/demo-sign-ins.txt"])
                .Select(line => line.Split('\t'))
                .Select(p => (p[1], p[2])),
        ];
        // Jobs work out part of what the demo shows, such as duties and the search index.
        await (_hub is InProcessHub ? Services.RunAllJobsAsync() : Task.CompletedTask);
    }

    public virtual async Task DisposeAsync()
    {
        if (_hub is not null)
        {
            await _hub.DisposeAsync();
        }

        await TestDatabase.DropAsync(_postgres);
        _folder.Dispose();
    }

    /// <summary>Stops a hub that runs in this process, and starts it on the same data at another address.</summary>
    internal async Task RestartAsync(bool demo = true)
    {
        await _hub!.DisposeAsync();
        Origin = (await StartHere(demo)())![Ready.Length..];
    }

    /// <summary>Fills the data folder. Returns the database's connection string, or null on SQLite.</summary>
    protected virtual Task<string?> PrepareDataAsync() => DemoData.CopyAsync(Data);

    /// <summary>Changes the services of a hub that runs in this process.</summary>
    protected virtual void Adjust(IServiceCollection services) =>
        services.Configure<PasswordHasherOptions>(QuickHash.Use);

    private Func<Task<string?>> StartProcess()
    {
        var hub = HubProcess.Start(
            TestDatabase.Settings(_postgres).Concat(Settings).ToDictionary(),
            "run",
            "--demo",
            "--quiet",
            "--data",
            _folder["data"],
            "--port",
            "0"
        );
        _hub = hub;
        return hub.ReadLineAsync;
    }

    private Func<Task<string?>> StartHere(bool demo)
    {
        var hub = new InProcessHub(
            CheckTests.Usual(Data) with
            {
                Database = _postgres,
                Demo = demo,
                Quiet = IsQuiet,
                Clock = Clock,
                Adjust = Adjust,
            }
        );
        _hub = hub;
        return hub.ReadLineAsync;
    }

    /// <summary>
    /// A browser of its own (own cookies, own storage), wide like a desk or narrow like a phone. On PostgreSQL everyone
    /// speaks the other language: so each story is seen at both widths in both.
    /// </summary>
    /// <param name="worker">
    /// With the worker that keeps the app for when the network is away: it fetches every screen at the first visit.
    /// </param>
    internal Task<Visitor> VisitAsync(string name, bool phone, string locale = "zh-CN", bool worker = false) =>
        VisitAsync(Origin, name, phone, (locale == "en-GB") != TestDatabase.OnPostgres, worker, clock: Clock);

    internal static async Task<Visitor> VisitAsync(
        string origin,
        string name,
        bool phone,
        bool english,
        bool worker = false,
        IBrowser? browser = null,
        TimeProvider? clock = null
    )
    {
        Chromium.Require();
        BrowserFonts.Require();
        browser ??= await Chromium.SharedAsync(draws: Visitor.Pictured);
        var context = await browser.NewContextAsync(
            new BrowserNewContextOptions
            {
                ViewportSize = phone
                    ? new ViewportSize { Width = 360, Height = 740 }
                    : new ViewportSize { Width = 1440, Height = 900 },
                HasTouch = phone,
                Locale = english ? "en-GB" : "zh-CN",
                // Not the hub's zone, so that a page which counts days by the device's is found out.
                TimezoneId = "UTC",
                BaseURL = origin,
                IgnoreHTTPSErrors = true,
                ServiceWorkers = worker ? ServiceWorkerPolicy.Allow : ServiceWorkerPolicy.Block,
                AcceptDownloads = true,
                // What glides or fades costs frames, and every look would have to wait for its end.
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        if (english)
        {
            await context.AddInitScriptAsync(
                "localStorage.getItem('hub.locale') ?? localStorage.setItem('hub.locale', 'en')"
            );
        }

        return await Visitor.OpenAsync(name, context, english, clock);
    }
}
