using Grains.Branches;

namespace Modules.Meetings;

/// <summary>Decides who reads an organisation's participation. All who may get the same figures.</summary>
public sealed class ParticipationAccess(HubDatabase database, NodeArchive archive) : IFeature
{
    /// <summary>The officers and the 党务干事 of the organisation, and those of the levels above.</summary>
    public static bool MayRead(Actor actor, string path) =>
        Rights.IsOfficerOf(actor, path) || DataRights.AuthorizeRolls(actor, path) is null;

    /// <summary>Also opens an organisation that has ended, and a virtual branch to those who supervise it.</summary>
    internal async Task<NodeOnRecord?> Open(Actor actor, string id, CancellationToken cancellation)
    {
        if (await archive.Open(actor, id, cancellation) is not { } place)
        {
            return null;
        }

        return MayRead(place.Reader, place.Node.Path) || await Supervises(actor, id, cancellation) ? place : null;
    }

    private async Task<bool> Supervises(Actor actor, string id, CancellationToken cancellation) =>
        OutsideTree.IsVirtualId(id)
        && await database.First<string>(
            $"select n.path from virtual_branch v join node n on n.id = {BranchPositions.Supervisor} where v.node = {id}",
            cancellation
        )
            is { } path
        && MayRead(actor, path);
}
