using System.Collections.Concurrent;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Dapper;
using Storage.Journal;
using Storage;

namespace Grains.Gatherings;

/// <summary>
/// Seals the counts of anonymous polls and of elections (there <c>gathering</c> is the node) while they run. A
/// database's log keeps every state that a row ever had; two of them beside the ballot written between would tell its
/// choice. So each poll has a key, which is in no log and is destroyed when the poll closes (ADR 9).
/// </summary>
internal abstract class PollSeals
{
    private const int KeyBytes = 32;
    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    /// <summary>The seals of all polls have this length. A vote may need a longer one, which its ballots never change.</summary>
    private const int PlainBytes = RoomLimits.PollOptionsMost * sizeof(int);

    private const string KeepSql = """
        insert into ballot_count (gathering, poll, counts) values ($1, $2, $3)
        on conflict (gathering, poll) do update set counts = excluded.counts
        """;

    private const string EndSql = "delete from ballot_count where gathering = $1 and poll = $2";

    private static readonly ConditionalWeakTable<HubDatabase, PollSeals> All = [];

    private readonly ConcurrentDictionary<(string Gathering, string Poll), byte[]> _keys = new();

    /// <summary>Those of an open database: it has one set of keys, whoever asks.</summary>
    public static PollSeals Of(HubDatabase database) => All.GetValue(
        database, static one => one.Product == "sqlite" ? new FilePollSeals(one) : new TablePollSeals(one));

    /// <summary>The poll's key, made where there is none.</summary>
    public byte[] KeyOf(string gathering, string poll) => Find(gathering, poll) ?? Learn(gathering, poll, Make(gathering, poll));

    /// <summary>To be awaited before the seals of a gathering are opened.</summary>
    public abstract Task Learn(string gathering, CancellationToken cancellation);

    public void Write(FactWriter writer, string gathering, BallotCount count)
    {
        var plain = count.Counts is null ? null : new byte[Math.Max(PlainBytes, count.Counts.Length * sizeof(int))];
        MemoryMarshal.AsBytes<int>(count.Counts).CopyTo(plain);
        Write(writer, gathering, count.Poll, plain);
    }

    /// <param name="plain">What is counted by now, of one length whatever it is; null once the poll is over.</param>
    public void Write(FactWriter writer, string gathering, string poll, byte[]? plain)
    {
        WriteKey(writer, gathering, poll, ended: plain is null);
        writer.Write(plain is null ? RowWrite.May(EndSql, gathering, poll) : RowWrite.Must(KeepSql, gathering, poll, Seal(gathering, poll, plain)));
    }

    /// <summary>To be called once it is committed that the poll is over.</summary>
    public virtual void Destroy(string gathering, string poll)
    {
        if (_keys.TryRemove((gathering, poll), out var key))
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }

    public string Seal(string gathering, string poll, byte[] plain)
    {
        var seal = new byte[NonceBytes + TagBytes + plain.Length];
        RandomNumberGenerator.Fill(seal.AsSpan(0, NonceBytes));
        using var cipher = new AesGcm(KeyOf(gathering, poll), TagBytes);
        cipher.Encrypt(seal.AsSpan(0, NonceBytes), plain, seal.AsSpan(NonceBytes + TagBytes), seal.AsSpan(NonceBytes, TagBytes));
        return Convert.ToBase64String(seal);
    }

    /// <summary>The counts, as many as the poll may have options; null where the key is gone.</summary>
    public int[]? Open(string gathering, string poll, string text)
    {
        // A poll that was running when the hub learned to seal.
        if (text.StartsWith('['))
        {
            return PollJson.Numbers(text);
        }

        return OpenBytes(gathering, poll, text) is { } plain ? MemoryMarshal.Cast<byte, int>(plain).ToArray() : null;
    }

