using Grains.Rules;
using Grains.Suggestions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Web.Api;
using Web.SignIn;

namespace Web.Suggestions;

/// <summary>Suggestions that members make from their own chat messages.</summary>
public sealed class SuggestionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapGet("/chats/{id}/suggestions/draft", async Task<Answer<SuggestionDraft>> (string id, long seq, Acting by, SuggestionService suggestions, CancellationToken cancellation) =>
            await suggestions.Draft(by, id, seq, cancellation) is { } draft ? draft : Rulebook.NotFound);
        api.MapPost("/chats/{id}/suggestions", async (string id, MakeSuggestion asked, Acting by, SuggestionService suggestions) => Answers.Done(await suggestions.Make(by, id, asked)));
        api.MapGet("/suggestions", async (Acting by, SuggestionService suggestions, CancellationToken cancellation) =>
            Answers.Ok(new SuggestionsView(await suggestions.OfMember(by.Actor.Member, cancellation), await suggestions.OfOwner(by, cancellation))));
        api.MapPost("/suggestions/{id}/follow", async (string id, Acting by, SuggestionService suggestions) => Answers.Done(await suggestions.Follow(by, id)));
        api.MapPost("/suggestions/{id}/answer", async (string id, AnswerSuggestion asked, Acting by, SuggestionService suggestions) => Answers.Done(await suggestions.Answer(by, id, asked)));
    }
}

/// <summary>The suggestions that the caller made or follows, and those addressed to the caller.</summary>
public sealed record SuggestionsView(Suggestion[] Mine, IReadOnlyList<Suggestion> Received);
