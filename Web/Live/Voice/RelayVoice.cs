using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// This web node's copy of one room's audio: the open microphones and the last second of sound, as numbered runs of
/// packets from the grain. Listeners are served from it. Thread-safe.
/// </summary>
public sealed class RelayVoice(string gathering, TimeProvider time)
{
    /// <summary>Sound older than this is dropped.</summary>
    public const long KeptMilliseconds = 1_000;

    /// <summary>A microphone counts as sounding for so long after its last sound.</summary>
    public const long SoundingMilliseconds = 1_000;

    private readonly Lock _gate = new();

    /// <summary>When each sounding microphone last made sound, by its number.</summary>
    private readonly Dictionary<int, long> _sounding = [];
    private readonly Queue<(SoundRun Run, long At)> _recent = new();
    private (long Incarnation, long Version) _known;
    private ReadyMessage? _microphonesEvent;
    private long _head;

    public Microphone[] Open { get; private set; } = [];

    /// <summary>The sequence number of the newest run.</summary>
    public long Head => Volatile.Read(ref _head);

    /// <summary>The event that lists <see cref="Open"/>. It is the same object until the list changes.</summary>
    public ReadyMessage Microphones
    {
        get
        {
            lock (_gate)
            {
                return _microphonesEvent ??= Events.Microphones(gathering, Open);
            }
        }
    }

    public void Take(RoomFrame frame)
    {
        lock (_gate)
        {
            var version = (frame.Incarnation, frame.Microphones?.Version ?? 0);
            if (version.CompareTo(_known) > 0)
            {
                _known = version;
                SetMicrophones(frame.Microphones?.All ?? []);
            }

            DropExpired();
        }
    }

    /// <summary>Adds a run of packets. One that arrives after a newer run is dropped.</summary>
    public void Add(SoundRun run)
    {
        lock (_gate)
        {
            if (run.Seq > _head)
            {
                NoteSound(run);
                DropExpired();
                _recent.Enqueue((run, time.Milliseconds()));
                Volatile.Write(ref _head, run.Seq);
            }
        }
    }

    /// <summary>The packets of all speakers that came after one run and up to another.</summary>
    public byte[] Between(long after, long last)
    {
        lock (_gate)
        {
            DropExpired();
            var packets = new List<byte>();
            foreach (var (run, _) in _recent)
            {
                if (run.Seq > after && run.Seq <= last)
                {
                    packets.AddRange(run.Packets);
                }
            }

            return [.. packets];
        }
    }

    private void NoteSound(SoundRun run)
    {
        if (!SoundPackets.HaveSound(run.Packets, out var number))
        {
            return;
        }

        var begins = !_sounding.ContainsKey(number);
        _sounding[number] = time.Milliseconds();
        if (begins)
        {
            SetMicrophones(Open);
        }
    }

    private void SetMicrophones(Microphone[] open)
    {
        Open = Array.ConvertAll(open, it => it with { Sounding = _sounding.ContainsKey(it.Number) ? true : null });
        _microphonesEvent = null;
    }

    private void DropExpired()
    {
        foreach (var (number, at) in _sounding)
        {
            if (time.Milliseconds() - at > SoundingMilliseconds)
            {
                _sounding.Remove(number);
                SetMicrophones(Open);
            }
        }

        while (_recent.TryPeek(out var oldest) && time.Milliseconds() - oldest.At > KeptMilliseconds)
        {
            _recent.Dequeue();
        }
    }
}
