using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Notes at the end of a gathering who of those expected has never signed in. They stay in 应到 and 缺席, but the summons was not
/// theirs to miss: joining later does not turn it into an absence without excuse.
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

/// <summary>Who is marked 未激活 on a roster.</summary>
public sealed class NotJoinedQueries(HubDatabase database) : IFeature
{
    /// <summary>
    /// Of these members: as it is now while the gathering is open, and afterwards as it was at its end.
    /// </summary>
    public async Task<HashSet<string>> Among(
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
