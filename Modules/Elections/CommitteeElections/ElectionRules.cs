using System.Text.Json.Serialization;

namespace Modules.Elections;

/// <summary>Starts an election and invites the members to suggest names.</summary>
/// <param name="Seats">The size of the committee; 0 with fewer than 7 full members.</param>
internal sealed record CallElection(string? RequestId, int Seats, int Deputies, int Years);

/// <summary>Replaces the names that the sender suggests.</summary>
internal sealed record SuggestNames(string? RequestId, string[]? Members);

/// <summary>Sends the candidates to the level above. 委员 are sorted by strokes, except for names that the table lacks: those keep their place.</summary>
internal sealed record ProposeCandidates(string? RequestId, HeldPost[]? Candidates);

/// <summary>The level above consents to the candidates or sends them back.</summary>
/// <param name="Version">The version that the officer has read.</param>
/// <param name="Order">The candidates for 书记 and 副书记 in another order than proposed.</param>
internal sealed record ConsentToCandidates(
    string? RequestId,
    long Version,
    [property: JsonRequired] bool Consents,
    [Optional, Text(200)] string? Note,
    [Optional] string[]? Order
);

/// <summary>The method and scrutineers to put to the meeting.</summary>
internal sealed record ProposeMethod(string? RequestId, bool OnPhones, string[]? Scrutineers, FieldValues? Was = null)
    : IEdit;

/// <summary>Records who looks after 组织, 宣传 and 纪检 on the new committee.</summary>
internal sealed record SharePortfolios(string? RequestId, HeldPost[]? Portfolios, FieldValues? Was = null) : IEdit;

/// <summary>The level above confirms the result.</summary>
/// <param name="Keep">The appointments that stay. By default, those made with a reason stay and imported ones end.</param>
internal sealed record ConfirmElection(
    string? RequestId,
    long Version,
    [Optional, Text(200)] string? Note,
    [Optional] HeldPost[]? Keep
);

internal static class ElectionRules
{
    public const int MembersForCommittee = 7;
    public const int MaxCandidates = 20;
    private const int MinSeats = 3;

    public static int MaxSeats(Constituency unit) => unit.IsBranch ? 7 : 11;

    public static Race[] Races(int seats, int deputies) =>
        Array.FindAll(
            [Race.For(Role.CommitteeMember, seats), Race.For(Role.Secretary, 1), Race.For(Role.Deputy, deputies)],
            static race => race.Seats > 0
        );

    public static Refusal? ValidateCall(Constituency unit, CallElection request, int fullMembers) =>
        request switch
        {
            _ when !unit.Organises => ElectionRefusals.Committee,
            { Years: < OfficeService.MinYears or > OfficeService.MaxYears } => OfficeRefusals.Term,
            { Deputies: < 0 or > 2 } => ElectionRefusals.Deputies,
            _ when fullMembers < MembersForCommittee => request.Seats == 0 ? null : ElectionRefusals.Direct,
            _ => request.Seats < MinSeats || request.Seats > MaxSeats(unit) ? ElectionRefusals.Seats : null,
        };

    public static Refusal? ValidateCandidates(Race[] races)
    {
        var open = Array.FindAll(races, static race => race.Vacant > 0);
        if (
            open.Any(static race =>
                race.Candidates.Length < race.MinCandidates || race.Candidates.Length > MaxCandidates
            )
        )
        {
            return ElectionRefusals.FewCandidates;
        }

        var committee = Array.Find(races, static race => race.Role == Role.CommitteeMember);
        var members = (committee?.Vacant == 0 ? committee.Elected : committee?.Candidates)?.Select(static it =>
            it.Member
        );
        string[] leaders =
        [
            .. races
                .Where(race => race != committee)
                .SelectMany(race => race.Elected.Concat(open.Contains(race) ? race.Candidates : []))
                .Select(static it => it.Member),
        ];
        return leaders.Distinct().Count() < leaders.Length || (members is not null && leaders.Except(members).Any())
            ? ElectionRefusals.Leaders
            : null;
    }

    public static bool MayStand(Constituency unit, Actor person) =>
        (unit with { Actor = person }).IsOnRoster
        && Rights.Authorize(person.Category, person.Relation, Right.Stand) is null;

    /// <summary>
    /// Nobody approves their own election. The root's officers only record a decision that was made outside the hub.
    /// </summary>
    public static Refusal? ValidateAbove(Constituency unit, Election election) =>
        unit switch
        {
            { IsAbove: false } => RightRefusals.SuperiorOnly,
            { Node.Parent: not null } when Approval.Bars(unit.Actor, election.Named) => ElectionRefusals.Own,
            _ => null,
        };

    /// <summary>Once a ballot has been counted, a committee can't call off an election that it is losing.</summary>
    public static Refusal? ValidateCancel(Constituency unit, Election election) =>
        election switch
        {
            _ when !unit.Organises => ElectionRefusals.Committee,
            { Stage: ElectionStage.Confirmed or ElectionStage.Cancelled } => ElectionRefusals.Stage,
            _ => election.Races[0].Ballots > 0 ? ValidateAbove(unit, election) : null,
        };

    /// <summary>
    /// An appointment can outlast the election, unless the election gives that very post. There is only one secretary.
    /// </summary>
    public static bool MayStay(Election election, OfficeLine post) =>
        !post.Elected
        && post.Role != Role.Secretary
        && !election.Posts().Contains(new HeldPost(post.Member, post.Role));
}
