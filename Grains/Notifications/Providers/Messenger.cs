using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Organisation;
using Microsoft.Extensions.Logging;

namespace Grains.Notifications;

/// <summary>An app of the company in a messenger. Without <see cref="Secret"/> the channel is off.</summary>
/// <remarks>Which company it is can be said on the server only. With a company of their own, an operator could sign in as any member.</remarks>
public abstract class MessengerOptions : IChannelSettings
{
    /// <summary>
    /// Where its interface is; companies that host it themselves have another address. https, or this machine.
    /// </summary>
    public abstract Uri Base { get; set; }

    public string Secret { get; set; } = "";

    /// <summary>What names the app at the provider, beside its secret.</summary>
    private protected abstract (string Setting, bool IsSet)[] Named { get; }

    /// <summary>At most the company is named, and the console may add the rest.</summary>
    private protected virtual bool AwaitsConsole => false;

    IEnumerable<string> IChannelSettings.Faults(string name) =>
        [
            .. IsSafe ? [] : (string[])[$"{name}:Base has to begin with https://"],
            .. AwaitsConsole ? [] : SettingFaults.Missing(name, [.. Named, (nameof(Secret), Secret.Length > 0)]),
        ];

    internal bool IsSafe => Base.Scheme == Uri.UriSchemeHttps || Base is { IsLoopback: true, Scheme: "http" };

    /// <summary>
    /// One of the provider's other addresses. Companies that host it have everything at <see cref="Base"/>.
    /// </summary>
    internal Uri Or(string usual, string other) => Base.Host == usual ? new Uri(other) : Base;
}

