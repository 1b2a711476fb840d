namespace Modules.Registry;

/// <summary>
/// Ends the running transfer and activity cards of somebody who leaves the roster. Refuses to admit by an edit
/// somebody whose development is recorded in the hub.
/// </summary>
internal sealed class RosterCases(HubDatabase database, TransferQueries queries, TransferService transfers)
    : IFeature,
        IRosterFollower
{
    public async Task<Refusal?> ValidateCategory(string member, Category from, Category to) =>
        Rights.NeedsVote(from, to)
        && await database.First<bool>(
            $"""
            select case when exists (select 1 from development_step where member = {member} and step <> 'Recorded')
                or exists (select 1 from admission where member = {member}) then 1 else 0 end
            """
        )
            ? DevelopmentRefusals.AdmissionByVote
            : null;

    public async Task<Changes> Apply(RosterStep step)
    {
        if (step.First.IsBranchCorrection)
        {
            return await Move(step.First.Member, step.First.Wanted, step.Now);
        }

        var changes = new Changes();
        if (!step.First.IsDeparture)
        {
            return changes;
        }

        foreach (
            var id in await database.Query<string>(
                $"select distinct transfer from transfer_member where member in {step.Members} and running = 1"
            )
        )
        {
            if (await queries.Find(id) is not { Member: not null } transfer)
            {
                return TransferRefusals.Running;
            }

            changes.Then((await transfers.Rules(transfer, step.Now)).Drop(step.Actor));
        }

        var guests = await database.Query<string>(
            $"select distinct member from card where member in {step.Members} and state in ('Requested', 'Running')"
        );
        return changes.Write(guests.Select(it => new CardsFollow(it, OutsideFounded.Node, step.Now)));
    }

    public async Task<Changes> Undo(RosterChange change, DateTimeOffset now) =>
        change.IsBranchCorrection ? await Move(change.Member, change.Was, now) : new Changes();

    private async Task<Changes> Move(string member, string node, DateTimeOffset now)
    {
        var running = await database.First<string>(
            $"select transfer from transfer_member where member = {member} and running = 1"
        );
        return running is null ? new Changes().Write(new CardsFollow(member, node, now)) : TransferRefusals.Running;
    }
}
