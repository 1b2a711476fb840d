namespace Platform.Core;

/// <summary>Kinds of data that are not kept for ever, in the order in which they are shown. The names are stored; never rename one.</summary>
public enum DataKind
{
    Sessions,
    RoomMedia,
    Attendance,
    RoomText,
    Vouchers,
    DuesBases,
    Inbox,
    Reading,
    Applications,
    Bookings,

    /// <summary>The ids by which a repeated request is recognised.</summary>
    Commands,

    /// <summary>Uploads that were never used.</summary>
    Uploads,

    /// <summary>The bytes of uploads that have been deleted.</summary>
    Files,

    /// <summary>Files in the data folder that the database has never known.</summary>
    StrayFiles,
    Audit,
    Backups,
    OffsiteBackups,
}

public enum KeptUnit
{
    Days,
    Months,
    Years,
}

/// <summary>How long something is kept.</summary>
public sealed record Kept(int Count, KeptUnit Unit)
{
    /// <summary>What is older than the answer has expired.</summary>
    public DateTimeOffset Before(DateTimeOffset now) =>
        Unit switch
        {
            KeptUnit.Days => now.AddDays(-Count),
            KeptUnit.Months => now.AddMonths(-Count),
            _ => now.AddYears(-Count),
        };
}

/// <summary>What has expired of one kind at a moment, and how to delete it.</summary>
/// <param name="Oldest">Reads the moment or the day of the oldest that is still there.</param>
/// <param name="Due">Counts what has expired.</param>
/// <param name="Step">Deletes a little of it, and answers how much; 0: nothing is left.</param>
public sealed record Expiry(DataKind Kind, Kept Kept, Sql Oldest, Sql Due, Func<Task<int>> Step)
{
    /// <summary>Rows that one step deletes: on SQLite a message waits for it.</summary>
    public const int Some = 500;

    /// <summary>A condition on a moment that the hub's clock gave, which may have been behind at the time.</summary>
    public static Sql IsBefore(Sql moment, DateTimeOffset before) =>
        $"{moment} < {before} and {ClockGuard.IsTrulyBefore(moment, before)}";

    /// <summary>The usual case: rows of one table go.</summary>
    public static Expiry Rows(HubDatabase database, DataKind kind, Kept kept, string table, string moment, Sql expired)
    {
        Sql oldest = $"select min({Sql.Names(moment)}) from {Sql.Names(table)}";
        Sql due = $"select count(*) from {Sql.Names(table)} where {expired}";
        return new Expiry(kind, kept, oldest, due, () => DeleteSome(database, table, expired));
    }

    // They are looked for first, so that the writer is not held while a table is read through.
    internal static async Task<int> DeleteSome(HubDatabase database, string table, Sql expired)
    {
        var isSqlite = database.Product == "sqlite";
        var rows = await database.Query<string>(
            $"select cast({Sql.Names(isSqlite ? "rowid" : "ctid")} as text) from {Sql.Names(table)} where {expired} limit {Some}"
        );
        var found = isSqlite
            ? (Sql)$"rowid in {rows.Select(long.Parse).ToArray()}"
            : $"ctid = any(cast({rows.ToArray()} as tid[]))";
        return rows.Count == 0
            ? 0
            : await database.Execute($"delete from {Sql.Names(table)} where {found} and {expired}");
    }

    /// <summary>
    /// Rows about what people were told. They all go after the same time, unless a condition is given.
    /// </summary>
    public static Expiry Notices(HubDatabase database, string table, DateTimeOffset now, Sql? expired = null)
    {
        var kept = new Kept(90, KeptUnit.Days);
        return Rows(database, DataKind.Inbox, kept, table, "at", expired ?? IsBefore($"at", kept.Before(now)));
    }
}

/// <summary>
/// A feature with data that expires. The daily job finds it by this mark. Several parts may be of one kind.
/// </summary>
public interface IExpiring
{
    Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now);
}
