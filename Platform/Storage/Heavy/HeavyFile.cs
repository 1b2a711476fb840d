namespace Platform.Storage;

/// <summary>
/// A file that <see cref="HeavyWork"/> has opened. An ordinary one is read and written by the thread pool, and a library that
/// copies it goes on there, ahead of the rooms, until its last byte.
/// </summary>
public sealed class HeavyFile : FileStream
{
    /// <summary>Left to pile up, written pages would reach the disk all at once, and a room's commit would wait behind them.</summary>
    private const int MaxUnflushedBytes = 2 << 20;

    private int _unflushed;

    private HeavyFile(string path, FileStreamOptions options)
        : base(path, options) { }

    /// <summary>Outside the lane, an ordinary file.</summary>
    public static FileStream Open(string path, FileStreamOptions options) =>
        HeavyWork.IsCurrent ? new HeavyFile(path, options) : new FileStream(path, options);

    public static FileStream OpenRead(string path) => Open(path, new FileStreamOptions());

    // FileStream leads every other way of reading and writing to these two.
    public override int Read(byte[] buffer, int offset, int count)
    {
        HeavyWork.GiveWay();
        return base.Read(buffer, offset, count);
    }

    public override void Write(byte[] buffer, int offset, int count)
    {
        HeavyWork.GiveWay();
        base.Write(buffer, offset, count);
        if (HeavyWork.IsCurrent && HeavyWork.RoomsAreLive && (_unflushed += count) >= MaxUnflushedBytes)
        {
            _unflushed = 0;
            Flush(flushToDisk: true);
        }
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return new(Read(buffer.Span));
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Write(buffer.Span);
        return default;
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task FlushAsync(CancellationToken cancellationToken)
    {
        Flush();
        return Task.CompletedTask;
    }
}
