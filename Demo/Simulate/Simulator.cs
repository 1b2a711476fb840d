using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using Platform.Core;

namespace Demo.Simulate;

/// <summary>Somebody on the company's staff.</summary>
internal sealed record Employee(
    string? StaffNumber,
    string Name = "",
    string? Phone = null,
    bool IsPhoneVerified = true,
    string? Mail = null,
    bool IsDisabled = false
);

/// <summary>A message on somebody's phone. <paramref name="Number"/> counts those of all phones.</summary>
internal sealed record Rung(
    int Number,
    DeliveryChannel Channel,
    string User,
    string Title,
    string Url,
    DateTimeOffset At
);

/// <summary>
/// Plays the providers with their limits, errors and silent drops, and shows everybody's phone on one page. It keeps all in
/// memory and takes any company, secret and person.
/// </summary>
internal sealed class Simulator(TimeProvider clock)
{
    private const string Hand = "phone";
    private static readonly (string Path, DeliveryChannel Channel)[] Doors =
    [
        ("/cgi-bin", DeliveryChannel.WeCom),
        ("/topapi", DeliveryChannel.DingTalk),
        ("/gettoken", DeliveryChannel.DingTalk),
        ("/v1.0", DeliveryChannel.DingTalk),
        ("/open-apis", DeliveryChannel.Feishu),
        (SmsPlayed.Path, DeliveryChannel.Sms),
        (WebPushPlayed.Path, DeliveryChannel.WebPush),
    ];

