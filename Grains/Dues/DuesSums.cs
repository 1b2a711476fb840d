using Dapper;
using Grains.Funds;

namespace Grains.Dues;

/// <summary>A month of an organisation and everything below it.</summary>
/// <param name="Settled">Paid, waived, relief pending, not priced or not yet due.</param>
/// <param name="Fen">Absent where it would disclose what a few people pay. It is then part of the sum above.</param>
[method: ExplicitConstructor]
public sealed record DuesSum(string Node, string Name, int Depth, int Members, int Paid, int Settled, long? Fen)
{
    /// <summary>Set where the sum is given as a range: it is at least <see cref="Fen"/> and less than this.</summary>
    public long? Below { get; init; }
}

/// <summary>Sums in tree order, from which no sum over fewer than five payers can be read or worked out by subtraction.</summary>
public static class DuesSums
{
    public const int PayersLeast = 5;
    private const long RangeFen = 100_00;

    /// <param name="own">Each organisation's own figures, without those below it.</param>
    /// <param name="isTraceable">Whether the reader could put a name to a change in the sum of these figures. Such a sum becomes a range.</param>
    public static List<DuesSum> Of(BooksMap map, BooksNode node, ILookup<string?, DuesSum> own, Func<List<DuesSum>, bool> isTraceable, int depth = 0)
    {
        var below = map.Children(node.Id).Select(it => Of(map, it, own, isTraceable, depth + 1)).Where(static it => it[0].Members > 0).ToList();
        var all = map.Downwards(node).SelectMany(it => own[it.Id]).ToList();
        var paid = all.Sum(static it => it.Paid);
        var total = new DuesSum(node.Id, node.Name, depth, all.Sum(static it => it.Members), paid, all.Sum(static it => it.Settled), IsFew(paid) ? null : all.Sum(static it => it.Fen));

        // The total less the sums shown is a sum too. If it must not be known, the smallest one shown covers it.
        var shown = below.FindAll(static it => it[0] is { Fen: not null, Paid: > 0 });
        if (IsFew(paid - shown.Sum(static it => it[0].Paid)))
        {
            ChangeSmallest(shown, static it => it with { Fen = null, Below = null });
        }

        var exact = shown.FindAll(static it => it[0] is { Fen: not null, Below: null });
        if (isTraceable(all))
        {
            total = AsRange(total);
        }
        else if (isTraceable([.. all.ExceptBy(exact.SelectMany(static rows => rows).Select(static it => it.Node), static it => it.Node)]))
        {
            ChangeSmallest(exact, AsRange);
        }

        return [total, .. below.SelectMany(static rows => rows)];
    }

    private static bool IsFew(int payers) => payers is > 0 and < PayersLeast;

    private static DuesSum AsRange(DuesSum it) => it.Paid > 0 && it.Fen / RangeFen * RangeFen is { } least ? it with { Fen = least, Below = least + RangeFen } : it;

    private static void ChangeSmallest(List<List<DuesSum>> subtrees, Func<DuesSum, DuesSum> change)
    {
        var rows = subtrees.MinBy(static it => it[0].Paid) ?? [];
        for (var i = 0; i < rows.Count; i++)
        {
            rows[i] = change(rows[i]);
        }
    }
}
