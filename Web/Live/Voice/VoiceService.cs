using System.Buffers.Text;
using Grains.Gatherings;
using Platform.Http;

namespace Web.Live;

/// <summary>
/// Lets <see cref="ActivityHub"/>'s clients listen and speak in a room (docs/api/voice.md). A speaker's packets go to the room's
/// grain, and reach the listeners through the relay, which is their server's copy of the room.
/// </summary>
public sealed class VoiceService(
    HubConnections connections,
    RelayDirectory relays,
    RoomService rooms,
    ILiveGrains grains,
    TimeProvider time
)
{
    /// <summary>
    /// Starts sending a room's sound to the connection, or stops if <paramref name="form"/> is null. The form is
    /// <c>binary</c>, <c>text</c> (base64) or <c>silent</c> (only the list of microphones). A connection listens to one
    /// room at a time. Returns null on success.
    /// </summary>
    public Refusal? Listen(LiveConnection caller, string? gathering, string? form)
    {
        if (!Shape.Id(gathering) || !RequestShape.IsSoundForm(form))
        {
            return CommonRefusals.Invalid;
        }

        if (relays.FindSeat(caller, gathering) is not var (seat, relay))
        {
            return form is null ? null : GatheringRefusals.NotInside;
        }

        seat.Listener = null;
        if (form is not null)
        {
            var voice = caller.Voice ??= new ConnectionVoice();
            // Stop the sound of the previous room. Fan.Listen gives this seat its new listener.
            voice.Listening?.Listener = null;
            voice.Listening = seat;
            var soundForm = form switch
            {
                "silent" => SoundForm.Silent,
                "binary" when caller.IsWebSocket => SoundForm.Binary,
                _ => SoundForm.Text,
            };
            relay.Fan.Listen(seat, soundForm);
            relay.SignalLoop();
        }

        return null;
    }

    /// <summary>Asks the room's grain for a microphone, and remembers its number for <see cref="ForwardSound"/>.</summary>
    public async Task<IHubAnswer> OpenMicrophone(
        LiveConnection caller,
        string? gathering,
        string? clientId,
        bool resume
    )
    {
        var answer = await rooms.SendOnce(
            caller,
            gathering,
            clientId,
            (actor, id) => new OpenMicrophone(actor, caller.Id, id, resume),
            needsSeat: true
        );
        if (answer is Ack { Refusal: null } opened)
        {
            var voice = caller.Voice ??= new ConnectionVoice();
            voice.Microphone = new OwnMicrophone((int)opened.Seq, grains.Room(gathering!));
        }

        return answer;
    }

    /// <summary>
    /// Passes packets to the grain without waiting for it, and disconnects a client that sends too much. Returns null on success.
    /// </summary>
    public Refusal? ForwardSound(LiveConnection caller, string? base64)
    {
        if (!Base64.IsValid(base64.AsSpan()))
        {
            return VoiceRefusals.Packets;
        }

        var packets = Convert.FromBase64String(base64 ?? "");
        var voice = caller.Voice ??= new ConnectionVoice();
        var count = SoundPackets.Count(packets, out var microphoneNumber);
        if (
            packets.Length > SoundPackets.MaxBytes
            || !voice.Allowance.TrySpend(count, packets.Length, time.Milliseconds())
        )
        {
            connections.CloseWithBye(caller, ByeCode.TooManyErrors);
            return VoiceRefusals.Packets;
        }

        if (count == 0)
        {
            return VoiceRefusals.Packets;
        }

        if (voice.Microphone is not { } microphone || caller.IsClosing)
        {
            return VoiceRefusals.Closed;
        }

        // Packets of the connection's previous microphone may still arrive, and are dropped.
        if (microphoneNumber == microphone.Number)
        {
            microphone.Sound(caller.Member, packets).Ignore();
        }

        return null;
    }
}
