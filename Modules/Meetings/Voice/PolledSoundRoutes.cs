using Grains.Gatherings;

namespace Modules.Meetings;

/// <param name="Last">To be sent as <c>after</c> next time, to any web node.</param>
/// <param name="Packets">Base64 of what has come since, within the last second.</param>
public sealed record SoundView(long Last, Microphone[] Open, string Packets);

/// <param name="ClientId">Names the tap that opened it.</param>
internal sealed record GuestMicrophone(string? ClientId, bool Resume = false);

internal sealed record GuestMicrophoneView(int Number);

/// <param name="Packets">Base64.</param>
internal sealed record GuestSound(string? Packets);

/// <summary>Sound for pages without a live connection: the hall's screen and guests ask several times a second.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class PolledSoundRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/hall/sound", HearAsOfficer).Shows(Shown.Speech).DisableRateLimiting();
        api.MapLazyGet("/hall/sound", HearAsScreen).Shows(Shown.Speech).AllowAnonymous().DisableRateLimiting();
        api.MapLazyGet("/guest/{id}/sound", HearAsGuest).Shows(Shown.Speech).AllowAnonymous().DisableRateLimiting();
        api.MapLazyPost("/guest/{id}/sound", Speak).AllowAnonymous().DisableRateLimiting();
        api.MapLazyPost("/guest/{id}/microphone", Open).AllowAnonymous();
        api.MapLazyDelete("/guest/{id}/microphone/{number}", Close).AllowAnonymous();
    }

    private static async Task<Answer<SoundView>> HearAsOfficer(
        Entrance? entrance,
        HttpContext context,
        PolledSound sound,
        long after = 0
    ) =>
        entrance is { Officer: false }
            ? RightRefusals.OfficerOnly
            : await sound.Hear(context, entrance?.Actor.Member, entrance?.Id, after);

    private static async Task<Answer<SoundView>> HearAsScreen(
        HttpContext context,
        HallScreens screens,
        PolledSound sound,
        long after = 0
    )
    {
        var token = context.Request.ReadCookie(HallRoutes.Cookie);
        var screen = token is null ? null : await screens.Find(token);
        return await sound.Hear(context, token, screen?.Gathering, after);
    }

    private static async Task<Answer<SoundView>> HearAsGuest(
        GuestCaller? guest,
        HttpContext context,
        PolledSound sound,
        long after = 0
    )
    {
        // As in any other way of following the room, a guest who listens is counted and seen.
        if (guest is not null && (await guest.Submit(static actor => new GuestHere(actor))).Refusal is { } refusal)
        {
            return refusal;
        }

        return await sound.Hear(context, guest?.Actor.Member, guest?.Gathering, after);
    }

    private static async Task<Answer<GuestMicrophoneView>> Open(GuestMicrophone request, GuestCaller? guest)
    {
        if (guest is null)
        {
            return CommonRefusals.NotFound;
        }

        var opened = await guest.Submit(actor => new OpenMicrophone(actor, "", request.ClientId ?? "", request.Resume));
        return opened.Refusal is { } refusal ? refusal : new GuestMicrophoneView((int)opened.Seq);
    }

    private static async Task<Answer> Close(int number, GuestCaller? guest) =>
        guest is null
            ? CommonRefusals.NotFound
            : Answers.Done((await guest.Submit(actor => new CloseMicrophone(actor, number))).Refusal);

    private static Answer Speak(
        GuestSound request,
        GuestCaller? guest,
        HttpContext context,
        PolledSound sound,
        IGrainFactory grains
    ) =>
        sound.Speak(context, guest?.Actor.Member, request, (member, packets) =>
            grains.GetGrain<IGatheringGrain>(guest!.Gathering).PlaySound(member, packets)
        );
}

internal sealed class PolledSound(ILiveRooms rooms, Throttle throttle) : IWebFeature
{
    /// <summary>Counted by listener and apart from their other requests, because a whole hall may share one address.</summary>
    /// <param name="gathering">Null if the caller has none to hear.</param>
    public async Task<Answer<SoundView>> Hear(HttpContext context, string? listener, string? gathering, long after)
    {
        if (!throttle.Allows(gathering is null ? Throttle.AddressOf(context) : $"hear {listener}"))
        {
            return CommonRefusals.TooMany;
        }

        if (gathering is null)
        {
            return CommonRefusals.NotFound;
        }

        if (await rooms.Hear(gathering, after) is not { } sound)
        {
            return GatheringRefusals.NotOpen;
        }

        // Guests and screens learn nobody's id, except that of the person at this browser.
        string?[] own = [listener, context.User.SignedIn()];
        return sound with
        {
            Open = Array.ConvertAll(sound.Open, it => own.Contains(it.Member) ? it : it with { Member = null }),
        };
    }

    /// <param name="guest">Null if the caller has no room to speak in.</param>
    public Answer Speak(HttpContext context, string? guest, GuestSound request, Func<string, byte[], Task> passOn)
    {
        if (!throttle.Allows(guest is null ? Throttle.AddressOf(context) : $"speak {guest}"))
        {
            return CommonRefusals.TooMany;
        }

        if (guest is null)
        {
            return CommonRefusals.NotFound;
        }

        var packets = new byte[SoundPackets.MaxBytes];
        if (
            !Convert.TryFromBase64String(request.Packets ?? "", packets, out var length)
            || SoundPackets.Count(packets.AsSpan(0, length), out _) == 0
        )
        {
            return VoiceRefusals.Packets;
        }

        passOn(guest, packets[..length]).Ignore();
        return Answers.Done(null);
    }
}
