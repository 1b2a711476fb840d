namespace Grains.VirtualBranches;

/// <summary>
/// The rules about the secretary's post in a virtual branch or life group: handing it over, and electing a new
/// secretary when the post is vacant or its holder is inactive. Each method returns a refusal or the changes to commit.
/// From the other part come <c>row</c> (the stored state), <c>status</c> (the actor's relation to the branch) and
/// <c>now</c>. <c>Save(row, row)</c> raises only the version, so that a racing command fails.
/// </summary>
internal sealed partial class VirtualRules
{
    // In this method, status describes the member who is offered the post and not the actor.
    private Changes Offer(Actor actor, string? heir) =>
        !IsLeader(actor) ? VirtualRefusals.LeaderOnly
        : row.Election is not null ? VirtualRefusals.Electing
        : heir is not null && (heir == row.Secretary || !status.Member) ? VirtualRefusals.Heir
        : NewChanges(
                actor,
                heir is null ? "kept" : "offered",
                VirtualActions.Offer,
                heir ?? "",
                others: [heir, row.Heir]
            )
            .Save(row, WithSecretaryActive(row) with { Heir = heir });

    private Changes Accept(Actor actor, long pledgeVersion) =>
        row.Heir != actor.Member || !status.Member ? VirtualRefusals.Offer
        : row.Election is not null ? VirtualRefusals.Electing
        : (AuthorizeLeader(row.Kind, actor) ?? ValidatePledge(pledgeVersion)) is { } refusal ? refusal
        : NewChanges(actor, "accepted", VirtualActions.HandOver, $"{row.Secretary} > {actor.Member}")
            .Save(row, WithSecretaryActive(row) with { Secretary = actor.Member, Heir = null })
            .TransferLeaderOffice(row, actor.Member, now)
            .Sign(row, actor.Member, SignedText.Pledge, pledgeVersion, now);

    private Changes StandAsCandidate(Actor actor, long pledgeVersion)
    {
        if (AuthorizeElector(actor) is { } notYours)
        {
            return notYours;
        }

        var election = row.Election!;
        var freeTallyIndex = Enumerable.Range(0, election.Places.Count + 1).Except(election.Places.Values).First();
        return election.Candidates.Contains(actor.Member) ? new Changes().Answer("stands")
            : (AuthorizeLeader(row.Kind, actor) ?? ValidatePledge(pledgeVersion)) is { } refusal ? refusal
            : freeTallyIndex >= VirtualBranchLimits.MaxCandidates ? VirtualRefusals.Candidates
            : NewChanges(actor, "stands", VirtualActions.Stand, election.Id)
                .Save(row, row)
                .Must(
                    $"""
                    insert into virtual_candidate (election, member, at, place)
                        values ({election.Id}, {actor.Member}, {now}, {freeTallyIndex})
                    on conflict (election, member) do update set withdrawn = 0
                    """
                )
                .Sign(row, actor.Member, SignedText.Pledge, pledgeVersion, now);
    }

    /// <summary>
    /// Adds an elector's secret ballot, and ends the election if it was the last. A ballot is neither audited nor
    /// stored as a command, because that would reveal who voted and when.
    /// </summary>
    public Changes Vote(Actor actor, string request, string candidate, VirtualTurnout turnout)
    {
        var election = row.Election!;
        var refusal =
            turnout.Tally?.HasVoted(actor.Member) == true ? VirtualRefusals.Voted
            : !election.Candidates.Contains(candidate) ? VirtualRefusals.Candidate
            // An account that was reset cannot vote until its owner is confirmed.
            : actor.CheckOwner();
        if (refusal is not null)
        {
            return refusal;
        }

        var changes = AddNotices(new Changes(), [actor.Member]);
        // The tally was lost with its encryption key, so the election starts again.
        if (turnout.Tally is not { } tally)
        {
            (election, tally) = (election with { ClosesAt = now + options.ElectionLength }, election.EmptyTally());
            changes.RestartElection(election);
        }

        tally.Add(actor.Member, request, [election.Places[candidate]]);
        changes.Must(
            $"update virtual_election set ballots = {tally.Ballots} where id = {election.Id} and closed_at is null"
        );
        return turnout.Waiting.All(member => member == actor.Member)
            ? changes.Then(SettleElection(election, tally))
            : changes
                .Save(row, row with { DueAt = election.ClosesAt })
                .Write(new SealedTally(row.Node, election.Id, tally));
    }

