using System.Data.Common;
using Dapper;
using Storage;

namespace Grains.Core;

/// <summary>Bytes as rows, so that one backup holds everything and every node can serve every picture.</summary>
internal sealed class PostgresBlobs(HubDatabase database) : IMediaBlobs
{
    private const string SaveSql = """
        insert into media_blob (sha256, bytes, saved_at) values (@Sha256, @Bytes, @At)
        on conflict (sha256) do update set saved_at = excluded.saved_at
        """;

    /// <summary>What is larger is read piece by piece, as far as somebody plays or loads it.</summary>
    private const int WholeMost = 10 * 1024 * 1024;

    private const string SweepSql = """
        delete from media_blob b
        where b.saved_at < @Before and not exists (select 1 from media m where m.sha256 = b.sha256)
        """;

    public async Task SaveAsync(string sha256, Stream content, CancellationToken cancellation)
    {
        using var lease = await database.WriteAsync(cancellation);
        await SaveAsync(lease.Connection, sha256, content, DateTimeOffset.UtcNow, cancellation);
    }

    public static async Task SaveAsync(
        DbConnection connection,
        string sha256,
        Stream content,
        DateTimeOffset at,
        CancellationToken cancellation
    )
    {
        await using var command = connection.CreateCommand();
        command.CommandText = SaveSql;
        foreach (
            var (name, value) in new (string, object)[] { ("Sha256", sha256), ("Bytes", content), ("At", at.Ms()) }
        )
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = (name, value);
            command.Parameters.Add(parameter);
        }

        await command.ExecuteNonQueryAsync(cancellation);
    }

    public async Task<Stream?> OpenAsync(string sha256, CancellationToken cancellation) =>
        await database.First<(long Length, byte[]? Bytes)?>(
            $"""
            select octet_length(bytes)::bigint as length, case when octet_length(bytes) <= {WholeMost}
                then bytes end as bytes from media_blob where sha256 = {sha256}
            """,
            cancellation
        )
            is not var (length, bytes)
            ? null
        : bytes is null ? new Pieces(database, sha256, length)
        : new MemoryStream(bytes, writable: false);

    public async Task<int> SweepAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        using var lease = await database.WriteAsync(cancellation);
        return await lease.Connection.ExecuteAsync(
            new CommandDefinition(SweepSql, new { Before = before }, cancellationToken: cancellation)
        );
    }

    private sealed class Pieces(HubDatabase database, string sha256, long length) : Stream
    {
        private const int PieceMost = 1024 * 1024;
        private byte[] _piece = [];
        private long _start;

        public override bool CanRead => true;
        public override bool CanSeek => true;
        public override bool CanWrite => false;
        public override long Length => length;
        public override long Position { get; set; }

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (Position >= length)
            {
                return 0;
            }

            if (Position < _start || Position >= _start + _piece.Length)
            {
                _start = Position;
                _piece = await database.First<byte[]>(
                    $"select substring(bytes from {(int)(_start + 1)}::int for {PieceMost}::int) from media_blob where sha256 = {sha256}",
                    cancellationToken
                ) ?? [];
            }

            var ready = _piece.AsMemory((int)(Position - _start));
            var count = Math.Min(ready.Length, buffer.Length);
            ready[..count].CopyTo(buffer);
            Position += count;
            return count;
        }

        public override Task<int> ReadAsync(
            byte[] buffer,
            int offset,
            int count,
            CancellationToken cancellationToken
        ) => ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

        public override long Seek(long offset, SeekOrigin origin) =>
            Position =
                offset
                + origin switch
                {
                    SeekOrigin.Begin => 0,
                    SeekOrigin.Current => Position,
                    _ => length,
                };

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Flush() { }
    }
}
