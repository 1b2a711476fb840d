using Modules.Study;

namespace Web.Live;

/// <summary>
/// Pushes new, changed and withdrawn study items (reading material for members) to the connected members whom they
/// concern, or who follow their source. <see cref="GatewayNode"/> has it poll the database twice a second.
/// </summary>
public sealed class StudyWatch(HubDatabase database, Readership readers, HubConnections connections, TimeProvider clock)
    : IWebFeature
{
    private readonly StudyFeed _feed = new(database);

    public async Task PushChanges()
    {
        foreach (var news in await _feed.Next(clock.Now()))
        {
            var message = Events.Study(news);
            // Most members belong to the same few hundred organisations, so cache the answer for each.
            var concernsByOrganisation = new Dictionary<string, bool>(StringComparer.Ordinal);
            // Marking tells pages that connect soon afterwards that they may have missed news.
            foreach (var connection in connections.MarkNewsAndGetAll())
            {
                // A withdrawal goes to more people: anyone may be viewing a public (open) item, and an officer, who
                // gets no refusal, any item of a lower organisation.
                var getsWithdrawal =
                    news.IsGone
                    && (news.Item.Open || StudyRules.AuthorizeOversee(connection.Actor, news.Item.Path) is null);
                if (getsWithdrawal || await Concerns(connection.Actor) || await readers.Follows(connection.Actor, news))
                {
                    connection.Push(message);
                }
            }

            async ValueTask<bool> Concerns(Actor actor)
            {
                // These are memberships beside the member's own organisation, so its cached answer is not enough.
                if (actor.Memberships.Length > 0)
                {
                    return await readers.Concerns(actor, news);
                }

                return concernsByOrganisation.TryGetValue(actor.Node, out var concerns)
                    ? concerns
                    : concernsByOrganisation[actor.Node] = await readers.Concerns(actor, news);
            }
        }
    }
}
