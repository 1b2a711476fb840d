namespace Modules.Supervision;

/// <summary>
/// While a filing is unanswered, the hub does not end the secretary's post or declaration because of it. The deadline does not
/// lift the hold: anyone who can end the post can also answer, and a post never ends just because time ran out.
/// </summary>
internal sealed class ContractHold(HubDatabase database) : IFeature, IOfficeGuard
{
    /// <summary>
    /// The filing <c>f</c> is about a secretary. Any other employee reads theirs, but it holds nothing.
    /// </summary>
    public static Sql OfSecretary =>
        $"""
            exists (select 1 from office o where o.member = f.member and o.role = 'Secretary'
                and substr(o.node, 1, 2) = 'b-' and (o.ended_at is null or o.ended_at >= f.at))
            """;

    public async Task<Changes> BeforeEnd(string? member, bool otherCause)
    {
        if (member is null)
        {
            return new Changes();
        }

        Sql open =
            $"select f.id from contract_filing f where f.member = {member} and f.state = 'Open' and {OfSecretary}";
        return await database.First<string>(open) is not { } filing
                ? new Changes().Must($"update member set version = version where id = {member} and not exists ({open})")
            : otherCause ? new Changes().Audit(ContractActions.OtherCause, member, filing)
            : ContractRefusals.Hold;
    }
}
