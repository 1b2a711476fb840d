using Grains.Organisation;
using Storage;

namespace Grains.Gatherings;

/// <summary>
/// The kinds of 请假, for the printed copy of the meeting's own officers. A member's own words are never printed, as the form
/// promises.
/// </summary>
public sealed class LeaveKinds(HubDatabase database, UnconfirmedAccounts accounts) : IFeature
{
    private static readonly string[] Kinds = ["病假", "事假", "公假", "出差", "值班"];

    /// <summary>By member, where the reason names a kind. Empty for any other reader, and for an account that somebody has reset.</summary>
    public async Task<Dictionary<string, string>> For(Actor reader, GatheringCharter charter)
    {
        if (!RosterScope.ReadsReasons(charter, reader) || await accounts.Find(reader.Member) is { IsReset: true })
        {
            return [];
        }

        var excuses = await database.Query<(string Member, string Reason)>(
            $"select member, reason from excuse where gathering = {charter.Id}"
        );
        return (
            from excuse in excuses
            let named = Array.FindAll(Kinds, excuse.Reason.Contains)
            where named.Length == 1
            select (excuse.Member, named[0])
        ).ToDictionary();
    }
}