    /// <summary>Ends the running election if its time is over or everybody has voted.</summary>
    public Changes Tick(VirtualTurnout turnout) =>
        now >= row.Election!.ClosesAt || turnout.Waiting.Length == 0
            ? SettleElection(row.Election, turnout.Tally ?? row.Election.EmptyTally())
            : new Changes().Save(row, row with { DueAt = row.Election.ClosesAt });

    /// <summary>Opens an election if the post is vacant or the secretary has been inactive for too long.</summary>
    /// <param name="attended">When the secretary last took part in a gathering.</param>
    public Changes Tick(DateTimeOffset? attended)
    {
        var seen = attended > row.SeenAt ? attended.Value : row.SeenAt;
        return row.Secretary is not null && now < seen + options.SilentAfter
            ? new Changes().Save(row, row with { SeenAt = seen, DueAt = seen + options.SilentAfter })
            : OpenElection(
                NewChanges(null, "opened", VirtualActions.Election),
                row,
                row.Secretary is null ? "vacant" : "silent"
            );
    }

    /// <summary>
    /// Returns the change that records the secretary's activity, or null if the actor is not the secretary or it was
    /// recorded recently.
    /// </summary>
    public Changes? RecordSecretaryVisit(Actor actor) =>
        IsLeader(actor) && now - row.SeenAt >= VirtualBranchLimits.SeenEvery
            ? new Changes().Save(row, WithSecretaryActive(row))
            : null;

    private Changes OpenElection(Changes changes, VirtualBranchRow after, string cause)
    {
        var election = new VirtualElection(
            $"{row.Node}.{row.Version + 1}",
            cause,
            now,
            now + options.ElectionLength,
            0,
            [],
            new Dictionary<string, int>()
        );
        return changes
            .Save(row, after with { Election = election, DueAt = election.ClosesAt })
            .Must(
                $"""
                insert into virtual_election (id, node, cause, opened_at, closes_at, ballots)
                values ({election.Id}, {row.Node}, {cause}, {now}, {election.ClosesAt}, 0)
                """
            );
    }

    // The most votes win, and in a tie the earlier candidate. The election restarts if no remaining candidate has a
    // vote: nobody stood, nobody voted, or those who got votes have left.
    private Changes SettleElection(VirtualElection election, SecretTally tally)
    {
        var changes = NewChanges(null, "settled", VirtualActions.Elected, election.Id, others: election.Candidates)
            .Write(new SealedTally(row.Node, election.Id, Tally: null));
        if (
            election.Candidates.Where(c => VotesOf(c) > 0).OrderByDescending(VotesOf).FirstOrDefault() is not { } winner
        )
        {
            var restarted = election with { OpenedAt = now, ClosesAt = now + options.ElectionLength };
            return changes.Save(row, row with { DueAt = restarted.ClosesAt }).RestartElection(restarted);
        }

        return changes
            .Save(row, WithSecretaryActive(row with { Secretary = winner, Heir = null, Election = null }))
            .Must(
                $"update virtual_election set closed_at = {now}, winner = {winner} where id = {election.Id} and closed_at is null"
            )
            .Then(SecretBoxes.KeepReceipts(tally, now))
            .TransferLeaderOffice(row, winner, now);

        int VotesOf(string candidate) => tally.Counts[election.Places[candidate]];
    }

    public Refusal? AuthorizeElector(Actor actor) =>
        !status.Member ? VirtualRefusals.NotMember
        : row.Election is null || now >= row.Election.ClosesAt ? VirtualRefusals.Election
        : !Rights.IsPartyMember(actor.Category) ? RightRefusals.NotMember
        : status.Elector ? null
        : VirtualRefusals.Elector;

    private Refusal? ValidatePledge(long version) =>
        row.Kind == NodeKind.LifeGroup || IsCurrentVersion(SignedText.Pledge, version) ? null : VirtualRefusals.Texts;
}
