using Microsoft.AspNetCore.Connections;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// A hub connection over SignalR's long polling: GET requests fetch the server's messages, and POST requests bring the
/// client's. If a response may have been lost, the connection ends, and the client resumes as after a broken socket.
/// </summary>
internal sealed class PollConnection(string id, PollMailbox mailbox) : LiveTransport(id, new OutboundFrames(mailbox))
{
    /// <summary>A request costs far more than a frame, so a client that only listens is answered at most this often.</summary>
    private const int GapMilliseconds = 500;

    /// <summary>How long a poll is held open: longer than the pause between pings, and shorter than proxies wait.</summary>
    private static readonly TimeSpan MaxHold = TimeSpan.FromSeconds(20);

    private TaskCompletionSource _nextPost = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _lastPostAt;
    private long _answeredAt;
    private long _expectedPollNumber = 1;
    private bool _isReceiving;
    private bool _isSending;

    /// <summary>Answers a poll once there are messages for the client. A concurrent or repeated poll ends the connection.</summary>
    /// <param name="number">The poll's number, from 0 for the first; null if the client does not count them.</param>
    public async Task<LongPollAnswer> ReceiveAsync(long? number, CancellationToken requestAborted)
    {
        // Browsers and proxies repeat a request whose answer they have lost.
        if (Interlocked.Exchange(ref _isReceiving, true) || (number ?? _expectedPollNumber) != _expectedPollNumber)
        {
            Abort();
            return LongPollAnswer.Conflict;
        }

        MarkReceived();
        using var watch = requestAborted.Register(Abort);
        await KeepGapAsync();
        await mailbox.Filled.WaitAsync(MaxHold, requestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var messages = mailbox.Take();
        (_expectedPollNumber, _answeredAt) = (_expectedPollNumber + 1, Environment.TickCount64);
        Volatile.Write(ref _isReceiving, false);
        return messages is null ? LongPollAnswer.Ended : LongPollAnswer.Empty with { Body = messages };
    }

    public async Task<LongPollAnswer> SendAsync(byte[] messages)
    {
        if (Interlocked.Exchange(ref _isSending, true))
        {
            return LongPollAnswer.Conflict;
        }

        Volatile.Write(ref _lastPostAt, Environment.TickCount64);
        Interlocked.Exchange(ref _nextPost, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
        var written = await Inbound.Writer.WriteAsync(messages);
        Volatile.Write(ref _isSending, false);
        // IsCompleted means that the reader has closed, so the answer is 404: no such connection.
        return written.IsCompleted ? LongPollAnswer.Unknown : LongPollAnswer.Empty;
    }

    public override void Abort(ConnectionAbortedException abortReason)
    {
        mailbox.Seal();
        Inbound.Reader.CancelPendingRead();
    }

    /// <summary>Called when SignalR has finished with the connection.</summary>
    public ValueTask CloseAsync()
    {
        mailbox.Seal();
        return Inbound.Reader.CompleteAsync();
    }

    /// <summary>
    /// Waits out the gap between responses, unless the client awaits the answer to something that it posted.
    /// </summary>
    private async Task KeepGapAsync()
    {
        var (posted, now) = (Volatile.Read(ref _nextPost).Task, Environment.TickCount64);
        var left = _answeredAt + GapMilliseconds - now;
        if (left > 0 && now - Volatile.Read(ref _lastPostAt) > GapMilliseconds)
        {
            await Task.WhenAny(posted, Task.Delay((int)left));
        }
    }
}
