using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Keeps the standing of everybody connected here up to date. Commands and feeds judge by that standing each time, and a
/// room is asked again about each seat. A check that fails is made again whole.
/// </summary>
public sealed class RightsWatch(
    RightsChanges changes,
    IOrganisationStore organisation,
    HubConnections connections,
    ActorReader actors,
    OnlineReports online,
    RelayDirectory relays,
    BranchWatches branches,
    TimeProvider time
)
{
    private readonly Lock _gate = new();
    private Task _checking = Task.CompletedTask;
    private RightsCursor? _cursor;

    /// <summary>Reads what has changed, after any check that is under way. It waits for no grain.</summary>
    public Task Check()
    {
        lock (_gate)
        {
            return _checking = CheckAfter(_checking);
        }
    }

    private async Task CheckAfter(Task earlier)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        if (connections.IsEmpty && actors.IsEmpty)
        {
            return;
        }

        var changed = await changes.Since(_cursor, time.GetUtcNow());
        if (changed.Anybody)
        {
            actors.ForgetAll();
        }

        foreach (var member in changed.Members)
        {
            actors.Forget(member);
        }

        var concerned = changed.Anybody ? connections.Each : changed.Members.SelectMany(connections.GetAll);
        await Task.WhenAll(concerned.Select(Refresh));
        if (changed.Anybody)
        {
            await FollowTree();
        }

        foreach (var seat in concerned.SelectMany(static connection => connection.Seats.All))
        {
            // A chat goes by the rows of membership, which a standing does not show whole.
            relays
                .Find(seat.Gathering)
                ?.Review.Follow(
                    seat,
                    RoomId.IsChat(seat.Gathering) && changed.Members.Contains(seat.Connection.Member)
                );
        }

        _cursor = changed.Cursor;
        foreach (var relay in relays.All)
        {
            relay.Review.Retry();
        }
    }

    private async Task Refresh(LiveConnection connection)
    {
        if (await actors.Find(connection.Member) is not { } actor)
        {
            connections.Farewell(connection, ByeCode.SignedOut);
            return;
        }

        if (!actor.HasRightsOf(connection.Actor))
        {
            online.Refreshed(actor);

            // The page's menus, rosters and chats follow the standing.
            connection.Push(Events.Notice(new Notice(NoticeKinds.Me, actor.Member)));
        }

        connection.Actor = actor;
    }

    private async Task FollowTree()
    {
        await branches.Locate();
        foreach (var rooms in relays.All.GroupBy(static relay => relay.Room.Info!.Node))
        {
            if (await organisation.Node(rooms.Key, CancellationToken.None) is not { } node)
            {
                continue;
            }

            foreach (var relay in rooms)
            {
                relay.Review.FollowTree(node.Path);
            }
        }
    }
}
