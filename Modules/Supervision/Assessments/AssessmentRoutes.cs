namespace Modules.Supervision;

/// <summary>
/// Scores for an organisation's officers and the level above, and stars for everybody. No route takes an order.
/// </summary>
[Tags("Assessments")]
[PartOf(OptionalPart.Assessment)]
[OpenToUnconfirmed]
internal sealed class AssessmentRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/nodes/{id}/stars",
            async Task<Answer<StarsView>> (
                string id,
                Acting acting,
                NodeArchive archive,
                StarQueries stars,
                CancellationToken cancellation
            ) =>
                await archive.Open(acting, id, cancellation) is var (node, reader)
                && !OutsideTree.IsOutside(node.Path)
                && (node.EndedAt is null || Oversight.Reads(reader, node.Path))
                    ? new StarsView(
                        await stars.Get(id, cancellation),
                        Oversight.IsOrganisation(node) && Oversight.Reads(reader, node.Path)
                    )
                    : CommonRefusals.NotFound
        );
        api.MapLazyGet(
                "/nodes/{id}/assessment",
                async (
                    string id,
                    string? period,
                    int? from,
                    Acting acting,
                    AssessmentQueries scores,
                    Schemes schemes,
                    CancellationToken cancellation
                ) =>
                    IsHalfYear(period, schemes)
                        ? Answers.Found(await scores.Read(acting, id, Period.Parse(period), from ?? 0, cancellation))
                        : CommonRefusals.Invalid
            )
            .Shows(Shown.Office);
        api.MapLazyPost(
            "/nodes/{id}/assessment/judgements",
            async (string id, JudgeCriterion request, Acting acting, AssessmentService scores) =>
                Answers.Done(await scores.Judge(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/assessment/confirm",
            async (string id, ConfirmAssessments request, Acting acting, AssessmentService scores) =>
                Answers.Done(await scores.Confirm(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/assessment/decline-audit",
            async (string id, DeclineAudit request, Acting acting, AssessmentService scores) =>
                Answers.Done(await scores.Decline(acting, id, request))
        );
        api.MapLazyGet(
                "/nodes/{id}/sector-scores",
                async (
                    string id,
                    string? period,
                    int? from,
                    Acting acting,
                    AssessmentQueries scores,
                    Schemes schemes,
                    CancellationToken cancellation
                ) =>
                    IsHalfYear(period, schemes)
                        ? Answers.Found(
                            await scores.ReadSector(acting, id, Period.Parse(period), from ?? 0, cancellation)
                        )
                        : CommonRefusals.Invalid
            )
            .Shows(Shown.Office);
        api.MapLazyGet("/assessment/criteria", async (string? sector, Acting acting, Schemes schemes) =>
            Answers.Found(await schemes.Read(acting, sector ?? Schemes.Territorial))
        );
        api.MapLazyPost(
            "/assessment/criteria",
            async (string? sector, SetScheme request, Acting acting, Schemes schemes) =>
                Answers.Done(await schemes.Set(acting, sector ?? Schemes.Territorial, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/assessment/reopen",
            async (string id, ReopenAssessment request, Acting acting, AssessmentReopening amendments) =>
                Answers.Done(await amendments.Reopen(acting, id, request))
        );
    }

    private static bool IsHalfYear(string? requested, Schemes schemes) =>
        requested is null
        || (Period.Parse(requested) is { Cycle: Cycle.HalfYear } period && period.First <= schemes.Running.First);
}

/// <param name="Stars">0 before the first assessment.</param>
/// <param name="ReadsScore">The reader may see the score behind them.</param>
internal sealed record StarsView(int Stars, bool ReadsScore);