    /// <summary>What was sealed; null where the key is gone.</summary>
    public byte[]? OpenBytes(string gathering, string poll, string text)
    {
        if (Find(gathering, poll) is not { } key)
        {
            return null;
        }

        var seal = Convert.FromBase64String(text);
        var plain = new byte[seal.Length - NonceBytes - TagBytes];
        try
        {
            using var cipher = new AesGcm(key, TagBytes);
            cipher.Decrypt(seal.AsSpan(0, NonceBytes), seal.AsSpan(NonceBytes + TagBytes), seal.AsSpan(NonceBytes, TagBytes), plain);
            return plain;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Takes note of a key that is kept elsewhere.</summary>
    protected byte[] Learn(string gathering, string poll, byte[] key) => _keys[(gathering, poll)] = key;

    protected virtual byte[]? Find(string gathering, string poll) => _keys.GetValueOrDefault((gathering, poll));

    protected virtual byte[] Make(string gathering, string poll) => RandomNumberGenerator.GetBytes(KeyBytes);

    /// <summary>Keeps the key with the counts, or drops it with them, where the database holds it.</summary>
    protected virtual void WriteKey(FactWriter writer, string gathering, string poll, bool ended)
    {
    }
}

/// <summary>Keys as files beside the database, for this user alone: they outlive the process and stand in no log.</summary>
internal sealed class FilePollSeals : PollSeals
{
    private readonly string _folder;
    private readonly Lazy<Task> _swept;

    public FilePollSeals(HubDatabase database)
    {
        _folder = Path.Combine(database.Folder, "poll-keys");
        // Listed now, before this process makes any.
        var found = Directory.Exists(_folder) ? Directory.GetFiles(_folder) : [];
        _swept = new Lazy<Task>(() => Sweep(database, found));
    }

    public override Task Learn(string gathering, CancellationToken cancellation) => _swept.Value.WaitAsync(cancellation);

    public override void Destroy(string gathering, string poll)
    {
        base.Destroy(gathering, poll);
        try
        {
            var place = Place(gathering, poll);
            using (var file = new FileStream(place, FileMode.Open, FileAccess.Write))
            {
                file.Write(new byte[file.Length]);
                file.Flush(flushToDisk: true);
            }

            File.Delete(place);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The poll is closed all the same; the next start tries again.
        }
    }

    protected override byte[]? Find(string gathering, string poll) =>
        base.Find(gathering, poll) ?? (File.Exists(Place(gathering, poll)) ? Learn(gathering, poll, File.ReadAllBytes(Place(gathering, poll))) : null);

    protected override byte[] Make(string gathering, string poll)
    {
        PrivateFiles.Create(_folder);
        var key = base.Make(gathering, poll);
        using var file = new FileStream(Place(gathering, poll), PrivateFiles.New());
        file.Write(key);
        file.Flush(flushToDisk: true);
        return key;
    }

    /// <summary>Destroys the keys of polls that were over when an earlier process died.</summary>
    private async Task Sweep(HubDatabase database, string[] found)
    {
        try
        {
            foreach (var name in found.Select(static file => Path.GetFileName(file).Split('.', 2)).Where(static name => name.Length == 2))
            {
                var (gathering, poll) = (name[0], name[1]);
                if (await database.First<long>($"select count(*) from ballot_count where gathering = {gathering} and poll = {poll}") == 0)
                {
                    Destroy(gathering, poll);
                }
            }
        }
        catch (DbException)
        {
            // The next start tries again.
        }
    }

    private string Place(string gathering, string poll) => Path.Combine(_folder, $"{gathering}.{poll}");
}

/// <summary>
/// Keys in an unlogged table: every hub process reads them, and the server writes them neither to its log nor to a base
/// backup. A server that crashes forgets them; then the process that runs the poll still has its key.
/// </summary>
internal sealed class TablePollSeals(HubDatabase database) : PollSeals
{
    private const string KeepSql = "insert into poll_key (gathering, poll, key) values ($1, $2, $3) on conflict do nothing";

    private const string ForgetSql = "delete from poll_key where gathering = $1 and poll = $2";

    // A deleted row stays in its page until something is written over it; this writes the table anew and drops the file.
    private const string RewriteSql = "vacuum full poll_key";

    // Whoever waits for the table's lock lets others wait behind it: better another time.
    private const string PatienceSql = "set lock_timeout = 200";

    public override async Task Learn(string gathering, CancellationToken cancellation)
    {
        foreach (var (poll, key) in await database.Query<KeyRow>($"select poll, key from poll_key where gathering = {gathering}", cancellation))
        {
            Learn(gathering, poll, key);
        }
    }

    public override void Destroy(string gathering, string poll)
    {
        base.Destroy(gathering, poll);
        // Nobody waits for it: what fails now is made good when the next poll closes.
        _ = Rewrite();
    }

    // The key goes each time: a server that crashed has forgotten it.
    protected override void WriteKey(FactWriter writer, string gathering, string poll, bool ended) => writer.Write(
        ended ? RowWrite.May(ForgetSql, gathering, poll) : RowWrite.May(KeepSql, gathering, poll, KeyOf(gathering, poll)));

    private async Task Rewrite()
    {
        try
        {
            using var lease = await database.WriteAsync(CancellationToken.None);
            await lease.Connection.ExecuteAsync(PatienceSql);
            try
            {
                await lease.Connection.ExecuteAsync(RewriteSql);
            }
            finally
            {
                // Pooled connections keep their settings.
                await lease.Connection.ExecuteAsync("reset lock_timeout");
            }
        }
        catch (Exception error) when (error is DbException or TimeoutException or ObjectDisposedException or InvalidOperationException)
        {
            // The row is deleted; only its trace in the file is still there.
        }
    }

    [method: ExplicitConstructor]
    private sealed record KeyRow(string Poll, byte[] Key);
}
