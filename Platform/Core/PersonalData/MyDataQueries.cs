using System.Runtime.CompilerServices;

namespace Platform.Core;

/// <summary>
/// Everything the hub holds about one member and nothing of others: officers' answers come without their names, an
/// anonymous ballot without its choice (the hub does not hold it). Columns named <c>at</c>, <c>since</c>, <c>until</c> or
/// ending in <c>_at</c> are moments in Unix milliseconds. Throws where the database is away.
/// </summary>
public sealed class MyDataQueries(HubDatabase database, IEnumerable<IPersonalData> features) : IFeature
{
    /// <summary>The profile comes first, and the parts of an area stay together.</summary>
    public IEnumerable<MyDataPart> Parts =>
        features
            .OrderBy(static feature => feature.GetType().Namespace!.Split('.')[^1], StringComparer.Ordinal)
            .SelectMany(static feature => feature.Parts)
            .OrderBy(static part => part.Key != "profile");

    public Task Flush(string member) => Task.WhenAll(features.Select(feature => feature.Flush(member)));

    /// <summary>The rows of a part, one after the other: the first is the names of the columns.</summary>
    public async IAsyncEnumerable<object?[]> ReadAsync(
        MyDataPart part,
        string member,
        [EnumeratorCancellation] CancellationToken cancellation = default
    )
    {
        var locked = part.IsWithheld is { } isWithheld && await isWithheld(database, member);
        using var lease = await database.ReadAsync(cancellation);
        await using var reader = await lease.Connection.ExecuteReaderAsync(
            new CommandDefinition(part.Sql, new { Member = member }, cancellationToken: cancellation)
        );
        var names = Enumerable.Range(0, reader.FieldCount).Select(reader.GetName).ToArray();
        yield return names;
        while (!locked && await reader.ReadAsync(cancellation))
        {
            var row = new object?[names.Length];
            for (var column = 0; column < row.Length; column++)
            {
                row[column] = await reader.IsDBNullAsync(column, cancellation)
                    ? null
                    : Normalise(reader.GetValue(column));
            }

            yield return row;
        }
    }

    /// <summary>SQLite gives every whole number as a long. PostgreSQL gives computed ones in other types.</summary>
    private static object Normalise(object value) =>
        value switch
        {
            int number => (long)number,
            decimal { Scale: 0 } sum => (long)sum,
            bool flag => flag ? 1L : 0L,
            _ => value,
        };
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class MyDataActions
{
    public const string Export = "my-data.export";
}
