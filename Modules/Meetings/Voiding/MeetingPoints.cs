using Grains.Members;

namespace Modules.Meetings;

/// <summary>Takes back all points of a meeting, and gives them again. Both are new entries of the members' ledgers.</summary>
internal static class MeetingPoints
{
    /// <summary>A source gives only once, so what is given again has the old source with this ending.</summary>
    public const string Again = "/again";

    /// <summary>Under which source a meeting gives a member its points: the one that stands, or the first that was never taken back.</summary>
    public static async Task<string> NextSource(HubDatabase database, string gathering, string member, string rule)
    {
        var takenBack = await database.Query<string>(
            $"""
            select source from ledger where member = {member} and rule = {rule} and source >= {gathering} and source < {gathering
                + "0"}
                and reversal = 1
            union select source from award_due where member = {member} and rule = {rule} and gathering = {gathering} and reverses = 1
            """
        );
        var source = gathering;
        while (takenBack.Contains(source))
        {
            source += Again;
        }

        return source;
    }

    public static Sql TakeBack(string gathering, DateTimeOffset now) =>
        LedgerWrites.MakeDue(gathering, Reversals(gathering, now));

    /// <summary>Each counts for its first day, where taking it back has made room under the caps.</summary>
    public static Sql GiveAgain(string gathering, DateTimeOffset takenAt) =>
        LedgerWrites.MakeDue(gathering, Renewals(gathering, takenAt));

    private static Sql Reversals(string gathering, DateTimeOffset now) =>
        $"""
            with awards as ({Awards(gathering)})
            select member, rule, source, 1 as reverses, {now} as at from awards
            group by member, rule, source having max(reverses) = 0
            """;

    private static Sql Renewals(string gathering, DateTimeOffset takenAt) =>
        $"""
            with awards as ({Awards(gathering)})
            select member, rule, source || {Again} as source, 0 as reverses,
                max(case when reverses = 0 then at end) as at
            from awards group by member, rule, source
            having min(reverses) = 0 and max(case when reverses = 1 then at end) = {takenAt}
            """;

    // In a ledger or still due. '0' follows '/', so the range holds the meeting's id and all that stands below it.
    private static Sql Awards(string gathering) =>
        $"""
            select l.member, l.rule, l.source, l.reversal as reverses, l.at
            from roster_line r join ledger l on l.member = r.member
            where r.gathering = {gathering} and l.source >= {gathering} and l.source < {gathering + "0"}
            union all
            select member, rule, source, reverses, at from award_due where gathering = {gathering}
            """;
}
