namespace Modules.Registry;

/// <summary>An officer who drafted or sent off a transfer for a member can withdraw it, until a letter has gone out.</summary>
internal sealed class DraftWithdrawals(HubDatabase database, TransferQueries queries, TransferService transfers)
    : IFeature,
        IWithdrawable
{
    public async Task<IEnumerable<Withdrawal>> Withdrawals(Actor officer, Actor member)
    {
        if (
            await queries.RunningOf(member.Member) is not { } id
            || await queries.Find(id) is not { Member: not null } it
        )
        {
            return [];
        }

        var opener = await database.First<string>($"select actor from transfer_step where transfer = {id} and seq = 1");
        var couldOpen =
            DataRights.AuthorizeRolls(officer, member.Path) is null
            || (!it.IsSent && TransferRights.Holds(officer, it.Target));
        return opener != member.Member && couldOpen
            ? [new Withdrawal(RemedyKind.Draft, id, it.OpenedAt, it.TargetName, now => Drop(officer, it, now))]
            : [];
    }

    private async Task<Changes> Drop(Actor officer, Transfer it, DateTimeOffset now) =>
        await queries.HasLeft(it.Id) || (it.Kind == TransferKind.Out && it.IssuedAt is not null)
            ? TransferRefusals.LetterOut
            : (await transfers.Rules(it, now)).Drop(officer);
}
