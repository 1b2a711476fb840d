using System.Globalization;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;
using Platform.Storage.Queries;

namespace Web.Live;

/// <summary>
/// Reads the top results of a round of opinions (大家说), and single opinions, for hub methods. A whole room asks for
/// these at the same moment. Over HTTP each phone would first need a new TLS handshake, which costs several times as
/// much as the answer.
/// </summary>
public sealed class RoundReader(GatheringAccess access, RoundResults results, ShownPeople shown) : IWebFeature
{
    /// <summary>The number of opinions that a phone shows before the reader asks for more.</summary>
    private const int LeadingCount = 3;

    /// <summary>
    /// Concurrent callers share one read for each key "gathering/round". It starts after they asked, so an opinion that
    /// an officer has just hidden is gone at once.
    /// </summary>
    private readonly GatheredReads<RoundView> _published = new(async keys =>
    {
        var pages = new Dictionary<string, RoundView>();
        foreach (var key in keys)
        {
            var slash = key.LastIndexOf('/');
            var round = int.Parse(key.AsSpan(slash + 1), CultureInfo.InvariantCulture);
            if (
                await results.Page(
                    key[..slash],
                    round,
                    OpinionList.Leading,
                    after: 0,
                    isOfficer: false,
                    LeadingCount
                ) is
                { } page
            )
            {
                pages[key] = page;
            }
        }

        return pages;
    });

    /// <summary>Reads the result if the actor may see the gathering, in which case <c>Among</c> returns it.</summary>
    public async Task<RoundRead> Read(Actor actor, string gathering, int round) =>
        await access.Among(actor, [gathering], default) is [var entrance]
            ? await WithholdNames(
                entrance.Reader,
                results.Page(gathering, round, OpinionList.Leading, after: 0, entrance.Officer, LeadingCount)
            )
            : new RoundRead(CommonRefusals.NotFound);

    /// <summary>Reads a published result for a non-officer in the room, whose seat proves their right.</summary>
    public Task<RoundRead> ReadSeated(Actor actor, GatheringInfo info, int round) =>
        WithholdNames(Seated(actor, info), _published.OfAsync($"{info.Id}/{round}"));

    /// <summary>One opinion as members are shown it, for somebody in the room.</summary>
    public async Task<OpinionRead> FindSeated(Actor actor, GatheringInfo info, string? opinion) =>
        Shape.Id(opinion) && await results.Find(info.Id, opinion, isOfficer: false) is { } found
            ? new OpinionRead(null, await shown.To(Seated(actor, info), found))
            : new OpinionRead(null);

    private static ListReader Seated(Actor actor, GatheringInfo info) =>
        RosterScope.ReaderOf(info, actor) with
        {
            WasInRoom = true,
        };

    private async Task<RoundRead> WithholdNames(ListReader reader, Task<RoundView?> reading) =>
        await reading is { } page
            ? new RoundRead(null, await shown.To(reader, page))
            : new RoundRead(CommonRefusals.NotFound);
}
