using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace Bench.Rush;

/// <summary>One connection on a <see cref="Loop"/>. What is sent before the handshake has ended waits for it.</summary>
internal abstract class TlsConnection(Device device) : Reader, IDisposable
{
    /// <summary>Chromium's, from the moment that TCP has connected.</summary>
    private const int HandshakeMs = 30_000;
    private readonly Queue<byte[]> _early = new();
    private TlsHandshake? _tls;
    private byte[] _unsent = [];
    private int _handle;
    private uint _watched;
    private bool _isConnected;

    /// <summary>Why it has ended, if it has.</summary>
    public string? Failure { get; private set; }
    public bool HasReceived { get; private set; }

    /// <summary>It is read only when somebody calls <see cref="Pump"/>.</summary>
    public bool Dawdles
    {
        get;
        set
        {
            field = value;
            Watch();
        }
    }

    protected Device Device => device;

    public void Pump()
    {
        var buffer = device.Loop.Incoming;
        for (var count = buffer.Length; Failure is null && count == buffer.Length; )
        {
            count = Moved(Libc.Receive(_handle, buffer, buffer.Length, 0));
            Feed(buffer.AsSpan(0, count));
        }

        Write([]);
        while (_tls!.IsDone && _early.TryDequeue(out var bytes))
        {
            Write(_tls.Writing!.Seal(TlsKeys.Data, bytes));
        }
    }

    public void Close(string why)
    {
        if (Failure is not null)
        {
            return;
        }

        Failure = why;
        if (_tls is not null)
        {
            device.Loop.Connections.Remove(_handle);
            Libc.Close(_handle);
        }

        // Not at once: a reader may be in the middle of what has come.
        device.Loop.After(0, Dispose);
        Closed();
    }

    public virtual void Dispose() => _tls?.Dispose();

    protected void Open(bool resumes, bool isHttp2 = false)
    {
        try
        {
            _handle = Libc.Dial(device.Port);
        }
        catch (IOException fault)
        {
            Close(fault.Message);
            return;
        }

        device.Loop.Connections[_handle] = this;
        _tls = new TlsHandshake(device, resumes ? device.Ticket : null, Write);
        _tls.Begin(isHttp2);
    }

    /// <param name="bytes">One record's worth at most.</param>
    protected void Send(byte[] bytes)
    {
        if (Failure is null && _tls!.IsDone && _early.Count == 0)
        {
            Write(_tls.Writing!.Seal(TlsKeys.Data, bytes));
        }
        else if (Failure is null)
        {
            _early.Enqueue(bytes);
        }
    }

    protected abstract void Received(ReadOnlySpan<byte> bytes);

    protected abstract void Closed();

    protected sealed override int Take(ReadOnlySpan<byte> bytes)
    {
        var end =
            TlsKeys.HeadBytes
            + (bytes.Length < TlsKeys.HeadBytes ? 0 : BinaryPrimitives.ReadUInt16BigEndian(bytes[3..]));
        if (bytes.Length < end || Failure is not null)
        {
            return 0;
        }

        if (bytes[0] == TlsKeys.Data)
        {
            var opened = _tls!.Reading!.Open(bytes[..end], device.Loop.Decrypted);
            Route(opened[^1], opened[..^1]);
        }
        else
        {
            Route(bytes[0], bytes[TlsKeys.HeadBytes..end]);
        }

        return end;
    }

    private void Route(byte kind, ReadOnlySpan<byte> content)
    {
        switch (kind)
        {
            case TlsKeys.Data:
                HasReceived = true;
                Received(content);
                break;
            case TlsKeys.Handshake:
                _tls!.Feed(content);
                break;
            case TlsKeys.Alert:
                CutOff();
                break;
        }
    }

    private void Write(byte[] bytes)
    {
        _unsent = _unsent.Length == 0 ? bytes : [.. _unsent, .. bytes];
        if (
            Failure is null
            && _unsent.Length > 0
            && Moved(Libc.Send(_handle, _unsent, _unsent.Length, 0)) is > 0 and var sent
        )
        {
            _unsent = _unsent[sent..];
            if (!_isConnected)
            {
                _isConnected = true;
                device.Loop.After(HandshakeMs, TimeOut);
            }
        }

        Watch();
    }

    private int Moved(nint count)
    {
        if (count == 0 || (count < 0 && Marshal.GetLastPInvokeError() != Libc.TryAgain))
        {
            CutOff();
        }

        return Math.Max(0, (int)count);
    }

    private void CutOff() => Close(_tls!.IsDone ? "the connection was closed" : "the TLS handshake was cut off");

    private void TimeOut()
    {
        if (!_tls!.IsDone)
        {
            Close("the TLS handshake timed out");
        }
    }

    private void Watch()
    {
        if (Failure is null)
        {
            var wanted = (Dawdles ? 0 : Libc.Readable) | (_unsent.Length > 0 ? Libc.Writable : 0);
            device.Loop.Watch(_handle, _watched, wanted);
            _watched = wanted;
        }
    }
}
