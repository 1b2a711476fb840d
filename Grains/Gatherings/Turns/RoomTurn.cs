using System.Data.Common;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Holds the state of a log grain and runs each change of it: decide, commit, publish, answer. Deciding changes the state
/// at once, and nothing is ever undone. After an exception the state is read from the database again. After a commit that
/// is not known to be done the activation ends, because another may own the log. On a full disk it stays, so that people keep
/// their seats and go on reading.
/// </summary>
public sealed partial class RoomTurn<TState, TDraft>(ILogOwner<TState, TDraft> owner, IJournal journal, ILogger log)
    where TState : class
{
    /// <summary>Each fault costs a reload. After so many, the rest of a batch is answered as busy.</summary>
    private const int MaxFaultsInBatch = 24;

    /// <summary>For so long after the disk was found full, messages are refused untried, because each try costs a reload.</summary>
    private static readonly TimeSpan FullDiskPause = TimeSpan.FromSeconds(2);

    private readonly string _id = owner.GrainContext.GrainId.Key.ToString()!;
    private readonly ITurnProbe? _probe = owner.GrainContext.ActivationServices.GetService<ITurnProbe>();
    private readonly TimeProvider _clock = owner.GrainContext.ActivationServices.GetRequiredService<TimeProvider>();
    private readonly LastBatches _lastBatches = new();
    private bool _dropped;
    private bool _hasFence;
    private DateTimeOffset? _fullAt;

    /// <summary>Reads what the commands need, changes nothing that is stored, and returns how each is decided.</summary>
    public delegate ValueTask<Func<RoomCommand, TDraft, RoomAnswer>> Preparation(TState state, RoomCommand[] commands);

    /// <summary>Between turns, exactly what is committed. Any turn may replace it, so don't keep it.</summary>
    public TState? State { get; private set; }

    /// <summary>The disk was found full, and nothing has been committed since.</summary>
    public bool IsDiskFull => _fullAt is not null;

    /// <summary>The answer where <see cref="State"/> is null, or is not for the caller.</summary>
    public Refusal Missing => _dropped ? CommonRefusals.Overtaken : CommonRefusals.NotFound;

    /// <summary>Reads the log unless that has been done. It may have been founded since the last look.</summary>
    public async ValueTask<TState?> Load(CancellationToken cancellation = default) =>
        _dropped ? null : State ??= await Read(discarded: null, cancellation);

    /// <summary>Replaces the state by what is stored. If that cannot be read, the activation ends.</summary>
    public async Task Reload()
    {
        (var discarded, State) = (State, null);
        try
        {
            State = _dropped ? null : await Read(discarded, CancellationToken.None);
        }
        catch (Exception fault)
        {
            log.Fault(fault, $"Reloading {_id}");
            Drop();
        }
    }

    /// <summary>One change that cannot be refused. Null: it is committed.</summary>
    public Task<Refusal?> Change(Action<TState, TDraft> change) =>
        Run(
            (state, draft) =>
            {
                change(state, draft);
                return null;
            }
        );

    /// <summary>One decision. Null: it is committed.</summary>
    public Task<Refusal?> Run(Func<TState, TDraft, Refusal?> decide) =>
        Run((state, draft) => ValueTask.FromResult(decide(state, draft)), static refusal => refusal);

    /// <summary>One decision that reads the database. Its answer is given only once it is committed.</summary>
    public async Task<TAnswer> Run<TAnswer>(
        Func<TState, TDraft, ValueTask<TAnswer>> decide,
        Func<Refusal, TAnswer> refuse
    )
    {
        if (State is not { } state)
        {
            return refuse(Missing);
        }

        try
        {
            var draft = owner.Begin(state, node: "");
            var answer = await decide(state, draft);
            _probe?.Reached(_id, TurnStep.Decided);
            return await Finish(state, draft) is { } failure ? refuse(failure) : answer;
        }
        catch (Exception fault)
        {
            return refuse(await Recover(fault));
        }
    }

    /// <summary>Decides commands in order and commits them together. One that throws fails alone.</summary>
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

            if (
                _fullAt is { } at
                && (_clock.GetUtcNow() - at).Duration() < FullDiskPause
                && Array.TrueForAll(attempt, static it => it is Post)
            )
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
                var draft = owner.Begin(state, node);
                batch.Decide(command =>
                {
                    var answer = decide(command, draft);
                    _probe?.Reached(_id, TurnStep.Decided, command);
                    return answer;
                });
                batch.Settle(await Finish(state, draft));
            }
            // A database that is away before anything was decided spoils nothing. The sender tries again.
            catch (Exception fault) when (hasBegun || batch.Faults > 0 || fault is not DbException)
            {
                batch.Blame(await Recover(fault));
            }
        }

        _lastBatches.Keep(id, batch.Answers, _clock.GetUtcNow());
        return batch.Answers;
    }

    /// <summary>Commits and publishes. If it throws, nothing has been stored.</summary>
    private async ValueTask<Refusal?> Finish(TState state, TDraft draft)
    {
        var writes = owner.Seal(state, draft);
        _probe?.Reached(_id, TurnStep.Sealed);
        if (writes is not null && await Store(writes) is { } failure)
        {
            return failure;
        }

        try
        {
            _probe?.Reached(_id, TurnStep.Publishing);
            await owner.Publish(state, draft);
        }
        catch (Exception fault)
        {
            // It is stored, so the answer stands. Readers see the gap at the next frame.
            await Recover(fault);
        }

        return null;
    }

    private async ValueTask<Refusal?> Store(WriteBatch writes)
    {
        if (!_hasFence)
        {
            // If there is space by now, the sender has it decided again.
            await Reload();
            return _hasFence ? CommonRefusals.Overtaken : CommonRefusals.DiskFull;
        }

        var outcome = await Append(writes);
        _fullAt = outcome == Commit.DiskFull ? _clock.GetUtcNow() : null;
        if (outcome == Commit.DiskFull)
        {
            await Reload();
        }
        else if (outcome != Commit.Done)
        {
            LogDropped(log, _id, outcome);
            Drop();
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

    /// <summary>Throws the state away, and returns the answer for the command that failed.</summary>
    private async Task<Refusal> Recover(Exception fault)
    {
        var id = log.Fault(fault, $"A turn of {_id}");
        await Reload();
        return (
            fault is DiskFullException ? CommonRefusals.DiskFull
            : fault is DbException ? CommonRefusals.Busy
            : TurnRefusals.Fault
        ) with
        {
            FaultId = id,
        };
    }

    private async Task<TState?> Read(TState? discarded, CancellationToken cancellation)
    {
        if (!journal.IsUp)
        {
            // Asking a database that does not answer would hold up every caller until it times out.
            throw new IOException("The database is away.");
        }

        TState? state;
        try
        {
            (state, _hasFence) = (await owner.Load(discarded, takesFence: true, cancellation), true);
        }
        catch (DiskFullException)
        {
            (_hasFence, _fullAt) = (false, _clock.GetUtcNow());
            // A log that taking the fence would have founded is not missing.
            state = await owner.Load(discarded, takesFence: false, cancellation);
            if (state is null)
            {
                throw;
            }
        }

        _probe?.Reached(_id, TurnStep.Loaded);
        return state;
    }

    private void Drop()
    {
        (State, _dropped) = (null, true);
        owner.DeactivateOnIdle();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Id} drops its activation: {Outcome}")]
    private static partial void LogDropped(ILogger log, string id, Commit outcome);
}
