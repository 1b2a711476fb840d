using System.Text.Json;

namespace Modules.Elections;

/// <summary>A released grade that has been replaced.</summary>
/// <param name="ReplacedBy">The officer's name.</param>
public sealed record EarlierGrade(Grade Grade, string Reason, DateTimeOffset ReplacedAt, string ReplacedBy);

/// <summary>A count of the paper forms that has been replaced.</summary>
/// <param name="Why">The reason for counting again.</param>
public sealed record EarlierCount(int Forms, string Why, DateTimeOffset ReplacedAt, string ReplacedBy);

internal sealed record FormCount(int Forms, int[][]? Counts, bool Uncounted = false);

/// <summary>The earlier versions of an evaluation's grades and counts, oldest first.</summary>
internal sealed class EvaluationVersions
{
    private readonly IReadOnlyList<Row> _rows;
    private readonly (Row Row, FormCount Count)[] _counts;

    private EvaluationVersions(IReadOnlyList<Row> rows)
    {
        _rows = rows;
        _counts =
        [
            .. rows.Where(static it => it.Kind == RemedyKind.Count)
                .Select(static it => (Row: it, Count: JsonSerializer.Deserialize<FormCount>(it.Was)!))
                .Where(static it => !it.Count.Uncounted),
        ];
    }

    public EarlierCount[] Counts =>
        Array.ConvertAll(_counts, static it => new EarlierCount(
            it.Count.Forms,
            it.Row.Reason,
            it.Row.At,
            it.Row.MadeName
        ));

    public static async Task<EvaluationVersions> Read(HubDatabase database, string evaluation) =>
        new(
            await database.Query<Row>(
                $"select kind, member, was, was_reason, reason, made_name, at from remedy where subject = {evaluation} order by at, id"
            )
        );

    public EarlierGrade[] GradesOf(string member) =>
        [
            .. _rows
                .Where(it => it.Kind == RemedyKind.Grade && it.Member == member)
                .Select(static it => new EarlierGrade(Enum.Parse<Grade>(it.Was), it.WasReason, it.At, it.MadeName)),
        ];

    /// <summary>Of the line at this place, from each count that had enough forms.</summary>
    public int[][] CountsAt(int place) => [.. _counts.Select(it => it.Count.Counts?[place]).OfType<int[]>()];

    [method: ExplicitConstructor]
    private sealed record Row(
        RemedyKind Kind,
        string? Member,
        string Was,
        string WasReason,
        string Reason,
        string MadeName,
        DateTimeOffset At
    );
}
