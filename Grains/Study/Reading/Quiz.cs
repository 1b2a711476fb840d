using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Grains.Organisation;
using Storage;

namespace Grains.Study;

/// <summary>The member wants the questions of today. <paramref name="Again"/>: five more, once all are answered.</summary>
public sealed record OpenQuiz(bool Again);

/// <summary>An answer, as soon as it is tapped. <paramref name="Nth"/>: of the questions of that day.</summary>
public sealed record AnswerQuiz(DateOnly Day, int Nth, [property: JsonRequired] int Choice);

/// <summary>A round of questions as the member sees it on every device.</summary>
/// <param name="Points">What the first round is worth; absent while it is not finished, and for those that follow.</param>
/// <param name="More">All are answered, and there may be others.</param>
/// <param name="Mistakes">Questions that come back, with the day.</param>
public sealed record QuizView(DateOnly Day, QuizCard[] Cards, int? Points, bool More, QuizMistake[] Mistakes);

/// <param name="Item">The study item that it is about, its source; <paramref name="Title"/>: the item's.</param>
/// <param name="Choice">Absent: not answered yet. So is everything that follows.</param>
/// <param name="Correct">Also where it was right by an earlier key.</param>
public sealed record QuizCard(
    int Nth,
    string Text,
    string[] Options,
    string Item,
    string Title,
    int? Choice,
    bool? Correct,
    int? Right,
    string? Why
);

public sealed record QuizMistake(DateOnly Day, string Text, string Item);

