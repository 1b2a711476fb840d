using System.Buffers.Binary;

namespace Bench.Rush;

/// <summary>
/// The client's side of TLS 1.3, for load on 127.0.0.1 and nothing else: it checks no certificate. <c>SslStream</c> cannot keep one
/// person's session from the others, and OpenSSL's client costs about as much as the server that is to be measured.
/// </summary>
internal sealed class TlsHandshake(Device device, TlsTicket? ticket, Action<byte[]> write) : Reader, IDisposable
{
    private const byte ServerHello = 2,
        NewTicket = 4,
        Finished = 20;
    private const int HeadBytes = 4,
        VersionAndRandom = 34;
    private TlsSuite _suite = TlsSuite.Aes128;
    private byte[] _transcript = [],
        _secret = [];
    private bool _isResumed;

    public TlsKeys? Reading { get; private set; }
    public TlsKeys? Writing { get; private set; }
    public bool IsDone { get; private set; }

    public void Begin(bool isHttp2)
    {
        _transcript = ClientHello.Write(isHttp2, ticket);
        write([TlsKeys.Handshake, 3, 1, .. ClientHello.Sized(_transcript)]);
    }

    public void Dispose()
    {
        Reading?.Dispose();
        Writing?.Dispose();
    }

    protected override int Take(ReadOnlySpan<byte> bytes)
    {
        var end = HeadBytes + (bytes.Length < HeadBytes ? 0 : BinaryPrimitives.ReadInt32BigEndian(bytes) & 0xFF_FFFF);
        if (bytes.Length < end)
        {
            return 0;
        }

        _transcript = IsDone ? [] : [.. _transcript, .. bytes[..end]];
        switch (bytes[0])
        {
            case ServerHello:
                Agree(bytes[(HeadBytes + VersionAndRandom)..end]);
                break;
            case Finished:
                Finish();
                break;
            case NewTicket:
                Keep(bytes[HeadBytes..end]);
                break;
        }

        return end;
    }

    private static ReadOnlySpan<byte> Sized(ReadOnlySpan<byte> bytes) =>
        bytes.Slice(2, BinaryPrimitives.ReadUInt16BigEndian(bytes));

    /// <param name="hello">The session's id, the suite, the compression and the extensions.</param>
    private void Agree(ReadOnlySpan<byte> hello)
    {
        var chosen = hello[(1 + hello[0])..];
        _suite = chosen[1] == 1 ? TlsSuite.Aes128 : TlsSuite.Aes256;
        ReadOnlySpan<byte> share = default;
        for (var rest = Sized(chosen[3..]); !rest.IsEmpty; rest = rest[(4 + Sized(rest[2..]).Length)..])
        {
            _isResumed |= rest is [0, ClientHello.SharedKey, ..];
            share = rest is [0, ClientHello.KeyShare, 0, > 2, ..] ? Sized(rest[6..]) : share;
        }

        if (share.IsEmpty)
        {
            throw new NotSupportedException("The server does not take X25519.");
        }

        _secret = _suite.Next(_suite.Early(_isResumed ? ticket!.Secret : null), X25519.Agree(share));
        ChangeKeys("s hs traffic"u8, "c hs traffic"u8, _suite.Hash(_transcript));
    }

    private void Finish()
    {
        var hash = _suite.Hash(_transcript);
        byte[] finished = [Finished, 0, .. ClientHello.Sized(_suite.Finished(Writing!.Secret, hash))];
        byte[] flight = [TlsKeys.ChangeCipher, 3, 3, 0, 1, 1, .. Writing.Seal(TlsKeys.Handshake, finished)];
        _secret = _suite.Next(_secret, _suite.Zeros);
        ChangeKeys("s ap traffic"u8, "c ap traffic"u8, hash);
        _secret = _suite.Expand(_secret, "res master"u8, _suite.Hash([.. _transcript, .. finished]));
        IsDone = true;
        device.Handshakes++;
        device.Resumed += _isResumed ? 1 : 0;
        write(flight);
    }

    /// <param name="message">The lifetime, what is added to the age, the nonce and the ticket.</param>
    private void Keep(ReadOnlySpan<byte> message)
    {
        var nonce = message.Slice(9, message[8]);
        device.Ticket = new TlsTicket(
            _suite,
            Sized(message[(9 + nonce.Length)..]).ToArray(),
            _suite.Expand(_secret, "resumption"u8, nonce),
            BinaryPrimitives.ReadUInt32BigEndian(message[4..]),
            Loop.Now
        );
    }

    private void ChangeKeys(ReadOnlySpan<byte> server, ReadOnlySpan<byte> client, byte[] hash)
    {
        Dispose();
        Reading = new TlsKeys(_suite, _suite.Expand(_secret, server, hash));
        Writing = new TlsKeys(_suite, _suite.Expand(_secret, client, hash));
    }
}
