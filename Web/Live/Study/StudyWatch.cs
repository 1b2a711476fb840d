using Modules.Study;
using Platform.Storage;

namespace Web.Live;

/// <summary>Twice a second, tells those who are connected here what has appeared, changed or gone for them.</summary>
public sealed class StudyWatch(HubDatabase database, Readership readers, HubConnections connections, TimeProvider clock)
    : IWebFeature
{
    private readonly StudyFeed _feed = new(database);

    public async Task Look()
    {
        foreach (var news in await _feed.Next(clock.Now()))
        {
            var message = Events.Study(news);
            // Most stand on the same few hundred rosters.
            var known = new Dictionary<string, bool>(StringComparer.Ordinal);
            foreach (var connection in connections.ForNews())
            {
                // Anyone may have an open item on their screen, and an officer any item from below.
                if (
                    (
                        news.IsGone
                        && (news.Item.Open || StudyRules.AuthorizeOversee(connection.Actor, news.Item.Path) is null)
                    )
                    || await Concerns(connection.Actor)
                    || await readers.Follows(connection.Actor, news)
                )
                {
                    connection.Push(message);
                }
            }

            async ValueTask<bool> Concerns(Actor actor)
            {
                if (actor.Memberships.Length > 0)
                {
                    return await readers.Concerns(actor, news);
                }

                return known.TryGetValue(actor.Node, out var concerns)
                    ? concerns
                    : known[actor.Node] = await readers.Concerns(actor, news);
            }
        }
    }
}
