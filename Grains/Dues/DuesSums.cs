using Dapper;
using Grains.Funds;

namespace Grains.Dues;

/// <summary>A month of an organisation and everything below it.</summary>
/// <param name="Settled">Paid, waived, relief pending, not priced or not yet due.</param>
/// <param name="Fen">Absent where it would disclose what a few people pay. It is then part of the sum above.</param>
[method: ExplicitConstructor]
public sealed record DuesSum(string Node, string Name, int Depth, int Members, int Paid, int Settled, long? Fen)
{
    /// <summary>Set where the sum leaves out the latest payments: how many payers it covers.</summary>
    public int? Covers { get; init; }
}

/// <summary>Sums in tree order, from which no sum over fewer than five payers can be read or worked out by subtraction.</summary>
public static class DuesSums
{
    public const int PayersLeast = 5;

    /// <summary>How many payers a sum may cover so that every step, also the last one to the full month, is of five or more.</summary>
    public static int Step(int paid, int members) => paid == members ? paid : Math.Clamp(members - PayersLeast, 0, paid) / PayersLeast * PayersLeast;

    /// <param name="own">Each organisation's own figures, without those below it.</param>
    public static List<DuesSum> Of(BooksMap map, BooksNode node, ILookup<string?, DuesSum> own, int depth = 0)
    {
        var below = map.Children(node.Id).Select(it => Of(map, it, own, depth + 1)).Where(static it => it[0].Members > 0).ToList();
        var all = map.Downwards(node).SelectMany(it => own[it.Id]).ToList();
        var paid = all.Sum(static it => it.Paid);
        var shown = below.FindAll(static it => it[0] is { Fen: not null, Paid: > 0 });
        // The total less the sums shown would be that of a few, so the smallest shown is withheld with them.
        var alsoHidden = paid - shown.Sum(static it => it[0].Paid) is > 0 and < PayersLeast ? shown.MinBy(static it => it[0].Paid) : null;
        return
        [
            new DuesSum(node.Id, node.Name, depth, all.Sum(static it => it.Members), paid, all.Sum(static it => it.Settled), paid is > 0 and < PayersLeast ? null : all.Sum(static it => it.Fen)),
            .. below.SelectMany(rows => rows == alsoHidden ? rows.Select(static it => it with { Fen = null }) : rows),
        ];
    }
}
