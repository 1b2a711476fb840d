namespace Modules.Cases;

/// <summary>What suggestions have beside the routes of all cases.</summary>
[Tags("Suggestions")]
[OpenToUnconfirmed]
internal sealed class SuggestionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
                "/suggestions/draft",
                async (
                    MakeSuggestion request,
                    Acting acting,
                    SuggestionQueries suggestions,
                    CancellationToken cancellation
                ) => Answers.Found(await suggestions.Draft(acting, request, cancellation))
            )
            .Shows(Shown.Request);
        api.MapLazyPost("/suggestions", async (MakeSuggestion request, Acting acting, SuggestionService suggestions) =>
            CaseRoutes.Filed(await suggestions.Make(acting, request))
        );
        api.MapLazyGet(
                "/suggestions/{id}",
                async (string id, Acting acting, SuggestionQueries suggestions, CancellationToken cancellation) =>
                    Answers.Found(await suggestions.Open(acting, id, cancellation))
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/suggestions/{id}/follow",
            async (string id, FollowSuggestion request, Acting acting, SuggestionService suggestions) =>
                Answers.Done(await suggestions.Follow(acting, id, request))
        );
        api.MapLazyPost(
            "/suggestions/{id}/merge",
            async (string id, MergeSuggestion request, Acting acting, SuggestionService suggestions) =>
                Answers.Done(await suggestions.Merge(acting, id, request))
        );
        api.MapLazyPost(
            "/suggestions/{id}/unmerge",
            async (string id, TakeStepBack request, Acting acting, SuggestionService suggestions) =>
                Answers.Done(await suggestions.Unmerge(acting, id, request))
        );
    }
}
