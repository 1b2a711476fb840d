using Grains.Notifications;
using Grains.Organisation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Web.Core;

namespace Web.Notifications;

/// <summary>The member's own inbox, and how far a summons has got.</summary>
[Tags("Inbox")]
[OpenToUnconfirmed]
public sealed class InboxRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapPost(
            "/me/inbox/read",
            async Task<Answer> (InboxReadRequest asked, HttpContext context, InboxService inbox) =>
                Shape.Id(asked.Place) && (asked.Until is not { } until || Moments.Is(until))
                    ? Answers.Done(
                        await inbox.Read(
                            context.User.Member(),
                            asked.Place,
                            asked.Until is { } shown ? DateTimeOffset.FromUnixTimeMilliseconds(shown) : null
                        )
                    )
                    : Rulebook.Invalid
        );
        api.MapGet(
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
        api.MapPost("/me/phone/quiet", async (QuietRequest asked, HttpContext context, InboxService inbox) =>
            Answers.Done(await inbox.Silence(context.User.Member(), asked.Starts, asked.Ends))
        );
        // Which channels have been set up: there is no button for others.
        api.MapGet("/channels", static (IEnumerable<IChannel> channels, Sms sms) =>
            Answers.Ok(
                (Way[])
                    [
                        .. channels.Where(static channel => channel.IsOn).Select(static channel => channel.Way).Order(),
                        .. sms.IsOn ? [Way.Sms] : (Way[])[],
                    ]
            )
        );
        api.MapPost(
            "/me/phone/code",
            async Task<Answer> (CodeRequest asked, HttpContext context, Addresses addresses) =>
            {
                var (refusal, wait) = await addresses.Ask(context.User.Member(), asked.Channel, asked.Address);
                return wait is { } again ? Answers.Refused(refusal!, again) : Answers.Done(refusal);
            }
        );
        api.MapPost("/me/phone/confirm", async (ConfirmRequest asked, HttpContext context, Addresses addresses) =>
            Answers.Done(await addresses.Confirm(context.User.Member(), asked.Channel, asked.Code))
        );
        api.MapPost("/me/phone/choose", async (ChooseRequest asked, HttpContext context, InboxService inbox) =>
            Answers.Done(await inbox.Choose(context.User.Member(), asked.Channel))
        );
        api.MapPost("/me/phone/forget", async (ForgetRequest asked, HttpContext context, Addresses addresses) =>
            Answers.Done(await addresses.Forget(context.User.Member(), asked.Channel))
        );
        api.MapGet("/me/phone/push", static async (WebPush push) => Answers.Ok(new PushKey(await push.Key())));
        api.MapPost("/me/phone/push", async (PushBrowser browser, HttpContext context, WebPush push) =>
            Answers.Done(await push.Add(context.User.Member(), browser))
        );
    }
}

/// <summary>A visible page has shown what the inbox says of this place.</summary>
/// <param name="Until">The hub's time (Unix milliseconds) up to which it was shown: a request that is late must not take what came after it. Absent: now.</param>
public sealed record InboxReadRequest(string? Place, [Optional] long? Until);

/// <summary>Asks for a code, to show that a mail address (<paramref name="Address"/>) or the phone on the roster is one's own.</summary>
public sealed record CodeRequest(Way Channel, [Optional] string? Address);

/// <summary>The code that came there.</summary>
public sealed record ConfirmRequest(Way Channel, string? Code);

/// <summary>Messages shall go to this account, although the employer may look on.</summary>
public sealed record ChooseRequest(Way Channel);

/// <summary>Nothing more shall go to this account.</summary>
public sealed record ForgetRequest(Way Channel);

/// <summary>The hub's public key, to which a browser binds its subscription.</summary>
public sealed record PushKey(string Key);

/// <summary>When the member's phone stays silent, in minutes of the day.</summary>
public sealed record QuietRequest(int Starts, int Ends);
