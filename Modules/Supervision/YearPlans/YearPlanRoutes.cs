using Modules.Meetings;

namespace Modules.Supervision;

/// <summary>A branch's meetings for a whole year.</summary>
[Tags("Duties")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class YearPlanRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/year-plan", Read);
        api.MapLazyPost(
            "/nodes/{id}/year-plan",
            async ([AsParameters] YearCall on, AcceptYearPlan request, YearPlanService plans) =>
                Answers.Done(await on.Do(node => plans.Accept(on.By, node, request)))
        );
        api.MapLazyPost(
            "/nodes/{id}/year-plan/withdraw",
            async ([AsParameters] YearCall on, WithdrawYearPlan request, YearPlanService plans) =>
                Answers.Done(await on.Do(node => plans.Withdraw(on.By, node, request)))
        );
    }

    private static Task<Answer<YearProposal>> Read(
        [AsParameters] YearCall on,
        YearProposals proposals,
        int? year,
        int week = 2,
        int weekday = 5,
        int hour = 14,
        int minute = 0,
        bool combine = true
    ) =>
        on.Read<YearProposal>(async node =>
        {
            if (hour is < 0 or > 23 || minute is < 0 or > 59)
            {
                return YearPlanRefusals.Hour;
            }

            return Answers.Either(
                await proposals.Read(
                    on.By,
                    node,
                    year,
                    new WeekdayRule(week, weekday),
                    new TimeOnly(hour, minute),
                    combine
                )
            );
        });
}
