using Platform.Storage.Journal;

namespace Platform.Storage;

/// <summary>
/// Whether the hub can store now. Anyone may ask as often as they like: what was proven holds for <see cref="Trust"/>,
/// and all who ask meanwhile wait for the same write.
/// </summary>
public sealed class StoreCheck(HubDatabase database, IJournal journal, TimeProvider time)
{
    public static readonly TimeSpan Trust = TimeSpan.FromSeconds(5);

    /// <summary>Longer than this nobody who posts waits either.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();
    private Task<bool> _last = Task.FromResult(false);
    private long _provenAt;

    public async Task<bool> CanStoreAsync()
    {
        Task<bool> proof;
        lock (_gate)
        {
            var proven =
                _last is { IsCompletedSuccessfully: true, Result: true } && time.GetElapsedTime(_provenAt) < Trust;
            if (_last.IsCompleted && !proven)
            {
                (_last, _provenAt) = (Task.Run(() => database.CanWriteAsync()), time.GetTimestamp());
            }

            proof = _last;
        }

        try
        {
            return journal.IsUp && await proof.WaitAsync(Patience);
        }
        catch (TimeoutException)
        {
            return false;
        }
    }
}
