using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Organisation;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Grains.Notifications;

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
/// a minute to come; who has not then gets a message of their own.
/// </summary>
public sealed class Feishu(
    IOptions<FeishuOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ILogger<Feishu> log,
    RestoreHold? hold = null
) : Messenger(options.Value, hub.Value, hold, clock, log), IFeature
{
    private const int Few = 20;
    private readonly FeishuOptions _app = options.Value;

    public override Way Way => Way.Feishu;

    public override int AtOnce => 200;

    public override string Title => "飞书";

    protected override TimeSpan Doubt => TimeSpan.FromMinutes(1);

    protected override string Browser => "Lark";

    public override Uri Ask(string state) =>
        new(
            _app.Or(FeishuOptions.Host, "https://accounts.feishu.cn"),
            $"/open-apis/authen/v1/authorize?client_id={_app.App}"
                + $"&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&response_type=code&state={state}"
        );

    protected override async Task<Delivery> Deliver(IReadOnlyCollection<string> addresses, MessageCard card, Uri link)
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
        if (addresses.Count > Few && !card.Again)
        {
            var reply = await Post(
                "message/v4/batch_send/",
                new
                {
                    open_ids = addresses,
                    msg_type = "interactive",
                    card = shown,
                }
            );
            return new Delivery(
                null,
                (
                    Miss.Refused,
                    (reply.Checked().Body["data"]?["invalid_open_ids"] as JsonArray ?? []).Select(static id =>
                        (string)id!
                    )
                )
            );
        }

        var refused = new List<string>();
        foreach (var (sent, address) in addresses.Index())
        {
            var once = Convert.ToHexStringLower(
                SHA256.HashData(Encoding.UTF8.GetBytes($"{address} {card.Text} {card.Path}"))
            )[..32];
            Reply reply;
            try
            {
                reply = await Post(
                    "im/v1/messages?receive_id_type=open_id",
                    new
                    {
                        receive_id = address,
                        msg_type = "interactive",
                        content = JsonSerializer.Serialize(shown),
                        uuid = once,
                    }
                );
            }
            catch (Exception fault) when (IsAway(fault))
            {
                return Unanswered(fault, [address], addresses.Skip(sent + 1), refused);
            }

            // It does not know this person, or the app is not for them.
            if (reply.Code is 230001 or 230013 or 99992351)
            {
                refused.Add(address);
            }
            else if (reply.Code != 0)
            {
                throw new RefusedException(reply) { Reached = [.. addresses.Take(sent).Except(refused)] };
            }
        }

        return new Delivery(null, (Miss.Refused, refused));
    }

    protected override async Task<OutsidePerson?> Holder(string code)
    {
        var signed = await Read(
            Http.PostAsJsonAsync(
                Of("authen/v2/oauth/token"),
                new
                {
                    grant_type = "authorization_code",
                    client_id = _app.App,
                    client_secret = _app.Secret,
                    code,
                    redirect_uri = Back,
                }
            )
        );
        if ((string?)signed.Body["access_token"] is not { } theirs)
        {
            return null;
        }

        var who = (await Read(Send(HttpMethod.Get, "authen/v1/user_info", theirs))).Body["data"];
        // Its phone numbers are what an administrator entered, and nobody has verified them.
        return _app.Tenant.Length > 0 && (string?)who?["tenant_key"] == _app.Tenant
            ? new OutsidePerson((string?)who["open_id"] ?? "", (string?)who["employee_no"])
            : null;
    }

    protected override async Task<string> Token() =>
        (string)
            (
                await Read(
                    Http.PostAsJsonAsync(
                        Of("auth/v3/tenant_access_token/internal"),
                        new { app_id = _app.App, app_secret = _app.Secret }
                    )
                )
            )
                .Checked()
                .Body["tenant_access_token"]!;

    protected override bool IsStale(int code) => code is 99991661 or 99991663 or 99991677;

    private Task<Reply> Post(string call, object body) => Call(token => Send(HttpMethod.Post, call, token, body));

    private async Task<HttpResponseMessage> Send(HttpMethod method, string call, string token, object? body = null)
    {
        using var request = new HttpRequestMessage(method, Of(call))
        {
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
        };
        request.Content = body is null ? null : JsonContent.Create(body);
        return await Http.SendAsync(request);
    }

    private Uri Of(string call) => new(_app.Base, $"/open-apis/{call}");
}
