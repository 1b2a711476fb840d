using System.Net;
using Platform.Http;
using Web.Tests.Releases;

namespace Web.Tests.Matrix;

/// <summary>Every GET route and download of the demo, where the lists are long and every private text has a marker word.</summary>
[Trait("Category", "Slow")]
[Trait("Routes", "Each")]
public sealed class DemoSightingTests
{
    [Fact]
    public async Task No_answer_shows_more_than_its_route_declares_and_an_unconfirmed_account_gets_nothing_private()
    {
        await using var story = await PrivateStory.TellAsync();
        var sightings = new Sightings(story.Hub);
        await sightings.HideEverybodyAsync();
        var questions = await StoredQuestions.OfAsync(story.Hub, story.Branch);

        foreach (var reader in story.Readers)
        {
            await AskEverythingAsync(reader);
        }

        foreach (var reader in story.Readers.Where(static it => it.MayRead.Length > 0))
        {
            await story.IssueCodeAsync(reader.Member);
            await AskEverythingAsync(
                reader with
                {
                    Key = $"unconfirmed-{reader.Key}",
                    MayRead = [],
                    IsUnconfirmed = reader.Is == SeenBy.BranchOfficers,
                }
            );
        }

        Assert.True(sightings.Faults is [], string.Join('\n', sightings.Faults));
        Assert.True(sightings.Named > 100, $"Only {sightings.Named} answers named anybody.");

        async Task AskEverythingAsync(Onlooker reader)
        {
            using var caller = await story.SignInAsync(reader.Member);
            var read = new HashSet<string>();
            foreach (
                var (route, addresses) in questions.Where(static it =>
                    !it.Key.StartsWith("/api/admin/", StringComparison.Ordinal)
                )
            )
            {
                foreach (var address in addresses.Take(2).Union(story.AddressesOf(route)))
                {
                    await sightings.CheckAsync($"GET {route}", reader, async () =>
                    {
                        var reply = await caller.GetAsync(address);
                        read.UnionWith(reader.MayRead.Where(it => reply.Text.Contains(it, StringComparison.Ordinal)));
                        return reply.Status == HttpStatusCode.OK ? reply.Bytes : null;
                    });
                }
            }

            // Otherwise a marker that nobody gets would prove nothing.
            Assert.Equal(reader.MayRead.Order(), read.Order());
        }
    }
}
