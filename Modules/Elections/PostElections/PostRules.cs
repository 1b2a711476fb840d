namespace Modules.Elections;

/// <summary>The names are stored; never rename one.</summary>
internal enum PostStage
{
    Nominating,
    Voting,

    /// <summary>The winner has yet to accept.</summary>
    Won,
    Filled,
    Declined,

    /// <summary>Nobody stood or won, or the branch became too small for a secret vote.</summary>
    Unfilled,
    Cancelled,
}

/// <summary>The election of a branch's 运营官, 财务官 or 宣传官. It keeps the policies that applied when it was called.</summary>
/// <param name="EndsAt">When the current stage ends.</param>
/// <param name="Reason">Why it was cancelled.</param>
[method: ExplicitConstructor]
internal sealed record PostElection(
    string Id,
    string Node,
    Role Role,
    int Years,
    int VotingDays,
    bool StaffMayStand,
    bool NeedsMajority,
    PostStage Stage,
    int Round,
    DateTimeOffset? EndsAt,
    string? Winner,
    string? Reason,
    DateTimeOffset At,
    long Version
)
{
    internal string Box => BoxOf(Round);

    internal string BoxOf(int round) => $"{Id}-{round}";
}

/// <summary>Who may stand for a post, and who wins it.</summary>
internal static class PostRules
{
    public static readonly TimeSpan Runoff = TimeSpan.FromHours(24);

    /// <summary>A winner who never answers must not block the next election.</summary>
    public const int DaysToAccept = 14;

    public static Refusal? ValidateCall(Constituency branch, CallPostElection request) =>
        request switch
        {
            _ when !branch.Organises => ElectionRefusals.Committee,
            _ when !branch.IsBranch => ElectionRefusals.Branch,
            { Role: not (Role.Operations or Role.Finance or Role.Publicist) } => OfficeRefusals.Role,
            { NominationDays: < 3 or > 14 } => ElectionRefusals.NominationDays,
            { VotingDays: < 1 or > 7 } => ElectionRefusals.VotingDays,
            { Years: < OfficeService.MinYears or > OfficeService.MaxYears } => OfficeRefusals.Term,
            _ => null,
        };

    public static Refusal? ValidateStand(Constituency branch, PostElection election) =>
        branch switch
        {
            { IsMember: true } => null,
            { IsOnRoster: false } => OfficeRefusals.Place,
            _ when election.Role == Role.Finance => OfficeRefusals.Finance,
            _ => election.StaffMayStand ? null : ElectionRefusals.Staff,
        };

    /// <summary>A ballot offers the candidates, then "no" if there is only one, then abstention.</summary>
    public static int Options(int candidates) => Math.Max(candidates, 2) + 1;

    /// <summary>
    /// The places on the ballot that are still in the race: none, the winner, or several who stand again.
    /// </summary>
    public static int[] Leaders(int candidates, int[] counts, bool needsMajority)
    {
        if (candidates == 1)
        {
            return counts[0] > counts[1] ? [0] : [];
        }

        int[] ranked = [.. counts[..candidates].OrderDescending()];
        var cut = needsMajority && 2 * ranked[0] <= ranked.Sum() ? ranked[1] : ranked[0];
        return ranked[0] == 0 ? [] : [.. Enumerable.Range(0, candidates).Where(place => counts[place] >= cut)];
    }
}
