namespace Modules.Registry;

/// <summary>
/// The refusal of an activity card can be appealed against. Undone, the request waits at the home branch again, if its
/// time is not over.
/// </summary>
internal sealed class RefusedCards(HubDatabase database, CardService cards) : IFeature, IAppealable
{
    public DecisionKind Kind => DecisionKind.Card;

    public Task<IReadOnlyList<Decision>> Against(string member) =>
        database.Query<Decision>(
            $"""
            select {Kind} as kind, k.id, k.home as node, k.ended_at as at, k.host_name as what,
                coalesce(k.why, '') as reason,
                {Decision.LastActor(CardActions.EndCard, $"k.id", $"{CardState.Refused}")} as decider
            from card k where k.member = {member} and k.state = {CardState.Refused}
            """
        );

    public Task<bool> MayWithdraw(Actor officer, Decision decision, NodeKind kind, string path) =>
        Task.FromResult(TransferRights.Holds(officer, decision.Node));

    public async Task<Changes> Undo(Decision decision, Actor member, Actor reviewer, DateTimeOffset now)
    {
        var all = await cards.OfMember(member.Member);
        var card = all.Single(it => it.Id == decision.Id);
        return card.Until <= now ? new Changes()
            : card.Home != member.Branch.Id
            || all.Any(it => it.Host == card.Host && it.State is CardState.Requested or CardState.Running)
                ? CommonRefusals.AppealUndo
            : new Changes()
                .Push(member.Member, CardService.Notice, card.Id)
                .NotifyWorklist(card.Home)
                .Must(
                    $"update card set state = {CardState.Requested}, ended_at = null, why = null, version = version + 1 where id = {card.Id} and version = {card.Version}"
                );
    }
}
