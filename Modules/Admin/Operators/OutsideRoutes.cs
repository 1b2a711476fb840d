using Platform.Notifications;

namespace Modules.Admin;

/// <summary>
/// What leaves the hub, for operators: how its channels do, and the programs that are told what happens.
/// </summary>
[Tags("Admin")]
internal sealed class OutsideRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        // Alarms concern every duty, so every operator keeps addresses and tries them.
        var anyone = api.MapAdmin();
        anyone.MapLazyGet(
            "/channels",
            static async (
                Operating caller,
                ChannelHealth health,
                Alarms alarms,
                ProviderErrors errors,
                CancellationToken cancellation
            ) =>
                Answers.Ok(
                    new ChannelsView(
                        [.. await health.Read(cancellation)],
                        [.. await alarms.AddressesOf(caller.Operator.Id, cancellation)],
                        [.. await errors.Read(cancellation)]
                    )
                )
        );
        anyone.MapLazyPost(
            "/channels/address",
            static async (AddressRequest request, Operating caller, Alarms alarms) =>
                Answers.Done(await alarms.SetAddress(caller, request.Channel, request.Address?.Trim() ?? ""))
        );
        anyone.MapLazyPost("/channels/try", static async (TryRequest request, Operating caller, Alarms alarms) =>
            Answers.Ok(
                await (request.Browser is { } browser ? alarms.Try(browser) : alarms.Try(caller, request.Channel))
            )
        );
        anyone.MapLazyGet("/channels/push", static async (WebPush push) => Answers.Ok(new PushKey(await push.Key())));

        var security = api.MapAdmin(Duty.Security);
        security.MapLazyGet("/webhooks", static async (Webhooks webhooks, CancellationToken cancellation) =>
            Answers.Ok(await webhooks.Read(cancellation))
        );
        security
            .MapLazyPost(
                "/webhooks",
                static async Task<Answer<WebhookSecret>> (
                    WebhookRequest request,
                    Operating caller,
                    Webhooks webhooks
                ) =>
                {
                    var (refusal, made) = await webhooks.Add(caller.Operator.Id, request.Url);
                    return refusal is null ? Answers.Created(made!) : refusal;
                }
            )
            .Creates();
        security.MapLazyPost("/webhooks/{id}/resume", static async (string id, Operating caller, Webhooks webhooks) =>
            Answers.Done(await webhooks.Resume(caller.Operator.Id, id))
        );
        security.MapLazyDelete("/webhooks/{id}", static async (string id, Operating caller, Webhooks webhooks) =>
            Answers.Done(await webhooks.Remove(caller.Operator.Id, id))
        );
    }
}

/// <summary>How the channels that are set up did within the last day, and where they reach the caller.</summary>
/// <param name="Errors">What providers have refused within the last week, also for sign-ins and payments.</param>
internal sealed record ChannelsView(
    ChannelFigures[] Channels,
    OperatorAddress[] Addresses,
    NotedProviderError[] Errors
);

/// <summary>The operator's own id at a messenger, mail address or phone number. Empty: none.</summary>
internal sealed record AddressRequest(DeliveryChannel Channel, string? Address);

/// <summary>Sends a message on this channel to the operator's own address, or for web push to this browser.</summary>
internal sealed record TryRequest(DeliveryChannel Channel, [Optional] PushBrowser? Browser);

/// <summary>Where a program takes calls, signed by Standard Webhooks.</summary>
internal sealed record WebhookRequest(string? Url);
