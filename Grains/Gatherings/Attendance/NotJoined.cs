using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// A write at the end of a gathering (meeting) that flags the expected members who have never signed in to Hub. They
/// still count as expected and absent. But they could not have seen the summons, so activating their account later must
/// not make it an unexcused absence.
/// </summary>
public sealed record NotJoined : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) =>
        Sql.May(
            $"""
            update roster_line set not_joined = 1
            where gathering = {gathering} and expected = 1 and not {SignedIn.Ever($"roster_line.member")}
            """
        );
}

/// <summary>Finds the members on a roster who have never signed in, shown as "not activated".</summary>
public sealed class NotJoinedQueries(HubDatabase database) : IFeature
{
    /// <summary>Uses the current state while the gathering is open, and afterwards the flags from its end.</summary>
    public async Task<HashSet<string>> FindNotActivated(
        GatheringSummary gathering,
        string[] members,
        CancellationToken cancellation
    )
    {
        Sql marked =
            gathering.Terms.State == GatheringState.Open
                ? (Sql)$"not {SignedIn.Ever($"l.member")}"
                : (Sql)$"l.not_joined = 1";
        return members.Length == 0
            ? []
            :
            [
                .. await database.Query<string>(
                    $"""
                    select l.member from roster_line l where l.gathering = {gathering.Info.Id}
                        and l.member in {members} and l.expected = 1
                        and {marked}
                    """,
                    cancellation
                ),
            ];
    }
}
