using Modules.Elections;

namespace Modules.Supervision;

/// <summary>The committee takes back a selection's result, with the post or the candidacy that it gave. Scores stay.</summary>
internal sealed class SelectionReopening(
    CommandRunner commands,
    HubDatabase database,
    SelectionStore store,
    OfficeService offices
) : IFeature
{
    private const int MaxDays = 30;

    public Task<Refusal?> Reopen(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"{id} reopen", async now =>
        {
            if (await store.One(id) is not { } it || !await store.IsRunBy(actor, it))
            {
                return CommonRefusals.NotFound;
            }

            if (await Check(it, now) is { } refusal)
            {
                return refusal;
            }

            Sql candidates =
                $"select member from selection_application where selection = {id} and withdrawn_at is null";
            var record = new DecisionRecord(AmendmentKind.SelectionReopened, id, it.Title)
            {
                Was = it.Answer,
                Word = it.Result?.ToString() ?? "NobodyChosen",
                Audience = candidates,
                Urgency = Urgency.Soon,
            };
            return (await store.Step(it, null, now))
                .Then(Parties.Notify([actor.Member, .. await database.Query<string>(candidates)], id))
                .Must(OpenAgain(id))
                .Audit(SelectionActions.Reopen, id)
                .Then(record.By(actor, request.Reason, now))
                .Then(await Uninstall(actor, it, now));
        });

    internal static Sql OpenAgain(string id) =>
        $"update selection set state = 'Open', chosen = null, result = null, years = 0, answer = '', ended_at = null where id = {id}";

    internal async Task<Refusal?> Check(Selection it, DateTimeOffset now)
    {
        if (it.State == SelectionState.Open)
        {
            return AmendmentRefusals.Nothing;
        }

        if (!it.IsRunning)
        {
            return EnterpriseRefusals.Ended;
        }

        if (it.State != SelectionState.Chosen && it.EndedAt < now.AddDays(-MaxDays))
        {
            return SelectionRefusals.ReopenLate;
        }

        if (
            await store.Where(
                $"s.enterprise = {it.Enterprise} and s.id <> {it.Id} and s.state in ('Open', 'Chosen')",
                1
            )
            is not []
        )
        {
            return SelectionRefusals.Running;
        }

        return it.State == SelectionState.Done && await HasElectionGoneOn(it) ? SelectionRefusals.ElectionSince : null;
    }

    private async Task<bool> HasElectionGoneOn(Selection it) =>
        await database.First<long>(
            $"""
            select count(*) from election
            where node = {it.Node} and stage not in ('Nominating', 'Cancelled') and since >= {it.EndedAt}
            """
        ) > 0;

    private async Task<Changes> Uninstall(Actor actor, Selection it, DateTimeOffset now)
    {
        if (it.State != SelectionState.Done || await store.Application(it, it.Chosen) is not { } chosen)
        {
            return new Changes();
        }

        if (it.Result == SelectionResult.Candidacy)
        {
            var election = await database.First<string>(
                $"select id from election where node = {it.Node} and stage = 'Nominating'"
            );
            return election is null
                ? new Changes()
                : new Changes().NotifyPage(it.Node, ElectionNotices.Changed, election);
        }

        var post = (await offices.Running(it.Node, now)).FirstOrDefault(line =>
            line is { Role: Role.Secretary, Elected: false } && line.Member == chosen.Member
        );
        return post is null ? new Changes() : await offices.Ending(actor, post, otherCause: false, now);
    }
}
