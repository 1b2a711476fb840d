using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Modules.Cases;

/// <summary>
/// The rows of reports. They pass neither the journal nor a grain, which count and time all that they do, and they have no versions:
/// changes take turns instead.
/// </summary>
internal sealed class DisclosureStore(HubDatabase database) : IFeature, IDisposable
{
    /// <summary>In a flood, each report would otherwise copy all the others.</summary>
    private const int MaxShuffled = 200;

    private static readonly JsonSerializerOptions Json = new()
    {
        Converters = { new JsonStringEnumConverter() },
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    // Those who wait for the database's lock would each hold a connection that the one inside needs for reading.
    private readonly SemaphoreSlim _turn = new(1, 1);

    private bool IsSqlite => database.Product == "sqlite";

    public void Dispose() => _turn.Dispose();

    /// <summary>Runs while no process changes any report, so what it reads still holds when it writes.</summary>
    internal async Task<T> Alone<T>(Func<DbTransaction, Task<T>> work)
    {
        await _turn.WaitAsync();
        try
        {
            return await database.WriteAsync(
                async (_, transaction) =>
                {
                    // SQLite has one writer anyway. The number is "box" in ASCII.
                    await (
                        IsSqlite ? Task.CompletedTask : transaction.Execute($"select pg_advisory_xact_lock(6451064)")
                    );
                    return await work(transaction);
                },
                CancellationToken.None
            );
        }
        finally
        {
            _turn.Release();
        }
    }

    internal static string IdOf(string receipt) => Seals.NameOf(Seals.Derive(receipt, "report id"));

    internal static byte[] SealFor(string receipt, byte[] key) =>
        Seals.Seal(Seals.Derive(receipt, "report key"), key, IdOf(receipt));

    internal Task<Disclosure?> ByReceipt(string receipt) =>
        Load(IdOf(receipt), row => Seals.Open(Seals.Derive(receipt, "report key"), row.ReceiptSeal, row.Id));

    /// <summary>Null alike for what is not there, has not arrived, or is not wrapped for this reader.</summary>
    internal async Task<Disclosure?> ByReader(string id, string member, ECDiffieHellman pair) =>
        await database.First<Holder>(
            $"""
            select k.member, k.node, k.home, k.wrapped from disclosure_key k join disclosure d on d.id = k.disclosure
            where k.disclosure = {id} and k.member = {member} and d.arrived = 1
            """
        )
            is { } holder
            ? await Load(id, _ => Seals.Unwrap(pair, holder.Wrapped, id))
            : null;

    internal Task<IReadOnlyList<string>> HeldBy(string member) =>
        database.Query<string>(
            $"""
            select d.id from disclosure_key k join disclosure d on d.id = k.disclosure where k.member = {member}
                and d.arrived = 1 order by d.id
            """
        );

    internal static async Task Save(DbTransaction transaction, Disclosure it)
    {
        var file = Seals.SealPadded(it.Key, JsonSerializer.SerializeToUtf8Bytes(it.File, Json), it.Id);
        await transaction.Execute($"delete from disclosure where id = {it.Id}");
        await transaction.Execute($"delete from disclosure_key where disclosure = {it.Id}");
        await transaction.Execute(
            $"""
            insert into disclosure (id, desk, quarter, arrived, waiting, unread, due, destroy_on, receipt_seal, file)
            values ({it.Id}, {it.Desk}, {Period.From(Cycle.Quarter, it.Day).Id}, {it.Arrived}, {it.Waiting},
                {it.Unread}, {it.Due}, {it.DestroyOn}, {it.ReceiptSeal}, {file})
            """
        );
        foreach (var holder in it.Holders)
        {
            await transaction.Execute(
                $"""
                insert into disclosure_key (disclosure, member, node, home, wrapped)
                    values ({it.Id}, {holder.Member}, {holder.Node}, {holder.Home}, {holder.Wrapped})
                """
            );
        }
    }

    internal static Task AddPicture(DbTransaction transaction, Disclosure it, string id, byte[] jpeg) =>
        transaction.Execute(
            $"insert into disclosure_picture (id, disclosure, waiting, seal) values ({id}, {it.Id}, 1, {Seals.SealPadded(it.Key, jpeg, id)})"
        );

    internal async Task<byte[]> Picture(Disclosure it, string id) =>
        Seals.OpenPadded(
            it.Key,
            (await database.First<PictureRow>($"select seal from disclosure_picture where id = {id}"))!.Seal,
            id
        );

    internal Task<long> PicturesWaiting() =>
        database.First<long>($"select count(*) from disclosure_picture where waiting = 1");

    /// <summary>
    /// PostgreSQL keeps rows in the order in which they came, each with the number of its transaction, and the audit's rows put a
    /// time to that number. So they are written anew together, in the order of their random ids.
    /// </summary>
    /// <param name="all">Also every report that is still open, which hides the hour at which it arrived.</param>
    internal async Task Shuffle(DbTransaction transaction, bool all)
    {
        if (
            IsSqlite
            || (!all && await database.First<long>($"select count(*) from disclosure where waiting = 1") > MaxShuffled)
        )
        {
            return;
        }

        Sql which =
            $"select id from disclosure where waiting = 1 or ({all} = 1 and (unread = 1 or destroy_on is null))";
        // Pictures are too large to be copied each time. They change places once, when they arrive.
        Sql touchPictures = $"update disclosure_picture set waiting = waiting where disclosure in ({which})";
        Sql[] statements =
        [
            .. UnorderedTable.Reports.Rewrite(database, $"id in ({which})"),
            .. UnorderedTable.ReportKeys.Rewrite(database, $"disclosure in ({which})"),
            touchPictures,
            .. UnorderedTable.ReportPictures.Rewrite(database, $"waiting = 1 and {all} = 1"),
        ];
        foreach (var statement in statements)
        {
            await transaction.Execute(statement);
        }
    }

    /// <summary>
    /// SQLite's log holds commits in their order, and deleted keys. Where a long reading is in the way, the next turn
    /// empties it.
    /// </summary>
    internal Task EmptyLog() => database.EmptyLogAsync(CancellationToken.None);

    private async Task<Disclosure?> Load(string id, Func<Row, byte[]?> keyOf)
    {
        if (
            await database.First<Row>(
                $"select id, desk, arrived, waiting, unread, due, destroy_on, receipt_seal, file from disclosure where id = {id}"
            )
                is not { } row
            || keyOf(row) is not { } key
        )
        {
            return null;
        }

        var file = JsonSerializer.Deserialize<Dossier>(Seals.OpenPadded(key, row.File, id), Json)!;
        if (!row.Waiting)
        {
            // The full hour has no key. It only clears the row's mark, and whoever opens the report next follows.
            file.Texts = file.Texts.ConvertAll(static it => it with { Waiting = false });
            file.Pictures = file.Pictures.ConvertAll(static it => it with { Waiting = false });
        }

        return new Disclosure
        {
            Id = id,
            Key = key,
            ReceiptSeal = row.ReceiptSeal,
            File = file,
            Desk = row.Desk,
            Arrived = row.Arrived,
            Waiting = row.Waiting,
            Unread = row.Unread,
            Due = row.Due,
            DestroyOn = row.DestroyOn,
            Holders =
            [
                .. await database.Query<Holder>(
                    $"select member, node, home, wrapped from disclosure_key where disclosure = {id}"
                ),
            ],
        };
    }

    [method: ExplicitConstructor]
    private sealed record Row(
        string Id,
        string Desk,
        bool Arrived,
        bool Waiting,
        bool Unread,
        DateOnly? Due,
        DateOnly? DestroyOn,
        byte[] ReceiptSeal,
        byte[] File
    );

    [method: ExplicitConstructor]
    private sealed record PictureRow(byte[] Seal);
}
