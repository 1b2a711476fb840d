using Platform.Sockets;

namespace Web.Live;

/// <summary>How a connection wants a room's sound: not at all, as base64 in text messages, or in binary ones.</summary>
public enum SoundForm
{
    /// <summary>It gets no sound, only the list of open microphones.</summary>
    Silent,
    Text,
    Binary,
}

/// <summary>
/// The state of one connection that listens to a room's sound. The client confirms the bytes that it has received, and
/// is sent no more while too many are unconfirmed. That keeps network and proxy buffers from filling with old sound,
/// behind which messages would have to wait.
/// </summary>
public sealed class SoundListener(SoundForm form)
{
    /// <summary>Five seconds of one voice. A client confirms about every three.</summary>
    public const int MaxUnconfirmedBytes = 16 * 1024;

    private int _unconfirmed;

    public SoundForm Form => form;

    /// <summary>The number of the last batch of sound packets that it was sent or has missed.</summary>
    public long LastRunHandled { get; set; }

    /// <summary>The last list of microphones that it was sent.</summary>
    public ReadyMessage? Microphones { get; set; }

    public bool IsReady => form != SoundForm.Silent && Volatile.Read(ref _unconfirmed) < MaxUnconfirmedBytes;

    public void Sent(int bytes) => Interlocked.Add(ref _unconfirmed, bytes);

    /// <summary>Subtracts bytes that have arrived, but never goes below zero, whatever the client claims.</summary>
    public void Confirm(int bytes) =>
        Interlocked.Add(ref _unconfirmed, -Math.Clamp(bytes, 0, Math.Max(0, Volatile.Read(ref _unconfirmed))));
}
