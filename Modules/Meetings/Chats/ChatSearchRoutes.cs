using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What to look for in a chat. Every part that is given has to fit.</summary>
/// <param name="Author">A member's id.</param>
/// <param name="Pictures">Only pictures and videos.</param>
/// <param name="Before">The <c>next</c> of the previous page.</param>
internal sealed record SearchChat(
    string? Chat,
    [Optional, Text(SearchWords.MaxCodePoints)] string? Words,
    [Optional] string? Author,
    [Optional] DateOnly? Day,
    [Optional] bool? Pictures,
    [Optional] long? Before
);

/// <summary>Messages, newest first. A page may be short or empty although <paramref name="Next"/> leads on.</summary>
internal sealed record ChatHits(EntryView[] Items, long? Next);

[Tags("Chats")]
[OpenToUnconfirmed]
internal sealed class ChatSearchRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost("/search/chat", Find).Shows(Shown.Speech);
        api.MapLazyGet("/chats/{id}/authors", Authors).Shows(Shown.Speech);
    }

    private static async Task<Answer<ChatHits>> Find(
        SearchChat request,
        Acting acting,
        ChatQueries chats,
        ChatSearch search,
        CancellationToken cancellation
    )
    {
        if (!Shape.Id(request.Chat) || (request.Author is not null && !Shape.Id(request.Author)))
        {
            return CommonRefusals.Invalid;
        }

        if (PlainText.CodePoints(request.Words ?? "") > SearchWords.MaxCodePoints)
        {
            return SearchRefusals.Long;
        }

        if (await chats.GetJoinedAt(request.Chat, acting.Actor.Member, cancellation) is not { } since)
        {
            return CommonRefusals.NotFound;
        }

        // A date field passes through such years while it is being typed in.
        if (request.Day is { Year: < 1970 or > 9000 })
        {
            return new ChatHits([], null);
        }

        var filter = new ChatFilter(
            request.Words ?? "",
            request.Author,
            request.Day,
            request.Pictures == true,
            request.Before
        );
        var (found, next) = await search.Find(request.Chat, since, filter, cancellation);
        return new ChatHits([.. found.Select(EntryView.From)], next);
    }

    private static async Task<Answer<NamedPerson[]>> Authors(
        string id,
        Acting acting,
        ChatQueries chats,
        ChatSearch search,
        CancellationToken cancellation
    )
    {
        if (await chats.GetJoinedAt(id, acting.Actor.Member, cancellation) is not { } since)
        {
            return CommonRefusals.NotFound;
        }

        return await search.Authors(id, since, cancellation);
    }
}
