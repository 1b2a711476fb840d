using System.Data.Common;

namespace Platform.Organisation;

/// <summary>The kept columns in the transactions of an import.</summary>
public static class KeptRows
{
    private const int Chunk = 500;

    private static readonly BulkTable Table = new("member_column", "member, heading, text, place");

    /// <summary>Of everybody who has any.</summary>
    public static async Task<Dictionary<string, KeptValue[]>> ReadAsync(DbTransaction snapshot) =>
        ByMember(
            await snapshot.Query<(string, string, string)>(
                $"select member, heading, text from member_column order by member, place, heading"
            )
        );

    public static Dictionary<string, KeptValue[]> ByMember(
        IEnumerable<(string Member, string Heading, string Text)> rows
    ) =>
        rows.GroupBy(static it => it.Member, static it => new KeptValue(it.Heading, it.Text))
            .ToDictionary(static it => it.Key, static it => it.ToArray());

    /// <summary>Once the members are written. It touches no value that the file leaves as it is.</summary>
    public static async Task WriteAsync(
        HubDatabase database,
        DbTransaction transaction,
        RosterPlan plan,
        CancellationToken cancellation
    )
    {
        var added =
            from member in plan.Members
            from value in member.Kept.Index()
            select (Member: member.Id, Place: value.Index, Value: value.Item);
        var changed = (
            from update in plan.Updates
            from value in update.Now.Kept.Index()
            where !update.Was.Kept.Contains(value.Item)
            select (update.Now.Actor.Member, Place: value.Index, Value: value.Item)
        ).ToList();
        foreach (var column in changed.GroupBy(static it => it.Value.Heading, static it => it.Member))
        {
            foreach (var members in column.Chunk(Chunk))
            {
                Sql delete = $"delete from member_column where heading = {column.Key} and member in {members}";
                var (text, values) = delete.Read();
                await transaction.Connection!.ExecuteAsync(database.Dialect(text), values, transaction);
            }
        }

        if (changed.Count > 0 || added.Any())
        {
            await database.Bulk.WriteAsync(
                transaction.Connection!,
                transaction,
                Table,
                added
                    .Concat(changed)
                    .Select(static it => new object?[] { it.Member, it.Value.Heading, it.Value.Text, (long)it.Place }),
                cancellation
            );
        }
    }
}
