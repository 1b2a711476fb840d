using Dapper;
using Grains.Cases;
using Storage;

namespace Grains.Agencies;

/// <summary>Somebody who speaks for an agency, by a personal link.</summary>
/// <param name="Node">Keeps the directory that the agency is in.</param>
/// <param name="LinkedBy">The officer who issued the link, and so has seen its code.</param>
[method: ExplicitConstructor]
public sealed record LinkedContact(string Id, string Name, string Agency, string AgencyName, string Node, string? LinkedBy = null);

/// <summary>Says who comes by a personal link. It is asked at every request, so a link that is revoked ends at once.</summary>
public sealed class AgencyLinks(HubDatabase database) : IFeature
{
    /// <param name="code">Is made like the code of a case.</param>
    public Task<LinkedContact?> Find(string code, CancellationToken cancellation = default) => database.First<LinkedContact>($"""
        select c.id, c.name, c.agency, a.name as agency_name, a.node, c.linked_by from agency_contact c join agency a on a.id = c.agency
        where c.secret = {CaseCaller.SecretOf(code)} and a.removed_at is null
        """, cancellation);
}
