using System.Globalization;

namespace Modules.Services;

/// <param name="Marks">For each criterion, the highest first, so that nobody can tell whose they are. Absent until the last juror has marked the bid.</param>
/// <param name="Own">What the reader has given it as a juror.</param>
/// <param name="Lot">What it drew, where a draw decided: the lowest wins.</param>
internal sealed record BidView(
    string Unit,
    string Name,
    string Text,
    int[][]? Marks,
    double? Total,
    int[]? Own,
    int? Standing,
    int? Lot
);

/// <param name="Marked">How many bids.</param>
internal sealed record JurorView(string Member, string Name, int Marked, bool LeftOut);

/// <param name="Bids">Until the deadline, those of the reader's own units alone.</param>
internal sealed record ContestView(
    IReadOnlyList<BidCriterion> Criteria,
    BidView[] Bids,
    JurorView[] Jurors,
    bool IsJuror
);

/// <summary>The criteria, bids, jurors and marks of one activity.</summary>
internal sealed record Contest(
    IReadOnlyList<BidCriterion> Criteria,
    IReadOnlyList<Contest.Bid> Bids,
    IReadOnlyList<Contest.Juror> Jurors,
    BidMarks[] Marks
)
{
    public static async Task<Contest> Read(HubDatabase database, string id) =>
        new(
            await database.Query<BidCriterion>(
                $"select name, weight from activity_criterion where activity = {id} order by nth"
            ),
            await database.Query<Bid>(
                $"""
                select b.node, n.name, b.text, b.standing, b.lot from activity_bid b join node n on n.id = b.node
                    where b.activity = {id} order by b.standing, n.name, n.id
                """
            ),
            await database.Query<Juror>(
                $"""
                select j.member, m.name, j.left_out, case when {FromBidder(id)} then 1 else 0 end as is_party
                from activity_juror j join member m on m.id = j.member where j.activity = {id} order by m.name, m.id
                """
            ),
            [
                .. (
                    await database.Query<(string Node, string Member, string Marks)>(
                        $"select node, member, marks from activity_mark where activity = {id}"
                    )
                ).Select(static it => new BidMarks(
                    it.Node,
                    it.Member,
                    [.. it.Marks.Split(' ').Select(static mark => int.Parse(mark, CultureInfo.InvariantCulture))]
                )),
            ]
        );

    /// <summary>The member <c>m</c> is at home in a bidding unit or holds a post there, also below it.</summary>
    public static Sql FromBidder(string id) =>
        $"""
            exists (
                select 1 from activity_bid b join node u on u.id = b.node
                    join node own on substr(own.path, 1, length(u.path)) = u.path
                where b.activity = {id} and (own.id = m.node or own.id in (select node from office where member = m.id
                    and ended_at is null)))
            """;

    /// <summary>
    /// Those whose marks are still wanted: somebody who has since joined a bidding unit is no juror any more.
    /// </summary>
    public string[] Sitting => [.. Jurors.Where(static it => !it.IsParty).Select(static it => it.Member)];

    public string[] Complete => BidRules.Complete(Sitting, [.. Bids.Select(static it => it.Node)], Marks);

    public ContestView View(Actor actor, ActivityRow row)
    {
        var isCounted = Bids.Any(static it => it.Standing is not null);
        var isSealed = !isCounted && row.State != ActivityState.Judging;
        string[] counting = isCounted
            ? [.. Jurors.Where(static it => !it.LeftOut).Select(static it => it.Member)]
            : Sitting;
        return new ContestView(
            Criteria,
            [.. Bids.Where(it => !isSealed || Hosts.ActsFor(actor, it.Node)).Select(Show)],
            [
                .. Jurors.Select(juror => new JurorView(
                    juror.Member,
                    juror.Name,
                    Marks.Count(it => it.Juror == juror.Member),
                    !counting.Contains(juror.Member)
                )),
            ],
            counting.Contains(actor.Member)
        );

        BidView Show(Bid bid)
        {
            BidMarks[] marks = [.. Marks.Where(it => it.Unit == bid.Node && counting.Contains(it.Juror))];
            var isShown = marks.Length == counting.Length && marks.Length >= BidRules.MinJurors;
            return new BidView(
                bid.Node,
                bid.Name,
                bid.Text,
                isShown
                    ? [.. Criteria.Select((_, nth) => marks.Select(it => it.Marks[nth]).OrderDescending().ToArray())]
                    : null,
                isShown ? (double)BidRules.Total(Criteria, marks) : null,
                Marks.FirstOrDefault(it => it.Unit == bid.Node && it.Juror == actor.Member)?.Marks,
                bid.Standing,
                bid.Lot
            );
        }
    }

    [method: ExplicitConstructor]
    public sealed record Bid(string Node, string Name, string Text, int? Standing, int? Lot);

    [method: ExplicitConstructor]
    public sealed record Juror(string Member, string Name, bool LeftOut, bool IsParty);
}
