namespace Modules.Study;

/// <summary>Five questions a day. Nobody else is shown how a member answers.</summary>
[Tags("Study")]
[PartOf(OptionalPart.Study)]
[OpenToUnconfirmed]
internal sealed class QuizRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/study/quiz/mistakes",
            async Task<Answer<QuizMistakes>> (Acting acting, Quiz quiz, CancellationToken cancellation) =>
                new QuizMistakes(await quiz.Mistakes(acting, cancellation))
        );
        api.MapLazyPost(
            "/study/quiz",
            async Task<Answer<QuizView>> (
                OpenQuiz request,
                HttpContext context,
                IRecentActors actors,
                Quiz quiz,
                CancellationToken cancellation
            ) =>
                await actors.Find(context.User.Member()) is not { } actor
                    ? CommonRefusals.NotFound
                    : Shown(await quiz.Open(actor, request, cancellation))
        );
        api.MapLazyPost(
            "/study/quiz/answer",
            async Task<Answer<QuizView>> (
                AnswerQuiz request,
                HttpContext context,
                IRecentActors actors,
                Quiz quiz,
                CancellationToken cancellation
            ) =>
                await actors.Find(context.User.Member()) is not { } actor
                    ? CommonRefusals.NotFound
                    : Shown(await quiz.Answer(actor, request, cancellation))
        );
    }

    private static Answer<QuizView> Shown((Refusal? Refusal, QuizView? View) answered) =>
        answered.View is { } view ? view : answered.Refusal!;
}

/// <summary>The member's own mistakes, the next to come back first.</summary>
internal sealed record QuizMistakes(QuizMistake[] Mistakes);
