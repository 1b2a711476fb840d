using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Grains.Members;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>The member wants the questions of today. <paramref name="Again"/>: five more, once all are answered.</summary>
internal sealed record OpenQuiz(bool Again);

/// <summary>An answer, as soon as it is tapped. <paramref name="Nth"/>: of the questions of that day.</summary>
/// <param name="Choices">Of a 多选题: all chosen options. They count instead of the one choice.</param>
internal sealed record AnswerQuiz(DateOnly Day, int Nth, [property: JsonRequired] int Choice, int[]? Choices = null);

/// <summary>A round of questions as the member sees it on every device.</summary>
/// <param name="Points">What the first round is worth; absent while it is not finished, and for those that follow.</param>
/// <param name="More">All are answered, and there may be others.</param>
/// <param name="Mistakes">Questions that come back, with the day.</param>
internal sealed record QuizView(DateOnly Day, QuizCard[] Cards, int? Points, bool More, QuizMistake[] Mistakes);

/// <param name="Item">The study item that it is about, its source; <paramref name="Title"/>: the item's.</param>
/// <param name="Choice">Absent: not answered yet. So is everything that follows.</param>
/// <param name="Correct">Also where it was right by an earlier key.</param>
internal sealed record QuizCard(
    int Nth,
    string Text,
    string[] Options,
    string Item,
    string Title,
    int? Choice,
    bool? Correct,
    int? Right,
    string? Why
)
{
    /// <summary>True for a 多选题. Its <c>choice</c> and <c>right</c> are the first of the two lists.</summary>
    public bool? Multiple { get; init; }

    public int[]? Choices { get; init; }

    public int[]? RightOnes { get; init; }
}

internal sealed record QuizMistake(DateOnly Day, string Text, string Item);

