using Grains.Organisation;
using Grains.Rules;

namespace Grains.VirtualBranches;

/// <summary>The post: handing it over, standing, voting, and what time brings.</summary>
internal sealed partial class VirtualRules
{
    // Here the place is that of the member to whom it is offered.
    private Changes Offer(Actor by, string? heir) =>
        !Leads(by) ? Rulebook.VirtualLeaderOnly
        : row.Election is not null ? Rulebook.VirtualElecting
        : heir is not null && (heir == row.Secretary || !place.Member) ? Rulebook.VirtualHeir
        : Done(by, heir is null ? "kept" : "offered", VirtualActions.Offer, heir ?? "", heir, row.Heir).Save(row, Seen(row) with { Heir = heir });

    private Changes Accept(Actor by, long pledge) =>
        row.Heir != by.Member || !place.Member ? Rulebook.VirtualOffer
        : row.Election is not null ? Rulebook.VirtualElecting
        : (AskLeader(row.Kind, by) ?? AskPledge(pledge)) is { } refusal ? refusal
        : Done(by, "accepted", VirtualActions.HandOver, $"{row.Secretary} > {by.Member}")
            .Save(row, Seen(row) with { Secretary = by.Member, Heir = null })
            .PassPost(row, by.Member, now)
            .Sign(row, by.Member, SignedText.Pledge, pledge, now);

    private Changes Stand(Actor by, long pledge)
    {
        if (AskElector(by) is { } notYours)
        {
            return notYours;
        }

        var election = row.Election!;
        return election.Candidates.Contains(by.Member) ? new Changes().Answer("stands")
            : (AskLeader(row.Kind, by) ?? AskPledge(pledge)) is { } refusal ? refusal
            : election.Candidates.Length >= VirtualBranchLimits.CandidatesMost ? Rulebook.VirtualCandidates
            : Done(by, "stands", VirtualActions.Stand, election.Id)
                .Save(row, row)
                .Must($"insert into virtual_candidate (election, member, at) values ({election.Id}, {by.Member}, {now})")
                .Sign(row, by.Member, SignedText.Pledge, pledge, now);
    }

    private Changes Vote(Actor by, string candidate)
    {
        var election = row.Election!;
        if ((AskElector(by) ?? (place.Voted && election.Votes is not null ? Rulebook.VirtualVoted
            : !election.Candidates.Contains(candidate) ? Rulebook.VirtualCandidate : null)) is { } refusal)
        {
            return refusal;
        }

        var last = !place.OthersWait && election.Votes is not null;
        // The record says that a vote was cast, never for whom.
        var changes = Done(by, "voted", VirtualActions.Vote, election.Id, last ? election.Candidates : []);
        if (election.Votes is null)
        {
            election = election with { ClosesAt = now + options.ElectionLength, Ballots = 0 };
            changes.Prolong(election);
        }

        var votes = new Dictionary<string, int>(election.Votes ?? new Dictionary<string, int>()) { [candidate] = election.VotesOf(candidate) + 1 };
        var counted = row with { Election = election with { Ballots = election.Ballots + 1, Votes = votes }, DueAt = election.ClosesAt };
        changes.Vote(row.Node, election.Id, by.Member, votes);
        return last ? Settle(changes, counted) : changes.Save(row, counted);
    }

    /// <summary>What time alone brings; null: nothing yet. <paramref name="attended"/>: when the secretary last took part in a gathering.</summary>
    public Changes? Tick(DateTimeOffset? attended)
    {
        if (row.Election is { } election)
        {
            return now >= election.ClosesAt || !place.OthersWait
                ? Settle(Done(null, "settled", VirtualActions.Elected, election.Id, election.Candidates), row) : null;
        }

        var seen = attended > row.SeenAt ? attended.Value : row.SeenAt;
        return row.Secretary is not null && now < seen + options.SilentAfter
            ? new Changes().Save(row, row with { SeenAt = seen, DueAt = seen + options.SilentAfter })
            : OpenElection(Done(null, "opened", VirtualActions.Election), row, row.Secretary is null ? "vacant" : "silent");
    }

    /// <summary>A sign of life that is worth writing down; null: it is too soon.</summary>
    public Changes? SeeSecretary(Actor by) =>
        Leads(by) && now - row.SeenAt >= VirtualBranchLimits.SeenEvery ? new Changes().Save(row, Seen(row)) : null;

    private Changes OpenElection(Changes changes, VirtualBranchRow after, string cause)
    {
        var election = new Election($"{row.Node}.{row.Version + 1}", cause, now, now + options.ElectionLength, 0, [], new Dictionary<string, int>());
        return changes.Save(row, after with { Election = election, DueAt = election.ClosesAt }).Must($"""
            insert into virtual_election (id, node, cause, opened_at, closes_at, ballots)
            values ({election.Id}, {row.Node}, {cause}, {now}, {election.ClosesAt}, 0)
            """);
    }

    // Plurality; at a tie who stood first. Where no vote counts, because nobody stood or voted or the one chosen has left, it begins anew.
    private Changes Settle(Changes changes, VirtualBranchRow counted)
    {
        var election = counted.Election!;
        var winner = election.Candidates.Where(c => election.VotesOf(c) > 0).OrderByDescending(election.VotesOf).FirstOrDefault();
        if (winner is null)
        {
            var anew = election with { OpenedAt = now, ClosesAt = now + options.ElectionLength };
            return changes.Save(row, counted with { DueAt = anew.ClosesAt }).Prolong(anew).Tally(row.Node, anew.Id, null);
        }

        return changes
            .Save(row, Seen(counted with { Secretary = winner, Heir = null, Election = null }))
            .Must($"update virtual_election set closed_at = {now}, winner = {winner} where id = {election.Id} and closed_at is null")
            .Tally(row.Node, election.Id, null)
            .PassPost(row, winner, now);
    }

    private Refusal? AskElector(Actor by) =>
        !place.Member ? Rulebook.VirtualNotMember
        : row.Election is null ? Rulebook.VirtualElection
        : !Rights.IsPartyMember(by.Category) ? Rulebook.RightNotMember
        : place.Elector ? null : Rulebook.VirtualElector;

    private Refusal? AskPledge(long version) =>
        row.Kind == NodeKind.LifeGroup || Signs(SignedText.Pledge, version) ? null : Rulebook.VirtualTexts;
}
