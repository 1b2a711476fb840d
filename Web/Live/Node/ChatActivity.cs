using Grains.Gatherings;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Notifies the connected members of a branch or group that something was posted in its chat. All chats share one pass
/// over this web node's connections: the first at once, then one a second while there is news.
/// </summary>
public sealed class ChatActivity(HubConnections connections) : IWebFeature
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private List<ChatNews> _waiting = [];
    private bool _isNotifying;

    /// <summary>
    /// Queues the news. The first caller runs the loop, until TakeWaiting finds none and clears the flag.
    /// </summary>
    public async Task Notify(ChatNews news)
    {
        lock (_gate)
        {
            _waiting.Add(news);
            if (_isNotifying)
            {
                return;
            }

            _isNotifying = true;
        }

        while (TakeWaiting() is [_, ..] waiting)
        {
            Push(waiting.GroupBy(static it => it.Node).ToDictionary(static it => it.Key, EventOf));
            await Task.Delay(Pause);
        }
    }

    private static ReadyMessage EventOf(IGrouping<string, ChatNews> news) =>
        Events.Posted(
            new ChatNews(
                news.Key,
                [.. news.SelectMany(static it => it.Posts).OrderBy(static it => it.Seq)],
                news.Any(static it => it.Recount)
            )
        );

    private List<ChatNews> TakeWaiting()
    {
        lock (_gate)
        {
            (var waiting, _waiting) = (_waiting, []);
            _isNotifying = waiting.Count > 0;
            return waiting;
        }
    }

    private void Push(Dictionary<string, ReadyMessage> byOrganisation)
    {
        using var batch = SendBatch.Gather();
        foreach (var connection in connections.All.Where(static it => !it.IsProgram))
        {
            var actor = connection.Actor;
            // A member has the chat of their own branch or group, of that group's branch, and of further memberships.
            Offer(connection, actor.Node);
            if (actor.IsInGroup)
            {
                Offer(connection, actor.Branch.Id);
            }

            foreach (var membership in actor.Memberships)
            {
                Offer(connection, membership.Node);
            }
        }

        void Offer(LiveConnection connection, string organisation)
        {
            if (byOrganisation.TryGetValue(organisation, out var message))
            {
                connection.Push(message);
            }
        }
    }
}
