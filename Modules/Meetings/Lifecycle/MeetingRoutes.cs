using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>会议: all of the member's meetings that are over, and the search in their minutes.</summary>
[Tags("Gatherings")]
[OpenToUnconfirmed]
internal sealed class MeetingRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/meetings", Past).Shows(Shown.Office);
        api.MapLazyPost("/search/minutes", Search);
    }

    private static async Task<Answer<PastMeetings>> Past(
        string? before,
        Acting acting,
        GatheringAccess access,
        Recordings recordings,
        CancellationToken cancellation
    )
    {
        if (before is not null && !Shape.Id(before))
        {
            return CommonRefusals.Invalid;
        }

        var (items, next) = await access.Past(acting, before, cancellation);
        var recorded = await recordings.WhichAreRecorded(Array.ConvertAll(items, static it => it.Id));
        return new PastMeetings(
            Array.ConvertAll(items, it => recorded.Contains(it.Id) ? it with { Recorded = true } : it),
            next
        );
    }

    private static async Task<Answer<FoundMinutes[]>> Search(
        FindMinutes request,
        Acting acting,
        GatheringAccess access,
        MinutesSearch search,
        CancellationToken cancellation
    )
    {
        if (PlainText.CodePoints(request.Words ?? "") > SearchWords.MaxCodePoints)
        {
            return SearchRefusals.Long;
        }

        var words = PlainText.Clean(request.Words).Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var found = new List<FoundMinutes>();
        foreach (
            var entrance in await access.Among(
                acting,
                [.. await search.Candidates(acting, words, cancellation)],
                cancellation
            )
        )
        {
            if (await search.Passage(entrance.Gathering, words) is { } passage)
            {
                var info = entrance.Gathering.Info;
                found.Add(new FoundMinutes(info.Id, info.Topic, info.Type, info.NodeName, info.OpensAt, passage));
            }
        }

        return found.ToArray();
    }
}

/// <summary>Meetings that are over, the latest first. <paramref name="Next"/> is the <c>before</c> of the next page.</summary>
internal sealed record PastMeetings(BriefView[] Items, string? Next);

/// <summary>Words that all have to stand in the minutes. Without any, the latest minutes are found.</summary>
internal sealed record FindMinutes([Text(SearchWords.MaxCodePoints)] string? Words);

/// <param name="Passage">A decision, gist or remark with one of the words; empty where the topic has them.</param>
internal sealed record FoundMinutes(
    string Id,
    string Topic,
    GatheringType Type,
    string NodeName,
    DateTimeOffset At,
    string Passage
);
