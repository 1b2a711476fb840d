namespace Web.Live;

/// <summary>
/// Broadcasts change notices to the pages on this node that show places, slots, claims or marks which others may change
/// at any moment. A notice holds only a kind and an id, so anybody may receive it. Rights are checked when the page
/// reloads the data.
/// </summary>
public sealed class OpenPages(HubConnections connections) : IWebFeature
{
    /// <summary>The first change is pushed at once, and repeats of the same notice at most this often.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    /// <summary>The notices that are in their pause, and whether each was repeated meanwhile.</summary>
    private readonly Dictionary<Notice, bool> _paused = [];

    public async Task Notify(Notice notice)
    {
        lock (_paused)
        {
            if (!_paused.TryAdd(notice, false))
            {
                _paused[notice] = true;
                return;
            }
        }

        do
        {
            Push(notice);
            await Task.Delay(Pause);
        } while (RestartPauseIfRepeated(notice));
    }

    private void Push(Notice notice)
    {
        var message = Events.Notice(notice);
        foreach (var connection in connections.All.Where(static it => it.WatchesPages))
        {
            connection.Push(message);
        }
    }

    /// <summary>Ends the notice's pause. If the notice was repeated during it, starts another pause and returns true.</summary>
    private bool RestartPauseIfRepeated(Notice notice)
    {
        lock (_paused)
        {
            return _paused.Remove(notice, out var again) && again && _paused.TryAdd(notice, false);
        }
    }
}
