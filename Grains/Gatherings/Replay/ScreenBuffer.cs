namespace Grains.Gatherings;

/// <summary>
/// Consecutive video frames of one shared screen, which are stored as one file. Only the first can be a key frame.
/// </summary>
/// <param name="From">When the first one came, in Unix milliseconds.</param>
public sealed record ScreenTake(string Member, long From, long To, bool HasKey, byte[] Frames);

/// <summary>
/// Buffers the frames of a shared screen while a gathering is recorded, and starts a new take at each key frame. Only
/// the gathering's grain uses it, so it needs no lock.
/// </summary>
internal sealed class ScreenBuffer
{
    private readonly List<ScreenTake> _takes = [];
    private readonly List<byte> _frames = [];
    private (string Member, FrameHeader Header) _first;
    private FrameHeader? _last;

    /// <summary>False if the frame cannot be decoded from what has been kept.</summary>
    public bool TryAdd(string member, byte[] frame)
    {
        var header = FrameHeader.From(frame);
        if (!header.IsKey && (header.Feed, header.Number - 1) != (_last?.Feed, _last?.Number))
        {
            return false;
        }

        if (header.IsKey)
        {
            EndTake();
        }

        _first = _frames.Count == 0 ? (member, header) : _first;
        _last = header;
        _frames.AddRange(frame);
        return true;
    }

    /// <summary>Removes and returns all that has been buffered since the last call.</summary>
    public ScreenTake[] Drain()
    {
        EndTake();
        ScreenTake[] takes = [.. _takes];
        _takes.Clear();
        return takes;
    }

    private void EndTake()
    {
        if (_frames.Count > 0)
        {
            _takes.Add(
                new ScreenTake(_first.Member, _first.Header.At, _last!.Value.At, _first.Header.IsKey, [.. _frames])
            );
            _frames.Clear();
        }
    }
}