/// <summary>
/// Messages through an app in a company's messenger, which also says who holds a phone. After a refusal of the whole call
/// nobody asks again before the time is up, so a provider that is away costs a few calls and not one for each hundred people.
/// </summary>
public abstract partial class Messenger(
    MessengerOptions options,
    InboxOptions hub,
    RestoreHold? hold,
    TimeProvider clock,
    ILogger log
) : IChannel, IProvider, ITriable
{
    private static readonly TimeSpan Busy = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Away = TimeSpan.FromSeconds(10);
    protected static readonly HttpClient Http = ProviderCalls.Create();

    private readonly ILogger _log = log;
    private string? _token;
    private DateTimeOffset _until;
    private string? _why;

    public abstract Way Way { get; }

    public Provider Provider => Enum.Parse<Provider>(Way.ToString());

    public abstract int AtOnce { get; }

    public bool IsOn => options is { Secret.Length: > 0, IsSafe: true };

    /// <summary>Seals what only this app can have said.</summary>
    public string Secret => options.Secret;

    /// <summary>
    /// Where links of its messages lead, and with <c>/back</c> where people return to once it has said who they are.
    /// </summary>
    public string Entrance => $"/api/sign-in/{Way}".ToLowerInvariant();

    /// <summary>As people know it.</summary>
    public abstract string Title { get; }

    /// <summary>What its own browser calls itself.</summary>
    protected abstract string Browser { get; }

    protected Uri Back => new(hub.Url, Entrance + "/back");

    public async Task<Delivery> Send(IReadOnlyCollection<string> addresses, MessageCard card)
    {
        if (hold is not null && await hold.IsOn())
        {
            return Delivery.Held(addresses);
        }

        if (clock.Now() < _until)
        {
            return new Delivery(_until, (Miss.Away, addresses)) { Why = _why };
        }

        try
        {
            return await Deliver(
                addresses,
                card.About is { } about ? card with { Text = $"{card.Text} · {about}" } : card,
                new Uri(hub.Url, card.ForOperator ? card.Path : $"{Entrance}?to={card.Path}")
            );
        }
        catch (RefusedException refused)
        {
            var stranger = Stranger(refused);
            if (stranger is not null)
            {
                LogStranger(Title, stranger);
            }
            else
            {
                LogRefused(Title, refused.Code);
            }

            (_until, _why) = (clock.Now() + (refused.Wait ?? Busy), $"{refused.Code} {stranger}".Trim());
            return new Delivery(_until, (Miss.Away, addresses.Except(refused.Reached))) { Why = _why };
        }
        catch (Exception fault) when (IsAway(fault))
        {
            return Unanswered(fault, addresses, [], []);
        }
    }

    public async Task<string?> Try()
    {
        try
        {
            await Token();
            return null;
        }
        catch (RefusedException refused)
        {
            return Stranger(refused) is { } address
                ? $"{Title} does not let this hub in: add {address} to 企业可信IP of the app"
                : $"{Title} refuses the app with {refused.Code}";
        }
        catch (Exception fault) when (IsAway(fault))
        {
            return $"what answers at {options.Base.Host} is not {Title}, or is out of order";
        }
    }

    public bool IsOwnApp(string browser) => browser.Contains(Browser, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Whether a browser can say who holds the phone. The simulator's phones are tabs of any browser.
    /// </summary>
    public bool Holds(string browser) => options.Base.IsLoopback || IsOwnApp(browser);

    /// <summary>Where the app says who holds the phone, and comes back from with a code.</summary>
    /// <param name="state">Letters and digits.</param>
    public abstract Uri Ask(string state);

    Task<Uri?> IProvider.Ask(string state, string verifier, bool inApp) =>
        Task.FromResult<Uri?>(inApp ? Ask(state) : Scan(state));

    public async Task<OutsidePerson?> Who(string code, string verifier)
    {
        try
        {
            return await Holder(code) is { Subject.Length: > 0 } person ? person : null;
        }
        catch (Exception fault) when (IsAway(fault) || fault is RefusedException)
        {
            LogAway(Title, fault.GetType().Name);
            return null;
        }
    }

    /// <summary>How long to wait before who may have got a message gets it again.</summary>
    protected virtual TimeSpan Doubt => Away;

    /// <param name="asked">Whom the call was for.</param>
    /// <param name="left">Who would have come after them.</param>
    protected Delivery Unanswered(
        Exception fault,
        IReadOnlyCollection<string> asked,
        IEnumerable<string> left,
        IEnumerable<string> refused
    )
    {
        LogAway(Title, fault.GetType().Name);
        (_until, _why) = (clock.Now() + Away, null);
        return ProviderCalls.IsUnsent(fault)
            ? new Delivery(_until, (Miss.Refused, refused), (Miss.Away, [.. asked, .. left]))
            : new Delivery(clock.Now() + Doubt, (Miss.Refused, refused), (Miss.Unsure, asked), (Miss.Away, left));
    }

    protected abstract Task<Delivery> Deliver(IReadOnlyCollection<string> addresses, MessageCard card, Uri link);

    protected abstract Task<OutsidePerson?> Holder(string code);

    /// <summary>The page with a QR code to scan with the app. Most show one at the same address.</summary>
    protected virtual Uri Scan(string state) => Ask(state);

    /// <summary>A new token of the app. The provider gives all web nodes the same one.</summary>
    protected abstract Task<string> Token();

    /// <summary>The token has run out before its time.</summary>
    protected abstract bool IsStale(int code);

    /// <summary>The hub's address, where the app does not let it in; null: it is something else.</summary>
    protected virtual string? Stranger(RefusedException refused) => null;

    /// <summary>Calls with the app's token; where that has run out, once more with a new one.</summary>
    protected async Task<Reply> Call(Func<string, Task<HttpResponseMessage>> call)
    {
        for (var fresh = _token is null; ; fresh = true)
        {
            if (fresh)
            {
                try
                {
                    _token = await Token();
                }
                catch (Exception fault) when (IsAway(fault))
                {
                    throw new HttpRequestException(HttpRequestError.ConnectionError, inner: fault);
                }
            }

            var reply = await Read(call(_token!));
            if (fresh || !IsStale(reply.Code))
            {
                return reply;
            }
        }
    }

    protected static async Task<Reply> Read(Task<HttpResponseMessage> call)
    {
        using var answer = await call;
        if ((int)answer.StatusCode >= 500)
        {
            answer.EnsureSuccessStatusCode();
        }

        var body = JsonNode.Parse(await answer.Content.ReadAsStringAsync()) as JsonObject ?? throw new JsonException();
        var wait = answer.Headers.TryGetValues("x-ogw-ratelimit-reset", out var reset) ? reset.First() : null;
        return new Reply(
            (int?)(body["errcode"] ?? body["code"]) ?? (answer.IsSuccessStatusCode ? 0 : (int)answer.StatusCode),
            body,
            wait is null ? null : TimeSpan.FromSeconds(double.Parse(wait, CultureInfo.InvariantCulture))
        );
    }

    protected static bool IsAway(Exception fault) =>
        fault
            is HttpRequestException
                or OperationCanceledException
                or JsonException
                or InvalidOperationException
                or FormatException;

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{Title} does not let this hub in: add {Address} to 企业可信IP of the app"
    )]
    private partial void LogStranger(string title, string address);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Title} refuses messages with {Code}; they are sent again later"
    )]
    private partial void LogRefused(string title, int code);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Title} does not answer: {Fault}")]
    private partial void LogAway(string title, string fault);

    /// <summary>What a call answered.</summary>
    /// <param name="Wait">As long as the provider wants to be left alone.</param>
    protected sealed record Reply(int Code, JsonObject Body, TimeSpan? Wait)
    {
        public Reply Checked() => Code == 0 ? this : throw new RefusedException(this);
    }

    /// <summary>The provider is not accepting messages for anyone right now.</summary>
    protected sealed class RefusedException(Reply reply) : Exception
    {
        public int Code => reply.Code;

        public override string Message => (string?)(reply.Body["errmsg"] ?? reply.Body["msg"]) ?? "";

        public TimeSpan? Wait => reply.Wait;

        /// <summary>Whoever got it before.</summary>
        public IReadOnlyCollection<string> Reached { get; init; } = [];
    }
}