/// <summary>
/// Five questions a day about what the member may read, and about their own mistakes. They are dealt once and stored, and so
/// is each answer: any device goes on from there. The right answer leaves the hub after the member's.
/// </summary>
[PartOf(OptionalPart.Study)]
public sealed class Quiz(
    CommandRunner commands,
    HubDatabase database,
    Readership readers,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IDueSource
{
    /// <summary>More mistakes only where there is nothing new.</summary>
    private const int MistakesFirst = 3;
    private const int MistakesShown = 20;
    private const int AtOnce = 50;
    private const int ParsedMost = 2_000;

    /// <summary>
    /// By their stored text. Thousands are asked the same few questions, and each answer shows all five again.
    /// </summary>
    private readonly ConcurrentDictionary<string, QuizQuestion> _parsed = new(StringComparer.Ordinal);

    public async Task<(Refusal? Refusal, QuizView? View)> Open(
        Actor by,
        OpenQuiz asked,
        CancellationToken cancellation = default
    )
    {
        var today = calendar.DateOf(clock.GetUtcNow());
        var before = await Asked(by.Member, today, cancellation);
        var isOver = before.All(static row => row.Choice is not null || row.Body is null);
        var isNew =
            before.Count == 0 || (asked.Again && isOver && before[^1].Nth < QuizRules.Round * QuizRules.RoundsMost);
        var (refusal, dealt) = isNew ? await Deal(by, today, before, cancellation) : (null, true);
        return refusal is not null
            ? (refusal, null)
            : (null, await View(by, today, dealt, isNew ? null : before, cancellation));
    }

    public async Task<(Refusal? Refusal, QuizView? View)> Answer(
        Actor by,
        AnswerQuiz asked,
        CancellationToken cancellation = default
    )
    {
        var rows = await Asked(by.Member, asked.Day, cancellation);
        var row = rows.FirstOrDefault(it => it.Nth == asked.Nth);
        if (
            row is not { Item: { } item, Body: { } body }
            || !(await readers.Readable(by, [item], cancellation)).ContainsKey(item)
        )
        {
            return (Rulebook.NotFound, null);
        }

        // The first answer counts, on whichever device it was given.
        if (row.Choice is null)
        {
            var question = Read(body);
            if (asked.Choice < 0 || asked.Choice >= question.Options.Length)
            {
                return (Rulebook.Invalid, null);
            }

            var answered = row with { Choice = asked.Choice, Correct = asked.Choice == question.Right };
            var refusal = await commands.Run(Answered(by.Member, asked, answered), by.Member);
            if (refusal is not null && refusal != Rulebook.Overtaken)
            {
                return (refusal, null);
            }

            // Another device may have been first. If it has finished the round meanwhile, the clock settles that.
            var mayBeOver =
                refusal is not null
                || !rows.Any(it => it != row && it is { Nth: <= QuizRules.Round, Choice: null, Body: not null });
            rows = (mayBeOver ? await Settle(by.Member, asked.Day) : null)
                ?? (refusal is null ? [.. rows.Select(it => it.Nth == asked.Nth ? answered : it)] : null);
        }

        return (null, await View(by, asked.Day, true, rows, cancellation));
    }

    /// <summary>The questions that will come back. Unlike opening the quiz, this deals no round.</summary>
    public async Task<QuizMistake[]> Mistakes(Actor by, CancellationToken cancellation = default) =>
        (await View(by, calendar.DateOf(clock.GetUtcNow()), dealt: false, null, cancellation)).Mistakes;

    /// <summary>Days that the process did not come to, and those that a corrected key concerns.</summary>
    public async Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        await Task.WhenAll(
            (
                await database.Query<(string Member, DateOnly Day)>(
                    $"select member, day from quiz_due order by member, day limit {AtOnce}",
                    cancellation
                )
            ).Select(due => Settle(due.Member, due.Day))
        );

    /// <summary>
    /// Readers are asked these from now on. Whoever was wrong only by an earlier key is right now, and their points are looked
    /// at again; whoever was right by it stays right.
    /// </summary>
    internal static Changes Release(Changes changes, string item, QuizQuestion[] questions)
    {
        changes.May($"delete from quiz_question where item = {item}");
        foreach (var question in questions)
        {
            var (id, right) = ($"{item}/{question.Id}", question.Right);
            changes
                .Must(
                    $"insert into quiz_question (id, item, body) values ({id}, {item}, {JsonSerializer.Serialize(question)})"
                )
                .May(
                    $"insert into quiz_due (member, day) select distinct member, day from quiz_answer where question = {id} and choice = {right} and correct = 0 on conflict do nothing"
                )
                .May(
                    $"delete from quiz_mistake where question = {id} and member in (select member from quiz_answer where question = {id} and choice = {right} and correct = 0)"
                )
                .May($"update quiz_answer set correct = 1 where question = {id} and choice = {right} and correct = 0");
        }

        return changes;
    }

    /// <summary>
    /// Chooses questions: some mistakes that are due, then what the member has not been asked, item by item from the
    /// newest.
    /// </summary>
    private async Task<(Refusal? Refusal, bool Dealt)> Deal(
        Actor by,
        DateOnly today,
        IReadOnlyList<Row> before,
        CancellationToken cancellation
    )
    {
        string[] asked = [.. before.Select(static row => row.Question)];
        var mistakes = await database.Query<(string Id, string Item)>(
            $"""
            select q.id, q.item from quiz_mistake m join quiz_question q on q.id = m.question
            where m.member = {by.Member} and m.due <= {today} and not (q.id in {asked})
                order by m.due, q.id limit {AtOnce}
            """,
            cancellation
        );
        var readable = await readers.Readable(by, [.. mistakes.Select(static it => it.Item).Distinct()], cancellation);
        string[] again = [.. mistakes.Where(it => readable.ContainsKey(it.Item)).Select(static it => it.Id)];
        var recent = await readers.Recent(by, cancellation);
        var others = (
            await database.Query<(string Id, string Item, bool Seen)>(
                $"""
                select q.id, q.item, case when q.id in (select a.question from quiz_answer a
                    where a.member = {by.Member} and a.choice is not null) then 1 else 0 end as seen
                from quiz_question q
                where q.item in {recent} and not (q.id in {asked}) and not exists (select 1 from quiz_mistake m
                    where m.member = {by.Member} and m.question = q.id)
                order by q.id
                """,
                cancellation
            )
        ).GroupBy(static it => it.Item).SelectMany(static of => of.Index()).OrderBy(static it => it.Index).ThenBy(it => Array.IndexOf(recent, it.Item.Item)).Select(static it => it.Item).ToList();
        var next = again
            .Take(MistakesFirst)
            .Concat(Ids(seen: false))
            .Concat(again)
            .Concat(Ids(seen: true))
            .Distinct()
            .Take(QuizRules.Round);
        var first =
            before.Count == 0 ? 1 : ((before[^1].Nth - 1) / QuizRules.Round * QuizRules.Round) + QuizRules.Round + 1;
        Sql[] cards = [.. next.Select(Sql (question, nth) => $"({by.Member}, {today}, {first + nth}, {question})")];
        if (cards is [])
        {
            return (null, false);
        }

        // Dealt on two devices at once, the first hand stands.
        var hand = cards.Aggregate(static (all, card) => $"{all}, {card}");
        var changes = new Changes().May(
            $"insert into quiz_answer (member, day, nth, question) values {hand} on conflict do nothing"
        );
        return (await commands.Run(changes, by.Member), true);

        IEnumerable<string> Ids(bool seen) => others.Where(it => it.Seen == seen).Select(static it => it.Id);
    }

    private Changes Answered(string member, AnswerQuiz asked, Row row)
    {
        var (question, isRight) = (row.Question, row.Correct);
        var (now, today) = (clock.Now(), calendar.DateOf(clock.GetUtcNow()));
        var changes = new Changes().Must(
            $"""
            update quiz_answer set choice = {asked.Choice}, correct = {isRight}, at = {now} where member = {member}
                and day = {asked.Day} and nth = {asked.Nth} and choice is null
            """
        );
        if (!isRight)
        {
            changes.May(
                $"""
                insert into quiz_mistake (member, question, step, due)
                values ({member}, {question}, 0, {QuizRules.Returns(today, 0)})
                on conflict (member, question) do update set step = 0, due = excluded.due
                """
            );
        }
        else if (row.Step is { } right)
        {
            if (QuizRules.Returns(today, (int)right + 1) is { } due)
            {
                changes.May(
                    $"update quiz_mistake set step = {right + 1}, due = {due} where member = {member} and question = {question}"
                );
            }
            else
            {
                changes.May($"delete from quiz_mistake where member = {member} and question = {question}");
            }
        }

        return changes.May(
            $"""
            insert into quiz_due (member, day) select {member}, {asked.Day} where not exists (
                select 1 from quiz_answer a join quiz_question q on q.id = a.question
                where a.member = {member} and a.day = {asked.Day} and a.nth <= {QuizRules.Round} and a.choice is null)
                    on conflict do nothing
            """
        );
    }

    /// <summary>Gives what a finished first round has earned. The ledger knows what was given before.</summary>
    /// <returns>The questions of that day; null if nothing was due.</returns>
    private async Task<IReadOnlyList<Row>?> Settle(string member, DateOnly day)
    {
        if (
            await database.First<string>($"select member from quiz_due where member = {member} and day = {day}") is null
        )
        {
            return null;
        }

        var rows = await Asked(member, day, default);
        var first = rows.Where(static row => row.Nth <= QuizRules.Round).ToList();
        if (PointsOf(first) is { } points and > 0)
        {
            var at = first.Max(static row => row.At)!.Value;
            await grains
                .Known<IMemberGrain>(member)
                .Award([
                    .. Enumerable
                        .Range(1, points)
                        .Select(nth => new Award(member, PointRules.Quiz, $"{day.Text()}/{nth}", at)),
                ]);
        }

        await commands.Run(new Changes().May($"delete from quiz_due where member = {member} and day = {day}"), member);
        return rows;
    }

    /// <summary>Null while a question waits. One that is gone waits no longer.</summary>
    private static int? PointsOf(IReadOnlyCollection<Row> first) =>
        first.Any(static row => row.Choice is null && row.Body is not null)
            ? null
            : QuizRules.Points(
                first.Count(static row => row.Correct),
                first.Count(static row => row.Choice is not null)
            );

    /// <param name="rows">The questions of that day, if the caller has them.</param>
    private async Task<QuizView> View(
        Actor by,
        DateOnly day,
        bool dealt,
        IReadOnlyList<Row>? rows,
        CancellationToken cancellation
    )
    {
        rows ??= await Asked(by.Member, day, cancellation);
        var mistakes = await database.Query<(DateOnly Due, string Item, string Body)>(
            $"""
            select m.due, q.item, q.body from quiz_mistake m join quiz_question q on q.id = m.question
                where m.member = {by.Member} order by m.due, q.id limit {MistakesShown}
            """,
            cancellation
        );
        var items = await readers.Readable(
            by,
            [
                .. rows.Select(static row => row.Item)
                    .Concat(mistakes.Select(static it => it.Item))
                    .OfType<string>()
                    .Distinct(),
            ],
            cancellation
        );
        var round =
            rows.Count == 0
                ? []
                : rows.Where(row => (row.Nth - 1) / QuizRules.Round == (rows[^1].Nth - 1) / QuizRules.Round).ToList();
        return new QuizView(
            day,
            [
                .. round
                    .Where(row => row.Item is not null && items.ContainsKey(row.Item))
                    .Select(row => Card(row, Read(row.Body!), items[row.Item!][0].Title)),
            ],
            round.Count > 0 && round[0].Nth <= QuizRules.Round ? PointsOf(round) : null,
            dealt
                && round.Count > 0
                && round[^1].Nth < QuizRules.Round * QuizRules.RoundsMost
                && round.TrueForAll(static row => row.Choice is not null || row.Body is null),
            [
                .. mistakes
                    .Where(it => items.ContainsKey(it.Item))
                    .Select(it => new QuizMistake(it.Due, Read(it.Body).Text, it.Item)),
            ]
        );
    }

    private static QuizCard Card(Row row, QuizQuestion question, string title) =>
        row.Choice is null
            ? new QuizCard(row.Nth, question.Text, question.Options, row.Item!, title, null, null, null, null)
            : new QuizCard(
                row.Nth,
                question.Text,
                question.Options,
                row.Item!,
                title,
                row.Choice,
                row.Correct,
                question.Right,
                question.Why
            );

    private Task<IReadOnlyList<Row>> Asked(string member, DateOnly day, CancellationToken cancellation) =>
        database.Query<Row>(
            $"""
            select a.nth, a.question, a.choice, a.correct, a.at, q.item, q.body, m.step from quiz_answer a
                left join quiz_question q on q.id = a.question
                left join quiz_mistake m on m.member = a.member and m.question = a.question
                    and m.due <= {calendar.DateOf(clock.GetUtcNow())}
            where a.member = {member} and a.day = {day} order by a.nth
            """,
            cancellation
        );

    private QuizQuestion Read(string body)
    {
        if (_parsed.TryGetValue(body, out var question))
        {
            return question;
        }

        if (_parsed.Count >= ParsedMost)
        {
            _parsed.Clear();
        }

        return _parsed[body] = JsonSerializer.Deserialize<QuizQuestion>(body)!;
    }

    /// <param name="Body">Null: the question was withdrawn with its item.</param>
    /// <param name="Step">Of the mistake that it repeats, if that is due.</param>
    [method: ExplicitConstructor]
    private sealed record Row(
        int Nth,
        string Question,
        int? Choice,
        bool Correct,
        DateTimeOffset? At,
        string? Item,
        string? Body,
        long? Step
    );
}
