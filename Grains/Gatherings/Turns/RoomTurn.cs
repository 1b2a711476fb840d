using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Holds the state of a grain that owns a log, such as a gathering or a chat, and runs each change as a turn: decide in
/// memory, commit through the journal, publish, and return the answer.
/// </summary>
/// <remarks>
/// Deciding changes the state at once and is never undone, so after an exception the state is reloaded from the
/// database. If a commit fails or its outcome is unknown, the grain deactivates, because another activation may own the
/// log. A full disk is different: the grain then reloads and stays, so that people keep their seats and can go on
/// reading.
/// </remarks>
/// <typeparam name="TState">The grain's state in memory.</typeparam>
/// <typeparam name="TWork">One turn's pending changes. The owner creates it (Begin) and packs it (Seal).</typeparam>
public sealed partial class RoomTurn<TState, TWork>(ILogOwner<TState, TWork> owner, IJournal journal, ILogger log)
    where TState : class
{
    /// <summary>Each fault costs a reload, so after this many the rest of the batch is refused as busy.</summary>
    private const int MaxFaultsInBatch = 24;

    /// <summary>
    /// For this long after the disk was found full, posts are refused without an attempt, because each attempt costs a
    /// reload.
    /// </summary>
    private static readonly TimeSpan FullDiskPause = TimeSpan.FromSeconds(2);

    private readonly string _id = owner.GrainContext.GrainId.Key.ToString()!;
    private readonly ITurnProbe? _probe = owner.GrainContext.ActivationServices.GetService<ITurnProbe>();
    private readonly TimeProvider _clock = owner.GrainContext.ActivationServices.GetRequiredService<TimeProvider>();
    private readonly LastBatches _lastBatches = new();
    private bool _isDeactivating;

    /// <summary>Whether the last load raised the fencing token, which locks out older activations. Without that, the state must not be committed.</summary>
    private bool _hasFence;
    private DateTimeOffset? _diskFullAt;

    /// <summary>Reads what the commands need, writes nothing, and returns the function that decides each.</summary>
    public delegate ValueTask<Func<RoomCommand, TWork, RoomAnswer>> Preparation(TState state, RoomCommand[] commands);

    /// <summary>
    /// The state, which between turns matches what is committed. Any turn may replace the object, so do not keep a
    /// reference.
    /// </summary>
    public TState? State { get; private set; }

    /// <summary>Whether the disk was found full and nothing has been committed since.</summary>
    public bool IsDiskFull => _diskFullAt is not null;

    /// <summary>
    /// The refusal for a caller when <see cref="State"/> is null, or when the caller may not know that the room exists.
    /// </summary>
    public Refusal Missing => _isDeactivating ? CommonRefusals.Overtaken : CommonRefusals.NotFound;

    /// <summary>Loads the state unless it is loaded. A missing log may have been created since last time.</summary>
    public async ValueTask<TState?> Load(CancellationToken cancellation = default) =>
        _isDeactivating ? null : State ??= await Read(discarded: null, cancellation);

    /// <summary>Replaces the state with what is stored. If that cannot be read, the grain deactivates.</summary>
    public async Task Reload()
    {
        // The owner takes over from the old state what is never stored, such as the connected devices.
        (var discarded, State) = (State, null);
        try
        {
            State = _isDeactivating ? null : await Read(discarded, CancellationToken.None);
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"Reloading {_id}");
            Deactivate();
        }
    }

    /// <summary>Runs a change that no rule refuses. Returns null once it is committed, or why it failed.</summary>
    public Task<Refusal?> Change(Action<TState, TWork> change) =>
        Run(
            (state, work) =>
            {
                change(state, work);
                return null;
            }
        );

    /// <summary>Runs one decision. Returns null once it is committed, or else the refusal.</summary>
    public Task<Refusal?> Run(Func<TState, TWork, Refusal?> decide) =>
        Run((state, work) => ValueTask.FromResult(decide(state, work)), static refusal => refusal);

    /// <summary>
    /// Runs one decision that may read the database, and returns its answer after the commit. If the turn fails,
    /// <paramref name="refuse"/> builds the answer instead.
    /// </summary>
    public async Task<TAnswer> Run<TAnswer>(
        Func<TState, TWork, ValueTask<TAnswer>> decide,
        Func<Refusal, TAnswer> refuse
    )
    {
        if (State is not { } state)
        {
            return refuse(Missing);
        }

        try
        {
            var work = owner.Begin(state, node: "");
            var answer = await decide(state, work);
            _probe?.Reached(_id, TurnStep.Decided);
            return await CommitAndPublish(state, work) is { } failure ? refuse(failure) : answer;
        }
        catch (Exception fault)
        {
            return refuse(await Recover(fault));
        }
    }

    /// <summary>
    /// Decides the commands in order and commits them together. A command that throws is refused, and the others are
    /// decided again. A repeated <paramref name="id"/> gets the first answers. <paramref name="node"/> is the web node
    /// that sent them; other turns have none ("").
    /// </summary>
    public async Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id, Preparation prepare)
    {
        if (_lastBatches.Find(id) is { } first)
        {
            return first;
        }

        var batch = new CommandBatch(commands);
        while (batch.Next() is [_, ..] attempt)
        {
            if (State is not { } state || batch.Faults == MaxFaultsInBatch)
            {
                batch.RefuseRest(State is null ? Missing : CommonRefusals.Busy);
                break;
            }

            var wasDiskJustFull = _diskFullAt is { } at && (_clock.GetUtcNow() - at).Duration() < FullDiskPause;
            if (wasDiskJustFull && Array.TrueForAll(attempt, static it => it is Post))
            {
                batch.RefuseRest(CommonRefusals.DiskFull);
                break;
            }

            var hasBegun = false;
            try
            {
                var decide = await prepare(state, attempt);
                _probe?.Reached(_id, TurnStep.Prepared);
                hasBegun = true;
                var work = owner.Begin(state, node);
                batch.Decide(command =>
                {
                    var answer = decide(command, work);
                    _probe?.Reached(_id, TurnStep.Decided, command);
                    return answer;
                });
                batch.Settle(await CommitAndPublish(state, work));
            }
            // Only a database error before anything was decided is let through: it has changed no state, so the sender
            // can retry. After an earlier fault, part of the batch may already be committed.
            catch (Exception fault) when (hasBegun || batch.Faults > 0 || fault is not DbException)
            {
                batch.RefuseFaulted(await Recover(fault));
            }
        }

        _lastBatches.Keep(id, batch.Answers, _clock.GetUtcNow());
        return batch.Answers;
    }

    /// <summary>Commits and publishes, or returns why it could not. If it throws, nothing was stored.</summary>
    private async ValueTask<Refusal?> CommitAndPublish(TState state, TWork work)
    {
        var writes = owner.Seal(state, work);
        _probe?.Reached(_id, TurnStep.Sealed);
        if (writes is not null && await Store(writes) is { } failure)
        {
            return failure;
        }

        try
        {
            _probe?.Reached(_id, TurnStep.Publishing);
            await owner.Publish(state, work);
        }
        catch (Exception fault)
        {
            // The turn is committed, so its answers stay valid. The web nodes see the gap at the next frame.
            await Recover(fault);
        }

        return null;
    }

    /// <summary>Commits the writes. Returns null on success, or else why the commit failed.</summary>
    private async ValueTask<Refusal?> Store(WriteBatch writes)
    {
        if (!_hasFence)
        {
            // The state was loaded on a full disk, without the fence. If the reload gets the fence, Overtaken makes the
            // sender retry.
            await Reload();
            return _hasFence ? CommonRefusals.Overtaken : CommonRefusals.DiskFull;
        }

        var outcome = await Append(writes);
        _diskFullAt = outcome == Commit.DiskFull ? _clock.GetUtcNow() : null;
        if (outcome == Commit.DiskFull)
        {
            await Reload();
        }
        else if (outcome != Commit.Done)
        {
            LogDropped(log, _id, outcome);
            Deactivate();
        }

        return outcome == Commit.Done ? null : CommonRefusals.Get(outcome) with { FaultId = writes.FaultId };
    }

    private async ValueTask<Commit> Append(WriteBatch writes)
    {
        try
        {
            var outcome = await journal.AppendAsync(writes);
            _probe?.Reached(_id, TurnStep.Committed);
            return outcome;
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"A commit of {_id}");
            return Commit.Unknown;
        }
    }

    /// <summary>Logs the exception and reloads the state. Returns the refusal for the command that failed.</summary>
    private async Task<Refusal> Recover(Exception fault)
    {
        var id = log.Fault(fault, $"A turn of {_id}");
        await Reload();
        var refusal = fault switch
        {
            DiskFullException => CommonRefusals.DiskFull,
            DbException => CommonRefusals.Busy,
            _ => TurnRefusals.Unexpected,
        };
        return refusal with { FaultId = id };
    }

    private async Task<TState?> Read(TState? discarded, CancellationToken cancellation)
    {
        if (!journal.IsUp)
        {
            // Fail fast: a query to an unresponsive database would block every caller of the grain until it times out.
            throw new IOException("The database is away.");
        }

        TState? state;
        try
        {
            state = await owner.Load(discarded, takesFence: true, cancellation);
            _hasFence = true;
        }
        catch (DiskFullException)
        {
            (_hasFence, _diskFullAt) = (false, _clock.GetUtcNow());
            // Taking the fence can also create the log. So if there is none, report the full disk instead of "not
            // found".
            state = await owner.Load(discarded, takesFence: false, cancellation);
            if (state is null)
            {
                throw;
            }
        }

        _probe?.Reached(_id, TurnStep.Loaded);
        return state;
    }

    private void Deactivate()
    {
        (State, _isDeactivating) = (null, true);
        owner.DeactivateOnIdle();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Id} drops its activation: {Outcome}")]
    private static partial void LogDropped(ILogger log, string id, Commit outcome);
}