/// <summary>
/// Five questions a day about what the member may read, and about their own mistakes. They are dealt once and stored, and so
/// is each answer: any device goes on from there. The right answer leaves the hub after the member's.
/// </summary>
[PartOf(OptionalPart.Study)]
internal sealed class Quiz(
    CommandRunner commands,
    HubDatabase database,
    QuizSheets sheets,
    Readership readers,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    /// <summary>More mistakes only where there is nothing new.</summary>
    private const int MistakesFirst = 3;
    private const int MistakesShown = 20;
    private const int AtOnce = 50;
    private const int MaxParsed = 2_000;

    /// <summary>
    /// By their stored text. Thousands are asked the same few questions, and each answer shows all five again.
    /// </summary>
    private readonly ConcurrentDictionary<string, QuizQuestion> _parsed = new(StringComparer.Ordinal);

    public JobInfo Info { get; } = new("quiz-points", "发放答题积分", "Award points for quizzes");

    public async Task<(Refusal? Refusal, QuizView? View)> Open(
        Actor actor,
        OpenQuiz request,
        CancellationToken cancellation = default
    )
    {
        var today = calendar.DateOf(clock.GetUtcNow());
        var sheet = await sheets.Get(actor.Member, today);
        var before = sheet.Asked;
        var isOver = before.All(static row => row.Choice is not null || row.Body is null);
        var isNew =
            before.Length == 0 || (request.Again && isOver && before[^1].Nth < QuizRules.Round * QuizRules.MaxRounds);
        var (refusal, dealt) = isNew ? await Deal(actor, today, sheet, cancellation) : (null, true);
        return refusal is not null
            ? (refusal, null)
            : (null, await View(actor, today, dealt, isNew ? null : sheet, cancellation));
    }

    public async Task<(Refusal? Refusal, QuizView? View)> Answer(
        Actor actor,
        AnswerQuiz request,
        CancellationToken cancellation = default
    )
    {
        var sheet = await sheets.Get(actor.Member, request.Day);
        var row = sheet.Asked.FirstOrDefault(it => it.Nth == request.Nth);
        if (
            row is not { Item: { } item, Body: { } body }
            || !(await readers.Readable(actor, [item], cancellation)).ContainsKey(item)
        )
        {
            return (CommonRefusals.NotFound, null);
        }

        // The first answer counts, on whichever device it was given.
        if (row.Choice is null)
        {
            var question = Read(body);
            if (ChosenOptions.Find(question, request.Choice, request.Choices) is not { } chosen)
            {
                return (CommonRefusals.Invalid, null);
            }

            var answered = row with { Choice = chosen, Correct = chosen == question.Key };
            var (changes, after) = Answered(sheet, request, answered);
            var refusal = await commands.Run(changes, actor.Member);
            if (refusal is not null && refusal != CommonRefusals.Overtaken)
            {
                return (refusal, null);
            }

            // Another device may have been first. If it has finished the round meanwhile, the clock settles that.
            sheet =
                refusal is null && PointsOf(after.FirstRound) is null
                    ? after
                    : await sheets.Get(actor.Member, request.Day);
            if (PointsOf(sheet.FirstRound) is not null)
            {
                await Award(actor.Member, request.Day, sheet);
                // If this is lost, the clock settles the day again, so the member need not wait for it.
                _ = NoteSettled(actor.Member, request.Day);
            }
        }

        return (null, await View(actor, request.Day, true, sheet, cancellation));
    }

    /// <summary>The questions that will come back. Unlike opening the quiz, this deals no round.</summary>
    public async Task<QuizMistake[]> Mistakes(Actor actor, CancellationToken cancellation = default) =>
        (await View(actor, calendar.DateOf(clock.GetUtcNow()), dealt: false, null, cancellation)).Mistakes;

    /// <summary>What today's first round still earns if the remaining answers are right. This deals no round.</summary>
    internal async Task<int> PointsInReach(Actor actor, DateOnly today, CancellationToken cancellation)
    {
        var sheet = await sheets.Get(actor.Member, today);
        var waiting = sheet.Asked is []
            ? (await Choose(actor, today, sheet, cancellation)).Length
            : sheet.FirstRound.Count(static row => row.Choice is null && row.Body is not null);
        var answered = Array.FindAll(sheet.FirstRound, static row => row.Choice is not null);
        return waiting == 0
            ? 0
            : QuizRules.Points(waiting + answered.Count(static row => row.Correct), waiting + answered.Length);
    }

    /// <summary>Days that the process did not come to, and those that a corrected key concerns.</summary>
    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        await JobTurn.All(
            await database.Query<(string Member, DateOnly Day)>(
                $"select member, day from quiz_due order by member, day limit {AtOnce}",
                cancellation
            ),
            due => Settle(due.Member, due.Day)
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
            var (id, right) = ($"{item}/{question.Id}", question.Key);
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
    private async Task<string[]> Choose(Actor actor, DateOnly today, QuizSheet sheet, CancellationToken cancellation)
    {
        string[] requested = [.. sheet.Asked.Select(static row => row.Question)];
        var mistakes = sheet
            .Mistakes.Where(it => it.Due <= today && !requested.Contains(it.Question))
            .Take(AtOnce)
            .ToList();
        var readable = await readers.Readable(
            actor,
            [.. mistakes.Select(static it => it.Item).Distinct()],
            cancellation
        );
        string[] again = [.. mistakes.Where(it => readable.ContainsKey(it.Item)).Select(static it => it.Question)];
        var usual = await readers.Recent(actor, followed: false, cancellation);
        var others = await Reads.Together(async () =>
        {
            // Few follow anything, so the questions are asked for before that is known.
            var likely = Unasked(actor, usual, requested, cancellation);
            var recent = await readers.Recent(actor, followed: true, cancellation);
            return await (recent.SequenceEqual(usual) ? likely : Unasked(actor, recent, requested, cancellation));
        });
        var next = again
            .Take(MistakesFirst)
            .Concat(Ids(seen: false))
            .Concat(again)
            .Concat(Ids(seen: true))
            .Distinct()
            .Take(QuizRules.Round);
        return [.. next];

        IEnumerable<string> Ids(bool seen) => others.Where(it => it.Seen == seen).Select(static it => it.Id);
    }

    private async Task<(Refusal? Refusal, bool Dealt)> Deal(
        Actor actor,
        DateOnly today,
        QuizSheet sheet,
        CancellationToken cancellation
    )
    {
        var (before, next) = (sheet.Asked, await Choose(actor, today, sheet, cancellation));
        var first =
            before.Length == 0 ? 1 : ((before[^1].Nth - 1) / QuizRules.Round * QuizRules.Round) + QuizRules.Round + 1;
        var hand = next.Index()
            .Aggregate(new Changes(), (all, card) =>
                all.Row(QuizSheets.Deal, actor.Member, today, first + card.Index, card.Item)
            );
        return hand.Writes is [] ? (null, false) : (await commands.Run(hand, actor.Member), true);
    }

    /// <summary>The questions on these items that are neither today's nor mistakes, from each item in turn.</summary>
    private async Task<List<(string Id, string Item, bool Seen)>> Unasked(
        Actor actor,
        string[] recent,
        string[] requested,
        CancellationToken cancellation
    )
    {
        var questions = await database.Query<(string Id, string Item, bool Seen)>(
            $"""
            select q.id, q.item, case when {QuizSheets.IsAnsweredBy(actor.Member)} then 1 else 0 end as seen
            from quiz_question q
            where q.item in {recent} and not (q.id in {requested}) and not exists (select 1 from quiz_mistake m
                where m.member = {actor.Member} and m.question = q.id)
            order by q.id
            """,
            cancellation
        );
        return
        [
            .. questions
                .GroupBy(static it => it.Item)
                .SelectMany(static of => of.Index())
                .OrderBy(static it => it.Index)
                .ThenBy(it => Array.IndexOf(recent, it.Item.Item))
                .Select(static it => it.Item),
        ];
    }

    /// <summary>What an answer writes, and the sheet once that is stored.</summary>
    private (Changes Changes, QuizSheet After) Answered(QuizSheet sheet, AnswerQuiz request, AskedQuestion row)
    {
        var changes = new Changes()
            .Row(QuizSheets.Answer, row.Member, request.Day, request.Nth, row.Choice!.Value, row.Correct, clock.Now())
            .Row(QuizSheets.DueIfFinished, row.Member, request.Day, QuizRules.Round);
        if ((row.Correct ? row.Step + 1 : 0) is not { } step)
        {
            return (changes, sheet.With(row));
        }

        var due = QuizRules.Returns(calendar.DateOf(clock.GetUtcNow()), (int)step);
        return (
            due is { } day
                ? changes.Row(QuizSheets.Return, row.Member, row.Question, step, day)
                : changes.Row(QuizSheets.Learnt, row.Member, row.Question),
            sheet.With(row).Returning(row, due)
        );
    }

    private async Task Settle(string member, DateOnly day)
    {
        await Award(member, day, await sheets.Get(member, day));
        await NoteSettled(member, day);
    }

    /// <summary>Gives what a finished first round has earned. The ledger knows what was given before.</summary>
    private async Task Award(string member, DateOnly day, QuizSheet sheet)
    {
        if (PointsOf(sheet.FirstRound) is { } points and > 0)
        {
            var at = sheet.FirstRound.Max(static row => row.At)!.Value;
            await grains
                .GetCachedGrain<IMemberGrain>(member)
                .Award([
                    .. Enumerable
                        .Range(1, points)
                        .Select(nth => new Award(member, PointRules.Quiz, $"{day.Text()}/{nth}", at)),
                ]);
        }
    }

    private Task<Refusal?> NoteSettled(string member, DateOnly day) =>
        commands.Run(new Changes().Row(QuizSheets.Settled, member, day), member);

    /// <summary>Null while a question waits. One that is gone waits no longer.</summary>
    private static int? PointsOf(IReadOnlyCollection<AskedQuestion> first) =>
        first.Any(static row => row.Choice is null && row.Body is not null)
            ? null
            : QuizRules.Points(
                first.Count(static row => row.Correct),
                first.Count(static row => row.Choice is not null)
            );

    /// <param name="sheet">Of that day, if the caller has it.</param>
    private async Task<QuizView> View(
        Actor actor,
        DateOnly day,
        bool dealt,
        QuizSheet? sheet,
        CancellationToken cancellation
    )
    {
        sheet ??= await sheets.Get(actor.Member, day);
        var (rows, mistakes) = (sheet.Asked, sheet.Mistakes.Take(MistakesShown).ToList());
        var items = await readers.Readable(
            actor,
            [
                .. rows.Select(static row => row.Item)
                    .Concat(mistakes.Select(static it => it.Item))
                    .OfType<string>()
                    .Distinct(),
            ],
            cancellation
        );
        var round =
            rows.Length == 0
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
                && round[^1].Nth < QuizRules.Round * QuizRules.MaxRounds
                && round.TrueForAll(static row => row.Choice is not null || row.Body is null),
            [
                .. mistakes
                    .Where(it => items.ContainsKey(it.Item))
                    .Select(it => new QuizMistake(it.Due, Read(it.Body).Text, it.Item)),
            ]
        );
    }

    private static QuizCard Card(AskedQuestion row, QuizQuestion question, string title) =>
        row.Choice is null
            ? new QuizCard(row.Nth, question.Text, question.Options, row.Item!, title, null, null, null, null)
            {
                Multiple = question.Multiple,
            }
            : new QuizCard(
                row.Nth,
                question.Text,
                question.Options,
                row.Item!,
                title,
                ChosenOptions.In(row.Choice.Value)[0],
                row.Correct,
                question.Right,
                question.Why
            )
            {
                Multiple = question.Multiple,
                Choices = question.Multiple is null ? null : ChosenOptions.In(row.Choice.Value),
                RightOnes = question.RightOnes,
            };

    private QuizQuestion Read(string body)
    {
        if (_parsed.TryGetValue(body, out var question))
        {
            return question;
        }

        if (_parsed.Count >= MaxParsed)
        {
            _parsed.Clear();
        }

        return _parsed[body] = JsonSerializer.Deserialize<QuizQuestion>(body)!;
    }
}
