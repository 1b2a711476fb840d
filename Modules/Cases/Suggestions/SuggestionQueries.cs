using Grains.Gatherings;

namespace Modules.Cases;

/// <summary>A row of <c>case_suggestion</c>, with the outcome of its latest answer.</summary>
[method: ExplicitConstructor]
internal sealed record SuggestionRow(
    string File,
    string Text,
    DateTimeOffset At,
    string? Chat,
    long? Seq,
    string Node,
    string? MergedInto,
    string? Outcome
)
{
    public SimilarSuggestion Brief => new(File, Text, At, Outcome);
}

/// <summary>Who could own a suggestion, and which others are like it.</summary>
internal sealed class SuggestionQueries(
    HubDatabase database,
    CaseService cases,
    ChatSources sources,
    OpinionReplies replies
) : IFeature
{
    private const int MaxSubject = 40;
    private const int MaxSimilar = 3;
    private const int MaxMergers = 20;
    private const double Similarity = 0.3;

    /// <summary>A text is compared with so many of the latest suggestions.</summary>
    private const int MaxCompared = 1_000;

    private static readonly string[] Roles = Array.ConvertAll(Rights.ModeratorRoles, static role => role.ToString());

    /// <summary>Neither taken back nor merged into another.</summary>
    private static Sql Stands => $"(c.ending is null or c.ending not in ({CaseEnding.Withdrawn}, {CaseEnding.Merged}))";

    /// <summary>Null where a chat message is not the member's own, is hidden, or they have left the chat.</summary>
    public async Task<SuggestionDraft?> Draft(
        Actor actor,
        MakeSuggestion request,
        CancellationToken cancellation = default
    )
    {
        if (await TextOf(actor, request) is not { } text)
        {
            return null;
        }

        var owners = new List<SuggestionOwner>();
        foreach (var (member, name, node) in await Owners(actor, request.Chat, text))
        {
            if (await cases.Preview(actor, Filing(actor, text, member, node), cancellation) is { } readership)
            {
                owners.Add(new SuggestionOwner(member, name, readership));
            }
        }

        var existing = await Existing(request);
        return new SuggestionDraft(
            text,
            [.. owners],
            await Similar(actor, request.Chat, text, existing, cancellation),
            existing
        );
    }

    public async Task<SuggestionView?> Open(Actor actor, string id, CancellationToken cancellation = default)
    {
        if (
            await cases.Open(CaseCaller.From(actor), id, cancellation) is not { } file
            || await Read($"s.file = {id}", cancellation) is not [var own]
        )
        {
            return null;
        }

        // A promise of a round is merged with nothing, because its room waits for this case's own outcome.
        if (file.Row.Filer.Length == 0)
        {
            var promise = await replies.FindByCase(id);
            return new SuggestionView(own.Text, null, [])
            {
                Promise = promise is null
                    ? null
                    : new SuggestedInRound(promise.Gathering, promise.Opinion, Shown(file, promise.Reply)),
            };
        }

        var pairs = PairSet.Create(own.Text);
        var earlier =
            !file.Row.IsRunning || file.AuthorizeHandle() is not null
                ? []
                : await Read(
                    $"c.node = {file.Row.Node} and c.filer <> '' and c.deadline is not null and c.filed_at <= {file.Row.FiledAt} and c.id <> {id} and not {CaseLists.Involves(actor)}",
                    cancellation
                );
        return new SuggestionView(
            own.Text,
            own.MergedInto,
            [
                .. earlier
                    .OrderByDescending(it => PairSet.Create(it.Text).Like(pairs))
                    .Take(MaxMergers)
                    .Select(static it => it.Brief),
            ]
        )
        {
            MayUnmerge = own.MergedInto is not null && file.AuthorizeHandle() is null,
        };
    }

    internal static NewCase Filing(Actor actor, string text, string owner, string node) =>
        new(CaseKind.Suggestion, node, SuggestionKind.Within, SubjectOf(text), text, CaseParty.From(actor))
        {
            Officer = owner,
        };

    internal static string SubjectOf(string text) =>
        PlainText.Clean(text) is var line && PlainText.CodePoints(line) > MaxSubject
            ? $"{string.Concat(line.EnumerateRunes().Take(MaxSubject))}…"
            : line;

    internal async Task<string?> TextOf(Actor actor, MakeSuggestion request) =>
        request.Chat is null ? PlainText.Clean(request.Text, lines: true)
        : await sources.Message(actor.Member, request.Chat, request.Seq) is not { } message
        || message.Author != actor.Member
            ? null
        : message.Text is { Length: > 0 } said ? said
        : PlainText.Clean(request.Text, lines: true);

    internal Task<string?> Existing(MakeSuggestion request) =>
        database.First<string>(
            $"select file from case_suggestion where chat = {request.Chat ?? ""} and seq = {request.Seq ?? 0}"
        );

    /// <summary>
    /// The leaders of the chat or the branch, then the nearest officers above. Never the member, nor anybody whom the
    /// text names.
    /// </summary>
    internal async Task<(string Member, string Name, string Node)[]> Owners(Actor actor, string? chat, string text)
    {
        var place = chat is null ? null : RoomId.NodeOfChat(chat);
        var officers = (
            await database.Query<(string Member, string Name, string Node)>(
                $"""
                select f.member, m.name, f.node from office f join member m on m.id = f.member
                    join node n on n.id = f.node
                where f.node in {actor.Path.Split('/').Append(place ?? "").ToArray()}
                    and (n.kind <> 'Group' or n.id = {place ?? ""})
                    and f.role in {Roles} and f.ended_at is null and f.member <> {actor.Member}
                    and not {LeaverRows.IsPaused($"f.member")}
                order by length(n.path) desc, case when f.role = {Role.Secretary} then 0 else 1 end, m.name, m.id
                """
            )
        ).Where(it => !text.Contains(it.Name, StringComparison.Ordinal)).ToList();
        var own = place ?? officers.FirstOrDefault().Node;
        var nearest = officers.Find(it => it.Node != own).Node;
        return
        [
            .. officers
                .Where(it => it.Node == own)
                .Concat(officers.Where(it => it.Node == nearest))
                .DistinctBy(static it => it.Member),
        ];
    }

    internal async Task<bool> IsShownTo(Actor actor, string id) =>
        await Read($"s.file = {id} and {Stands}") is [var row] && await IsShownTo(actor, row);

    /// <summary>One from a chat is shown only as long as its message is.</summary>
    private async Task<bool> IsShownTo(Actor actor, SuggestionRow row) =>
        row.Chat is null
            ? actor.Path.Split('/').Contains(row.Node)
            : await sources.Message(actor.Member, row.Chat, row.Seq) is not null;

    private static OpinionReply Shown(CaseFile file, OpinionReply reply) =>
        reply.Owner is { } owner && file.Shown(owner.Member, owner.Name).Length == 0
            ? reply with
            {
                Owner = new NamedPerson("", ""),
            }
            : reply;

    private async Task<SimilarSuggestion[]> Similar(
        Actor actor,
        string? chat,
        string text,
        string? except,
        CancellationToken cancellation
    )
    {
        var (pairs, similar) = (PairSet.Create(text), new List<SimilarSuggestion>());
        var others =
            pairs.Letters < 2
                ? []
                : await Read(
                    $"(s.node in {actor.Path.Split('/')} or s.chat = {chat ?? ""}) and s.file <> {except ?? ""} and {Stands}",
                    cancellation
                );
        foreach (
            var (row, _) in others
                .Select(it => (Row: it, Like: PairSet.Create(it.Text).Like(pairs)))
                .Where(static it => it.Like >= Similarity)
                .OrderByDescending(static it => it.Like)
        )
        {
            if (similar.Count < MaxSimilar && await IsShownTo(actor, row))
            {
                similar.Add(row.Brief);
            }
        }

        return [.. similar];
    }

    private Task<IReadOnlyList<SuggestionRow>> Read(Sql which, CancellationToken cancellation = default) =>
        database.Query<SuggestionRow>(
            $"""
            select s.file, s.text, s.at, s.chat, s.seq, s.node, s.merged_into, (select a.outcome from case_answer a
                where a.file = s.file order by a.version desc limit 1) as outcome
            from case_suggestion s join case_file c on c.id = s.file where {which}
                order by s.at desc, s.file limit {MaxCompared}
            """,
            cancellation
        );
}
