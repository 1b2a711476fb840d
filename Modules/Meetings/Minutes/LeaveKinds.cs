using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// The kinds of 请假, for the printed copy of the meeting's own officers. A member's own words are never printed, as the form
/// promises.
/// </summary>
public sealed class LeaveKinds(HubDatabase database, UnconfirmedAccounts accounts) : IFeature
{
    private static readonly string[] Kinds = ["病假", "事假", "公假", "出差", "值班"];

    /// <summary>By member, where the reason names a kind. Empty for any other reader, and for an account that somebody has reset.</summary>
    public async Task<Dictionary<string, string>> For(Actor reader, GatheringInfo info)
    {
        if (!RosterScope.ReadsReasons(info, reader) || await accounts.Find(reader.Member) is { IsReset: true })
        {
            return [];
        }

        // Signed minutes still print a leave that a correction has struck since.
        var struck = await database.Query<(string Member, string Reason)>(
            $"select member, leave_kind from attendance_struck where gathering = {info.Id} and leave_kind is not null"
        );
        var excuses = await database.Query<(string Member, string Reason)>(
            $"select member, reason from excuse where gathering = {info.Id}"
        );
        return excuses
            .Concat(struck)
            .Select(static it => (it.Member, Kind: KindOf(it.Reason)))
            .Where(static it => it.Kind is not null)
            .DistinctBy(static it => it.Member)
            .ToDictionary(static it => it.Member, static it => it.Kind!);
    }

    internal async Task<string?> Find(string gathering, string member) =>
        KindOf(
            await database.First<string>(
                $"select reason from excuse where gathering = {gathering} and member = {member}"
            ) ?? ""
        );

    private static string? KindOf(string reason) => Array.FindAll(Kinds, reason.Contains) is [var only] ? only : null;
}
