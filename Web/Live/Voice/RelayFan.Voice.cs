using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The part of the room's sender that delivers live sound to listening seats (joined connections). A send round visits every seat, in
/// several parts. While somebody speaks, sound packets set the pace of the rounds, and messages go out in the same writes. Each part
/// includes the newest packets, so the last seat of a large room is no further behind than the first. A listener whose connection is busy
/// misses that round's sound for good.
/// </summary>
public sealed partial class RelayFan
{
    /// <summary>A round may start this early, so that its last packet starts it instead of a timer.</summary>
    private const long EarlyMilliseconds = 8;

    /// <summary>The encoded sound up to <see cref="_partSoundHead"/>, by a listener's last run of packets.</summary>
    private readonly Dictionary<long, SoundFrame> _sounds = [];
    private volatile bool _hasListeners;

    /// <summary>
    /// What <see cref="_hasListeners"/> was when the round began. It stands in while the round resets that.
    /// </summary>
    private volatile bool _hadListeners;
    private volatile bool _hasNewListener;
    private ReadyMessage? _microphones;
    private bool _isSoundRound;

    /// <summary>The number of the newest run (batch) of packets when the round began. The next field is the same for the current part.</summary>
    private long _roundSoundHead;
    private long _partSoundHead;
    private long _playedAt;

    /// <summary>How long an overdue round still waits for its last packet.</summary>
    private long _packetGrace;

    /// <summary>
    /// The sound for the seat that is being served. <c>Send</c>, in the main part of the class, adds it to a frame
    /// through <see cref="WithSound"/>, and clears it through <see cref="NoteSoundWritten"/>.
    /// </summary>
    private (SoundListener Listener, SoundFrame Sound)? _unwritten;

    public RelayVoice Voice { get; } = new(gathering, time);

    /// <summary>Whether any seat listens. If none does, the rounds ignore sound.</summary>
    public bool HasListeners => _hasListeners || _hadListeners;

    private bool IsVoiceDue =>
        _hasListeners && (_hasNewListener || Voice.Head > _roundSoundHead || Voice.Microphones != _microphones);

    /// <summary>When a timer must start the next round, if no packet has started it.</summary>
    private long OverdueAt => _nextRoundAt + (_isSoundRound ? _packetGrace : 0);

    public void Listen(RelaySeat seat, SoundForm form)
    {
        seat.Listener = new SoundListener(form) { LastRunHandled = Voice.Head };
        (_hasNewListener, _hasListeners) = (true, true);
    }

    private void BeginVoice()
    {
        // Each listener that the round serves sets the flag again.
        _hadListeners = _hasListeners;
        (_hasListeners, _hasNewListener) = (false, false);
        _microphones = _hadListeners ? Voice.Microphones : null;
        var head = Voice.Head;
        (_isSoundRound, _roundSoundHead) = (_hadListeners && head > _roundSoundHead, head);
    }

    private void BeginSoundPart()
    {
        if (_isSoundRound && Voice.Head is var head && head != _partSoundHead)
        {
            _partSoundHead = head;
            _sounds.Clear();
        }
    }

    /// <summary>Sends the seat its log entries and sound, in one write if possible. Returns the number of writes.</summary>
    private int SendWithSound(RelaySeat seat, SoundListener listener)
    {
        _hasListeners = true;
        var connection = seat.Connection;
        if (_microphones is not null && listener.Microphones != _microphones && seat.Ready)
        {
            listener.Microphones = _microphones;
            connection.Push(_microphones);
        }

        if (_isSoundRound && listener.LastRunHandled < _partSoundHead)
        {
            var listens = listener.IsReady && seat.Ready && !connection.IsClosing;
            _unwritten =
                listens && SoundAfter(listener.LastRunHandled) is { Bytes: > 0 } fresh ? (listener, fresh) : null;
            listener.LastRunHandled = _partSoundHead;
        }

        var sent = Send(seat);
        // If no frame of entries has carried the sound, it is written by itself.
        if (_unwritten is var (_, sound) && connection.TryWrite(sound.Alone(listener.Form), _now))
        {
            NoteSoundWritten();
            sent++;
        }

        _unwritten = null;
        return sent;
    }

    private SoundFrame SoundAfter(long run)
    {
        if (!_sounds.TryGetValue(run, out var sound))
        {
            _sounds.Add(run, sound = new SoundFrame(Voice.Between(run, _partSoundHead)));
        }

        return sound;
    }

    private ReadyMessage WithSound(ReadyMessage frame) =>
        _unwritten is var (listener, sound) ? sound.With(frame, listener.Form) : frame;

    private void NoteSoundWritten()
    {
        if (_unwritten is var (listener, sound))
        {
            listener.Sent(sound.Bytes);
            _bytesSent += sound.Bytes;
            _unwritten = null;
        }
    }

    /// <summary>Records the round for the pacing, and returns the milliseconds until the next.</summary>
    private long EndSoundRound()
    {
        var interval = pace.SoundInterval(_seats.Count);
        pace.RecordSound(_seats.Count, Math.Min(_now - _playedAt, 2 * interval));
        _playedAt = _now;
        // If each round carries only one packet of 20 ms, there is no other to wait for.
        _packetGrace = interval > SoundPackets.PacketMilliseconds ? SoundPackets.PacketMilliseconds : 0;
        return interval - EarlyMilliseconds;
    }
}
