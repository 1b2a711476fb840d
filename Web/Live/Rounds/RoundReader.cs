using System.Globalization;
using Grains.Gatherings;
using Modules.Meetings;
using Platform.Http;
using Platform.Organisation;
using Platform.Storage.Queries;

namespace Web.Live;

/// <summary>
/// The beginning of a round's result and each author's own opinion, for a whole room that asks at once. Over HTTP, each
/// phone would first need a new TLS handshake, which costs several times as much as the answer.
/// </summary>
public sealed class RoundReader(GatheringAccess access, RoundResults results, ShownPeople shown) : IWebFeature
{
    /// <summary>As many as a phone shows before the reader asks for more.</summary>
    private const int Leading = 3;

    /// <summary>Those who ask in the same moment share one reading. It begins after they asked, so a hiding shows at once.</summary>
    private readonly GatheredReads<RoundView> _published = new(async keys =>
    {
        var pages = new Dictionary<string, RoundView>();
        foreach (var key in keys)
        {
            var slash = key.LastIndexOf('/');
            var round = int.Parse(key.AsSpan(slash + 1), CultureInfo.InvariantCulture);
            if (await results.Page(key[..slash], round, OpinionList.Leading, 0, isOfficer: false, Leading) is { } page)
            {
                pages[key] = page;
            }
        }

        return pages;
    });

    public async Task<RoundRead> Read(Actor actor, string gathering, int round) =>
        await access.Among(actor, [gathering], default) is [var entrance]
            ? await Shown(
                entrance.Reader,
                results.Page(gathering, round, OpinionList.Leading, 0, entrance.Officer, Leading)
            )
            : new RoundRead(CommonRefusals.NotFound);

    /// <summary>A published result for somebody in the room who is no officer. The seat shows that they may read.</summary>
    public Task<RoundRead> ReadSeated(Actor actor, GatheringInfo info, int round) =>
        Shown(Seated(actor, info), _published.OfAsync($"{info.Id}/{round}"));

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

    private async Task<RoundRead> Shown(ListReader reader, Task<RoundView?> reading) =>
        await reading is { } page
            ? new RoundRead(null, await shown.To(reader, page))
            : new RoundRead(CommonRefusals.NotFound);
}
