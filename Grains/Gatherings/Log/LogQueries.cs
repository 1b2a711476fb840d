using System.Text.Json.Serialization;

namespace Grains.Gatherings;

/// <summary>
/// A message that members have flagged, with their reasons but not their names. <paramref name="Settled"/> is null
/// until an officer has decided, and then "hidden" or "dismissed".
/// </summary>
public sealed record FlaggedMessage(
    long Seq,
    string? Name,
    string? Text,
    bool Picture,
    ClipKind? Clip,
    string[] Reasons,
    DateTimeOffset At,
    string? Settled
)
{
    /// <summary>Its author has removed it since. It is shown as it was reported.</summary>
    public bool? IsRemoved { get; init; }

    /// <summary>The id of its picture, recording or file.</summary>
    public string? Media { get; init; }
}

/// <summary>An author's appeal against the hiding of a message, with the message and why it was hidden.</summary>
/// <param name="Mine">The requesting officer hid it, so another must decide. False if there is no other.</param>
/// <param name="Restored">Null until an officer has decided.</param>
public sealed record AppealedMessage(
    long Seq,
    string Name,
    string Text,
    ClipKind? Clip,
    string Appeal,
    DateTimeOffset At,
    string Why,
    bool Mine,
    bool? Restored
);

/// <summary>A ballot of a named poll, with its voter's details from the roster.</summary>
/// <param name="Chosen">The choices as stored.</param>
[method: ExplicitConstructor]
public sealed record NamedBallot(
    string Member,
    [property: NameOf("Member")] string Name,
    string Unit,
    Category Category,
    [property: JsonIgnore] Relation Relation,
    [property: JsonIgnore] string? Chosen
)
{
    public int[]? Choices => Chosen is null ? null : PollJson.Numbers(Chosen);
}

/// <summary>
/// Reads a room's stored log and what belongs to it: edits, hidden messages, flags, appeals and polls. It queries the
/// database directly, without the room's grain.
/// </summary>
public sealed class LogQueries(HubDatabase database) : IFeature
{
    /// <summary>
    /// An SQL condition that is true if the message was hidden by an officer or removed (recalled) by its author, and
    /// not restored. A restored message cannot be hidden again, so their order does not matter.
    /// </summary>
    public static Sql IsGone(Sql room, Sql seq) =>
        $"""
            exists (select 1 from message h where h.gathering = {room} and h.kind = 'Hidden' and h.target = {seq}
                and not exists (select 1 from message b where b.gathering = h.gathering and b.target = h.target
                    and b.kind = 'Restored'))
            """;

    /// <summary>
    /// An SQL condition that is true if the author removed the message <c>m</c>. It then does not count as speaking
    /// (发言).
    /// </summary>
    public static Sql IsRecalled =>
        $"""
            exists (select 1 from message h where h.gathering = m.gathering and h.kind = 'Hidden' and h.target = m.seq
                and h.author = m.author)
            """;

    /// <summary>Returns the entry, or null if there is none.</summary>
    public async Task<Entry?> FindEntry(string gathering, long seq, CancellationToken cancellation = default) =>
        (
            await database.First<EntryRow>(
                $"{EntryRow.Select} where gathering = {gathering} and seq = {seq}",
                cancellation
            )
        )?.Entry;

    /// <summary>Returns these entries, followed by the entries that hid, restored or edited them.</summary>
    public async Task<Entry[]> ReadWithHistory(
        string gathering,
        long[] seqs,
        CancellationToken cancellation = default
    ) =>
        [
            .. await Entries($"gathering = {gathering} and seq in {seqs} order by seq", cancellation),
            .. await GetAlterations(gathering, seqs, cancellation),
        ];

    /// <summary>Returns those of the messages that are not hidden, with their latest text.</summary>
    public async Task<Entry[]> Visible(string gathering, long[] seqs, bool orQuestions = false)
    {
        string[] kinds = orQuestions ? ["Message", "Question"] : ["Message"];
        var messages =
            seqs.Length == 0
                ? []
                : await Entries($"gathering = {gathering} and seq in {seqs} and kind in {kinds} order by seq", default);
        return
        [
            .. messages
                .Select((await LoadRetractions(gathering, messages)).ApplyTo)
                .Where(static it => it.Text is not null),
        ];
    }

    /// <summary>
    /// Reads which messages of a page were later hidden or edited. Call it after reading the page, so that no change
    /// between the two reads is missed.
    /// </summary>
    public async Task<Retractions> LoadRetractions(
        string gathering,
        IReadOnlyList<Entry> page,
        CancellationToken cancellation = default
    )
    {
        var retractions = new Retractions();
        long[] seqsAndTargets =
        [
            .. page.Select(static e => e.Seq).Concat(page.Select(static e => e.Target).OfType<long>()).Distinct(),
        ];
        foreach (var entry in await GetAlterations(gathering, seqsAndTargets, cancellation))
        {
            retractions.Note(entry);
        }

        return retractions;
    }

