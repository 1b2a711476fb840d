using Modules.Registry;

namespace Modules.Study;

/// <summary>
/// A member's own month; what organisations received of all, as sums; and one line for who decides a dispute about it.
/// </summary>
[Tags("Months")]
[OpenToUnconfirmed]
internal sealed class MonthRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet(
            "/me/month",
            async Task<Answer<MonthLine>> (
                string? month,
                HttpContext context,
                MonthLines lines,
                CancellationToken cancellation
            ) =>
                lines.Shown(month) is { } shown
                    ? await lines.Get(context.User.Member(), shown, cancellation)
                    : CommonRefusals.Invalid
        );
        api.MapLazyGet(
            "/me/month/{figure}",
            async Task<Answer<MonthEvents>> (
                string figure,
                string? month,
                HttpContext context,
                MonthLines lines,
                CancellationToken cancellation
            ) =>
                lines.Shown(month) is { } shown && MonthLines.FigureOf(figure) is { } of
                    ? new MonthEvents(await lines.Events(context.User.Member(), shown, of, cancellation))
                    : CommonRefusals.Invalid
        );
        api.MapLazyGet(
            "/filings",
            async Task<Answer<ReceivedFilings>> (
                Acting acting,
                ReceivedQueries received,
                TimeProvider clock,
                CancellationToken cancellation
            ) =>
                DataRights.Files(acting) is { Count: > 0 } paths
                    ? await received.Get(
                        [.. paths.Select(static path => path.Split('/', StringSplitOptions.RemoveEmptyEntries)[^1])],
                        clock.Now(),
                        cancellation
                    )
                    : RightRefusals.DataFilings
        );
        api.MapLazyGet(
                "/corrections/{id}/line",
                async Task<Answer<MonthLine>> (
                    string id,
                    Acting acting,
                    CorrectionService corrections,
                    MonthLines lines,
                    Showing showing,
                    CancellationToken cancellation
                ) =>
                    await corrections.Deciding(acting, id) is not { Field: CorrectionField.Figure } found
                        ? CommonRefusals.NotFound
                        : showing.WithAccessLog(
                            await lines.Get(
                                found.MemberId,
                                Month.Parse(found.About.Split('/')[0])!.Value,
                                cancellation
                            ),
                            found.MemberId,
                            found.About.Split('/')[0]
                        )
            )
            .Shows(Shown.Request, MonthActions.Look);
    }
}

/// <summary>What stands behind a figure, the latest first.</summary>
internal sealed record MonthEvents(IReadOnlyList<MonthEvent> Events);
