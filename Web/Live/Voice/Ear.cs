using Platform.Sockets;

namespace Web.Live;

/// <summary>How a connection wants a room's sound.</summary>
public enum SoundForm
{
    /// <summary>It is only told whose microphone is open.</summary>
    Silent,
    Text,
    Binary,
}

/// <summary>
/// A seat's wish to listen. The client confirms what it has received, and gets no more while too much is unconfirmed: no
/// buffer on the way, a proxy's included, fills with old sound that a message would have to wait behind.
/// </summary>
public sealed class Ear(SoundForm form)
{
    /// <summary>Five seconds of one voice. A client confirms about every three.</summary>
    public const int MaxUnconfirmedBytes = 16 * 1024;

    private int _unconfirmed;

    public SoundForm Form => form;

    /// <summary>Seq of the last run that it was sent or has missed.</summary>
    public long Played { get; set; }

    /// <summary>The last list of microphones that it was told.</summary>
    public ReadyMessage? Microphones { get; set; }

    public bool IsReady => form != SoundForm.Silent && Volatile.Read(ref _unconfirmed) < MaxUnconfirmedBytes;

    public void Sent(int bytes) => Interlocked.Add(ref _unconfirmed, bytes);

    public void Confirm(int bytes) =>
        Interlocked.Add(ref _unconfirmed, -Math.Clamp(bytes, 0, Math.Max(0, Volatile.Read(ref _unconfirmed))));
}
