using Platform.Storage.Journal;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <param name="Body">Null: the question was withdrawn with its item.</param>
/// <param name="Step">Of the mistake that it repeats, if that is due.</param>
[method: ExplicitConstructor]
internal sealed record AskedQuestion(
    string Member,
    int Nth,
    string Question,
    int? Choice,
    bool Correct,
    DateTimeOffset? At,
    string? Item,
    string? Body,
    long? Step
);

[method: ExplicitConstructor]
internal sealed record ReturningQuestion(string Member, string Question, DateOnly Due, string Item, string Body);

/// <summary>A member's questions of one day, and all mistakes, the next to come back first.</summary>
internal sealed record QuizSheet(AskedQuestion[] Asked, ReturningQuestion[] Mistakes)
{
    public AskedQuestion[] FirstRound => [.. Asked.Where(static it => it.Nth <= QuizRules.Round)];

    public QuizSheet With(AskedQuestion answered) =>
        this with
        {
            Asked = [.. Asked.Select(it => it.Nth == answered.Nth ? answered : it)],
        };

    /// <param name="due">Null: it comes back no more.</param>
    public QuizSheet Returning(AskedQuestion request, DateOnly? due)
    {
        var mistakes = Mistakes.Where(it => it.Question != request.Question);
        if (due is { } day)
        {
            mistakes = mistakes.Append(
                new ReturningQuestion(request.Member, request.Question, day, request.Item!, request.Body!)
            );
        }

        return this with
        {
            Mistakes =
            [
                .. mistakes.OrderBy(static it => it.Due).ThenBy(static it => it.Question, StringComparer.Ordinal),
            ],
        };
    }
}

/// <summary>The rows of the quiz, which are read and written for all who answer in the same moment together.</summary>
internal sealed class QuizSheets(HubDatabase database, HubCalendar calendar, TimeProvider clock) : IFeature
{
    /// <summary>Dealt on two devices at once, the first hand stands.</summary>
    internal static readonly RowStatement Deal = RowStatement.Insert(
        "quiz_answer",
        "member, day, nth, question",
        "on conflict do nothing"
    );

    internal static readonly RowStatement Answer = new(
        "update quiz_answer set choice = $4, correct = $5, at = $6 where member = $1 and day = $2 and nth = $3 and choice is null",
        """
        update quiz_answer a set choice = f.choice, correct = f.correct, at = f.at
        from unnest($1, $2, $3, $4, $5, $6) as f (member, day, nth, choice, correct, at)
        where a.member = f.member and a.day = f.day and a.nth = f.nth and a.choice is null
        """,
        must: true
    );

    internal static readonly RowStatement Return = RowStatement.Insert(
        "quiz_mistake",
        "member, question, step, due",
        "on conflict (member, question) do update set step = excluded.step, due = excluded.due"
    );

    internal static readonly RowStatement Learnt = new(
        "delete from quiz_mistake where member = $1 and question = $2",
        "delete from quiz_mistake where (member, question) in (select * from unnest($1, $2))"
    );

    /// <summary>Points are due once none of the day's first so many questions is open.</summary>
    internal static readonly RowStatement DueIfFinished = new(
        """
        insert into quiz_due (member, day) select $1, $2 where not exists (
            select 1 from quiz_answer a join quiz_question q on q.id = a.question
            where a.member = $1 and a.day = $2 and a.nth <= $3 and a.choice is null)
        on conflict do nothing
        """,
        """
        insert into quiz_due (member, day) select f.member, f.day from unnest($1, $2, $3) as f (member, day, round)
        where not exists (
            select 1 from quiz_answer a join quiz_question q on q.id = a.question
            where a.member = f.member and a.day = f.day and a.nth <= f.round and a.choice is null)
        on conflict do nothing
        """
    );

    internal static readonly RowStatement Settled = new(
        "delete from quiz_due where member = $1 and day = $2",
        "delete from quiz_due where (member, day) in (select * from unnest($1, $2))"
    );

    private readonly DailyReads<QuizSheet> _reads = new(
        (members, day) => Read(database, members, day, calendar.DateOf(clock.GetUtcNow()))
    );

    internal Task<QuizSheet> Get(string member, DateOnly day) => _reads.OfAsync(member, day);

    /// <summary>An SQL condition: the member has answered the question <c>q</c> on some day.</summary>
    internal static Sql IsAnsweredBy(string member) =>
        $"exists (select 1 from quiz_answer a where a.question = q.id and a.member = {member} and a.choice is not null)";

    private static async Task<Func<string, QuizSheet>> Read(
        HubDatabase database,
        string[] members,
        DateOnly day,
        DateOnly today
    )
    {
        var questions = database.Query<AskedQuestion>(
            $"""
            select a.member, a.nth, a.question, a.choice, a.correct, a.at, q.item, q.body,
                (select m.step from quiz_mistake m where m.member = a.member and m.question = a.question and m.due <= {today}) as step
            from quiz_answer a left join quiz_question q on q.id = a.question
            where a.member in {members} and a.day = {day} order by a.member, a.nth
            """
        );
        var returning = database.Query<ReturningQuestion>(
            $"""
            select m.member, m.question, m.due, q.item, q.body from quiz_mistake m join quiz_question q on q.id = m.question
            where m.member in {members} order by m.due, m.question
            """
        );
        var requested = (await questions).ToLookup(static it => it.Member);
        var mistakes = (await returning).ToLookup(static it => it.Member);
        return member => new QuizSheet([.. requested[member]], [.. mistakes[member]]);
    }
}
