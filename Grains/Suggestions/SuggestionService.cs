using Grains.Chats;
using Grains.Desks;
using Grains.Gatherings;
using Grains.Inbox;
using Grains.Organisation.Tree;
using Grains.Rules;
using Grains.Study;
using Grains.Text;
using Grains.Time;
using Storage;
using Storage.Queries;

namespace Grains.Suggestions;

/// <summary>Suggestions made from chat messages. Each has an owner, who sees that one text and answers within 15 working days.</summary>
public sealed class SuggestionService(
    CommandRunner commands, HubDatabase database, ChatQueries chats, LogQueries messages, HubCalendar calendar, WorkingDays workingDays, TimeProvider clock)
    : IFeature, IDesk, INodeEnds
{
    private const string Notice = "suggestion";
    private const int AnswerDays = 15;
    private const int TextMost = 500;
    private const int OpenMost = 10;
    private const int SimilarMost = 3;
    private const double Similarity = 0.3;
    private static readonly string[] Roles = Array.ConvertAll(Rights.ModeratorRoles, static role => role.ToString());

    /// <summary>Null unless the message is the member's own, is not hidden, and they are still in the chat.</summary>
    public async Task<SuggestionDraft?> Draft(Actor by, string chat, long seq, CancellationToken cancellation = default)
    {
        if (await Message(by.Member, chat, seq) is not { } message || message.Author != by.Member)
        {
            return null;
        }

        var (text, pairs) = (message.Text ?? "", PairSet.Of(message.Text ?? ""));
        var others = await Read($"s.chat = {chat} and s.seq <> {seq}", cancellation);
        var similar = await VisibleTo(by.Member, others.Where(it => pairs.Letters > 1 && PairSet.Of(it.Text).IsLike(pairs, Similarity)));
        return new SuggestionDraft(text, await Owners(by, Chat.NodeOf(chat)), [.. similar.Take(SimilarMost)], (await Read($"s.chat = {chat} and s.seq = {seq}", cancellation)).SingleOrDefault());
    }

    public Task<Refusal?> Make(Actor by, string chat, MakeSuggestion asked) => commands.Run(by.Member, asked.RequestId, $"suggest {chat} {asked.Seq}", async now =>
    {
        var (id, summary) = (Ids.New("j-"), PlainText.Clean(asked.Text, lines: true));
        Sql open = $"select count(*) from suggestion where member = {by.Member} and state = {SuggestionState.Open} and due_at > {now}";
        return await Draft(by, chat, asked.Seq) is not { } draft ? Rulebook.NotFound
            : draft.Existing is not null ? Rulebook.SuggestionExists
            : draft.Owners.FirstOrDefault(it => it.Member == asked.Owner) is not { } owner ? Rulebook.SuggestionOwner
            : draft.Text.Length == 0 && PlainText.CodePoints(summary) is 0 or > TextMost ? Rulebook.SuggestionText
            : await database.First<long>(open) >= OpenMost ? Rulebook.SuggestionsOpen
            : new Changes().Tell(owner.Member, Notice, id).Tell(by.Member, Notice, id).May(new Word(owner.Member, Urgency.Soon, now).Line).Must($"""
                insert into suggestion (id, chat, seq, member, text, at, owner, node, state, due_at)
                select {id}, {chat}, {asked.Seq}, {by.Member}, {(draft.Text.Length > 0 ? draft.Text : summary)}, {now}, {owner.Member}, {owner.Node}, {SuggestionState.Open},
                    {workingDays.EndOf(now, AnswerDays)}
                where ({open}) < {OpenMost}
                """);
    });

    /// <summary>The member gets the answer to a similar suggestion instead of making another one.</summary>
    public async Task<Refusal?> Follow(Actor by, string id) => await VisibleTo(by.Member, await Read($"s.id = {id}")) is [] ? Rulebook.NotFound
        : await commands.Run(new Changes().May($"insert into suggestion_follower (member, suggestion, at) values ({by.Member}, {id}, {clock.Now()}) on conflict do nothing"), by.Member);

    public Task<Refusal?> Answer(Actor by, string id, AnswerSuggestion asked) => commands.Run(by.Member, asked.RequestId, $"answer {id} {asked.State}", async now =>
    {
        var (text, today) = (PlainText.Clean(asked.Text, lines: true), calendar.DateOf(now));
        var isComplete = PlainText.CodePoints(text) <= TextMost && asked.State switch
        {
            SuggestionState.Done => true,
            SuggestionState.Planned => asked.Day >= today && asked.Day <= today.AddYears(1),
            SuggestionState.Declined => text.Length > 0,
            _ => false,
        };
        return await Read($"s.id = {id} and {OwnedBy(by)}") is not [var suggestion] ? Rulebook.NotFound
            : suggestion.State is SuggestionState.Done or SuggestionState.Declined ? Rulebook.SuggestionClosed
            : !isComplete ? Rulebook.SuggestionAnswer
            : (await Notify(suggestion, now)).Audit(SuggestionActions.Answer, suggestion.Node, id).Tell(by.Member, Notice, id).Must($"""
                update suggestion set state = {asked.State}, answer = {text}, answered_at = {now}, owner = {by.Member},
                    due_at = {(asked.State == SuggestionState.Planned ? calendar.At(asked.Day!.Value.AddDays(1), TimeOnly.MinValue) : suggestion.DueAt)}
                where id = {id} and state = {suggestion.State}
                """);
    });

    /// <summary>The suggestions that the member made or follows.</summary>
    public async Task<Suggestion[]> OfMember(string member, CancellationToken cancellation = default) => await VisibleTo(member, await Read(
        MadeOrFollowedBy(member), cancellation));

    /// <summary>The suggestions that the officer answers.</summary>
    public async Task<IReadOnlyList<Suggestion>> OfOwner(Actor by, CancellationToken cancellation = default) => by.Offices.Length == 0 ? [] : await Read(OwnedBy(by), cancellation);

    async Task<IEnumerable<Matter>> IDesk.Waits(Actor officer, DateTimeOffset now, CancellationToken cancellation) => (await OfOwner(officer, cancellation))
        .Where(static it => it.State is SuggestionState.Open or SuggestionState.Planned).Select(static it => new Matter(MatterKind.Suggestion, it.Id, it.AuthorName, it.At, it.DueAt));

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) => changes.May($"update suggestion set node = {into} where node = {node}");

    // When an owner leaves office, the other officers there take over.
    private static Sql OwnedBy(Actor by) => $"""
        s.node in {by.Offices.Where(static it => Rights.ModeratorRoles.Contains(it.Role)).Select(static it => it.Node).ToArray()} and s.member <> {by.Member}
            and (s.owner = {by.Member} or not exists (select 1 from office f where f.member = s.owner and f.node = s.node and f.role in {Roles} and f.ended_at is null))
        """;

    /// <summary>The leaders of the chat, then the nearest officers at or above the member's branch. Never the member.</summary>
    private async Task<SuggestionOwner[]> Owners(Actor by, string node)
    {
        var officers = await database.Query<SuggestionOwner>($"""
            select f.member, m.name, f.node, n.name as node_name from office f join member m on m.id = f.member join node n on n.id = f.node
            where f.node in {by.Path.Split('/').Append(node).ToArray()} and (n.kind <> 'Group' or n.id = {node})
                and f.role in {Roles} and f.ended_at is null and f.member <> {by.Member}
            order by length(n.path) desc, case when f.role = {Role.Secretary} then 0 else 1 end, m.name, m.id
            """);
        var nearest = officers.FirstOrDefault(it => it.Node != node)?.Node;
        return [.. officers.Where(it => it.Node == node).Concat(officers.Where(it => it.Node == nearest)).DistinctBy(static it => it.Member)];
    }

    private async Task<Changes> Notify(Suggestion suggestion, DateTimeOffset now)
    {
        var followers = await database.Query<string>($"select member from suggestion_follower where suggestion = {suggestion.Id}");
        var changes = new Changes();
        foreach (var member in (await chats.Members(Chat.NodeOf(suggestion.Chat), [.. followers])).Keys.Append(suggestion.Member).Distinct())
        {
            changes.May(new Word(member, Urgency.Soon, now).Line).Tell(member, Notice, suggestion.Id);
        }

        return changes;
    }

    /// <summary>Somebody else's suggestion is visible only as long as its message is.</summary>
    private async Task<Suggestion[]> VisibleTo(string member, IEnumerable<Suggestion> suggestions)
    {
        var visible = new List<Suggestion>();
        foreach (var suggestion in suggestions)
        {
            if (suggestion.Member == member || await Message(member, suggestion.Chat, suggestion.Seq) is not null)
            {
                visible.Add(suggestion);
            }
        }

        return [.. visible];
    }

    /// <summary>The message as it reads now; null if the member cannot see it.</summary>
    private async Task<Entry?> Message(string member, string chat, long seq) =>
        await chats.Since(chat, member, default) is { } since && await messages.One(chat, seq) is { Kind: EntryKind.Message } message && message.At >= since
        && await messages.Edits(chat, seq) is (false, var edits)
            ? edits.Aggregate(message, static (it, edit) => it.ChangedBy(edit)) : null;

    private Task<IReadOnlyList<Suggestion>> Read(Sql which, CancellationToken cancellation = default) => database.Query<Suggestion>($"""
        select s.id, s.chat, s.seq, s.member, m.name as author_name, s.text, s.at, o.name as owner_name, s.node, s.state, s.due_at, s.answer, s.answered_at
        from suggestion s join member m on m.id = s.member join member o on o.id = s.owner
        where {which} order by case when s.state in ({SuggestionState.Open}, {SuggestionState.Planned}) then 0 else 1 end, s.at desc, s.id limit {Paging.Most}
        """, cancellation);

    private static Sql MadeOrFollowedBy(string member) =>
        $"s.id in (select id from suggestion where member = {member} union all select suggestion from suggestion_follower where member = {member})";
}
