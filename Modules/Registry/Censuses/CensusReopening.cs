namespace Modules.Registry;

/// <summary>A closed census takes answers again, with those that it has.</summary>
/// <param name="ClosesAt">Unix milliseconds, within the same limits as at its opening.</param>
internal sealed record ReopenCensus(string? RequestId, long ClosesAt);

/// <summary>A census that was closed too early is opened again, as long as the register has not been changed by it.</summary>
internal sealed class CensusReopening(CommandRunner commands, HubDatabase database, CensusService censuses) : IFeature
{
    public Task<Refusal?> Reopen(Actor actor, string id, ReopenCensus request) =>
        commands.Run(actor.Member, request.RequestId, $"reopen {id}", async now =>
        {
            if (await censuses.Place(actor, id, null, default) is not { Decides: true, Census: var census })
            {
                return CommonRefusals.NotFound;
            }

            if (!Moments.Is(request.ClosesAt) || !CensusService.MayCloseAt(request.ClosesAt.Moment(), now))
            {
                return CensusRefusals.ClosesAt;
            }

            Sql applied = $"select member from census_line where census = {id} and applied_at is not null";
            return census.ClosedAt is null ? CensusRefusals.Running
                : await database.First<string>($"{applied} limit 1") is not null ? CensusRefusals.Applied
                : new Changes()
                    .Must(
                        $"""
                        update census set closed_at = null, closed_by = null, closes_at = {request.ClosesAt}
                        where id = {id} and closed_at is not null and not exists ({applied})
                        """
                    )
                    .Audit(CensusActions.Reopened, id, census.Node)
                    .NotifyPage(census.Node, CensusService.Kind, id);
        });
}