    /// <summary>The one secret that the messengers refuse.</summary>
    public const string WrongSecret = "wrong";

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<string, string> _codes = [];
    private readonly List<Rung> _rung = [];
    private readonly Dictionary<(DeliveryChannel Channel, string User), List<Rung>> _phones = [];
    private int _requests;
    private TaskCompletionSource _more = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource _mended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TaskCompletionSource _stuck = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public ProviderFaults Faults
    {
        get;
        set
        {
            field = value;
            _stuck = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            // Whoever still waits for an answer gets none.
            Interlocked
                .Exchange(ref _mended, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously))
                .SetResult();
        }
    } = new();

    /// <summary>People in the company, by whom 企业微信 counts the day's messages; null: it does not count.</summary>
    public int? Accounts { get; set; }

    /// <summary>Calls that came in, by their path.</summary>
    public List<string> Calls { get; } = [];

    public IReadOnlyList<Rung> Rung => _rung;

    /// <summary>Ends as soon as a call waits for an answer that does not come.</summary>
    public Task Stuck => _stuck.Task;

    /// <summary>Asked before a sign-in page is shown, on which anybody can be anybody.</summary>
    public Func<Task<bool>> SignsIn { get; init; } = static () => Task.FromResult(true);

    public AppTokens Tokens { get; } = new(clock);

    public WebPushPlayed Push { get; } = new();

    public PlatformsPlayed Platforms { get; } = new();

    public PaymentsPlayed Payments { get; } = new(clock);

    public MailPlayed Mail { get; private set; } = null!;

    public DirectoryPlayed Directory { get; private set; } = null!;

    /// <summary>The company's staff, by what they are called at its providers.</summary>
    public ConcurrentDictionary<string, Employee> Staff { get; } = [];

    public DateTimeOffset Now => clock.GetUtcNow();

    /// <summary>Whoever is not listed has their user id as 工号.</summary>
    public Employee Employee(string user) => Staff.GetValueOrDefault(user) ?? new Employee(user);

    public static async Task<WebApplication> StartAsync(Simulator simulator, int port, CancellationToken cancellation)
    {
        // Without a watch on files, for which no inotify instance may be left.
        var builder = WebApplication.CreateSlimBuilder(["--hostBuilder:reloadConfigOnChange=false"]);
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.ConfigureHttpJsonOptions(static json =>
            json.SerializerOptions.Converters.Add(new JsonStringEnumConverter(JsonNamingPolicy.CamelCase))
        );
        builder.Services.AddSingleton(simulator);
        var app = builder.Build();
        app.Use(simulator.GuardSignIn);
        simulator.Map(app);
        await app.StartAsync(cancellation);
        simulator.Mail = MailPlayed.Start(simulator, app.Lifetime.ApplicationStopping);
        simulator.Directory = DirectoryPlayed.Start(simulator, app.Lifetime.ApplicationStopping);
        return app;
    }

    private async Task GuardSignIn(HttpContext context, RequestDelegate next)
    {
        var isSignIn =
            context.Request.Query.ContainsKey("redirect_uri")
            || context.Request.Path.StartsWithSegments(OidcPlayed.Path);
        await (
            isSignIn && !await SignsIn()
                ? Results
                    .Text("演示登录已关闭。The demo's sign-in is off.", statusCode: StatusCodes.Status410Gone)
                    .ExecuteAsync(context)
                : next(context)
        );
    }

    private void Map(WebApplication app)
    {
        app.Use(
            async (context, next) =>
            {
                if (
                    Doors.FirstOrDefault(door => context.Request.Path.StartsWithSegments(door.Path)) is
                    { Path: not null } door
                )
                {
                    lock (_gate)
                    {
                        Calls.Add(context.Request.Path);
                    }

                    var faults = Get(door.Channel);
                    if (faults.Hangs)
                    {
                        await Hang();
                    }
                    else if (faults.Loses)
                    {
                        context.Response.Body = Stream.Null;
                        await next(context);
                    }

                    if (faults.Hangs || faults.Loses)
                    {
                        context.Abort();
                        return;
                    }
                }

                await next(context);
            }
        );
        app.MapGet("/", static () =>
            Results.Stream(
                typeof(Simulator).Assembly.GetManifestResourceStream("phones.html")!,
                "text/html; charset=utf-8"
            )
        );
        app.MapGet("/messages", async (int after, CancellationToken cancellation) => await After(after, cancellation));
        app.MapPost("/faults", (ProviderFaults faults) =>
        {
            Payments.SetFaults(faults.Payments ?? [], faults.Orders);
            return Faults = faults;
        });
        app.MapPost("/staff", (Dictionary<string, Employee> staff) =>
        {
            Staff.Clear();
            return staff.Count(it => Staff.TryAdd(it.Key, it.Value));
        });
        Payments.Map(app);
        // Whoever opens a card has that phone in hand.
        app.MapGet("/tap", static (string user, string url, HttpResponse phone) =>
        {
            phone.Cookies.Append(Hand, user);
            return Results.Redirect(url);
        });
        new FakeWeCom(this).Map(app);
        new FakeDingTalk(this).Map(app);
        new FakeFeishu(this).Map(app);
        new FakeAliyunSms(this).Map(app);
        new FakeTencentSms(this).Map(app);
        OidcPlayed.Map(app, this, clock);
        Platforms.Map(app, this);
        SmsPlayed.Map(app, this);
        Push.Map(app, this);
    }

    /// <summary>The messages after this number, as soon as there is one.</summary>
    public async Task<Rung[]> After(int number, CancellationToken cancellation)
    {
        while (true)
        {
            Task more;
            lock (_gate)
            {
                if (_rung.Count > number)
                {
                    return [.. _rung.Skip(number)];
                }

                more = _more.Task;
            }

            await more.WaitAsync(cancellation);
        }
    }

    public ProviderFaults Get(DeliveryChannel channel) =>
        Faults.Only is { } only && only != channel ? new ProviderFaults() : Faults;

    /// <summary>One call of a provider at a time.</summary>
    public IResult Take(Func<IResult> call)
    {
        lock (_gate)
        {
            return call();
        }
    }

    public bool IsGone(DeliveryChannel channel, string user) =>
        Get(channel).Gone?.Contains(user, StringComparer.OrdinalIgnoreCase) == true;

    /// <summary>What somebody got on a channel since then.</summary>
    public List<Rung> On(DeliveryChannel channel, string user, DateTimeOffset since) =>
        _phones.GetValueOrDefault((channel, user))?.FindAll(rung => rung.At > since) ?? [];

    public int Count(DeliveryChannel channel, DateTimeOffset since) =>
        _rung.Count(rung => rung.Channel == channel && rung.At > since);

    /// <summary>Until whatever is wrong has been put right.</summary>
    public Task Hang()
    {
        _stuck.TrySetResult();
        return _mended.Task;
    }

    public void Ring(DeliveryChannel channel, string user, string title, string url)
    {
        if (Get(channel).Swallows)
        {
            return;
        }

        var rung = new Rung(_rung.Count + 1, channel, user, title, url, Now);
        _rung.Add(rung);
        _phones[(channel, user)] = [.. _phones.GetValueOrDefault((channel, user), []), rung];
        _more.TrySetResult();
        _more = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    /// <summary>Whether a token is good; null: it has run out.</summary>
    public bool? Knows(DeliveryChannel channel, string? token)
    {
        if (Get(channel).Expired && Tokens.Knows(channel, token ?? "") == true)
        {
            // The next one works: it is the old one that ran out.
            Faults = Faults with { Expired = false };
            Tokens.End(channel, token!);
        }

        return Tokens.Knows(channel, token ?? "");
    }

    /// <summary>What a provider calls the request that it is answering.</summary>
    public string NextRequestId() => $"req-{Interlocked.Increment(ref _requests)}";

    /// <summary>Sends a browser back with a code that says whose phone it is.</summary>
    public IResult Vouch(HttpRequest phone, string back, string state, string name = "code")
    {
        if (InHand(phone) is not { } user)
        {
            return ShowSignInForm(phone, "扫码登录");
        }

        var code = Guid.NewGuid().ToString("N");
        _codes[code] = user;
        return Results.Redirect($"{back}?{name}={code}&state={state}");
    }

    /// <summary>Who is signed in at the company in this browser.</summary>
    public static string? InHand(HttpRequest phone) => phone.Cookies[Hand] is { Length: > 0 } user ? user : null;

    /// <summary>Stands for the provider's own sign-in or QR code, and then goes on.</summary>
    public static IResult ShowSignInForm(HttpRequest browser, string title) =>
        Results.Content(
            $"""
            <!doctype html><html lang="zh-CN"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{title}</title>
            <form action="/tap" style="max-width: 20em; margin: 4em auto; font: 16px/2 system-ui"><h1>{title}（模拟）</h1>
            <label>你是谁？姓名或工号<br><input name="user" required autofocus></label>
            <input type="hidden" name="url" value="{WebUtility.HtmlEncode(
                browser.PathBase + browser.Path + browser.QueryString
            )}"> <button>登录</button></form>
            """,
            "text/html; charset=utf-8"
        );

    /// <summary>Whose phone it is; each code tells it once.</summary>
    public string? Holder(string code) => _codes.TryRemove(code, out var user) ? user : null;

    /// <summary>The same as a token for a header, which takes no Chinese name.</summary>
    public string? Ticket(string code) => Holder(code) is { } user ? Uri.EscapeDataString(user) : null;
}
