using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>An app in 飞书.</summary>
[Section("Feishu", Applies.AfterRestart)]
public sealed class FeishuOptions : MessengerOptions
{
    public const string Host = "open.feishu.cn";

    /// <inheritdoc />
    public override Uri Base { get; set; } = new($"https://{Host}");

    public string App { get; set; } = "";

    /// <summary>
    /// The company's tenant_key. Without it nobody signs in from 飞书: guests of other companies could.
    /// </summary>
    [Applies(Applies.OnServer)]
    public string Tenant { get; set; } = "";

    private protected override (string Setting, bool IsSet)[] Named => [(nameof(App), App.Length > 0)];
}

/// <summary>
/// 飞书. Addresses are open_ids. A few people get a message each, under an id by which it drops what comes twice; more get
/// one together, which it cannot tell from another and of which it says nothing later. Where its answer is lost, people have
/// a minute to come; who has not then gets a message of their own. Batches wait in a queue, so a summons to a branch goes
/// to each by itself.
/// </summary>
public sealed class Feishu(
    IOptions<FeishuOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ProviderErrors errors,
    RestoreHold? hold = null
) : Messenger(options.Value, hub.Value, hold, errors, clock), IFeature
{
    internal const string SendToMany = "im:message:send_multi_users";

    /// <summary>The code for more than five messages a second to one person.</summary>
    internal const string PersonBusy = "230020";
    private const int Few = 20;

    /// <summary>The most people who get a summons each.</summary>
    private const int LargeBranch = 100;

    /// <summary>Any one of each will do.</summary>
    private static readonly string[] SendToOne = ["im:message:send_as_bot", "im:message", "im:message:send"];
    private static readonly string[] ReadEmployee =
    [
        "contact:user.employee:readonly",
        "contact:contact:readonly_as_app",
        "contact:contact:access_as_app",
        "contact:contact:readonly",
    ];

    private static readonly ProviderUse Batches = new("Feishu/batches", "飞书群发", "Feishu batches");
    private static readonly ProviderUse Company = new("Feishu/tenant", "飞书登录", "Feishu sign-in");
    private readonly FeishuOptions _app = options.Value;

    /// <summary>It takes 50 single messages a second and 1,000 a minute. The rest of each is left to other messages.</summary>
    private readonly CallPace _summonses = new(40, TimeSpan.FromSeconds(1.1), clock);
    private readonly SlidingBudget _branches = new(500, TimeSpan.FromMinutes(1));

    public override DeliveryChannel Way => DeliveryChannel.Feishu;

    public override int AtOnce => 200;

    public override string Title => "飞书";

    /// <summary>It takes 50 sign-ins a second, so a crowd would have to queue.</summary>
    public override bool SignsInSilently => false;

    private protected override TimeSpan Doubt => TimeSpan.FromMinutes(1);

    private protected override string Browser => "Lark";

    public override Uri BuildSignInUrl(string state) =>
        new(
            _app.Or(FeishuOptions.Host, "https://accounts.feishu.cn"),
            $"/open-apis/authen/v1/authorize?client_id={_app.App}"
                + $"&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&response_type=code&state={state}"
        );

    private protected override async Task<Delivery> Deliver(
        IReadOnlyCollection<string> addresses,
        MessageCard card,
        Uri link
    )
    {
        var shown = new
        {
            header = new { title = new { tag = "plain_text", content = card.Text } },
            elements = new[]
            {
                new
                {
                    tag = "action",
                    actions = new[]
                    {
                        new
                        {
                            tag = "button",
                            type = "primary",
                            url = link,
                            text = new { tag = "plain_text", content = "点击查看" },
                        },
                    },
                },
            },
        };
        if (!GoesToEach(addresses.Count, card) && await SendTogether(addresses, shown) is { } delivery)
        {
            return delivery;
        }

        // Side by side, so that nobody waits for the answer about somebody else.
        var (content, each) = (JsonSerializer.Serialize(shown), new ConcurrentQueue<Delivery>());
        await Parallel.ForEachAsync(
            addresses,
            new ParallelOptions { MaxDegreeOfParallelism = Few },
            async (address, _) => each.Enqueue(await (card.IsUrgent ? _summonses.Run(() => To(address)) : To(address)))
        );
        return Delivery.Combine([.. each]);

        async Task<Delivery> To(string address) =>
            (card.ForOperator ? null : Paused([address])) ?? await SendTo(address, card, content);
    }

    private bool GoesToEach(int people, MessageCard card) =>
        people <= Few
        || card.Again
        || (card.IsUrgent && people <= LargeBranch && _branches.Take(people, Clock.Now()) is null);

    /// <summary>Null where only this kind of call is refused, such as for want of its permission.</summary>
    private async Task<Delivery?> SendTogether(IReadOnlyCollection<string> addresses, object card)
    {
        var reply = await Post(
            "message/v4/batch_send/",
            new
            {
                open_ids = addresses,
                msg_type = "interactive",
                card,
            }
        );
        if (!reply.IsOk && ErrorOf(reply) is { Kind: ProviderErrorKind.Lasting or ProviderErrorKind.Individual } error)
        {
            await Errors.Note(Batches, error);
            return null;
        }

        var invalid = Checked(reply).Body["data"]?["invalid_open_ids"] as JsonArray ?? [];
        await Errors.Works(Batches);
        await Errors.Works(Messages);
        return new Delivery(null, (Miss.Refused, invalid.Select(static id => $"{id}")));
    }

    private async Task<Delivery> SendTo(string address, MessageCard card, string content)
    {
        var uuid = Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{address} {card.Text} {card.Path}"))
        )[..32];
        try
        {
            var message = new
            {
                receive_id = address,
                msg_type = "interactive",
                content,
                uuid,
            };
            Checked(await Post("im/v1/messages?receive_id_type=open_id", message));
        }
        catch (Exception fault) when (IsProviders(fault))
        {
            return await Failed(fault, [address], pauses: ConcernsEverybody(fault));
        }

        await Errors.Works(Messages);
        return Delivery.ToAll;
    }

    /// <summary>Only what is known to. An unknown code, or a missing answer, may be about this one person.</summary>
    private bool ConcernsEverybody(Exception fault) =>
        fault is RefusedException { Reply: var reply }
            ? reply.Code != PersonBusy && Explain(reply) is not null
            : fault is NoTokenException || ProviderCalls.IsUnsent(fault);

    private protected override async Task<OutsidePerson?> Holder(string code)
    {
        var grant = new
        {
            grant_type = "authorization_code",
            client_id = _app.App,
            client_secret = _app.Secret,
            code,
            redirect_uri = Back,
        };
        var signed = await Patiently(() =>
            MessengerReply.Read(Http.PostAsJsonAsync(Load("authen/v2/oauth/token"), grant))
        );
        var theirs = $"{signed.Field("access_token")}";
        var who = (
            await Patiently(() => MessengerReply.Read(Send(HttpMethod.Get, "authen/v1/user_info", theirs)))
        ).Field("data");
        var tenant = (string?)who["tenant_key"];
        if (_app.Tenant.Length == 0)
        {
            await Errors.Note(Company, MessengerErrors.NoTenant(tenant));
            return null;
        }

        if (tenant != _app.Tenant)
        {
            await Errors.Note(Company, MessengerErrors.OtherTenant(tenant));
            return null;
        }

        await Errors.Works(Company);
        // Its phone numbers are what an administrator entered, and nobody has verified them.
        return new OutsidePerson((string?)who["open_id"] ?? "", (string?)who["employee_no"]);
    }

    /// <summary>A message to one person needs fewer permissions than a summons, so 发给自己 does not show them all.</summary>
    private protected override async Task<ProbeResult> Examine()
    {
        const int Granted = 1;
        var bot = await Get("bot/v3/info");
        var listed = await Get("application/v6/scopes");
        if (bot.Status == HttpStatusCode.NotFound || listed.Status == HttpStatusCode.NotFound)
        {
            return new ProbeResult(
                null,
                new Bilingual(
                    "密钥有效，但该服务器不提供应用的权限列表",
                    "it takes the secret, but this server does not list the app's permissions"
                )
            );
        }

        Checked(bot);
        var granted = (Checked(listed).Body["data"]?["scopes"] as JsonArray ?? [])
            .Where(static scope => (int?)scope?["grant_status"] == Granted)
            .Select(static scope => $"{scope!["scope_name"]}")
            .ToHashSet();
        string[][] needed = [SendToOne, [SendToMany]];
        if (needed.Where(any => !granted.Overlaps(any)).Select(static any => any[0]).ToList() is [_, ..] lacking)
        {
            return new ProbeResult(
                new Bilingual(
                    $"应用缺少权限 {string.Join("、", lacking)}",
                    $"the app lacks the permission {string.Join(" and ", lacking)}"
                )
            );
        }

        if (_app.Tenant.Length == 0)
        {
            return new ProbeResult(
                null,
                new Bilingual(
                    "可以发消息，但没有设置 Feishu:Tenant，无法从飞书登录",
                    "it takes messages, but without Feishu:Tenant nobody signs in from there"
                )
            );
        }

        return granted.Overlaps(ReadEmployee)
            ? ProbeResult.Well
            : new ProbeResult(
                null,
                new Bilingual(
                    $"缺少权限 {ReadEmployee[0]}，读不到工号，每位成员须输入一次密码",
                    $"without the permission {ReadEmployee[0]} it tells no 工号, so each member types the password once"
                )
            );
    }

    private protected override async Task<(string Text, TimeSpan Left)> Token()
    {
        var app = new { app_id = _app.App, app_secret = _app.Secret };
        var reply = Checked(
            await MessengerReply.Read(Http.PostAsJsonAsync(Load("auth/v3/tenant_access_token/internal"), app))
        );
        return ($"{reply.Field("tenant_access_token")}", TimeSpan.FromSeconds((int)reply.Field("expire")));
    }

    private protected override bool IsStale(string code) =>
        code is "99991661" or "99991663" or "99991665" or "99991677";

    private protected override ProviderError? Explain(MessengerReply reply) => MessengerErrors.OfFeishu(reply);

    private Task<MessengerReply> Get(string call) => Call(token => Send(HttpMethod.Get, call, token));

    private Task<MessengerReply> Post(string call, object body) =>
        Call(token => Send(HttpMethod.Post, call, token, body));

    private async Task<HttpResponseMessage> Send(HttpMethod method, string call, string token, object? body = null)
    {
        using var request = new HttpRequestMessage(method, Load(call))
        {
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
        };
        request.Content = body is null ? null : JsonContent.Create(body);
        return await Http.SendAsync(request);
    }

    private Uri Load(string call) => new(_app.Base, $"/open-apis/{call}");
}
