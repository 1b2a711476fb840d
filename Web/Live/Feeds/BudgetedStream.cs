namespace Web.Live;

/// <summary>
/// Wraps a media file that is being downloaded, and delays reads so that the download stays within this node's
/// <see cref="TrafficBudget"/>. It disposes the file.
/// </summary>
/// <param name="rate">The file's playback rate, in bytes a second.</param>
internal sealed class BudgetedStream(
    Stream file,
    TrafficBudget budget,
    string room,
    Traffic kind,
    double rate,
    TimeProvider time
) : Stream
{
    private const int MinPiece = 4 * 1024;
    private const int MaxPiece = 32 * 1024;

    /// <summary>
    /// Browsers download minutes ahead. Beyond this lead and this multiple of the playback rate, a download gets only
    /// spare bandwidth.
    /// </summary>
    private const double LeadSeconds = 10;
    private const double Pace = 1.25;
    private static readonly TimeSpan RetryAhead = TimeSpan.FromMilliseconds(100);

    private readonly long _openedAt = time.GetTimestamp();
    private long _sent;

    private bool IsAhead => _sent > rate * (LeadSeconds + (Pace * time.GetElapsedTime(_openedAt).TotalSeconds));

    public override bool CanRead => true;
    public override bool CanSeek => file.CanSeek;
    public override bool CanWrite => false;
    public override long Length => file.Length;
    public override long Position
    {
        get => file.Position;
        set => file.Position = value;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var piece = Math.Min(buffer.Length, (int)Math.Clamp(rate, MinPiece, MaxPiece));
        var read = await file.ReadAsync(buffer[..piece], cancellationToken);
        await SpendAsync(read, cancellationToken);
        _sent += read;
        return read;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override long Seek(long offset, SeekOrigin origin) => file.Seek(offset, origin);

    public override void Flush() { }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override async ValueTask DisposeAsync()
    {
        await file.DisposeAsync();
        await base.DisposeAsync();
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            file.Dispose();
        }

        base.Dispose(disposing);
    }

    private async ValueTask SpendAsync(int bytes, CancellationToken cancellation)
    {
        while (IsAhead)
        {
            if (budget.TrySpend(room, bytes, Traffic.Ahead))
            {
                return;
            }

            await Task.Delay(RetryAhead, time, cancellation);
        }

        await budget.SpendAsync(room, bytes, kind, cancellation);
    }
}
