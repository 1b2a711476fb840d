using System.Net;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>A transfer is given up when it stands still, and never because it is slow.</summary>
public sealed class SlowLineTests : IDisposable
{
    private const int Megabyte = 1024 * 1024;

    /// <summary>One of four transfers on a line of 1 Mbit/s.</summary>
    private const double BytesASecond = 1_000_000 / 8 / 4;

    private readonly FakeClock _clock = new();
    private readonly FakeBucket _store = FakeBucket.Oss();
    private readonly Bucket _bucket;
    private readonly DateTimeOffset _start;

    public SlowLineTests() => (_bucket, _start) = (_store.Open(_clock), _clock.GetUtcNow());

    private double Seconds => (_clock.GetUtcNow() - _start).TotalSeconds;

    public void Dispose()
    {
        _bucket.Dispose();
        _store.Dispose();
    }

    [Theory]
    [InlineData(15 * Megabyte, 0)]
    [InlineData(15 * Megabyte, 4 * Megabyte)]
    [InlineData(3 * Megabyte, 4 * Megabyte)]
    public async Task A_slow_upload_arrives_however_much_of_it_waits_in_the_socket(int length, int buffer)
    {
        var arrived = 0L;
        _store.Before = async (request, cancellation) =>
        {
            var (body, piece) = (await request.Content!.ReadAsStreamAsync(cancellation), new byte[64 * 1024]);
            var waiting = 0;
            while (await body.ReadAsync(piece, cancellation) is > 0 and var count)
            {
                // A full socket takes more once a third of it is free.
                if ((waiting += count) > buffer)
                {
                    Send(waiting - (buffer * 2 / 3));
                }
            }

            Send(waiting);
            return new HttpResponseMessage(HttpStatusCode.OK);

            void Send(int bytes)
            {
                Pass(bytes, cancellation);
                (waiting, arrived) = (waiting - bytes, arrived + bytes);
            }
        };

        await _bucket.PutAsync("scan", new MemoryStream(new byte[length]), default);

        Assert.Equal(length, arrived);
        Assert.Equal(length / BytesASecond, Seconds, tolerance: 1);
    }

    [Theory]
    [InlineData(0, 10)]
    [InlineData(Megabyte, 74)]
    [InlineData(6 * Megabyte, 266)]
    [InlineData(8 * Megabyte, 266)]
    public async Task An_upload_that_stands_still_is_given_up_once_the_socket_would_be_empty(int taken, int seconds)
    {
        _store.Before = async (request, cancellation) =>
        {
            var body = await request.Content!.ReadAsStreamAsync(cancellation);
            await body.ReadExactlyAsync(new byte[taken], cancellation);
            while (Seconds < 3_600)
            {
                _clock.Advance(TimeSpan.FromSeconds(1));
                cancellation.ThrowIfCancellationRequested();
            }

            return new HttpResponseMessage(HttpStatusCode.OK);
        };

        var fault = await Assert.ThrowsAsync<BucketException>(() =>
            _bucket.PutAsync("scan", new MemoryStream(new byte[8 * Megabyte]), default)
        );

        Assert.Equal(("the bucket does not answer", seconds), (fault.Message, (int)Seconds));
    }

    [Fact]
    public async Task A_slow_download_arrives_in_one_request()
    {
        var (bytes, requests) = (Enumerable.Range(0, 5 * Megabyte).Select(static it => (byte)it).ToArray(), 0);
        _store.Before = (_, _) =>
        {
            requests++;
            var body = new StreamContent(new Trickle(bytes, Pass)) { Headers = { ContentLength = bytes.Length } };
            return Task.FromResult<HttpResponseMessage?>(new(HttpStatusCode.PartialContent) { Content = body });
        };
        await using var stream = new BucketStream(_bucket, "scan", bytes.Length);
        using var read = new MemoryStream();

        await stream.CopyToAsync(read);

        Assert.Equal(bytes, read.ToArray());
        Assert.Equal(1, requests);
        Assert.Equal(bytes.Length / BytesASecond, Seconds, tolerance: 1);
    }

    private void Pass(int bytes, CancellationToken cancellation)
    {
        _clock.Advance(TimeSpan.FromSeconds(bytes / BytesASecond));
        cancellation.ThrowIfCancellationRequested();
    }

    private sealed class Trickle(byte[] bytes, Action<int, CancellationToken> pass) : RemoteStream(bytes.Length)
    {
        protected override ValueTask<int> FetchAsync(Memory<byte> buffer, CancellationToken cancellation)
        {
            var count = (int)Math.Min(Math.Min(buffer.Length, 16 * 1024), Length - Position);
            pass(count, cancellation);
            bytes.AsMemory((int)Position, count).CopyTo(buffer);
            return ValueTask.FromResult(count);
        }
    }
}
