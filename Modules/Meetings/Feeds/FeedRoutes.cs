using Grains.Gatherings;
using Microsoft.AspNetCore.Http.Features;

namespace Modules.Meetings;

/// <param name="ClientId">Names the tap that opened it.</param>
/// <param name="Resume">The page still holds it. Refused if it was closed meanwhile.</param>
/// <param name="Sound">A screen brings the sound of its tab.</param>
/// <param name="Overtakes">The sender of a screen replaces a picture that is still on its way, and keeps to <c>rate</c> itself.</param>
internal sealed record FeedRequest(
    FeedKind? Kind,
    string? ClientId,
    bool Resume = false,
    bool Sound = false,
    bool Overtakes = false
);

internal sealed record FeedView(int Feed);

/// <summary>Sharing a screen or a camera (docs/api/pictures.md).</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class FeedRoutes : IRoutes
{
    private const string Binary = "application/octet-stream";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/feeds/plan", Plan);
        api.MapLazyGet("/guest/{id}/feeds/plan", Plan).AllowAnonymous();
        api.MapLazyPost("/gatherings/{id}/feeds", Open);
        api.MapLazyPost("/guest/{id}/feeds", Open).AllowAnonymous();
        api.MapLazyDelete("/gatherings/{id}/feeds/{feed}", Close);
        api.MapLazyDelete("/guest/{id}/feeds/{feed}", Close).AllowAnonymous();
        Sending(api.MapLazyPost("/gatherings/{id}/feeds/{feed}/frames", Show));
        Sending(api.MapLazyPost("/guest/{id}/feeds/{feed}/frames", Show)).AllowAnonymous();
        Sending(api.MapLazyPost("/gatherings/{id}/feeds/sound", Sound));
        Sending(api.MapLazyPost("/guest/{id}/feeds/sound", Sound)).AllowAnonymous();
    }

    private static RouteHandlerBuilder Sending(RouteHandlerBuilder route)
    {
        route.Takes<Stream>(Binary);
        return route.DisableRateLimiting();
    }

    private static async Task<Answer<TrafficPlan>> Plan(StageCaller? caller, TrafficPlanner planner) =>
        caller is null ? CommonRefusals.NotFound : await planner.Plan(caller);

    private static async Task<Answer<FeedView>> Open(FeedRequest request, StageCaller? caller, ILiveRooms rooms)
    {
        if (caller is null || request.Kind is not { } kind || !Enum.IsDefined(kind))
        {
            return caller is null ? CommonRefusals.NotFound : CommonRefusals.Invalid;
        }

        var open = new OpenFeed(caller.Actor, kind, request.ClientId ?? "", request.Resume, request.Sound)
        {
            Overtakes = request.Overtakes,
        };
        var opened = await rooms.Submit(caller.Id, open);
        return opened.Refusal is { } refusal ? refusal : new FeedView((int)opened.Seq);
    }

    private static async Task<Answer> Close(int feed, StageCaller? caller, ILiveRooms rooms) =>
        caller is null
            ? CommonRefusals.NotFound
            : Answers.Done((await rooms.Submit(caller.Id, new CloseFeed(caller.Actor, feed))).Refusal);

    private static async Task<Answer<FeedStatus>> Show(
        int feed,
        FeedSender? sender,
        HttpContext context,
        Throttle throttle,
        IGrainFactory grains
    )
    {
        // The room limits an open feed. Here only what it refuses is counted.
        var counted = sender is null ? Throttle.AddressOf(context) : $"show {sender.Member}";
        var answer =
            throttle.IsSpent(counted) ? new FeedAnswer(CommonRefusals.TooMany)
            : sender is null ? new FeedAnswer(CommonRefusals.NotFound)
            : await grains
                .GetGrain<IFeedGrain>(sender.Gathering)
                .SendFrame(sender.Member, feed, await ReadAsync(context, FeedLimits.MaxFrameBytes));
        if (answer.Refusal is not { } refusal)
        {
            return answer.Status!;
        }

        throttle.Allows(counted);
        // HTTP/2 has no such header, and ends an unread request by itself.
        context.Response.Headers.Connection = HttpProtocol.IsHttp2(context.Request.Protocol) ? null : "close";
        return refusal;
    }

    private static async Task<Answer> Sound(
        FeedSender? sender,
        HttpContext context,
        Throttle throttle,
        IGrainFactory grains
    )
    {
        if (!throttle.Allows(sender is null ? Throttle.AddressOf(context) : $"show sound {sender.Member}"))
        {
            return CommonRefusals.TooMany;
        }

        if (sender is null)
        {
            return CommonRefusals.NotFound;
        }

        var packets = await ReadAsync(context, SoundPackets.MaxBytes);
        if (SoundPackets.Count(packets, out _) == 0)
        {
            return VoiceRefusals.Packets;
        }

        await grains.GetGrain<IGatheringGrain>(sender.Gathering).PlaySound(sender.Member, packets);
        return Answers.Done(null);
    }

    /// <summary>One byte more than <paramref name="max"/> at most, which shows that it is too much.</summary>
    private static async Task<byte[]> ReadAsync(HttpContext context, int max)
    {
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            // More than the limit, so that the sender of a larger frame can still read the refusal.
            size.MaxRequestBodySize = 16 * FeedLimits.MaxFrameBytes;
        }

        var bytes = new byte[Math.Min(context.Request.ContentLength ?? long.MaxValue, max + 1)];
        var length = await context.Request.Body.ReadAtLeastAsync(
            bytes,
            bytes.Length,
            throwOnEndOfStream: false,
            context.RequestAborted
        );
        return length == bytes.Length ? bytes : bytes[..length];
    }
}

/// <summary>
/// Who sends frames into the gathering in the route. For a member it reads nothing from the database, because the room takes
/// frames only for that person's open feed.
/// </summary>
internal sealed record FeedSender(string Gathering, string Member)
{
    public static async ValueTask<FeedSender?> BindAsync(HttpContext context)
    {
        if (!context.Request.Path.StartsWithSegments("/api/guest"))
        {
            var id = (string)context.Request.RouteValues["id"]!;
            return RoomId.IsMeeting(id) ? new FeedSender(id, context.User.Member()) : null;
        }

        // Their page is in the background while they share, and this keeps their seat.
        return
            await GuestCaller.BindAsync(context) is { } guest
            && (await guest.Submit(static actor => new GuestHere(actor))).Refusal?.Rule != CommonRefusals.NotFound.Rule
            ? new FeedSender(guest.Gathering, guest.Actor.Member)
            : null;
    }
}
