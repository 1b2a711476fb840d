namespace Modules.Registry;

/// <summary>Members ask for their data to be put right; the desk that decides.</summary>
[Tags("Corrections")]
[OpenToUnconfirmed]
internal sealed class CorrectionRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
                "/me/corrections",
                async (HttpContext context, CorrectionService corrections, CancellationToken cancellation) =>
                    Answers.Ok(new CorrectionsView(await corrections.OfMember(context.User.Member(), cancellation)))
            )
            .Shows(Shown.Request);
        api.MapLazyPost(
            "/me/corrections",
            async (FileCorrection request, HttpContext context, CorrectionService corrections) =>
                Done(await corrections.File(context.User.Member(), request))
        );
        api.MapLazyPost(
            "/me/corrections/{id}/withdraw",
            async (string id, WithdrawCorrection request, HttpContext context, CorrectionService corrections) =>
                Done(await corrections.Withdraw(context.User.Member(), id, request))
        );
        api.MapLazyGet("/corrections", Desk).Shows(Shown.Request, CorrectionActions.Look);
        api.MapLazyPost(
            "/corrections/{id}/decide",
            async (string id, DecideCorrection request, Acting acting, CorrectionService corrections) =>
                Done(await corrections.Decide(acting, id, request))
        );
    }

    private static async Task<Answer<CorrectionsView>> Desk(
        Acting acting,
        CorrectionService corrections,
        Showing showing,
        TimeProvider clock,
        bool closed = false,
        CancellationToken cancellation = default
    )
    {
        var paths = DataRights.Files(acting);
        if (paths.Count == 0)
        {
            return RightRefusals.DataRolls;
        }

        var now = clock.Now().ToUnixTimeMilliseconds();
        var lines = new List<Correction>();
        string[] highest =
        [
            .. paths.Where(path =>
                !paths.Any(other => other != path && path.StartsWith(other, StringComparison.Ordinal))
            ),
        ];
        showing.LogAccessTo(highest.Select(static path => NodePaths.Upwards(path)[0]), closed ? "closed" : "open");
        foreach (var path in highest)
        {
            lines.AddRange(
                (await corrections.Below(path, open: !closed, cancellation))
                    .Where(one => CorrectionService.Shows(acting, one))
                    .Select(one =>
                        one with
                        {
                            Overdue = one.State == CorrectionState.Open && one.DueAt < now,
                            May = CorrectionService.Validate(acting, one).LeavesOpen(),
                        }
                    )
            );
        }

        return new CorrectionsView(lines);
    }

    private static Answer<CorrectionDoneView> Done(CommandOutcome outcome) =>
        outcome.Refusal is { } refusal ? refusal : new CorrectionDoneView(outcome.Result);
}

internal sealed record CorrectionDoneView(string Id);

internal sealed record CorrectionsView(IReadOnlyList<Correction> Corrections);
