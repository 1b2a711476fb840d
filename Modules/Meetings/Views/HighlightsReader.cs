using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What 重点 is made of. It is the same for every reader.</summary>
/// <param name="Messages">The pinned ones, the chair's latest and the most liked, by seq.</param>
/// <param name="Questions">The most wanted, first to last.</param>
/// <param name="Said">How many messages there are up to <paramref name="Head"/>, without the recalled ones.</param>
/// <param name="Branches">Names by the <c>br</c> of a message. Empty unless several branches meet.</param>
public sealed record HighlightsView(
    long Head,
    [property: SaidInRoom] EntryView[] Messages,
    [property: SaidInRoom] QuestionView[] Questions,
    int Said,
    Dictionary<string, string> Branches
);

/// <summary>A question as it stands: the protocol's <c>Question</c>. A hidden or recalled one has no text.</summary>
public sealed record QuestionView(
    long S,
    EntryKind K,
    DateTimeOffset At,
    string? By,
    [property: NameOf("By")] string? Name,
    string? Text,
    bool Hidden,
    int Votes,
    long? MergedInto,
    bool Answered,
    string? Answer,
    string? AnsweredBy,
    string? Why,
    bool? Recalled
)
{
    public static QuestionView From(QuestionState question) =>
        new(
            question.Entry.Seq,
            question.Entry.Kind,
            question.Entry.At,
            question.Entry.Author,
            question.Entry.AuthorName,
            question.Hidden ? null : question.Entry.Text,
            question.Hidden,
            question.Votes,
            question.MergedInto,
            question.Answered,
            question.Answer,
            question.AnsweredBy,
            question.Why,
            question.Recalled ? true : null
        );
}

public sealed class HighlightsReader(TalkQueries talk, LogPages pages) : IWebFeature
{
    // More than a page shows, so that it can follow the counts for a while without asking again.
    private const int MaxLiked = 10;
    private const int MaxQuestions = 6;
    private const int MaxOfChair = 3;

    public async Task<HighlightsView> Read(
        GatheringInfo meeting,
        long head,
        long[] pins,
        QuestionState[] questions,
        CancellationToken cancellation
    )
    {
        Entry[] chosen =
        [
            .. await talk.Some(meeting.Id, pins, cancellation),
            .. await talk.OfChair(meeting.Id, MaxOfChair, cancellation),
            .. await talk.MostLiked(meeting.Id, MaxLiked, cancellation),
        ];
        var page = await pages.Show(
            new LogReader(meeting.Id, Member: ""),
            [.. chosen.DistinctBy(static it => it.Seq).OrderBy(static it => it.Seq)],
            head,
            cancellation
        );
        return new HighlightsView(
            page.Head,
            page.Entries,
            [.. QuestionsState.MostUpVoted(questions, MaxQuestions).Select(QuestionView.From)],
            await talk.CountSaid(meeting.Id, page.Head, cancellation),
            await talk.Branches(meeting, cancellation)
        );
    }
}