    /// <summary>Returns whether a message is hidden, and its edits, the oldest first.</summary>
    public async Task<(bool Hidden, Entry[] Edits)> Edits(
        string gathering,
        long seq,
        CancellationToken cancellation = default
    )
    {
        var alterations = await GetAlterations(gathering, [seq], cancellation);
        var last = alterations.LastOrDefault(static e => e.Kind is EntryKind.Hidden or EntryKind.Restored);
        return (last?.Kind == EntryKind.Hidden, [.. alterations.Where(static e => e.Kind == EntryKind.Edited)]);
    }

    /// <summary>Whether any message with this upload is hidden. No other message may then show it.</summary>
    public async Task<bool> IsHidden(
        string gathering,
        string owner,
        string media,
        CancellationToken cancellation = default
    )
    {
        // Search by author, because one author's messages are few and indexed.
        var messagesWithUpload = await database.Query<long>(
            $"""
            select seq from message
            where gathering = {gathering} and author = {owner} and client_id is not null and kind = 'Message'
                and body like '%"media":"' || {media} || '"%'
            """,
            cancellation
        );
        return messagesWithUpload.Count > 0
            && (
                await database.Query<long>(
                    $"""
                    select h.target from message h
                    where h.gathering = {gathering} and h.kind = 'Hidden' and h.target in {messagesWithUpload.ToArray()}
                        and not exists (select 1 from message r where r.gathering = h.gathering and r.kind = 'Restored'
                            and r.target = h.target and r.seq > h.seq)
                    """,
                    cancellation
                )
            ).Count > 0;
    }

    /// <summary>Whether the member is muted in the room now.</summary>
    public async Task<bool> IsMuted(string gathering, string member, CancellationToken cancellation = default) =>
        (await Entries($"gathering = {gathering} and kind in ('Muted', 'Unmuted') order by seq desc", cancellation))
            .FirstOrDefault(entry => entry.Subject == member)
            ?.Kind == EntryKind.Muted;

    /// <summary>
    /// Returns the flagged messages in log order, except the reader's own. In a criticism meeting, only officers who
    /// were there get them, if any was. A flag's <c>kept_</c> columns hold a copy of a message that its author has
    /// removed.
    /// </summary>
    public async Task<FlaggedMessage[]> Flags(string gathering, string reader, CancellationToken cancellation = default)
    {
        var flags = await database.Query<FlagRow>(
            $"""
            select f.seq, f.reason, f.at, f.settled, m.body, f.kept_body, f.kept_edit,
                case when f.settled is null and exists (select 1 from message h where h.gathering = f.gathering
                    and h.target = f.seq and h.kind = 'Hidden' and h.author = m.author) then 1 else 0 end as is_removed
            from flag f join message m on m.gathering = f.gathering and m.seq = f.seq
            where f.gathering = {gathering} and m.author <> {reader} and {LogPrivacy.FlagReaches(reader)}
            order by f.seq, f.at
            """,
            cancellation
        );
        var texts = await GetEditedTexts(gathering, cancellation);
        return
        [
            .. flags
                .GroupBy(static row => row.Seq)
                .Select(rows =>
                {
                    var kept = FlagEvidence.Read(rows.Last().KeptBody, rows.Last().KeptEdit);
                    var message = kept ?? EntryBody.Read(rows.First().Body);
                    var text = kept is null ? texts.GetValueOrDefault(rows.Key, message.Text) : kept.Text;
                    return new FlaggedMessage(
                        rows.Key,
                        message.AuthorName,
                        text is "" ? message.File?.Name ?? text : text,
                        message.Picture is not null,
                        message.Clip?.Kind,
                        [.. rows.Select(static row => row.Reason)],
                        rows.Max(static row => row.At),
                        rows.Any(static row => row.Settled is null) ? null : rows.Last().Settled
                    )
                    {
                        IsRemoved = rows.Last().IsRemoved ? true : null,
                        Media = message.Picture?.Media ?? message.Clip?.Media ?? message.File?.Media,
                    };
                }),
        ];
    }

