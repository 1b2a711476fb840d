using Modules.Cases;

namespace Modules.Services;

/// <summary>Somebody who speaks for an agency, by a personal link.</summary>
/// <param name="Node">Keeps the directory that the agency is in.</param>
/// <param name="LinkedBy">The officer who issued the link, and so has seen its code.</param>
[method: ExplicitConstructor]
internal sealed record LinkedContact(
    string Id,
    string Name,
    string Agency,
    string AgencyName,
    string Node,
    string? LinkedBy = null
);

/// <summary>
/// Says who comes by a personal link. It is asked at every request, so a link that is revoked ends at once.
/// </summary>
internal sealed class AgencyLinks(CommandRunner commands, HubDatabase database, TimeProvider clock) : IFeature
{
    public static readonly TimeSpan Life = TimeSpan.FromDays(365);

    /// <summary>When the link of the row of <c>agency_contact</c> ends. A row that an earlier release stored may have no end.</summary>
    internal static Sql Until => $"coalesce(link_until, linked_at + {(long)Life.TotalMilliseconds})";

    /// <param name="code">Is made like the code of a case.</param>
    public Task<LinkedContact?> Find(string code, CancellationToken cancellation = default) =>
        database.First<LinkedContact>(
            $"""
            select c.id, c.name, c.agency, a.name as agency_name, a.node, c.linked_by from agency_contact c
                join agency a on a.id = c.agency
            where c.secret = {CaseCaller.SecretOf(code)} and a.removed_at is null and {Until} > {clock.Now()}
            """,
            cancellation
        );

    /// <summary>Whether the member has issued the link, or holds a post where the directory is kept.</summary>
    public async Task<bool> IsKeptBy(string member, LinkedContact contact, CancellationToken cancellation = default) =>
        contact.LinkedBy == member
        || await database.First<string>(
            $"select node from office where node = {contact.Node} and member = {member} and ended_at is null",
            cancellation
        )
            is not null;

    /// <summary>
    /// The contact takes a link that its issuer has not seen. The issuer stays on record, because they could have done
    /// this themselves.
    /// </summary>
    /// <param name="old">What is stored of the link that is replaced. If it was revoked meanwhile, it stays so.</param>
    public Task<Refusal?> Replace(LinkedContact contact, string? request, string old, string secret) =>
        commands.Run(contact.Id, request, "replace link", async now => await database.First<string>(
                $"select id from agency_contact where secret = {old}"
            )
                is null
                ? CommonRefusals.NotFound
            : await database.First<string>($"select id from agency_contact where secret = {secret}") is not null
                ? CommonRefusals.Conflict
            : new Changes()
                .Audit(AgencyActions.Link, contact.Node, contact.Agency)
                .Must(
                    $"update agency_contact set secret = {secret}, linked_at = {now} where id = {contact.Id} and secret = {old}"
                ));
}
