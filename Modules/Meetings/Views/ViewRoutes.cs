using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What a room holds beside its messages, from its whole log.</summary>
internal sealed record OutlineView(
    long Head,
    [property: SaidInRoom] QuestionView[] Questions,
    PollView[] Polls,
    [property: SaidInRoom] EntryView[] Decisions
);

/// <summary>Ways to read a room other than from beginning to end.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class ViewRoutes : IRoutes
{
    private const int Page = 50;
    private const int MaxPage = 200;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/gatherings/{id}/messages", Messages).Shows(Shown.Minutes | Shown.Office);
        api.MapLazyGet("/gatherings/{id}/highlights", Highlights).Shows(Shown.Minutes | Shown.Office);
        api.MapLazyGet("/gatherings/{id}/outline", Outline).Shows(Shown.Minutes | Shown.Office);
    }

    private static async Task<Answer<LogView>> Messages(
        Entrance? entrance,
        MeetingLogs logs,
        TalkQueries talk,
        LogPages pages,
        string? view = null,
        long? before = null,
        int count = Page,
        CancellationToken cancellation = default
    )
    {
        if (view is not (null or "liked" or "mine" or "branch") || before < 0 || count is < 1 or > MaxPage)
        {
            return CommonRefusals.Invalid;
        }

        if (await Check(entrance, logs) is { } refusal)
        {
            return refusal;
        }

        var (id, reader, end) = (entrance!.Id, entrance.Actor, before ?? long.MaxValue);
        var messages = view switch
        {
            "mine" => await talk.Concerning(id, reader.Member, end, count, cancellation),
            "branch" when !Byline.NamesBranches(entrance.Gathering.Info) => [],
            "branch" => await talk.OfBranch(id, reader.Branch.Id, end, count, cancellation),
            _ => await talk.MostLiked(id, count, cancellation),
        };
        return await pages.Show(new LogReader(id, reader.Member), messages, entrance.Gathering.Head, cancellation);
    }

    private static async Task<Answer<HighlightsView>> Highlights(
        Entrance? entrance,
        MeetingLogs logs,
        TalkQueries talk,
        HighlightsReader highlights,
        CancellationToken cancellation
    )
    {
        if (await Check(entrance, logs) is { } refusal)
        {
            return refusal;
        }

        var meeting = entrance!.Gathering;
        var questions = await talk.Questions(entrance.Id, cancellation);
        return await highlights.Read(
            meeting.Info,
            meeting.Head,
            meeting.Terms.Proceedings.Pins ?? [],
            questions,
            cancellation
        );
    }

    private static async Task<Answer<OutlineView>> Outline(
        Entrance? entrance,
        MeetingLogs logs,
        TalkQueries talk,
        LogQueries log,
        CancellationToken cancellation
    )
    {
        if (await Check(entrance, logs) is { } refusal)
        {
            return refusal;
        }

        return new OutlineView(
            entrance!.Gathering.Head,
            Array.ConvertAll(await talk.Questions(entrance.Id, cancellation), QuestionView.From),
            [.. (await log.Polls(entrance.Id, cancellation)).Select(PollView.From)],
            Array.ConvertAll(await talk.Decisions(entrance.Id, cancellation), EntryView.From)
        );
    }

    private static async Task<Refusal?> Check(Entrance? entrance, MeetingLogs logs) =>
        entrance is null ? CommonRefusals.NotFound : await logs.Authorize(entrance.Id, entrance.Actor.Member);
}
