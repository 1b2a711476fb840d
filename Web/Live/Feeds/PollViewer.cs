using System.Globalization;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// A viewer of live video who uses long polling, for the duration of one request. The request carries the viewer's
/// positions in the feeds, so any web node can answer it.
/// </summary>
internal sealed class PollViewer(FeedPass pass) : FeedViewer(pass)
{
    private const int MaxPositions = 16;

    private readonly List<ReadyMessage> _messages = [];
    private readonly TaskCompletionSource<ReadyMessage[]> _answer = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    /// <summary>The messages for the response, or none if the poll ended first.</summary>
    public Task<ReadyMessage[]> Answer => _answer.Task;

    /// <summary>
    /// Parses positions such as <c>7.120,9.4</c>, each a feed's number and its last frame. Returns false if they are
    /// malformed.
    /// </summary>
    public bool TryStartAfter(string? positions)
    {
        foreach (var position in (positions ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            if (
                Seen.Count == MaxPositions
                || position.Split('.') is not [var feed, var frame]
                || !ushort.TryParse(feed, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                || !uint.TryParse(frame, NumberStyles.None, CultureInfo.InvariantCulture, out var seen)
            )
            {
                return false;
            }

            Seen[number] = seen;
        }

        return true;
    }

    public override bool IsReady(long now) => true;

    public override void Send(ReadyMessage message, long now) => _messages.Add(message);

    public override void Served()
    {
        if (_messages.Count > 0)
        {
            _answer.TrySetResult([.. _messages]);
            End();
        }
    }

    public override void End()
    {
        base.End();
        _answer.TrySetResult([]);
    }
}