    /// <summary>Returns the appeals in log order, as <paramref name="officer"/> sees them.</summary>
    public async Task<AppealedMessage[]> Appeals(
        string gathering,
        Actor officer,
        CancellationToken cancellation = default
    )
    {
        var appeals = await database.Query<AppealRow>(
            $"""
            select a.seq, a.member, a.text, a.at, a.restored, h.author as hidden_by, h.body as hidden_body, m.body
            from appeal a
            join message m on m.gathering = a.gathering and m.seq = a.seq
            join message h on h.gathering = a.gathering and h.kind = 'Hidden' and h.target = a.seq
            where a.gathering = {gathering} order by a.seq
            """,
            cancellation
        );
        var texts = await GetEditedTexts(gathering, cancellation);
        return
        [
            .. appeals.Select(row =>
            {
                var message = EntryBody.Read(row.Body);
                return new AppealedMessage(
                    row.Seq,
                    message.AuthorName ?? "",
                    texts.GetValueOrDefault(row.Seq, message.Text) ?? "",
                    message.Clip?.Kind,
                    row.Text,
                    row.At,
                    EntryBody.Read(row.HiddenBody).Text ?? "",
                    row.HiddenBy == officer.Member && !Flow.MessageAppeal.IsAlone(officer, besides: row.Member),
                    row.Restored
                );
            }),
        ];
    }

    /// <summary>Returns the sequence numbers of the hidden messages for which the member has appealed.</summary>
    public async Task<long[]> Appealed(string gathering, string member, CancellationToken cancellation = default) =>
        [
            .. await database.Query<long>(
                $"select seq from appeal where gathering = {gathering} and member = {member} order by seq",
                cancellation
            ),
        ];

    /// <summary>Returns the member's answers to named polls. Ids with "vote." are formal votes, and left out.</summary>
    public async Task<OwnVote[]> Voted(string gathering, string member, CancellationToken cancellation = default) =>
        [
            .. (
                await database.Query<(string Poll, string? Choices)>(
                    $"select poll, choices from ballot where gathering = {gathering} and member = {member} and poll not like 'vote.%' order by poll",
                    cancellation
                )
            ).Select(static row => new OwnVote(row.Poll, row.Choices is null ? null : PollJson.Numbers(row.Choices))),
        ];

    /// <summary>Returns the current state of each poll that was opened in the room, in order.</summary>
    public async Task<IReadOnlyList<PollState>> Polls(string gathering, CancellationToken cancellation = default) =>
        (
            await Entries(
                $"gathering = {gathering} and kind in ('PollOpened', 'PollTally', 'PollClosed') order by seq",
                cancellation
            )
        ).Aggregate((IReadOnlyList<PollState>)[], PollState.Apply);

    /// <summary>Returns the polls that are prepared and not yet opened.</summary>
    public async Task<PollForm[]> Prepared(string gathering, CancellationToken cancellation = default) =>
        [
            .. (
                await database.Query<string>(
                    $"select form from prepared_poll where gathering = {gathering} order by poll",
                    cancellation
                )
            ).Select(PollJson.Form),
        ];

    /// <summary>Returns who voted how, ordered by member id. The list is empty for an anonymous poll.</summary>
    public Task<IReadOnlyList<NamedBallot>> Ballots(
        string gathering,
        PollState poll,
        CancellationToken cancellation = default
    ) =>
        database.Query<NamedBallot>(
            $"""
            select r.member, r.name, r.unit, r.category, r.relation, b.choices as chosen
            from ballot b join roster_line r on r.gathering = b.gathering and r.member = b.member
            where b.gathering = {gathering} and b.poll = {poll.Opened.Poll!.Id} order by r.member
            """,
            cancellation
        );

    private async Task<Entry[]> GetAlterations(string gathering, long[] seqs, CancellationToken cancellation) =>
        seqs.Length == 0
            ? []
            : await Entries(
                $"gathering = {gathering} and kind in ('Hidden', 'Restored', 'Edited') and target in {seqs} order by seq",
                cancellation
            );

    // Returns the latest text of each edited message that has a flag or an appeal.
    private async Task<Dictionary<long, string?>> GetEditedTexts(string gathering, CancellationToken cancellation)
    {
        Sql judged =
            $"select seq from flag where gathering = {gathering} union select seq from appeal where gathering = {gathering}";
        return (
            await Entries(
                $"gathering = {gathering} and kind = 'Edited' and target in ({judged}) order by seq",
                cancellation
            )
        )
            .GroupBy(static edit => edit.Target!.Value)
            .ToDictionary(static edits => edits.Key, static edits => edits.Last().Text);
    }

    public async Task<Entry[]> Entries(Sql which, CancellationToken cancellation) =>
        [
            .. (await database.Query<EntryRow>($"{EntryRow.Select} where {which}", cancellation)).Select(static row =>
                row.Entry
            ),
        ];

    [method: ExplicitConstructor]
    private sealed record FlagRow(
        long Seq,
        string Reason,
        DateTimeOffset At,
        string? Settled,
        string Body,
        string? KeptBody,
        string? KeptEdit,
        bool IsRemoved
    );

    [method: ExplicitConstructor]
    private sealed record AppealRow(
        long Seq,
        string Member,
        string Text,
        DateTimeOffset At,
        bool? Restored,
        string? HiddenBy,
        string HiddenBody,
        string Body
    );
}
