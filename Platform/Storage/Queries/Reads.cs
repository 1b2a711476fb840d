using Platform.Storage.Postgres;

namespace Platform.Storage.Queries;

/// <summary>Lets the queries of a page share their trips to PostgreSQL. SQLite answers each at once.</summary>
public static class Reads
{
    /// <summary>
    /// All queries that <paramref name="read"/> starts before its first wait go in one round trip, and so do those that their
    /// answers lead to. So start what is independent first, and await it afterwards. Calls may be nested. It is for queries that an
    /// index answers, not for reports.
    /// </summary>
    public static Task<T> Together<T>(Func<Task<T>> read)
    {
        using var round = ReadRound.Open(isFirst: true);
        return read();
    }
}
