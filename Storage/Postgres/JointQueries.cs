using System.Collections.Concurrent;

namespace Storage.Postgres;

/// <summary>
/// Writes queries that often come together as one statement. Its one row has a column for each: that query's rows as an array
/// of records. A rare combination gets none, because every connection would have to plan it.
/// </summary>
internal sealed class JointQueries
{
    /// <summary>A page begins with nearly the same queries for everybody. What follows depends on the member's data.</summary>
    internal const int FirstRoundAfter = 2,
        LaterRoundAfter = 12;

    private const int CombinationsMost = 1_000;
    private const int QueriesMost = 40;

    private readonly ConcurrentDictionary<PostgresQuery[], Combination> _seen = new(
        EqualityComparer<PostgresQuery[]>.Create(
            static (a, b) => a!.SequenceEqual(b!),
            static queries => queries.Aggregate(0, HashCode.Combine)
        )
    );

    /// <summary>Null: they are to be sent one by one.</summary>
    public string? TextOf(PostgresQuery[] queries, bool isFirstRound)
    {
        if (queries.Length is 1 or > QueriesMost)
        {
            return null;
        }

        if (!_seen.TryGetValue(queries, out var seen))
        {
            if (_seen.Count >= CombinationsMost)
            {
                _seen.Clear();
            }

            seen = _seen.GetOrAdd(queries, new Combination());
        }

        return seen.Text ??=
            ++seen.Times >= (isFirstRound ? FirstRoundAfter : LaterRoundAfter)
            && Array.TrueForAll(queries, static it => it.Columns is not null)
                ? Join(queries)
                : null;
    }

    private static string Join(PostgresQuery[] queries)
    {
        var (arrays, parameters) = (new List<string>(), 0);
        foreach (var query in queries)
        {
            (var text, parameters) = query.TextAfter(parameters);
            // Within a record, a value would carry its domain, which Npgsql may not know yet.
            var values = string.Join(", ", query.Columns!.Types.Select(static (type, i) => $"c{i}::{type}"));
            var names = string.Join(", ", query.Columns.Types.Select(static (_, i) => $"c{i}"));
            arrays.Add(
                string.Concat(
                    "array(select row(",
                    values,
                    ") from (",
                    text,
                    "\n) q (",
                    names,
                    query.FirstOnly ? ") limit 1)" : "))"
                )
            );
        }

        return string.Concat("select ", string.Join(", ", arrays));
    }

    private sealed class Combination
    {
        public int Times { get; set; }

        public string? Text { get; set; }
    }
}
