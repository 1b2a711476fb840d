using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// The names that <c>@</c> offers: those of the member's own branch who take part and let themselves be seen. An office
/// adds none, because what officers see beyond that goes on record.
/// </summary>
internal sealed class MentionQueries(HubDatabase database, NameRule names, NamesakeHints namesakes) : IFeature
{
    private const int Max = 1000;

    /// <summary>The authors of this many last messages are offered too.</summary>
    private const int RecentMessages = 100;

    /// <param name="online">Who is connected. Who has the chat open would give away who reads it.</param>
    public async Task<MentionableView> OfChat(
        Actor actor,
        string chat,
        DateTimeOffset since,
        string[] online,
        CancellationToken cancellation
    )
    {
        var node = RoomId.NodeOfChat(chat);
        Sql takesPart = $"""
            select 1 from membership t join node n on n.id = t.node
            where t.member = m.id and t.until is null and (n.id = {node} or n.parent = {node})
            """;
        return await Offer(
            actor,
            takesPart,
            await Speakers(actor, chat, since, takesPart, cancellation),
            online,
            cancellation
        );
    }

    public async Task<MentionableView> OfGathering(
        Actor actor,
        string gathering,
        bool isOpen,
        CancellationToken cancellation
    )
    {
        Sql takesPart = $"select 1 from roster_line r where r.gathering = {gathering} and r.member = m.id";
        if (!isOpen)
        {
            return await Offer(actor, takesPart, [], [], cancellation);
        }

        var seated = await database.Query<string>(RosterCall.Seated(gathering), cancellation);
        var speakers = await Speakers(actor, gathering, DateTimeOffset.UnixEpoch, takesPart, cancellation);
        return await Offer(actor, takesPart, speakers, seated, cancellation);
    }

    private async Task<MentionableView> Offer(
        Actor actor,
        Sql takesPart,
        IEnumerable<(string Member, string Name)> speakers,
        IEnumerable<string> present,
        CancellationToken cancellation
    )
    {
        var listed = await Listed(actor, takesPart, cancellation);
        var here = present.ToHashSet();
        var people = speakers
            .Union(listed.OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal))
            .OrderByDescending(it => here.Contains(it.Member))
            .ToList();
        var alike = people
            .Append((actor.Member, actor.Name))
            .GroupBy(static it => it.Name, static it => it.Member)
            .Where(static it => it.Count() > 1);
        // The hint goes into the message, so it holds only what every member may see.
        var hints = await namesakes.Get(actor with { Offices = [] }, [.. alike.SelectMany(static it => it)]);
        return new MentionableView(
            [.. listed.Select(static it => it.Name).Distinct()],
            [
                .. people.Select(it => new Mentionable(
                    it.Member,
                    it.Name,
                    [.. Pinyin.GetAll(it.Name)],
                    hints.GetValueOrDefault(it.Member)
                )),
            ]
        );
    }

    private Task<IReadOnlyList<(string Member, string Name)>> Speakers(
        Actor actor,
        string room,
        DateTimeOffset since,
        Sql takesPart,
        CancellationToken cancellation
    ) =>
        database.Query<(string, string)>(
            $"""
            select m.id as member, m.name
            from (select seq, author, at from message where gathering = {room} and kind = 'Message'
                order by seq desc limit {RecentMessages}) said
            join member m on m.id = said.author
            where said.at >= {since} and m.id <> {actor.Member} and exists ({takesPart})
            group by m.id, m.name order by max(said.seq) desc
            """,
            cancellation
        );

    private async Task<(string Member, string Name)[]> Listed(
        Actor actor,
        Sql takesPart,
        CancellationToken cancellation
    )
    {
        var people = await database.Query<(string Member, string Name)>(
            $"""
            select m.id as member, m.name from member m
            where m.node in
                ({MemberQueries.BranchPartsOf(actor.Branch.Id)}) and m.id <> {actor.Member} and exists ({takesPart})
            order by m.name, m.id limit {Max}
            """,
            cancellation
        );
        var withheld = await names.Withheld(
            new ListReader(actor with { Offices = [] }),
            people.Select(static it => it.Member)
        );
        return [.. people.Where(it => !withheld.Contains(it.Member))];
    }
}

/// <param name="People">Those present first; within that, recent speakers first.</param>
internal sealed record MentionableView(string[] Names, Mentionable[] People);

/// <param name="Pinyin">The name's syllables, in each way that it can be read.</param>
internal sealed record Mentionable(string Member, string Name, string[][] Pinyin, NamesakeHint? Namesake);
