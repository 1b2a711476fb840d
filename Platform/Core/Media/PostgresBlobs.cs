using System.Data.Common;

namespace Platform.Core;

/// <summary>Bytes as rows, so that one backup holds everything and every node can serve every picture.</summary>
public sealed class PostgresBlobs(HubDatabase database, BucketBlobs? bucket) : IMediaBlobs
{
    private const string SaveSql = """
        insert into media_blob (sha256, bytes, saved_at) values (@Sha256, @Bytes, @At)
        on conflict (sha256) do update set saved_at = excluded.saved_at,
            bytes = case when media_blob.bytes = excluded.bytes then media_blob.bytes else excluded.bytes end
        """;

    /// <summary>What is larger is read piece by piece, as far as somebody plays or loads it.</summary>
    private const int MaxWhole = 10 * 1024 * 1024;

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
            select octet_length(bytes)::bigint as length, case when octet_length(bytes) <= {MaxWhole}
                then bytes end as bytes from media_blob where sha256 = {sha256}
            """,
            cancellation
        )
            is not var (length, bytes)
            ? null
        : bytes is null ? new Pieces(database, bucket, sha256, length)
        : new MemoryStream(bytes, writable: false);

    public async Task<bool> HasAsync(string sha256, CancellationToken cancellation) =>
        await database.First<long>($"select count(*) from media_blob where sha256 = {sha256}", cancellation) > 0;

    public Task RemoveAsync(string sha256, CancellationToken cancellation) =>
        database.Execute($"delete from media_blob where sha256 = {sha256}", cancellation);

    public async Task<int> SweepAsync(DateTimeOffset before, CancellationToken cancellation)
    {
        using var lease = await database.WriteAsync(cancellation);
        return await lease.Connection.ExecuteAsync(
            new CommandDefinition(SweepSql, new { Before = before }, cancellationToken: cancellation)
        );
    }

    private sealed class Pieces(HubDatabase database, BucketBlobs? bucket, string sha256, long length)
        : RemoteStream(length)
    {
        private const int MaxPiece = 1024 * 1024;
        private byte[] _piece = [];
        private long _start;

        /// <summary>The same bytes in the bucket, once they have been moved there under this reader.</summary>
        private Stream? _moved;

        protected override async ValueTask<int> FetchAsync(Memory<byte> buffer, CancellationToken cancellation)
        {
            if (_moved is null && (Position < _start || Position >= _start + _piece.Length))
            {
                _start = Position;
                _piece = await database.First<byte[]>(
                    $"select substring(bytes from {(int)(_start + 1)}::int for {MaxPiece}::int) from media_blob where sha256 = {sha256}",
                    cancellation
                ) ?? [];
                _moved = _piece.Length == 0 && bucket is not null ? await bucket.OpenAsync(sha256, cancellation) : null;
            }

            if (_moved is not null)
            {
                _moved.Position = Position;
                return await _moved.ReadAsync(buffer, cancellation);
            }

            var ready = _piece.AsMemory((int)(Position - _start));
            var count = Math.Min(ready.Length, buffer.Length);
            ready[..count].CopyTo(buffer);
            return count;
        }

        protected override void Dispose(bool disposing)
        {
            _moved?.Dispose();
            base.Dispose(disposing);
        }
    }
}
