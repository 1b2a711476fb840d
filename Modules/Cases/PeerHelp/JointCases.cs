namespace Modules.Cases;

/// <summary>
/// A case between two secretaries. It has no desk, so nobody else reads it and nothing of it is audited.
/// </summary>
internal sealed class JointKind(HubDatabase database) : IFeature, ICaseKind
{
    public CaseKind Kind => CaseKind.Joint;

    public CaseTerms Terms { get; } = new([]) { Lapses = true };

    /// <summary>A secretary who leaves the post loses sight of it. One who is elected again does not.</summary>
    public async Task<bool> Hides(CaseFile file) =>
        await database.First<string>(
            $"""
            select node from office where member = {file.Me!.Member} and role = {Role.Secretary}
                and since <= {file.Row.FiledAt} and (ended_at is null or ended_at >= {file.Row.FiledAt})
                and substr(node, 1, 2) = 'b-' and node in {file.By.Actor!.TrustedOffices.Where(static it =>
                it.Role == Role.Secretary
            ).Select(static it => it.Node).ToArray()}
            """
        )
            is null;
}

/// <summary>One secretary asks another. A yes makes the request their joint case.</summary>
internal sealed class JointCases(CommandRunner commands, CaseService cases, PeerCards cards, WorkingDays days)
    : IFeature
{
    private const string Asked = "asked";
    private const string Helpful = "helpful";
    internal static readonly Limit ToAnswer = Limit.WorkingDays(5);

    /// <summary>So that one that both have forgotten does not stay among their open cases for ever.</summary>
    private static readonly Limit Longest = Limit.Months(12);

    public Task<CommandOutcome> Request(Actor actor, RequestPeerHelp request) =>
        commands.RunFor(actor.Member, request.RequestId, $"ask peer {request.Member}", async now => PeerCards.PostOf(
                actor
            )
                is not { } post
                ? PeerRefusals.SecretaryOnly
            : request.Member is null ? CommonRefusals.NotFound
            : await cards.NameOf(actor.Member) is null ? PeerRefusals.CardFirst
            : request.Member == actor.Member || await cards.NameOf(request.Member) is not { } name
                ? CommonRefusals.NotFound
            : await cases.File(
                CaseCaller.From(actor),
                new NewCase(
                    CaseKind.Joint,
                    post.Node,
                    ToAnswer,
                    request.Subject ?? "",
                    request.Text ?? "",
                    CaseParty.From(actor)
                ),
                now,
                file =>
                {
                    file.Assign(new CaseParty(Asked, PartyRole.Party, name) { Member = request.Member }, ToAnswer);
                    return new Changes();
                }
            ));

    public async Task<JointView?> Open(Actor actor, string id, CancellationToken cancellation = default) =>
        await cases.Open(CaseCaller.From(actor), id, cancellation) is { Row.Kind: CaseKind.Joint } file
            ? new JointView([.. Enum.GetValues<JointStep>().Where(step => May(file, step))], Accord.From(file))
            : null;

    public Task<Refusal?> Take(Actor actor, string id, TakeJointStep request) =>
        cases.Act(CaseCaller.From(actor), id, request.RequestId, $"joint {request.Step}", file => Task.FromResult(
                file.Row.Kind != CaseKind.Joint ? CommonRefusals.NotFound
                : !May(file, request.Step) ? CaseRefusals.MovedOn
                : Take(file, request)
            ));

    private Changes Take(CaseFile file, TakeJointStep request)
    {
        switch (request.Step)
        {
            case JointStep.Yes:
                file.Join(file.Me! with { Role = PartyRole.Owner, DueAt = null });
                file.Note("yes", Readers.All);
                file.RunUntil(days.EndOf(file.Now, Longest));
                return new Changes();
            case JointStep.No:
                file.Settle(Asked, "no");
                file.Close(CaseEnding.Ended);
                return new Changes();
            case JointStep.Propose:
                return Accord.Propose(file, () => request.Text) ?? new Changes();
            case JointStep.Accept:
                return Accord.Accept(file, request.Version)
                    ?? new Changes().Must($"insert into peer_outcome (file, helpful) values ({file.Id}, 0)");
            default:
                file.Note(Helpful, Readers.All);
                return new Changes().Must($"update peer_outcome set helpful = 1 where file = {file.Id}");
        }
    }

    private static bool May(CaseFile file, JointStep step) =>
        !file.IsLate
        && step switch
        {
            JointStep.Yes or JointStep.No => file.Row.IsRunning && file.Me!.IsAwaited,
            JointStep.Propose => file.Row.State == CaseState.Accepted,
            JointStep.Accept => file.Row.IsRunning && Accord.From(file)?.AcceptedBy.Contains(file.Me!.Side) == false,
            JointStep.Helpful => file.Row.Ending == CaseEnding.Agreed
                && file.Noted(Helpful).All(it => it.Side != file.Me!.Side),
            _ => false,
        };
}
