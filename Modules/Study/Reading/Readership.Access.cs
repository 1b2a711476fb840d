using System.Collections.Frozen;

namespace Modules.Study;

/// <summary>Who may read an item, and whom it concerns.</summary>
public sealed partial class Readership
{
    /// <summary>
    /// Whether there is something for this member to read under this id, also where they would have to follow a node
    /// first.
    /// </summary>
    public async ValueTask<bool> MayRead(Actor actor, string id) => await OpenFor(actor, id) is not null;

    public async Task<(string Title, string Body)?> TextOf(Actor actor, string id) =>
        await OpenFor(actor, id) is { Text: var text } ? (text.Title, text.Body) : null;

    /// <summary>Whether time spent on it is reading time. Site news is not counted.</summary>
    public async ValueTask<bool> IsCounted(Actor actor, string id) =>
        await OpenFor(actor, id) is { Places: [{ Column: not StudyColumn.News }, ..] };

    /// <summary>
    /// Those of these items that somebody comes to, as a reader or as an officer, with everywhere they stand.
    /// </summary>
    internal async Task<IReadOnlyDictionary<string, Placed[]>> Readable(
        Actor actor,
        string[] ids,
        CancellationToken cancellation
    )
    {
        // Following decides what opens only for card holders, whose home line is not their own by default.
        var own = actor.Memberships.Any(static m => m.Kind == MembershipKind.Card)
            ? await Followed(actor, cancellation)
            : OwnStudy.None;
        var (reading, now) = (await Get(actor, own), clock.GetUtcNow());
        var readable = new Dictionary<string, Placed[]>();
        foreach (
            var item in await Task.WhenAll(Array.ConvertAll(ids, id => shelves.Open(id).AsTask()))
                .WaitAsync(cancellation)
        )
        {
            if (
                item is { WithdrawnAt: null, Places: [var first, ..] places }
                && (
                    Array.Exists(places, place => reading.Opens(place, now))
                    || StudyRules.AuthorizeOversee(actor, first.Path) is null
                )
            )
            {
                readable[first.Id] = places;
            }
        }

        return readable;
    }

    /// <summary>
    /// How somebody comes to an item and what stands below it: as a reader or as an officer. Null: there is nothing for
    /// them.
    /// </summary>
    internal async ValueTask<ItemAccess?> Enter(Actor actor, string id)
    {
        if (await shelves.Open(id) is not { WithdrawnAt: null, Places: [var place, ..] } item)
        {
            return null;
        }

        var officer = StudyRules.AuthorizeOversee(actor, place.Path) is null;
        return officer || await MayReadAny(actor, item.Places) ? new ItemAccess(item.Text, officer) : null;
    }

    /// <summary>Whether it concerns a member, apart from what they follow.</summary>
    public async ValueTask<bool> Concerns(Actor actor, StudyNews news)
    {
        var nodes = (await Get(actor, OwnStudy.None)).Nodes;
        return news.Places.Any(place => nodes.Contains(place.Place));
    }

    /// <summary>
    /// Whether it concerns a member as a follower. Following a node outside one's own line shows only its open items.
    /// </summary>
    public async ValueTask<bool> Follows(Actor actor, StudyNews news) =>
        news.Followers.Contains(actor.Member) && await MayReadAny(actor, news.Places);

    internal async ValueTask<Reading> Get(Actor actor, OwnStudy own)
    {
        if (actor.Memberships is [] && own.Follows is [])
        {
            return new Reading(await shelves.Line(actor.Node, actor.Path), FrozenSet<string>.Empty);
        }

        var nodes = new List<string>();
        var cards = actor.Memberships.Where(static m => m.Kind == MembershipKind.Card).ToList();
        // Whoever holds a card takes part where they are a guest, not at home.
        foreach (
            var (node, path) in cards.Count > 0
                ? cards.Select(static card => (card.Node, card.Path))
                : [(actor.Node, actor.Path)]
        )
        {
            await Add(node, path);
        }

        foreach (var seat in actor.Memberships.Where(static m => m.Kind == MembershipKind.Seat))
        {
            await Add(seat.Node, seat.Path);
        }

        nodes.AddRange(
            actor.Memberships.Where(static m => m.Kind == MembershipKind.Virtual).Select(static m => m.Node)
        );
        var formal = await Formal(actor);
        nodes.AddRange(own.Follows.Intersect(formal));
        return new Reading([.. nodes.Distinct()], own.Follows.Except(nodes).ToHashSet());

        async ValueTask Add(string node, string path) => nodes.AddRange(await shelves.Line(node, path));
    }

    private async ValueTask<Opened?> OpenFor(Actor actor, string id) =>
        await shelves.Open(id) is { WithdrawnAt: null } item && await MayReadAny(actor, item.Places) ? item : null;

    /// <summary>Whether an item may be read in one of its places, also by who would have to follow a node first.</summary>
    private async ValueTask<bool> MayReadAny(Actor actor, IReadOnlyList<Placed> places)
    {
        var (formal, now) = (await Formal(actor), clock.GetUtcNow());
        foreach (var place in places)
        {
            if (
                place.At <= now
                && (place.Open || formal.Contains(place.Place) || (await Get(actor, OwnStudy.None)).Covers(place))
            )
            {
                return true;
            }
        }

        return false;
    }

    private ValueTask<string[]> Formal(Actor actor) => shelves.Line(actor.Node, actor.Path);
}
