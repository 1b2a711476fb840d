namespace Web.Live;

/// <summary>
/// Pages of places, slots, claims and marks that are open on this node, whoever has them open. A notice holds a kind and
/// an id and nothing else, so anybody may listen; what they may see is decided when they read.
/// </summary>
public sealed class OpenPages(HubConnections connections) : IWebFeature
{
    /// <summary>In a rush, pages hear of the first change at once and of the others this often.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(400);

    private readonly Dictionary<Notice, bool> _again = [];

    public async Task Notify(Notice notice)
    {
        lock (_again)
        {
            if (!_again.TryAdd(notice, false))
            {
                _again[notice] = true;
                return;
            }
        }

        do
        {
            Push(notice);
            await Task.Delay(Pause);
        } while (IsAgain(notice));
    }

    private void Push(Notice notice)
    {
        var message = Events.Notice(notice);
        foreach (var connection in connections.All.Where(static it => it.WatchesPages))
        {
            connection.Push(message);
        }
    }

    private bool IsAgain(Notice notice)
    {
        lock (_again)
        {
            return _again.Remove(notice, out var again) && again && _again.TryAdd(notice, false);
        }
    }
}
