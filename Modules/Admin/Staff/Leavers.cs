using System.Text.Json.Serialization;
using Modules.Registry;
using Platform.Storage.Queries;

namespace Modules.Admin;

/// <summary>A member who has left the company and whose relation is still at the branch.</summary>
[method: ExplicitConstructor]
internal sealed record Leaver(
    string Member,
    [property: NameOf("Member", KeepsId = true)] string Name,
    [property: JsonIgnore] string Node,
    string NodeName,
    DateTimeOffset LeftAt
);

/// <summary>The relation stays where it is, as a pensioner's does.</summary>
internal sealed record KeepLeaver(string? RequestId);

/// <summary>
/// Members who have left the company but are still registered at its branch. The branch starts their transfer.
/// </summary>
internal sealed class Leavers(
    HubDatabase database,
    CommandRunner commands,
    IOrganisationStore organisation,
    TransferService transfers
) : IFeature, IWorklistSource
{
    /// <summary>Those for whom no transfer is under way, the longest gone first.</summary>
    /// <param name="kept">Those whose relation is to stay, instead of those who wait for a decision.</param>
    public Task<IReadOnlyList<Leaver>> GetAll(Actor officer, bool kept, CancellationToken cancellation) =>
        database.Query<Leaver>(
            $"""
            select m.id as member, m.name, m.node,
                {BranchOfGroup.PlaceName($"n")} as node_name, l.left_at from leaver l
                join member m on m.id = l.member join node n on n.id = m.node
            where l.left_at is not null and case when l.kept_at is null then 0 else 1 end = {kept}
                and m.node = l.node and m.relation = 'Registered'
                and m.category in ('Full', 'Probationary', 'Disciplined')
                and not exists (select 1 from transfer_member t where t.member = m.id and t.running = 1)
                and m.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))})
            order by l.left_at, m.name, m.id limit {Paging.Max}
            """,
            cancellation
        );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await GetAll(officer, kept: false, cancellation)).Select(static it => new WorkItem(
            WorkItemKind.Leaver,
            it.Member,
            null,
            it.LeftAt,
            null
        )
        {
            Name = new WorkItemName(it.Name, it.Member),
        });

    public async Task<Refusal?> Transfer(Actor actor, string member, BeginTransfer request) =>
        await Find(actor, member) is { } leaver
            ? await transfers.Draft(actor, leaver, request)
            : CommonRefusals.NotFound;

    public Task<Refusal?> Keep(Actor actor, string member, KeepLeaver request) =>
        commands.Run(actor.Member, request.RequestId, $"keep {member}", async now =>
            await Find(actor, member) is null
                ? CommonRefusals.NotFound
                : new Changes().Must(LeaverRows.MarkKept(member, now)).Audit(DirectoryActions.Keep, member)
        );

    /// <summary>The leaver waits for a decision again.</summary>
    public Task<Refusal?> Unkeep(Actor actor, string member, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"unkeep {member}", async now => await Find(actor, member)
                is not { } leaver
                ? CommonRefusals.NotFound
            : await database.First<long?>($"select kept_at from leaver where member = {member}") is null
                ? AmendmentRefusals.Nothing
            : new Changes()
                .Must(LeaverRows.Unkeep(member))
                .NotifyWorklist(leaver.Node)
                .Audit(DirectoryActions.Unkeep, member)
                .Then(
                    new DecisionRecord(AmendmentKind.KeptLeaver, member) { Members = [member] }.By(
                        actor,
                        request.Reason,
                        now
                    )
                ));

    private async Task<Actor?> Find(Actor actor, string member) =>
        await organisation.Actor(member, default) is { } leaver
        && Rights.AuthorizePersonnel(actor, leaver.Path) is null
        && await database.First<string>($"select member from leaver where member = {member} and left_at is not null")
            is not null
            ? leaver
            : null;
}
