using System.Collections.Concurrent;

namespace Platform.Storage.Postgres;

/// <summary>
/// Makes the blocking calls of one connection on a thread of their own, so that the caller can walk away from one. Npgsql
/// ends a call only by asking the server, which a silent server never answers.
/// </summary>
internal sealed class BlockingCalls : IDisposable
{
    private readonly BlockingCollection<Task> _calls = [];
    private readonly CancellationToken _abandoned;
    private readonly Thread _thread;

    /// <param name="close">Runs after the last call has returned.</param>
    public BlockingCalls(Action close, CancellationToken abandoned)
    {
        _abandoned = abandoned;
        _thread = new Thread(() => Serve(close)) { IsBackground = true, Name = "journal calls" };
        _thread.Start();
    }

    /// <exception cref="Npgsql.NpgsqlException">The server was given up, before the call or during it.</exception>
    public void Run(Func<int> call)
    {
        try
        {
            _abandoned.ThrowIfCancellationRequested();
            var task = new Task<int>(call);
            _calls.Add(task);
            Task.WaitAny([task], _abandoned);
            task.GetAwaiter().GetResult();
        }
        catch (OperationCanceledException)
        {
            throw PostgresPools.GivenUp();
        }
    }

    public void Dispose()
    {
        _calls.CompleteAdding();
        if (!_abandoned.IsCancellationRequested)
        {
            _thread.Join();
        }
    }

    private void Serve(Action close)
    {
        foreach (var call in _calls.GetConsumingEnumerable())
        {
            call.RunSynchronously(TaskScheduler.Default);
        }

        using var closing = new Task(close);
        closing.RunSynchronously(TaskScheduler.Default);
    }
}
