using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The sound packets of one send round in a room. It caches their encoding as a binary or text message, alone or joined
/// to a frame of log entries, so that each form is encoded once for all listeners.
/// </summary>
internal sealed class SoundFrame(byte[] packets)
{
    private readonly Dictionary<(ReadyMessage Frame, SoundForm Form), ReadyMessage> _withFrames = [];
    private ReadyMessage? _text;
    private ReadyMessage? _binary;

    public int Bytes => packets.Length;

    public ReadyMessage Alone(SoundForm form) =>
        form == SoundForm.Binary ? _binary ??= ReadyMessage.FromBytes(packets) : _text ??= Events.Sound(packets);

    public ReadyMessage With(ReadyMessage frame, SoundForm form)
    {
        if (!_withFrames.TryGetValue((frame, form), out var both))
        {
            _withFrames.Add((frame, form), both = frame.Then(Alone(form)));
        }

        return both;
    }
}
