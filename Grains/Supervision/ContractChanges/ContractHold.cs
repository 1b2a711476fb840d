using Storage;

namespace Grains.Supervision;

/// <summary>
/// While a filing is unanswered, the hub does not end the secretary's post or declaration because of it. The deadline does not
/// lift the hold: anyone who can end the post can also answer, and a post never ends just because time ran out.
/// </summary>
internal static class ContractHold
{
    /// <summary>The filing <c>f</c> is about a secretary. Any other employee reads theirs, but it holds nothing.</summary>
    public static Sql OfSecretary => $"""
        exists (select 1 from office o where o.member = f.member and o.role = 'Secretary' and substr(o.node, 1, 2) = 'b-' and (o.ended_at is null or o.ended_at >= f.at))
        """;

    /// <summary>What a command that ends the member's post or declaration begins with: a refusal, or the proof that nothing was filed meanwhile.</summary>
    /// <param name="otherCause">The officer states that the end has nothing to do with the contract. That goes on record.</param>
    public static async Task<Changes> Ask(HubDatabase database, string? member, bool otherCause)
    {
        if (member is null)
        {
            return new Changes();
        }

        Sql open = $"select f.id from contract_filing f where f.member = {member} and f.state = 'Open' and {OfSecretary}";
        return await database.First<string>(open) is not { } filing ? new Changes().Must($"update member set version = version where id = {member} and not exists ({open})")
            : otherCause ? new Changes().Audit(ContractActions.OtherCause, member, filing)
            : Rulebook.ContractHold;
    }
}
