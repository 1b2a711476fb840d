namespace Modules.Dues;

/// <summary>
/// A refused request about dues can be appealed against. Undone, it waits again, for somebody else than who refused it. The reviewer
/// learns its kind and no more, because the reason may speak of the member's income.
/// </summary>
internal sealed class RefusedRequests(HubDatabase database, DuesAccounts accounts, BooksDirectory directory)
    : IFeature,
        IAppealable
{
    /// <summary>
    /// A refused base has lost its amount, so there is nothing to decide again: the member enters it anew.
    /// </summary>
    private static readonly string[] Kinds =
    [
        nameof(DuesRequestKind.Relief),
        nameof(DuesRequestKind.Quarterly),
        nameof(DuesRequestKind.Late),
        nameof(DuesRequestKind.Abroad),
    ];

    public DecisionKind Kind => DecisionKind.Dues;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, r.id, r.desk as node, r.decided_at as at, r.kind as what, '' as reason,
                {Decision.LastActor(DuesActions.Decide, $"r.id", $"''")} as decider
            from dues_request r
            where r.member = {member} and r.state = {DuesRequestState.Refused} and r.kind in {Kinds}
            """
        );

    public async Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        (await directory.RightsOf(officer)).Leads(decision.Node);

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        if (
            await accounts.Load(member.Member, now) is not { } account
            || account.Requests.Find(it => it.Id == decision.Id) is not { } refused
            || account.Requests.Exists(it => it.Kind == refused.Kind && it.DecidedAt is null)
        )
        {
            return CommonRefusals.AppealUndo;
        }

        var open = DuesRequests.Route(
            refused with
            {
                State = DuesRequestState.Pending,
                DecidedAt = null,
                Barred = decision.Decider,
            },
            await directory.Officers(account.Map, refused.Desk)
        );
        account.Requests[account.Requests.IndexOf(refused)] = open;
        return DuesAccounts
            .Save(account.Reprice())
            .Then(await directory.NotifyDesks(account.Map, open.Desk))
            .Must(
                $"""
                update dues_request set state = {open.State}, desk = {open.Desk}, barred = {open.Barred}, answer = '',
                    decided_at = null where id = {open.Id} and state = {refused.State}
                """
            );
    }
}
