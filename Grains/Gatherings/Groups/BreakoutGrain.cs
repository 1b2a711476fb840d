using System.Data.Common;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The grain of one breakout group of a gathering, with its own log of messages and its own microphones. The key is the
/// group's id.
/// </summary>
[Alias("breakout")]
public interface IBreakoutGrain : IRoomGrain
{
    /// <inheritdoc cref="IGatheringGrain.PlaySound"/>
    [Alias("sound"), AlwaysInterleave]
    Task PlaySound(string member, byte[] packets);

    /// <summary>
    /// Reloads what the gathering's grain has stored about the group: its members, who is muted or on site, and whether
    /// it has ended.
    /// </summary>
    [Alias("refresh")]
    Task Refresh();

    /// <summary>
    /// The sequence number after which the member may read the group's log: 0 for its members, and the start of the
    /// visit for a visitor. Null if they may read nothing.
    /// </summary>
    [Alias("from"), ReadOnly]
    Task<long?> GetReadableFrom(string member);
}

/// <summary>
/// Runs the commands of a <see cref="GroupRoom"/> in turns: it decides a batch, commits it, and pushes the new entries
/// to the relays on the web nodes (the parameter "node"). <see cref="Turn"/> calls Load, and then Begin, Seal and
/// Publish for each change. Seal also closes microphones whose owners may no longer speak.
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed class BreakoutGrain(
    Breakouts breakouts,
    GatheringQueries gatherings,
    IGatheringStore store,
    IJournal journal,
    TimeProvider clock,
    IOptions<RoomOptions> options,
    ILogger<BreakoutGrain> log
) : Grain, IBreakoutGrain, ILogOwner<GroupRoom, UnitOfWork>
{
    private static readonly TimeSpan RefreshEvery = TimeSpan.FromSeconds(10);

    private readonly RelaySet _relays = new();
    private readonly DeviceSet _devices = new();
    private OpenMicrophones? _pushedMicrophones;
    private DateTimeOffset _refreshedAt;

    /// <summary>The loaded row, until a turn applies it. That may write log entries, which Load cannot do.</summary>
    private BreakoutRow? _unappliedRow;

    private string Id => this.GetPrimaryKeyString();
    private RoomTurn<GroupRoom, UnitOfWork> Turn => field ??= new(this, journal, log);
    private RoomTimer Ticks => field ??= new(this, OnTick);
    private GroupRoom? OpenRoom => Turn.State is { IsOpen: true } room ? room : null;

    public override Task OnActivateAsync(CancellationToken cancellationToken) => EnsureLoaded(cancellationToken);

    public async Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id)
    {
        await EnsureLoaded();
        // A latecomer may arrive before the gathering's grain has told this grain to refresh.
        if (
            OpenRoom is { } room
            && Array.Exists(commands, it => MayPrecedeRefresh(it) && !room.IsSeated(it.Actor.Member))
        )
        {
            await Refresh();
        }

        return await Turn.Submit(node, commands, id, Prepare);
    }

    public async Task<RoomSnapshot?> Subscribe(string node, IRelayObserver relay)
    {
        await EnsureLoaded();
        if (OpenRoom is not { } room)
        {
            return null;
        }

        _relays.Renew(node, relay, clock.Now());
        Ticks.Start();
        return room.Log.ToSnapshot(room.Info);
    }

    /// <summary>Reloads if the organisation has moved in the tree, because other officers are then above it.</summary>
    public Task Moved(string path) => Turn.State?.Info.NodePath == path ? Task.CompletedTask : Turn.Reload();

    public Task Unsubscribe(string node)
    {
        if (_relays.Remove(node))
        {
            _devices.LoseNode(node);
        }

        return Task.CompletedTask;
    }

    public Task PlaySound(string member, byte[] packets)
    {
        if (OpenRoom?.Microphones.State.Admit(member, packets, clock.Now()) is { } run)
        {
            _relays.Play(run);
        }

        return Task.CompletedTask;
    }

    public async Task Refresh()
    {
        if (OpenRoom is { } room)
        {
            await LocateSpeakers(room, []);
            await ApplyRow(await breakouts.Read(Id));
        }
    }

    public Task<long?> GetReadableFrom(string member) => Task.FromResult(OpenRoom?.GetReadableFrom(member));

    /// <summary>
    /// Builds the room from the database. With <paramref name="takesFence"/> it first locks out older activations.
    /// <paramref name="discarded"/> is the state that it replaces, if any.
    /// </summary>
    public async Task<GroupRoom?> Load(GroupRoom? discarded, bool takesFence, CancellationToken cancellation)
    {
        if (
            await (takesFence ? breakouts.TakeOwnership(Id, cancellation) : breakouts.FindRunning(Id)) is not { } row
            || await gatherings.Find(row.Gathering, cancellation) is not { Info: var meeting }
        )
        {
            return null;
        }

        var room = new GroupRoom(row, meeting, _devices, options.Value);
        if (row.Head > 0)
        {
            await store.Replay(Id, 0, row.Head, room.Log.Load, cancellation);
            room.Conversation.Reactions.Load(await store.Reactions(Id, cancellation));
        }

        if (discarded is not null)
        {
            room.TakeOver(discarded);
        }

        _unappliedRow = row;
        return room;
    }

    public UnitOfWork Begin(GroupRoom state, string node) => state.Log.Begin(clock.Now(), node);

    public WriteBatch? Seal(GroupRoom state, UnitOfWork work)
    {
        state.Microphones.CloseInvalid(work.At);
        return work.IsEmpty ? null : work.ToWrites();
    }

    public ValueTask Publish(GroupRoom state, UnitOfWork work)
    {
        if (work.IsTick || work.Entries.Count > 0 || state.Microphones.State.Snapshot != _pushedMicrophones)
        {
            _pushedMicrophones = state.Microphones.State.Snapshot;
            // Gone makes the web nodes remove those who were moved to another group.
            _relays.Publish(state.Log.ToFrame(work) with { Microphones = _pushedMicrophones, Gone = state.MovedOut });
        }

        return ValueTask.CompletedTask;
    }

    private static bool MayPrecedeRefresh(RoomCommand command) =>
        command is Enter or CallChair || Guests.IsGuest(command.Actor.Member);

    /// <summary>
    /// Loads the room. A group can be called before it exists, so an activation that found no row tries again.
    /// </summary>
    private async Task EnsureLoaded(CancellationToken cancellation = default)
    {
        if (await Turn.Load(cancellation) is { IsOpen: true } && _unappliedRow is { } row)
        {
            await ApplyRow(row);
        }
    }

    private async Task ApplyRow(BreakoutRow? row)
    {
        (_refreshedAt, _unappliedRow) = (clock.Now(), null);
        await Turn.Change((room, work) => room.ApplyRow(row, work));
    }

    private async ValueTask<Func<RoomCommand, UnitOfWork, RoomAnswer>> Prepare(GroupRoom room, RoomCommand[] commands)
    {
        if (Array.Exists(commands, static it => it is OpenMicrophone))
        {
            await LocateSpeakers(room, commands.OfType<OpenMicrophone>().Select(static it => it.Actor.Member));
        }

        return room.Decide;
    }

    /// <summary>Reads which speakers are on site. Other devices on site do not play their sound.</summary>
    private async Task LocateSpeakers(GroupRoom room, IEnumerable<string> newcomers)
    {
        string[] speakers = [.. room.Microphones.State.Owners, .. newcomers];
        if (speakers.Length > 0 && journal.IsUp)
        {
            room.SpeakersOnSite = await breakouts.OnSite(Id, speakers);
        }
    }

    private async Task OnTick()
    {
        if (journal.IsUp && (clock.Now() - _refreshedAt).Duration() >= RefreshEvery)
        {
            try
            {
                await Refresh();
            }
            catch (DbException)
            {
                // The next tick tries again.
            }
        }

        if (OpenRoom is null || _relays.IsEmpty)
        {
            Ticks.Stop();
            return;
        }

        foreach (var node in _relays.Expire(clock.Now()))
        {
            _devices.LoseNode(node);
        }

        await Turn.Change(
            static (room, work) =>
            {
                work.IsTick = true;
                room.Conversation.PublishReactions(work);
                room.Summary.ReleaseIdleWriter(work);
            }
        );
    }
}
