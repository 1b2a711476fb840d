namespace Platform.Core;

/// <summary>An object, fetched from wherever somebody plays or loads it and no further.</summary>
public sealed class BucketStream(Bucket bucket, string name, long length) : RemoteStream(length)
{
    /// <summary>Bytes of one request.</summary>
    private const long Window = 8 * 1024 * 1024;

    private Stream? _body;

    /// <summary>Where the body stands, and where it ends.</summary>
    private long _at,
        _end;

    protected override async ValueTask<int> FetchAsync(Memory<byte> buffer, CancellationToken cancellation)
    {
        if (_body is not null && _at == Position && _at < _end)
        {
            try
            {
                return await NextAsync(_body, buffer, cancellation);
            }
            catch (BucketException)
            {
                // A store closes the connection of a player that has paused. It is asked once more.
            }
        }

        Close();
        (_at, _end) = (Position, Math.Min(Length, Position + Window));
        _body = await bucket.GetAsync(name, _at, _end - _at, cancellation)
            ?? throw new BucketException($"the object {name} is not in the bucket");
        return await NextAsync(_body, buffer, cancellation);

        void Close()
        {
            _body?.Dispose();
            _body = null;
        }
    }

    protected override void Dispose(bool disposing)
    {
        _body?.Dispose();
        base.Dispose(disposing);
    }

    private async Task<int> NextAsync(Stream body, Memory<byte> buffer, CancellationToken cancellation)
    {
        var count = await bucket.ReadAsync(body, buffer, cancellation);
        _at += count;
        return count;
    }
}
