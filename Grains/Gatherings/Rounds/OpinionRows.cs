using Dapper;
using Storage;

namespace Grains.Gatherings;

/// <summary>A row of <c>opinion_round</c>.</summary>
[method: ExplicitConstructor]
internal sealed record RoundRow(
    int Number,
    string Request,
    long Seq,
    string Question,
    int Minutes,
    string AskedBy,
    DateTimeOffset OpenedAt,
    DateTimeOffset WritingEndsAt,
    DateTimeOffset EndsAt,
    RoundStage Stage,
    int? People,
    long Version
) : IRoomFact
{
    public bool IsRunning => Stage is RoundStage.Writing or RoundStage.Judging;

    public static Sql Of(string gathering) =>
        $"""
            select number, request, seq, question, minutes, asked_by, opened_at, writing_ends_at, ends_at, stage,
                people, version
            from opinion_round where gathering = {gathering} order by number
            """;

    // The version belongs to those who write outside the room.
    Storage.Journal.RowWrite IRoomFact.Row(string gathering) =>
        Sql.Must(
            $"""
            insert into opinion_round (gathering, number, request, seq, question, minutes, asked_by, opened_at,
                writing_ends_at, ends_at, stage, people, version)
            values ({gathering}, {Number}, {Request}, {Seq}, {Question}, {Minutes}, {AskedBy}, {OpenedAt},
                {WritingEndsAt}, {EndsAt}, {Stage}, {People}, 0)
            on conflict (gathering, number) do update set writing_ends_at = excluded.writing_ends_at,
                ends_at = excluded.ends_at, stage = excluded.stage, people = excluded.people
            """
        );
}

/// <summary>What the room stores of one round's opinions.</summary>
internal sealed class OpinionRows(string gathering, int round)
{
    /// <summary>No poll's id has a dot.</summary>
    public string SealName => $"round.{round}";

    /// <summary>The hash omits the member. Otherwise anyone with the key could find the author by trying every member.</summary>
    public long KeyOf(string deviceKey) => SecretTally.NumberOf($"{gathering}/{round}/{deviceKey}");

    /// <summary>The row is there already if the hub died between its commit and the seal's key, before it had answered.</summary>
    public PlanFact Insert(OpinionCard card, string? author) =>
        PlanFact.Must(
            $"""
            insert into opinion (gathering, id, round, text, author, batch)
            values ({gathering}, {card.Id}, {round}, {card.Text}, {author}, 0)
            on conflict (gathering, id) do update set text = excluded.text, author = excluded.author, batch = 0
            """
        );

    public PlanFact Release(int batch) =>
        PlanFact.May(
            $"update opinion set batch = {batch} where gathering = {gathering} and round = {round} and batch = 0"
        );

    public PlanFact Delete(OpinionCard card) => Delete(card.Id);

    public PlanFact Delete(string id) =>
        PlanFact.May($"delete from opinion where gathering = {gathering} and id = {id}");

    public IEnumerable<PlanFact> Counts(RoundBox box)
    {
        var joined = box.Players.Where(static it => it.HasJoined).CountBy(static it => it.Own!).ToDictionary();
        foreach (var card in box.Cards.Where(static it => it.Text is not null))
        {
            var isTold = card.Judged >= RoundLimits.Crowd;
            yield return PlanFact.May(
                $"""
                update opinion set joined = {joined.GetValueOrDefault(card)}, seen = {card.Seen},
                    judged = {(isTold ? card.Judged : (int?)null)}, agreed = {(isTold ? card.Agreed : (int?)null)}
                where gathering = {gathering} and id = {card.Id}
                """
            );
        }
    }

    /// <summary>After the close, nothing says which opinions came in together.</summary>
    public PlanFact ReleaseAll() =>
        PlanFact.May($"update opinion set batch = 1 where gathering = {gathering} and round = {round}");

    /// <summary>With a meeting's log. What has a reply stays, so that a promise can still be followed. So does a hiding, without its text.</summary>
    public static Sql[] Erase(string gathering)
    {
        Sql unanswered = $"""
            delete from opinion where gathering = {gathering} and hidden_by is null
                and id not in (select opinion from opinion_reply where gathering = {gathering})
            """;
        Sql names = $"""
            update opinion set author = null, dispute = null, text = case when hidden_by is null then text else '' end
            where gathering = {gathering}
            """;
        return [DeleteRounds(gathering), unanswered, names];
    }

    /// <summary>At the end of a trial.</summary>
    public static Sql[] Forget(string gathering)
    {
        Sql replies = $"delete from opinion_reply where gathering = {gathering}";
        Sql opinions = $"delete from opinion where gathering = {gathering}";
        return [replies, opinions, DeleteRounds(gathering)];
    }

    private static Sql DeleteRounds(string gathering) => $"delete from opinion_round where gathering = {gathering}";
}
