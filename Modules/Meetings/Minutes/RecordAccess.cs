using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Marks a route that gives no more of a meeting than its record.</summary>
internal sealed record ReadsRecord;

internal static class RecordAccessRoutes
{
    /// <summary>Opens the route to those whom <see cref="RecordAccess"/> lets in.</summary>
    public static RouteHandlerBuilder ReadsRecord(this RouteHandlerBuilder route) =>
        route.WithMetadata(new ReadsRecord());
}

/// <summary>
/// Lets whoever keeps an organisation's ledger read the records in it: a 党务干事 there or above, and the officers who took over
/// a merged branch. A clerk reads no 生活会, and nothing of the committee that they work for.
/// </summary>
public sealed class RecordAccess(
    GatheringAccess access,
    GatheringQueries gatherings,
    IOrganisationStore organisation,
    NodeArchive archive
) : IWebFeature
{
    /// <param name="usual">What <see cref="GatheringAccess"/> gives the member.</param>
    public async Task<Entrance?> Open(string id, string member, Entrance? usual, CancellationToken cancellation)
    {
        if (
            (usual?.Actor ?? await organisation.Actor(member, cancellation)) is not { Offices.Length: > 0 } actor
            || (usual?.Gathering ?? await gatherings.Find(id, cancellation)) is not { } meeting
        )
        {
            return usual;
        }

        return await Widen(actor, meeting, usual, cancellation);
    }

    /// <summary>Those of the meetings whose records the member may read.</summary>
    public async Task<Entrance[]> Among(Actor actor, string[] ids, CancellationToken cancellation)
    {
        var found = (await access.Among(actor, ids, cancellation)).ToDictionary(static it => it.Id);
        string[] others = [.. ids.Where(it => found.GetValueOrDefault(it) is not { Officer: true })];
        foreach (var meeting in others is [] ? [] : await gatherings.FindMany(others, cancellation))
        {
            if (await Widen(actor, meeting, found.GetValueOrDefault(meeting.Info.Id), cancellation) is { } entrance)
            {
                found[entrance.Id] = entrance;
            }
        }

        return [.. found.Values];
    }

    private static bool Collects(NodeOnRecord place, GatheringType type)
    {
        var (reader, path) = (place.Reader, place.Node.Path);
        if (Rights.AuthorizePersonnel(reader, path) is null)
        {
            return DataRights.AuthorizeRolls(reader, path) is null;
        }

        var lowest = type.IsCommittee() ? NodePaths.Above(path) : path;
        return !type.IsLifeMeeting() && lowest is not null && DataRights.AuthorizeRolls(reader, lowest) is null;
    }

    private async Task<Entrance?> Widen(
        Actor actor,
        GatheringSummary meeting,
        Entrance? usual,
        CancellationToken cancellation
    ) =>
        meeting.Terms.State is GatheringState.Closed or GatheringState.Signed
        && await archive.Open(actor, meeting.Info.Node, cancellation) is { } place
        && Collects(place, meeting.Info.Type)
            ? (usual ?? new Entrance(meeting, actor, Officer: false, Place: null)) with
            {
                Collects = true,
            }
            : usual;
}
