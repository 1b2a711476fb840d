using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>
/// The media inside a backup file: each is its hash, its length and its bytes. Reading them in the order of
/// <see cref="HashesAsync"/> is fastest, because a compressed entry cannot seek.
/// </summary>
internal sealed class EmbeddedMedia(BackupFile file, BackupPart part, Spool spool) : IDisposable
{
    private readonly byte[] _buffer = new byte[64 * 1024];
    private OrderedDictionary<string, long>? _numbers;
    private BinaryReader? _reader;
    private long _next = long.MaxValue;

    public static Task WriteAsync(string sha256, Stream bytes, BinaryWriter writer, CancellationToken cancellation)
    {
        writer.Write(sha256);
        writer.Write(bytes.Length);
        return bytes.CopyToAsync(writer.BaseStream, cancellation);
    }

    public async Task<ICollection<string>> HashesAsync(CancellationToken cancellation)
    {
        if (_numbers is null)
        {
            _numbers = new(StringComparer.Ordinal);
            for (var number = 0L; number < part.Rows; number++)
            {
                _numbers[await ReadAsync(number, null, cancellation)] = number;
            }
        }

        return _numbers.Keys;
    }

    public async Task<Stream?> OpenAsync(string sha256, CancellationToken cancellation) =>
        (await HashesAsync(cancellation)).Contains(sha256)
            ? await spool.FillAsync(target => ReadAsync(_numbers![sha256], target, cancellation))
            : null;

    public void Dispose() => _reader?.Dispose();

    private async Task<string> ReadAsync(long number, Stream? target, CancellationToken cancellation)
    {
        if (number < _next)
        {
            _reader?.Dispose();
            (_reader, _next) = (file.Read(part.Name), 0);
        }

        // After a fault the position is unknown, and the next read starts over.
        (var skipped, _next) = (number - _next, long.MaxValue);
        for (; skipped > 0; skipped--)
        {
            await ReadNextAsync(_reader!, null, cancellation);
        }

        var sha256 = await ReadNextAsync(_reader!, target, cancellation);
        _next = number + 1;
        return sha256;
    }

    private async Task<string> ReadNextAsync(BinaryReader reader, Stream? target, CancellationToken cancellation)
    {
        var sha256 = System.Text.Encoding.ASCII.GetString(reader.ReadBytes(reader.ReadByte()));
        var (left, stream) = (reader.ReadInt64(), reader.BaseStream);
        if (target is null && stream.CanSeek && left > 0 && left <= stream.Length)
        {
            stream.Seek(left, SeekOrigin.Current);
            return sha256;
        }

        for (; left > 0; left -= _buffer.Length)
        {
            var piece = _buffer.AsMemory(0, (int)Math.Min(left, _buffer.Length));
            await stream.ReadExactlyAsync(piece, cancellation);
            await (target ?? Stream.Null).WriteAsync(piece, cancellation);
        }

        return sha256;
    }
}
