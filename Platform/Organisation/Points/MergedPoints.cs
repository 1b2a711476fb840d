namespace Platform.Organisation;

/// <summary>
/// Carries a duplicate record's points over, as one entry for each day. Those of a meeting stay under its id, so that voiding it
/// finds them. What both records earned for the same thing counts once. The member's grain notices the new entries when its
/// next one collides with them.
/// </summary>
public sealed class MergedPoints : IFeature, IRosterFollower
{
    private static Sql Insert =>
        $"insert into ledger (member, seq, rule, rule_version, source, points, local_date, at, reversal)";

    public Task<Changes> Apply(RosterStep step) =>
        Task.FromResult(step.First is { Other: { } kept } merge ? Carry(merge, kept) : new Changes());

    public Task<Changes> Undo(RosterChange change, DateTimeOffset now) =>
        Task.FromResult(
            change.Other is not { } kept
                ? new Changes()
                : new Changes()
                    .May(
                        $"""
                        {Insert}
                        select member,
                            {Head(kept)} + row_number() over (order by seq), rule, rule_version, source, -points,
                            local_date, {now}, 1
                        from ledger l where member = {kept} and replace(source, {change.Id}, '') <> source and {Stands}
                        """
                    )
                    .May($"delete from award_due where member = {kept} and replace(source, {change.Id}, '') <> source")
        );

    /// <summary>The entry <c>l</c> has not been taken back.</summary>
    private static Sql Stands =>
        $"""
            not exists (select 1 from ledger back
                where back.member = l.member and back.rule = l.rule and back.source = l.source and back.reversal = 1)
            """;

    private static Changes Carry(RosterChange merge, string kept)
    {
        Sql earned = $"""
            from ledger l where l.member = {merge.Member} and not exists (select 1 from ledger own
                where own.member = {kept} and own.rule = l.rule and own.source = l.source and own.points <> 0)
            """;
        Sql ofMeeting = $"substr(l.source, 1, 2) = 'g-'";
        return new Changes()
            .May(
                $"""
                {Insert}
                select {kept}, {Head(kept)} + row_number() over (order by l.local_date), {PointRules.Merged}, 1,
                    {merge.Id + "/"} || l.local_date, sum(l.points), l.local_date, max(l.at), 0
                {earned} and not ({ofMeeting}) group by l.local_date having sum(l.points) > 0
                """
            )
            .May(
                $"""
                {Insert}
                select {kept}, {Head(kept)} + row_number() over (order by l.seq), l.rule, l.rule_version,
                    l.source || {"/" + merge.Id}, l.points, l.local_date, l.at, 0
                {earned} and {ofMeeting} and l.points > 0 and {Stands} and not exists (select 1 from award_due due
                    where due.member = l.member and due.rule = l.rule and due.source = l.source and due.reverses = 1)
                """
            );
    }

    private static Sql Head(string member) => $"(select coalesce(max(seq), 0) from ledger where member = {member})";
}
