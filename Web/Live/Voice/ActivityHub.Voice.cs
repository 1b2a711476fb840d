using System.Buffers.Text;
using Grains.Gatherings;
using Microsoft.AspNetCore.Http.Features;
using Platform.Http;
using Platform.Sockets;

namespace Web.Live;

/// <summary>Listening and speaking (docs/api/voice.md).</summary>
public sealed partial class ActivityHub
{
    /// <param name="form"><c>binary</c>, <c>text</c> or <c>silent</c>; null ends it.</param>
    public Task<IHubAnswer> Listen(string? gathering, string? form) =>
        Task.FromResult<IHubAnswer>(new Done(Tune(gathering, form)));

    /// <summary>So many more bytes of packets have arrived.</summary>
    public Task<IHubAnswer> Heard(int bytes)
    {
        Me().Voice?.Listening?.Ear?.Confirm(bytes);
        return Task.FromResult<IHubAnswer>(new Done());
    }

    public async Task<IHubAnswer> OpenMicrophone(string? gathering, string? clientId, bool resume)
    {
        var me = Me();
        var answer = await Once(
            gathering,
            clientId,
            (actor, id) => new OpenMicrophone(actor, me.Id, id, resume),
            inside: true
        );
        if (answer is Ack { Refusal: null } opened)
        {
            (me.Voice ??= new ConnectionVoice()).Microphone = new OwnMicrophone(
                (int)opened.Seq,
                grains.Room(gathering!)
            );
        }

        return answer;
    }

    public Task<IHubAnswer> CloseMicrophone(string? gathering, int number) =>
        Command(gathering, me => new CloseMicrophone(me, number));

    /// <summary>The answer says that the packets have come this far, not that anybody hears them.</summary>
    /// <param name="packets">Base64.</param>
    public Task<IHubAnswer> Sound(string? packets) =>
        Task.FromResult<IHubAnswer>(
            new Done(
                Base64.IsValid(packets.AsSpan())
                    ? PassOn(Convert.FromBase64String(packets ?? ""))
                    : VoiceRefusals.Packets
            )
        );

    private static bool IsSoundForm(string? form) => form is null or "silent" or "text" or "binary";

    private Refusal? Tune(string? gathering, string? form)
    {
        if (!Shape.Id(gathering) || !IsSoundForm(form))
        {
            return CommonRefusals.Invalid;
        }

        var me = Me();
        if (me.Seats.Find(gathering) is not { } seat || relays.Find(gathering) is not { } relay)
        {
            return form is null ? null : GatheringRefusals.NotInside;
        }

        seat.Ear = null;
        if (form is not null)
        {
            var voice = me.Voice ??= new ConnectionVoice();
            voice.Listening?.Ear = null;
            voice.Listening = seat;
            var isSocket = Context.Features.GetRequiredFeature<LiveTransport>() is SocketConnection;
            relay.Fan.Listen(
                seat,
                form == "silent" ? SoundForm.Silent
                    : form == "binary" && isSocket ? SoundForm.Binary
                    : SoundForm.Text
            );
            relay.Wake();
        }

        return null;
    }

    private Refusal? PassOn(byte[] packets)
    {
        var me = Me();
        var voice = me.Voice ??= new ConnectionVoice();
        var count = SoundPackets.Count(packets, out var number);
        if (
            packets.Length > SoundPackets.MaxBytes
            || !voice.Allowance.TrySpend(count, packets.Length, time.Milliseconds())
        )
        {
            connections.Farewell(me, ByeCode.TooManyErrors);
            return VoiceRefusals.Packets;
        }

        if (count == 0)
        {
            return VoiceRefusals.Packets;
        }

        if (voice.Microphone is not { } own || me.CutAt != 0)
        {
            return VoiceRefusals.Closed;
        }

        // Packets of its last microphone may still be on their way.
        if (number == own.Number)
        {
            own.Sound(me.Member, packets).Ignore();
        }

        return null;
    }
}
