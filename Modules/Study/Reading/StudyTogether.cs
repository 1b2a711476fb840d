using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>Opens a gathering about an item in one of the member's groups.</summary>
internal sealed record StartTogether(string? RequestId, string? Node);

/// <summary>The gathering that was opened.</summary>
internal sealed record StartedTogether(string Gathering);

/// <summary>A group in which the member may open a gathering.</summary>
[method: ExplicitConstructor]
internal sealed record StudyGroup(string Id, string Name);

/// <summary>What a gathering studies.</summary>
/// <param name="Linked">False if the gathering was not opened from an item.</param>
/// <param name="Page">Absent if it was withdrawn, or if the caller may not read it.</param>
internal sealed record StudiedItem(bool Linked, StudyPage? Page);

/// <summary>一起学: an ordinary gathering with an item on top.</summary>
internal sealed class StudyTogether(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    Readership readers,
    IGrainFactory grains,
    TimeProvider clock
) : IFeature
{
    /// <summary>
    /// Not the item's title: a topic outlives a withdrawal, and reaches members who may not read the item.
    /// </summary>
    private const string Topic = "一起学";

    public Task<IReadOnlyList<StudyGroup>> Groups(Actor actor, CancellationToken cancellation = default)
    {
        string[] nodes =
        [
            .. OwnGroups(actor)
                .Where(group => Rights.AuthorizeSummon(actor, group.Path) is null)
                .Select(static group => group.Node),
        ];
        return database.Query<StudyGroup>(
            $"select id, name from node where id in {nodes} and dissolved_at is null order by length(path), name, id",
            cancellation
        );
    }

    public async Task<CommandOutcome> Start(Actor actor, string item, StartTogether request)
    {
        if (
            await readers.Enter(actor, item) is null
            || OwnGroups(actor).All(group => group.Node != request.Node)
            || await organisation.Node(request.Node!, default) is not { } node
        )
        {
            return new CommandOutcome(CommonRefusals.NotFound, "");
        }

        // The link is stored first, so that the first to arrive see the item. A repeated request gets the same gathering.
        var id = RoomId.New(RoomKind.Meeting);
        var linked = await commands.RunFor(actor.Member, request.RequestId, $"together {item} {node.Id}", _ =>
            Task.FromResult(
                Rights.AuthorizeSummon(actor, node.Path) is { } refusal
                    ? refusal
                    : new Changes().Must(ThreadRows.Link(id, item)).Answer(id)
            )
        );
        if (linked.Refusal is not null)
        {
            return linked;
        }

        // A branch includes its 党小组. A committee's officer calls the committee's own members, not everyone below it.
        var (now, isBranch) = (clock.Now(), node.Kind is NodeKind.Branch or NodeKind.JointBranch);
        var info = new GatheringInfo(
            linked.Result,
            node.Id,
            node.Path,
            node.Name,
            Subtree: isBranch,
            GatheringType.Flash,
            Topic,
            Activists: true,
            actor.Member,
            actor.Name,
            now,
            now
        );
        return linked with
        {
            Refusal = (
                await grains.GetGrain<IGatheringGrain>(info.Id).Summon(actor, info, RoomLimits.DefaultLength)
            ).Refusal,
        };
    }

    public async Task<StudiedItem> ItemOf(Actor actor, string gathering, CancellationToken cancellation = default) =>
        await database.First<string>($"select item from study_gathering where gathering = {gathering}", cancellation)
            is { } item
            ? new StudiedItem(
                true,
                await readers.Item(actor, item, cancellation) is { Text: not null } page ? page : null
            )
            : new StudiedItem(false, null);

    private static IEnumerable<(string Node, string Path)> OwnGroups(Actor actor) =>
        actor
            .Memberships.Select(static it => (it.Node, it.Path))
            .Concat(actor.Offices.Select(static it => (it.Node, it.Path)))
            .Append((actor.Node, actor.Path))
            .Append((actor.Branch.Id, actor.Branch.Path));
}
