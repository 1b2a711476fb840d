using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>The member's own inbox, and how far a summons has got.</summary>
[Tags("Inbox")]
[OpenToUnconfirmed]
public sealed class InboxRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
            "/me/inbox/read",
            async Task<Answer> (InboxReadRequest request, HttpContext context, InboxService inbox) =>
                Shape.Id(request.Place) && (request.Until is not { } until || Moments.Is(until))
                    ? Answers.Done(
                        await inbox.Read(
                            context.User.Member(),
                            request.Place,
                            request.Until is { } shown ? DateTimeOffset.FromUnixTimeMilliseconds(shown) : null
                        )
                    )
                    : CommonRefusals.Invalid
        );
        api.MapLazyGet(
            "/me/phone",
            async (HttpContext context, InboxService inbox, IGrainFactory grains, CancellationToken cancellation) =>
                Answers.Ok(
                    await inbox.Phone(
                        context.User.Member(),
                        (await grains.GetGrain<IOwnStateGrain>(context.User.Member()).Read()).Muted,
                        cancellation
                    )
                )
        );
        api.MapLazyPost("/me/phone/quiet", async (QuietRequest request, HttpContext context, InboxService inbox) =>
            Answers.Done(await inbox.Silence(context.User.Member(), request.Starts, request.Ends))
        );
        // Which channels have been set up: there is no button for others.
        api.MapLazyGet("/channels", static (IEnumerable<IChannel> channels, Sms sms) =>
            Answers.Ok(
                (DeliveryChannel[])
                    [
                        .. channels.Where(static channel => channel.IsOn).Select(static channel => channel.Way).Order(),
                        .. sms.IsOn ? [DeliveryChannel.Sms] : (DeliveryChannel[])[],
                    ]
            )
        );
        api.MapLazyPost(
            "/me/phone/code",
            async Task<Answer> (CodeRequest request, HttpContext context, Addresses addresses) =>
            {
                var (refusal, wait) = await addresses.RequestCode(
                    context.User.Member(),
                    request.Channel,
                    request.Address
                );
                return wait is { } again ? Answers.Refused(refusal!, again) : Answers.Done(refusal);
            }
        );
        api.MapLazyPost("/me/phone/confirm", async (ConfirmRequest request, HttpContext context, Addresses addresses) =>
            Answers.Done(await addresses.Confirm(context.User.Member(), request.Channel, request.Code))
        );
        api.MapLazyPost("/me/phone/choose", async (ChooseRequest request, HttpContext context, InboxService inbox) =>
            Answers.Done(await inbox.Choose(context.User.Member(), request.Channel))
        );
        api.MapLazyPost("/me/phone/forget", async (ForgetRequest request, HttpContext context, Addresses addresses) =>
            Answers.Done(await addresses.Forget(context.User.Member(), request.Channel))
        );
        api.MapLazyGet("/me/phone/push", static async (WebPush push) => Answers.Ok(new PushKey(await push.Key())));
        api.MapLazyPost("/me/phone/push", async (PushBrowser browser, HttpContext context, WebPush push) =>
            Answers.Done(await push.Add(context.User.Member(), browser))
        );
    }
}

/// <summary>A visible page has shown what the inbox says of this place.</summary>
/// <param name="Until">The hub's time (Unix milliseconds) up to which it was shown: a request that is late must not take what came after it. Absent: now.</param>
public sealed record InboxReadRequest(string? Place, [Optional] long? Until);

/// <summary>Asks for a code, to show that a mail address (<paramref name="Address"/>) or the phone on the roster is one's own.</summary>
public sealed record CodeRequest(DeliveryChannel Channel, [Optional] string? Address);

/// <summary>The code that came there.</summary>
public sealed record ConfirmRequest(DeliveryChannel Channel, string? Code);

/// <summary>Messages shall go to this account, although the employer may look on.</summary>
public sealed record ChooseRequest(DeliveryChannel Channel);

/// <summary>Nothing more shall go to this account.</summary>
public sealed record ForgetRequest(DeliveryChannel Channel);

/// <summary>The hub's public key, to which a browser binds its subscription.</summary>
public sealed record PushKey(string Key);

/// <summary>When the member's phone stays silent, in minutes of the day.</summary>
public sealed record QuietRequest(int Starts, int Ends);
