using System.Buffers;

namespace Bench.Rush;

/// <summary>Cuts one direction of a connection into its parts, for the recording and the crowd alike.</summary>
internal abstract class Reader
{
    private byte[] _rest = [];
    private int _kept;

    public void Feed(ReadOnlySpan<byte> bytes)
    {
        if (_kept > 0)
        {
            Keep(_rest.AsSpan(0, _kept), bytes);
            bytes = _rest.AsSpan(0, _kept);
        }

        while (!bytes.IsEmpty && Take(bytes) is > 0 and var taken)
        {
            bytes = bytes[taken..];
        }

        if (_kept != bytes.Length)
        {
            Keep(bytes, []);
        }
    }

    /// <summary>Answers how many bytes it has used: 0 if it needs more.</summary>
    protected abstract int Take(ReadOnlySpan<byte> bytes);

    private void Keep(ReadOnlySpan<byte> first, ReadOnlySpan<byte> second)
    {
        _kept = first.Length + second.Length;
        var both = ArrayPool<byte>.Shared.Rent(_kept);
        first.CopyTo(both);
        second.CopyTo(both.AsSpan(first.Length));
        ArrayPool<byte>.Shared.Return(_rest);
        _rest = both;
    }
}
