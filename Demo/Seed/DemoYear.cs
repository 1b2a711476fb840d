using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Demo.Seed;

/// <summary>
/// The year that the demo's organisation has behind it: most people were there before, some came month by month, and some
/// changed their branch. At its end everybody stands where the plan says.
/// </summary>
internal static class DemoYear
{
    /// <summary>
    /// How many came and how many changed their branch, the longest ago first: few around the new year, many after the
    /// summer.
    /// </summary>
    private static readonly (int Came, int Moved)[] Months =
    [
        (14, 9),
        (22, 12),
        (9, 4),
        (38, 21),
        (31, 16),
        (27, 18),
        (54, 12),
        (33, 11),
        (25, 8),
        (61, 27),
        (47, 22),
        (36, 15),
    ];

    private const double MonthDays = 30.4;

    /// <summary>A number without a common factor with that of the people: it spreads them over all branches.</summary>
    private const int Spread = 7_919;

    public static async Task ImportAsync(
        HubDatabase database,
        RosterPlan plan,
        DemoHistory history,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var posts = plan.Offices.Select(static office => office.Member).ToHashSet();
        var people = plan.Members.Where(member => member.CredentialHash is null && !posts.Contains(member.Id)).ToList();
        var some = new Queue<RosterMember>(
            Enumerable
                .Range(0, Months.Sum(static month => month.Came + month.Moved))
                .Select(nth => people[(int)((long)nth * Spread % people.Count)])
        );
        var branches = plan
            .Nodes.Where(static node => node.Kind == NodeKind.Branch)
            .Select(static node => node.Id)
            .ToList();
        var months = Months.Select(month => (Came: Take(month.Came), Moved: Take(month.Moved))).ToList();
        var later = months.SelectMany(static month => month.Came).ToHashSet();
        var before = months
            .SelectMany(static month => month.Moved)
            .ToDictionary(
                static member => member.Id,
                member => branches[(branches.IndexOf(member.Node) + 1) % branches.Count]
            );

        await WriteAsync(
            Months.Length + 1,
            history.Before(
                plan with
                {
                    Members =
                    [
                        .. plan
                            .Members.Where(member => !later.Contains(member))
                            .Select(member =>
                                before.TryGetValue(member.Id, out var from) ? member with { Node = from } : member
                            ),
                    ],
                },
                untouched: member => !before.ContainsKey(member.Id)
            )
        );
        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        foreach (var (nth, (came, moved)) in months.Index())
        {
            var ago = Months.Length - nth - 0.5;
            await WriteAsync(ago, RosterPlan.Empty with { Members = came });
            var at = DemoTime.Ago(clock, ago * MonthDays).GetUtcNow().WholeMilliseconds();
            await journal.AppendAsync(
                new RelationWrites
                {
                    Writes =
                    [
                        .. moved.Select(member => new StandingChange(
                            member.Id,
                            0,
                            member.Node,
                            member.Category,
                            member.Relation,
                            at,
                            "transfer",
                            "",
                            ""
                        )),
                    ],
                },
                cancellation
            );
        }

        List<RosterMember> Take(int count) => [.. Enumerable.Range(0, count).Select(_ => some.Dequeue())];

        Task WriteAsync(double monthsAgo, RosterPlan part) =>
            new RosterWriter(database, DemoTime.Ago(clock, monthsAgo * MonthDays)).ImportAsync(
                part,
                null,
                cancellation
            );
    }
}
