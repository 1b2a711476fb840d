using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>
/// Media as objects in the bucket. The table <c>media_object</c> names each object before it is written and until it
/// is deleted, so that whatever a crash leaves behind is found, and the hub deletes nothing but its own.
/// </summary>
public sealed partial class BucketBlobs(HubDatabase database, Bucket bucket, RestoreHold hold, TimeProvider clock)
    : IFeature
{
    /// <summary>What is no larger is fetched in one request, and checked against its hash.</summary>
    private const int MaxWhole = 1024 * 1024;

    /// <summary>Rows in one statement, and requests at once.</summary>
    private const int Some = 200,
        AtOnce = 8;

    /// <summary>For a row <c>o</c>: its object can be read.</summary>
    public static Sql IsReadable => $"o.state in ('Stored', 'Left')";

    /// <summary>For a row <c>o</c>: some upload has its bytes.</summary>
    public static Sql IsNamed => $"exists (select 1 from media m where m.sha256 = o.sha256)";

    public Bucket Bucket => bucket;

    /// <summary>A restored hub that is not confirmed may be a test copy. It only reads the real hub's bucket.</summary>
    public async ValueTask<bool> MayChange() => bucket.Options.IsOn && !await hold.IsOn();

    internal async ValueTask<bool> TakesUploads() => bucket.Options.Uploads && await MayChange();

    /// <summary>Whether a hub would give an object this name.</summary>
    internal static bool IsOwnName(string name) => OwnName().IsMatch(name);

    /// <summary>The hub has these bytes itself again. Their objects go with a later sweep.</summary>
    public static Sql Leave(string sha256, DateTimeOffset now) =>
        $"update media_object set state = 'Left', unused_at = {now} where sha256 = {sha256} and state = 'Stored'";

    /// <summary>Returns once the store has acknowledged the bytes, with the name of their object.</summary>
    internal async Task<string> SaveAsync(string sha256, Stream content, CancellationToken cancellation)
    {
        var now = clock.Now();
        foreach (
            var known in await database.Query<string>(
                $"select name from media_object where sha256 = {sha256} and state = 'Stored'",
                cancellation
            )
        )
        {
            // The bucket is asked too: a restored hub may know of an object that has been deleted since.
            if (
                await bucket.LengthAsync(known, cancellation) == content.Length
                && await database.Execute(
                    $"update media_object set saved_at = {now}, unused_at = null where name = {known} and state = 'Stored'",
                    cancellation
                ) > 0
            )
            {
                return known;
            }
        }

        return await AddAsync(sha256, content, cancellation);
    }

    /// <summary>Writes a new object, whether or not another has these bytes.</summary>
    internal async Task<string> AddAsync(string sha256, Stream content, CancellationToken cancellation)
    {
        var (name, now) = ($"{sha256[..2]}/{sha256}-{RandomNumberGenerator.GetHexString(16, true)}", clock.Now());
        await database.Execute(
            $"""
            insert into media_object (name, sha256, bytes, state, created_at, saved_at)
            values ({name}, {sha256}, {content.Length}, 'Writing', {now}, {now})
            """,
            cancellation
        );
        await bucket.PutAsync(name, content, cancellation);
        Sql stored =
            $"update media_object set state = 'Stored', saved_at = {clock.Now()} where name = {name} and state = 'Writing'";
        return await database.Execute(stored, cancellation) > 0
            ? name
            : throw new BucketException($"storing {name} took so long that it was given up");
    }

    /// <summary>Null where no object has these bytes.</summary>
    public async Task<Stream?> OpenAsync(string sha256, CancellationToken cancellation)
    {
        foreach (
            var (name, bytes) in await database.Query<(string, long)>(
                $"select name, bytes from media_object o where sha256 = {sha256} and {IsReadable} order by saved_at desc",
                cancellation
            )
        )
        {
            if (bytes is 0 or > MaxWhole)
            {
                // Asked now, so that a store that is away is known before an answer begins.
                if (await bucket.LengthAsync(name, cancellation) == bytes)
                {
                    return new BucketStream(bucket, name, bytes);
                }
            }
            else if (await WholeAsync(name, (int)bytes, cancellation) is { } whole)
            {
                if (Convert.ToHexStringLower(SHA256.HashData(whole)) == sha256)
                {
                    return new MemoryStream(whole, writable: false);
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Deletes the objects that were last saved before then, and that neither an upload nor a backup that is kept refers
    /// to; answers how many. Whatever stops it, the next sweep finds the rest.
    /// </summary>
    internal async Task<int> SweepAsync(DateTimeOffset before, IMediaBlobs own, CancellationToken cancellation)
    {
        if (!await MayChange())
        {
            return 0;
        }

        await KeepLastCopies(own, cancellation);
        var now = clock.Now();
        await database.Execute(BucketPins.RemoveLapsed(now), cancellation);
        await Update(
            $"unused_at = {now}",
            $"o.state = 'Stored' and o.unused_at is null and o.saved_at < {before} and not {IsNamed}",
            cancellation
        );
        Sql unused = $"o.state = 'Left' or (o.state = 'Stored' and o.unused_at is not null and not {IsNamed})";
        await Update(
            $"state = 'Deleting'",
            $"((o.state = 'Writing' and o.saved_at < {before}) or (({unused}) and not {BucketPins.Holds(now)}))",
            cancellation
        );
        var gone = 0;
        Sql doomed = $"select name from media_object where state = 'Deleting' limit {Some}";
        while (await database.Query<string>(doomed, cancellation) is { Count: > 0 } some)
        {
            await Parallel.ForEachAsync(
                some,
                new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation },
                async (name, stopped) => await bucket.DeleteAsync(name, stopped)
            );
            gone += await database.Execute($"delete from media_object where name in {some.ToArray()}", cancellation);
        }

        return gone;
    }

    /// <summary>
    /// Changes rows a few at a time, because SQLite has one writer. The condition is asked again as each row is changed.
    /// </summary>
    private async Task Update(Sql change, Sql which, CancellationToken cancellation)
    {
        var names = await database.Query<string>($"select name from media_object o where {which}", cancellation);
        foreach (var some in names.Chunk(Some))
        {
            await database.Execute(
                $"update media_object as o set {change} where o.name in {some} and {which}",
                cancellation
            );
        }
    }

    // Two moves in opposite directions can each give up the copy that the other relies on.
    private async Task KeepLastCopies(IMediaBlobs own, CancellationToken cancellation)
    {
        foreach (
            var sha256 in await database.Query<string>(
                $"""
                select distinct sha256 from media_object o where o.state = 'Left' and {IsNamed}
                    and not exists (select 1 from media_object s where s.sha256 = o.sha256 and s.state = 'Stored')
                """,
                cancellation
            )
        )
        {
            if (!await own.HasAsync(sha256, cancellation))
            {
                await database.Execute(
                    $"update media_object set state = 'Stored', unused_at = null where sha256 = {sha256} and state = 'Left'",
                    cancellation
                );
            }
        }
    }

    private async Task<byte[]?> WholeAsync(string name, int length, CancellationToken cancellation)
    {
        await using var body = await bucket.GetAsync(name, 0, length, cancellation);
        if (body is null)
        {
            return null;
        }

        var whole = new byte[length];
        for (var read = 0; read < length; )
        {
            read += await bucket.ReadAsync(body, whole.AsMemory(read), cancellation);
        }

        return whole;
    }

    [GeneratedRegex("^[0-9a-f]{2}/[0-9a-f]{64}-[0-9a-f]{16}$")]
    private static partial Regex OwnName();
}
